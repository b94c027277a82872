// @ts-check
// What a room is drawn with: a ring is a page, a cell is a person's answer. Whatever comes from others is set as text.

import { addressOf } from './state.js';

/** @typedef {import('./state.js').Words} Words */
/** @typedef {Node | string | false | undefined} Child */

/** @param {Child[]} children */
const present = children => children.filter(child => child !== false && child !== undefined);

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag @param {Record<string, string>} attributes @param {Child[]} children
 */
export const make = (tag, attributes = {}, ...children) => {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...present(children));
  return element;
};

/** @param {string} label @param {() => void} press @param {string} [kind] */
export const button = (label, press, kind = '') => {
  const element = make('button', { type: 'button', class: `btn ${kind}`.trim() }, label);
  element.addEventListener('click', press);
  return element;
};

/** What the page is known to have. @param {string} selector @param {ParentNode} within @returns {HTMLElement} */
export const one = (selector, within = document) => {
  const found = within.querySelector(selector);
  if (!found) throw new Error(`the page has no ${selector}`);
  return /** @type {HTMLElement} */ (found);
};

/** @param {string} selector @param {ParentNode} within */
export const all = (selector, within = document) => /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);

/** Gives an element this content, unless it has it: a screen reader would say it again. @param {Element} element @param {Child[]} children */
export const put = (element, ...children) => {
  const drawn = make('div', {}, ...children);
  if (drawn.innerHTML !== element.innerHTML) element.replaceChildren(...drawn.childNodes);
};

/** Fetches a stylesheet of the room's, and waits for it. @param {string} name @returns {Promise<unknown>} */
export const styled = name => new Promise(done => {
  const link = make('link', { rel: 'stylesheet', href: new URL(name, import.meta.url).href });
  link.onload = link.onerror = done;
  document.head.append(link);
});

const TAGS = /** @type {const} */ (['em', 'code', 'sub', 'sup', 'strong', 'p', 'pre', 'ul', 'ol', 'li', 'table', 'thead', 'tbody', 'tr', 'th', 'td']);

/** Loads a picture only from this site. @param {import('./state.js').Picture} picture @returns {Child} */
const image = picture => {
  const src = addressOf(picture.path)?.href;
  return src ? make('img', { src, alt: picture.alt, class: picture.class }) : picture.alt;
};

/** @param {Words[]} words @returns {Child[]} */
export const written = words => words.map(word => typeof word === 'string' ? word
  : 'path' in word ? image(word)
  : make(TAGS.find(tag => tag === word.tag) ?? 'span', word.tag === 'nd' ? { class: 'nd' } : {}, ...written(word.words)));

/** @param {number} nth */
export const letter = nth => String.fromCharCode(97 + nth);
/** @param {number[]} counts */
export const sum = counts => counts.reduce((total, count) => total + count, 0);
/** @param {number} count @param {string} single @param {string} several */
export const counted = (count, single, several) => `${count} ${count === 1 ? single : several}`;

/** @param {'follows' | 'own' | 'quiet'} kind */
export const ring = kind => make('i', { class: `room-ring is-${kind}`, 'aria-hidden': 'true' });

/** A ring for each page, as many as can be taken in. @param {[number, number, number]} here */
export const rings = ([follows, own, quiet]) => [
  ...Array.from({ length: follows }, () => ring('follows')),
  ...Array.from({ length: own }, () => ring('own')),
  ...Array.from({ length: quiet }, () => ring('quiet')),
].slice(0, 120);

/**
 * A question's answers, each with a cell for each who gave it: hollow until the run has answered.
 * @param {Words[][]} options
 * @param {{ counts: number[], before?: number[], answer?: number }} said
 * @param {(nth: number) => string} [note]
 */
export const tally = (options, { counts, before, answer }, note = () => '') => {
  const list = make('ol', { class: 'votes' }, ...options.map((option, nth) => {
    const count = counts[nth] ?? 0;
    const earlier = before && make('span', { class: 'votes-before' }, make('i'), String(before[nth] ?? 0), make('span', { class: 'vh' }, ' before discussion'));
    earlier?.style.setProperty('--was', String(before?.[nth] ?? 0));
    return make('li', nth === answer ? { class: 'is-so' } : {},
      make('b', {}, letter(nth)),
      make('span', { class: 'votes-words' }, ...written(option), note(nth) !== '' && make('small', {}, ` ${note(nth)}`)),
      make('span', { class: 'votes-count' }, String(count), make('span', { class: 'vh' }, count === 1 ? ' answer' : ' answers')),
      make('span', { class: 'votes-cells', 'aria-hidden': 'true' }, ...Array.from({ length: count }, () => make('i'))),
      earlier);
  }));
  list.style.setProperty('--most', String(Math.max(1, ...counts, ...before ?? [])));
  return make('div', {}, list, before && make('p', { class: 'votes-key', 'aria-hidden': 'true' }, make('i'), 'before discussion'));
};

/** What the run has shown, and how many had said so. @param {import('./state.js').Said} said @returns {Child[]} */
export const outcome = ({ counts, answer }) => answer === undefined ? ['Watch the projector for the answer.'] : [
  make('b', {}, `The answer is ${letter(answer)}.`),
  sum(counts) > 0 && ` ${counts[answer] ?? 0} of ${sum(counts)} said so.`,
];

/** Why the answer is the answer, once it is known. @param {import('./state.js').Said} said */
export const explanation = ({ because = [] }) => because.length > 0 && make('p', { class: 'room-why' }, ...written(because));

/** A QR code, black on white in both themes. @param {string[]} rows @param {string} label */
export const qr = (rows, label) => {
  const [svg, path] = ['svg', 'path'].map(tag => document.createElementNS('http://www.w3.org/2000/svg', tag));
  const attributes = { class: 'qr', viewBox: `-4 -4 ${rows.length + 8} ${rows.length + 8}`, role: 'img', 'aria-label': label };
  for (const [name, value] of Object.entries(attributes)) svg.setAttribute(name, value);
  path.setAttribute('d', rows.flatMap((row, y) => [...row].map((dark, x) => dark === '1' ? `M${x} ${y}h1v1h-1z` : '')).join(''));
  svg.append(path);
  return svg;
};

/** What the lesson says just before a question. @param {import('./state.js').Ask} ask */
export const settingOf = ({ setting = [] }) => make('div', { class: 'room-setting' }, ...written(setting));
