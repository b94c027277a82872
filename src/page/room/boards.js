// @ts-check
// A lesson's challenges in the presenter's notes: who has passed with how few faults, and the runs that may be shown.
import { CLEAR, asLeader, cue, hasRoom, hasScreen, lead } from './lead.js';
import { all, button, counted, drawer, make, one, put, sum } from './marks.js';
import { talkOf } from './notes.js';

/** @typedef {import('./state.js').Done} Done */

/** @param {number} faults */
const faultsOf = faults => counted(faults, 'fault', 'faults');

/** @param {HTMLElement} board */
const attend = board => {
  const { done: id = '', budget, solved } = board.dataset;
  const counts = Number(budget) > 0;
  /** A run knows its clients, and the lesson their names. @type {Map<string, string>} */
  const people = new Map(JSON.parse(board.dataset.people ?? '[]'));
  /** @param {Done} pass */
  const deeds = ({ says = '' }) => says.replace(/[\w-]+/g, word => people.get(word) ?? word);
  const passes = () => lead.view?.done?.filter(pass => pass.plate === id) ?? [];
  /** The number of the run that is looked at. @type {number | undefined} */
  let chosen;
  /** The room in which it has that number. @type {string | undefined} */
  let chosenIn;

  const [progress, list, about, trouble] = [make('span', { role: 'status' }), make('ol', { class: 'votes is-board' }), make('p'), make('p', { role: 'status' })];
  const show = button('Show it to the room', async () => {
    const pass = passes().find(({ run }) => run === chosen);
    const { body: { code } } = await asLeader('GET', { query: `run=${chosen}` });
    put(trouble, !hasScreen() ? 'Open the projector’s window first.' : !code && 'That run could not be fetched. Its author may have taken it back.');
    if (!pass || !code || !hasScreen()) return;
    const by = `${pass.name ? `${pass.name}’s run` : 'A run from the room'}${counts ? `, with ${faultsOf(pass.faults)}` : ''}`;
    cue({ act: 'show', page: talkOf(board)?.dataset.page ?? '', plate: id.split('/')[1], code, by, says: deeds(pass) }, CLEAR);
  }, 'is-main');
  const solution = make('div', { class: 'poll-solved' }, about, show, trouble);
  const key = make('p', { class: 'poll-key' }, 'Solid: a run that its author lets you show; press it. Hollow: passed, not shared.');
  one('.poll-head', board).append(progress);
  board.append(list, key, solution);
  list.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLButtonElement)) return;
    [chosen, chosenIn] = [Number(target.value), lead.view?.room];
    put(trouble);
    draw();
  });

  /** @param {Done} pass */
  const cell = ({ run, name, faults }) => run === undefined ? make('i') : make('button', {
    type: 'button', value: String(run), 'aria-pressed': String(run === chosen), 'aria-label': `${name ?? 'A run'}, ${faultsOf(faults)}`,
  });
  /** @param {string} label @param {HTMLElement[]} cells */
  const row = (label, cells) => make('li', {}, make('b', {}, label), make('span', { class: 'votes-cells' }, ...cells), make('span', { class: 'votes-count' }, String(cells.length)));

  const draw = () => {
    if (chosenIn !== lead.view?.room) chosen = undefined;
    const done = passes();
    const here = Math.max(done.length, sum(lead.view?.here ?? []));
    const kinds = counts ? [...new Set(done.map(({ faults }) => faults))].sort((a, b) => a - b) : [];
    const focused = list.contains(document.activeElement) && document.activeElement?.getAttribute('value');
    put(progress, `${done.length} of ${here} have passed`);
    put(list,
      ...counts ? kinds.map(faults => row(faultsOf(faults), done.filter(pass => pass.faults === faults).map(cell))) : [row('Passed', done.map(cell))],
      row('Not yet', Array.from({ length: here - done.length }, () => make('i', { class: 'is-not' }))));
    all('button', list).find(one => one.getAttribute('value') === focused)?.focus({ preventScroll: true });
    const pass = done.find(({ run }) => run !== undefined && run === chosen);
    key.hidden = done.length === 0;
    solution.hidden = !pass;
    if (pass) put(about, deeds(pass), make('small', {}, pass.name ? `By ${pass.name}.` : 'No name was given.', counts && ` The lesson’s own solution takes ${faultsOf(Number(solved))}.`));
  };
  return draw;
};

const drawBoard = drawer(attend);

/** @param {HTMLElement | undefined} talk */
export const drawBoards = talk => {
  for (const board of all('.poll[data-done]')) {
    board.hidden = !hasRoom() || !talk?.contains(board);
    if (!board.hidden) drawBoard(board);
  }
};
