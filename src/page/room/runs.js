// @ts-check
// The presenter's run in a reader's lab, and the switch between it and the reader's own.
import { changesOf, lives, plateOf, restart, runOf } from './labs.js';
import { button, make, put } from './marks.js';
import { kept, page } from './state.js';

/** @typedef {import('./state.js').Run} Run */
/**
 * @typedef {object} Both
 * @property {string} theirs
 * @property {number} sent
 * @property {number} [opened] When the run that was last opened had been sent.
 * @property {string} [mine] The reader's run, while the lab shows theirs.
 * @property {boolean} [isChanged] Whether the reader's run differs from the lesson's.
 * @property {string} [asSent] The changes of theirs, before the reader made any.
 */

/** How long a press takes to have its effect on a run. */
const SETTLES_MS = 200;

/** By the lab's id. It outlives a reload, as the lab's run does. */
const stored = kept('sessionStorage', `runs ${page}`, /** @type {Record<string, Both>} */ ({}));
/** @param {string} id @param {Partial<Both>} change */
const note = (id, change) => stored.set({ ...stored.get(), [id]: { ...stored.get()[id], ...change } });

/** @param {HTMLElement} plate */
const switchOf = plate => {
  let work = Promise.resolve();
  const draw = () => {
    const { mine, opened, sent, isChanged } = stored.get()[plate.id];
    const theirs = mine !== undefined;
    const isLatest = theirs && opened === sent;
    for (const [side, on] of /** @type {const} */ ([[sides[0], isLatest], [sides[1], !theirs]])) side.setAttribute('aria-pressed', String(on));
    plate.toggleAttribute('data-presenters', theirs);
    if (isLatest) put(says, `A copy that doesn’t follow the projector. ${isChanged ? 'Only “Mine” keeps your changes.' : 'Change it, and it becomes yours.'}`);
    else put(says, opened === sent ? '' : 'A new run has arrived: press “The presenter’s run”.');
  };
  // A reader who has no run of their own to lose takes over the presenter's by changing it.
  const adopt = async () => {
    const { mine, isChanged, asSent } = stored.get()[plate.id];
    if (mine === undefined || isChanged || !plate.matches('[data-complete]:not(.is-joint)') || await changesOf(plate) === asSent) return;
    note(plate.id, { mine: undefined });
    draw();
  };
  for (const name of ['click', 'input', 'keyup', 'pointerup', 'landed']) {
    addEventListener(name, () => setTimeout(() => { work = work.then(adopt).catch(console.error); }, SETTLES_MS));
  }
  /** @param {boolean} theirs */
  const turn = theirs => work = work.then(async () => {
    if (!await lives(plate)) return;
    await adopt();
    const both = stored.get()[plate.id];
    if (!theirs && both.mine === undefined) return;
    const mine = both.mine ?? await runOf(plate);
    if (theirs) {
      const isChanged = both.mine === undefined ? await changesOf(plate) !== '' : both.isChanged;
      note(plate.id, { mine, isChanged, opened: both.sent });
      draw();
      if (await restart(plate, both.theirs)) return note(plate.id, { asSent: await changesOf(plate) });
    }
    const complaint = theirs && plate.querySelector('.link-note');
    await restart(plate, mine);
    if (complaint) plate.prepend(complaint);
    note(plate.id, { mine: undefined });
    draw();
  }).catch(console.error);
  const sides = [button('The presenter’s run', () => turn(true)), button('Mine', () => turn(false))];
  const says = make('span', { role: 'status' });
  const link = make('button', { type: 'button', class: 'btn', 'data-do': 'share' }, 'Get a link');
  const row = make('div', { class: 'room-runs' }, make('span', { class: 'group', role: 'group', 'aria-label': 'Whose run' }, ...sides), link, says);
  plate.querySelector('.plate-head')?.after(row);
  draw();
  dispatchEvent(new Event('resize'));   // the lab sees how much room it has left
  return { turn, draw };
};

/** @type {Map<HTMLElement, ReturnType<typeof switchOf>>} */
const switches = new Map();
/** @param {string} id */
const switchFor = id => {
  const plate = plateOf(id);
  if (plate?.dataset.lab && !switches.has(plate)) switches.set(plate, switchOf(plate));
  return plate && switches.get(plate);
};

/** After a reload, labs have their switches again. */
export const restore = () => Object.keys(stored.get()).forEach(switchFor);

/** Gives a run's lab its switch, if it is on this page; a follower's lab opens the run, once. @param {Run} run @param {boolean} follows */
export const receive = (run, follows) => {
  if (run.page !== page || !plateOf(run.plate)) return;
  note(run.plate, { theirs: run.code, sent: run.sent });
  const own = switchFor(run.plate);
  if (!follows || stored.get()[run.plate].opened === run.sent) return own?.draw();
  note(run.plate, { opened: run.sent });
  own?.turn(true);
};

/** Sets the reader's own run aside, and shows this one. @param {Run} run */
export const showInstead = async run => {
  note(run.plate, { theirs: run.code, sent: run.sent });
  await switchFor(run.plate)?.turn(true);
};

/** Notes what the presenter's run in a lab has become. @param {string} id @param {string} code @param {string} changes */
export const keepShown = (id, code, changes) => note(id, { theirs: code, asSent: changes });
