// @ts-check
// What is said of a history that was judged: its title, its plate, and what to try.

import { cut, html, set, svg } from './elements.js';
import { picture } from './picture.js';

/** @typedef {import('./news.js').Judged} Judged */
/** @typedef {import('./news.js').Level} Level */

const NUMBERS = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const MARKS = { holds: 'ok', fails: 'crash', unknown: '', 'not judged': '' };
const ANSWERS = { holds: 'yes', fails: 'no', unknown: 'not known', 'not judged': 'not checked' };

/** @param {number} count */
const spoken = count => NUMBERS[count] ?? String(count);

/** The title, by the strongest level, and the sentence under it. @param {string} name @param {Judged} judged */
export function headline(name, { levels, why, transactions }) {
  // Strict serializability is the news only where serializability holds.
  const [first, second] = levels;
  const strongest = transactions && (second.verdict !== 'holds' || first.verdict === 'unknown') ? second : first;
  const isStrict = strongest.word === 'strict-serializable';
  const word = isStrict ? 'strictly serializable' : strongest.word;
  if (strongest.verdict === 'unknown') return tooLong(name, `The search ${strongest.why.replace('the search ', '')}.`);
  if (strongest.verdict === 'fails') return [`${name} is ${isStrict ? 'serializable, but not strictly' : `not ${word}`}`, why];
  const serial = `The transactions could have run one at a time${isStrict ? ', in an order that fits real time' : ''}.`;
  return [`${name} is ${word}`, transactions ? serial : 'One order of all operations fits their answers and real time.'];
}

/** @param {string} name @param {string} why */
export const tooLong = (name, why) => ['Too long to judge here. `cutset check` can.', `${name}: ${why}`];

/** All that stands under the title. @param {Judged} judged */
export function found(judged) {
  const { size, model, core, bars, board, advice, notes, anomalies } = judged;
  const drawn = bars.filter(bar => bar.role === 'core').length;
  const part = core === 0 ? 'the first ones'
    : core === 1 ? 'the one that nothing explains'
      : `${drawn < core ? `${drawn} of ` : ''}the ${spoken(core)} that can’t be ordered`;
  const drag = board && html('button', { class: 'btn', type: 'button', 'data-drag': '' }, `Drag these ${spoken(core)}`);
  const plate = html('figure', { class: 'plate', 'aria-label': 'The history' },
    html('div', { class: 'judged-head' },
      html('span', { class: 'plate-no' }, size.split(' ', 2).join(' ')),
      html('p', { class: 'plate-title' }, `${part}, enlarged`),
      drag),
    drawing(judged),
    html('p', { class: 'stage-key' }, ...key(judged).map(words => html('span', {}, words))),
    html('ul', { class: 'judged-levels', 'aria-label': 'Verdicts' }, ...rows(judged.levels)));
  const place = html('div', { class: 'place judged-board' });
  drag?.addEventListener('click', () => board && showBoard(place, board));
  return [
    html('div', { class: 'place' }, plate),
    place,
    html('div', { class: 'judged-text' },
      ...anomalies.flatMap(({ name, transactions, explanation }) => [
        html('h2', {}, name),
        html('ul', { class: 'judged-transactions' }, ...transactions.map(line => html('li', {}, cut(line, 2_000)))),
        ...explanation.map(line => html('p', line.startsWith(' ') ? { class: 'is-step' } : {}, ...set(line))),
      ]),
      ...(judged.transactions || !drawn ? [] : [html('h2', {}, 'The lines in your file'), table(bars)]),
      ...[advice, ...notes].filter(Boolean).map(note => html('p', { 'data-note': '' }, ...set(note))),
      html('p', { 'data-size': '' }, `${size}, checked as ${model}.`)),
  ];
}

/** @param {Judged} judged */
const key = ({ transactions, bars, core }) => [
  ...(transactions ? [] : ['Solid: a write', 'Hollow: a read']),
  ...(bars.some(bar => bar.open) ? ['Dashed: outcome unknown'] : []),
  ...(core ? ['Framed: can’t be ordered'] : []),
  'In the order of events, not to scale; bars that don’t fit are left out',
];

