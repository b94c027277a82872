// ESLint rules for what `css/use-baseline` can't see: what the oldest supported browsers lose along with a selector
// that they don't know, and values inside other values.

/** A browser skips what it doesn't know inside these, and keeps the rest. */
const FORGIVING = ['is', 'where'];
/** Properties that can hide, cover or cut off content, or bring it back. */
const ESSENTIAL = /^(display|visibility|opacity|color|position|overflow.*|(max-)?(width|height|(block|inline)-size))$/;

/** Lists the `names` and the `of` of `:nth-child()` that keep a selector from matching anything, or from being parsed. */
function findNewer(node, names, { forgive }) {
  if (node.type === 'Nth' && node.selector) return ['nth-child'];
  if (node.type.startsWith('Pseudo') && names.includes(node.name)) return [node.name];
  const children = (node.children ?? []).map((child) => findNewer(child, names, { forgive }));
  if (node.type !== 'PseudoClassSelector' || !FORGIVING.includes(node.name)) return children.flat();
  const alternatives = node.children[0].children.map((child) => findNewer(child, names, { forgive }));
  return forgive || alternatives.some((found) => found.length === 0) ? [] : alternatives.flat();
}

const newerSelectors = {
  meta: {
    schema: [{ type: 'array', items: { type: 'string' } }],
    messages: {
      list: 'Browsers without :{{name}} skip this whole list. Give that selector a rule of its own.',
      essential:
        'Browsers without :has() miss this `{{property}}`. Follow the rule with `@supports not selector(:has(a))`, ' +
        'or, if nothing is lost, put a comment above it that says what happens "Without :has(), …".',
    },
  },
  create({ sourceCode, options: [names], report }) {
    const isAccountedFor = (rule) => {
      const siblings = sourceCode.getParent(rule).children;
      const next = siblings[siblings.indexOf(rule) + 1];
      const hasFallback = next && sourceCode.getText(next).startsWith('@supports not selector(:has(a))');
      return hasFallback || sourceCode.lines[rule.loc.start.line - 2]?.includes('Without :has(), ');
    };
    return {
      'Rule[prelude.type="SelectorList"]'(rule) {
        const selectors = rule.prelude.children;
        const unparsed = selectors.map((selector) => findNewer(selector, names, { forgive: true }));
        const name = unparsed.flat().find((name) => unparsed.some((found) => !found.includes(name)));
        if (name) report({ loc: rule.prelude.loc, messageId: 'list', data: { name } });

        const needsHas = selectors.some((selector) => findNewer(selector, ['has'], { forgive: false }).includes('has'));
        const property = rule.block.children.find(({ property }) => ESSENTIAL.test(property))?.property;
        if (needsHas && property && !isAccountedFor(rule)) {
          report({ loc: rule.prelude.loc, messageId: 'essential', data: { property } });
        }
      },
    };
  },
};

const knownValues = {
  meta: {
    schema: [{ type: 'array', items: { type: 'string' } }],
    messages: { unknown: 'If the oldest supported browsers know `{{name}}`, add it to the list in eslint.config.js.' },
  },
  create: ({ sourceCode, options: [known], report }) => ({
    // The parser leaves custom properties as text, so this reads all values as text.
    'Rule > Block > Declaration'(declaration) {
      const value = sourceCode.getText(declaration.value).replace(/"[^"]*"|'[^']*'|#\w+|(?<=url\()[^)]*/g, '');
      for (const [, call, unit] of value.matchAll(/([a-z][\w-]*\()|(?<![\w-])-?[\d.]+([a-z]+)/gi)) {
        const name = unit ?? `${call})`;
        if (!known.includes(name)) report({ loc: declaration.loc, messageId: 'unknown', data: { name } });
      }
    },
  }),
};

export default { rules: { 'newer-selectors': newerSelectors, 'known-values': knownValues } };
