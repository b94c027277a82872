// @ts-check
// Elements made of what a file says. It only ever becomes text.

/** @typedef {Node | string | false | null | undefined} Child */
/** @typedef {Record<string, string | number>} Attributes */

/**
 * @template {Element} E
 * @param {E} element @param {Attributes} attributes @param {Child[]} children
 */
function filled(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  for (const child of children) if (child) element.append(child);
  return element;
}

/** @param {string} tag @param {Attributes} attributes @param {Child[]} children */
export const html = (tag, attributes, ...children) => filled(document.createElement(tag), attributes, children);

/** @param {string} tag @param {Attributes} attributes @param {Child[]} children */
export const svg = (tag, attributes, ...children) =>
  filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/** At most so many characters of a text. @param {string} text @param {number} most */
export function cut(text, most) {
  const letters = [...text.slice(0, 2 * most + 2)];
  return letters.length > most ? `${letters.slice(0, most - 1).join('')}…` : text;
}

/** A sentence of the command, in which `code` and clients' names are set as in the lessons. @param {string} sentence */
export const set = sentence => cut(sentence, 2_000).split(/(`[^`]+`|"[^"]*"|\bC\d+\b)/).flatMap(
  /** @returns {(Node | string)[]} */
  (piece, nth) => {
    if (nth % 2 === 0) return [piece.replace(/(^|\w)'(?=[st]\b)/g, '$1’')];
    if (piece.startsWith('"')) return [piece];
    if (piece.startsWith('`')) return [html('code', {}, piece.slice(1, -1))];
    return [html('span', { class: 'nd' }, 'C'), html('sub', {}, piece.slice(1))];
  },
);
