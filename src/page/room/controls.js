// @ts-check
// The controls that a lesson has for a lab, in their sentences, so that the presenter can work them while the lab hides the text.
import { all, make, one, put } from './marks.js';

/** @typedef {import('./state.js').Piece} Piece */
/** @typedef {{ words: string, isOn?: boolean, press(): void }} Choice One button, or one value of a slider. */

/** These keep the projector's record well below what the server takes. */
const SENTENCES_MAX = 30;
const LETTERS_MAX = 300;
const ASIDES = '.ref, .def, .vh, aside, ul, ol';
const SENTENCE_END = /(?<=[.?!])\s+(?=[^a-z]|$)/;

/** A lab's controls, and the links to its moments. @param {HTMLElement} plate */
const controlsOf = plate => all('.control, a[href^="#lab="]')
  .filter(control => control.dataset.evidence === plate.id || control.getAttribute('href')?.startsWith(`#lab=${plate.id}&`));

/** @param {HTMLElement} button @param {HTMLElement} plate @returns {Choice} */
const choiceOf = (button, plate) => {
  const words = button.textContent ?? '';
  if (button.dataset.do !== 'open') {
    const pressed = button.getAttribute('aria-pressed');
    return { words, isOn: pressed ? pressed === 'true' : undefined, press: () => button.click() };
  }
  // The presenter can't reach the details' own Close button, so what opens them closes them too.
  const isOn = plate.hasAttribute('data-closer');
  return { words, isOn, press: () => (isOn ? one('[data-do="closer"]', plate) : button).click() };
};

/** @param {HTMLElement} control @param {HTMLElement} plate @returns {Choice[]} */
const choicesOf = (control, plate) => {
  const slider = control.querySelector('input');
  if (!slider) return (control.matches('a') ? [control] : all('button', control)).map(button => choiceOf(button, plate));
  return (slider.dataset.says ?? '').split(',').map((words, nth) => ({
    words,
    isOn: slider.valueAsNumber === nth,
    press() {
      slider.valueAsNumber = nth;
      slider.dispatchEvent(new Event('input', { bubbles: true }));
    },
  }));
};

/** @param {Piece} piece */
const shorten = piece => typeof piece === 'string' && piece.length > LETTERS_MAX ? `${[...piece].slice(0, LETTERS_MAX).join('')}… ` : piece;

/** The sentences with a lab's controls, and whether each choice is on. Choices are numbered in the page's order. @param {HTMLElement} plate */
export const describeControls = plate => {
  const controls = controlsOf(plate);
  const choices = controls.map(control => choicesOf(control, plate));
  const numbered = choices.flat();
  /** @type {Piece[][]} */
  const sentences = [];
  /** @param {Node} node */
  const read = node => {
    const sentence = sentences[sentences.length - 1];
    const own = choices[controls.findIndex(control => control === node)];
    if (own) {
      sentence.push(own.map(choice => ({ words: choice.words, nth: numbered.indexOf(choice) })));
    } else if (node instanceof Text) {
      const before = typeof sentence.at(-1) === 'string' ? sentence.pop() : '';
      const [rest, ...begun] = `${before}${node.data}`.split(SENTENCE_END);
      sentence.push(rest);
      sentences.push(...begun.map(words => [words]));
    } else if (node instanceof Element && !node.matches(ASIDES)) {
      node.childNodes.forEach(read);
    }
  };
  for (const block of new Set(controls.map(control => control.closest('.row-control, p, li, td') ?? control.parentElement))) {
    sentences.push([]);
    block?.childNodes.forEach(read);
  }
  return {
    controls: sentences.filter(sentence => sentence.some(Array.isArray)).slice(0, SENTENCES_MAX).map(sentence => sentence.map(shorten)),
    on: numbered.map(({ isOn }) => isOn ?? null),
  };
};

/** For each lab, the keys of the settings that the presenter has changed, the latest first. @type {WeakMap<HTMLElement, string[]>} */
const changed = new WeakMap();

/** @param {HTMLElement} plate @param {number} nth */
export const pressControl = (plate, nth) => {
  const pressed = controlsOf(plate).flatMap(control => choicesOf(control, plate).map(choice => ({ ...choice, key: control.dataset.key })))[nth];
  if (pressed?.key) changed.set(plate, [...new Set([pressed.key, ...changed.get(plate) ?? []])]);
  pressed?.press();
};

/** Says in a lab's title row how those settings stand, since the room can't see their controls. @param {HTMLElement} plate */
export const showSettings = plate => {
  const keys = changed.get(plate);
  if (!keys) return;
  const describe = (/** @type {string} */ key) => controlsOf(plate).filter(control => control.dataset.key === key).flatMap(control => {
    const choices = choicesOf(control, plate);
    const label = control.querySelector('button')?.title ?? control.querySelector('input')?.getAttribute('aria-label');
    return choices.filter(({ isOn }) => isOn).map(({ words }) => choices.length > 1 ? `${label}: ${words}` : words);
  }).slice(0, 1);
  if (!plate.querySelector('.room-settings')) one('.plate-title', plate).before(make('p', { class: 'room-settings' }));
  put(one('.room-settings', plate), keys.flatMap(describe).join(' · '));
};