/** The picture, which is drawn for the room that it has. @param {Judged} judged */
function drawing(judged) {
  const frame = html('div', { class: 'judged-picture', role: 'group', 'aria-label': 'Picture' });
  let room = 0;
  const draw = () => {
    if (!frame.clientWidth || frame.clientWidth === room) return;
    frame.replaceChildren(picture(judged, room = frame.clientWidth));
    if (frame.scrollWidth > room + 1) frame.tabIndex = 0; else frame.removeAttribute('tabindex');
  };
  // Drawing changes its height, which an observer may not do at once.
  new ResizeObserver(() => requestAnimationFrame(draw)).observe(frame);
  queueMicrotask(draw);
  return frame;
}

/** A row for each level, and one for the weakest ones if they all hold or were not checked. @param {Level[]} levels */
export function rows(levels) {
  const { verdict: lastly } = levels[levels.length - 1];
  let end = levels.length;
  while (['holds', 'not judged'].includes(lastly) && levels[end - 2]?.verdict === lastly) end -= 1;
  return levels.slice(0, end).map(({ word, verdict, why }, nth) => {
    const all = levels.slice(nth, nth === end - 1 ? undefined : nth + 1).map(level => level.word);
    const others = all.length === 1 ? '' : verdict === 'holds' ? ', and so are all the weaker ones' : ', nor are the weaker ones';
    const title = word === 'pram' ? 'PRAM' : word[0].toUpperCase() + word.slice(1).replaceAll('-', ' ');
    return html('li', { 'data-levels': all.join(' '), 'data-verdict': verdict },
      svg('svg', { class: 'icon', 'aria-hidden': 'true' }, MARKS[verdict] && svg('use', { href: `#i-${MARKS[verdict]}` })),
      html('b', {}, title),
      html('span', {}, ANSWERS[verdict], others, why && ': ', ...set(why)));
  });
}

/** @param {import('./news.js').Bar[]} bars */
function table(bars) {
  const heads = ['Line', 'Client', ...(bars[0].key === null ? [] : ['Key']), 'Operation'];
  const row = (/** @type {import('./news.js').Bar} */ { line, who, key, what, role }) => html('tr', {},
    html('td', {}, String(line)),
    html('td', {}, ...set(cut(who, 100))),
    key !== null && html('td', {}, cut(key, 100)),
    html('td', {}, cut(what, 300), role === 'cause' && ' (likely cause)'));
  return html('table', {},
    html('thead', {}, html('tr', {}, ...heads.map(head => html('th', {}, head)))),
    html('tbody', {}, ...bars.filter(bar => bar.role !== 'near').map(row)));
}

/** Puts the contradiction on a history plate, which `boot.js` brings to life. @param {HTMLElement} place @param {import('./news.js').Board} board */
function showBoard(place, { code, lanes }) {
  if (!place.firstChild) {
    place.append(/** @type {HTMLTemplateElement} */ (document.querySelector('[data-board-view]')).content.cloneNode(true));
    const plate = /** @type {HTMLElement} */ (place.querySelector('figure'));
    plate.dataset.board = code;
    plate.querySelector('.plate-no')?.remove();
    plate.querySelector('.plate-title a')?.replaceWith(plate.querySelector('.plate-title')?.textContent ?? '');
    plate.querySelector('[data-part="board-verdicts"]')?.replaceChildren();
    plate.querySelector('[data-field="process"]')?.append(...lanes.map(([lane], nth) => new Option(lane, String(nth))));
    const renamed = lanes.filter(([lane, name]) => lane !== name).map(([lane, name]) => ` ${lane} is ${cut(name, 60)}.`);
    plate.querySelector('figcaption')?.replaceChildren('Changes here don’t affect your file or its verdict.', ...renamed);
    plate.dispatchEvent(new Event('mount', { bubbles: true }));
  }
  place.scrollIntoView({ block: 'start' });
  place.querySelector('figure')?.focus({ preventScroll: true });
}
