import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ESLint } from 'eslint';
import { scriptsToCheck } from '../lib/scripts.js';
import { fromRoot } from '../lib/site.js';

const linter = new ESLint({ cwd: fromRoot(''), overrideConfigFile: fromRoot('tests/browser/eslint.config.js') });

async function lint(patterns) {
  const results = await linter.lintFiles(patterns);
  assert.ok(results.length >= patterns.length);
  assert.deepEqual(results.flatMap(({ filePath, messages }) => messages.map(({ line, message }) => `${filePath}:${line}: ${message}`)), []);
}

test('styles ask for nothing that the oldest supported browsers lack', () => lint(['style/**/*.css', 'src/**/*.css']));

test('the lint for styles finds what those browsers would lose', async () => {
  for (const [css, expected] of [
    ['a:disabled, b:has(c) { margin: 0 }', ['list']],
    ['a, b:not(:has(c)) { margin: 0 }', ['list']],
    ['a:has(b), a:popover-open { margin: 0 }', ['list']],
    ['a, b::details-content { margin: 0 }', ['list']],
    ['a, b:nth-child(2 of c) { margin: 0 }', ['list']],
    ['a, b:is(c, :has(d)) { display: none }', []],
    ['a:has(b), c:has(d) { margin: 0 }', []],
    ['a:has(b) { height: auto }', ['essential']],
    ['@media print { a:where(:has(b)) { display: none } }', ['essential']],
    ['a:has(b) { height: auto } @supports not selector(:has(a)) { a { height: auto } }', []],
    ['/* Without :has(), it stays. */\na:has(b) { display: none }', []],
    ['a { --b: color-mix(in srgb, #1a2b3c, red) }', ['unknown']],
    ['a { height: calc(2 * 1lh) }', ['unknown']],
  ]) {
    const [{ messages }] = await linter.lintText(css, { filePath: fromRoot('style/example.css') });
    assert.deepEqual(messages.map(({ messageId }) => messageId), expected, css);
  }
});

test('scripts follow the recommended rules, and suit the oldest supported browsers', () => lint(scriptsToCheck('lint')));
