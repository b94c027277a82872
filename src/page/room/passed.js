// @ts-check
// A challenge that is passed in a room counts at once, with its faults. The run and a name go only when the reader says so.
import { plateOf, runOf } from './labs.js';
import { all, button, counted, make, put } from './marks.js';
import { keep, messenger, seat } from './seat.js';

/** @typedef {import('./seat.js').Pass} Pass */

/** @type {Map<string, ReturnType<typeof messenger>>} */
const posts = new Map();
/** @type {(() => void)[]} */
const draws = [];
/** The seating in the room that is open. */
let room = '';

let changed = () => {};
const show = () => {
  for (const draw of draws) draw();
  changed();
};

/** Where a run that has passed, and that the room has none of yet, can be shared. */
export const offered = () => all('.room-passed:not([hidden]):not(.is-shared) form:not([hidden]) button')[0];

/** Tells a room of every challenge that this seat has passed, on whatever page. @param {string} open Its seating; empty if it has closed. */
export const tell = open => {
  room = open;
  for (const [done, pass] of Object.entries(room ? seat().passed : {})) {
    if (!posts.has(done)) posts.set(done, messenger(show));
    posts.get(done)?.tell({ done, ...pass }, room);
  }
  show();
};

/** @param {HTMLElement} section */
const attend = section => {
  const plate = plateOf(section.dataset.challenge ?? '');
  const verdict = section.querySelector('[data-part="verdict"]');
  if (!plate || !verdict) return;
  const id = `${document.body.dataset.lesson}/${plate.id}`;
  /** The last pass on this page. @type {Pass | undefined} */
  let last;
  let passed = false;
  /** Whether the lab holds a run that came by a link, and so may be anybody's. */
  const isLinked = () => location.hash.includes(`lab=${plate.id}&run=`);
  let borrowed = isLinked();
  plate.addEventListener('landed', () => { borrowed ||= isLinked(); });
  for (const place of [plate, section]) {
    place.addEventListener('click', ({ target }) => {
      if (!(target instanceof Element) || !target.closest('[data-do="reset"]')) return;
      borrowed = false;
      show();
    });
  }

  /** @param {Pass} pass */
  const record = pass => {
    keep(({ passed }) => { passed[id] = pass; });
    tell(room);
  };
  const name = make('input', { type: 'text', maxlength: '24', autocomplete: 'off' });
  const says = make('p', { role: 'status', tabindex: '-1' });
  const offer = make('form', {}, make('label', {}, 'Your name, if you like', name), make('button', { class: 'btn' }, 'Let the room see it'));
  offer.addEventListener('submit', event => {
    event.preventDefault();
    const by = name.value.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '').trim();
    if (last) record({ ...last, ...by && { name: by } });
    says.focus();
  });
  const back = button('Take it back', () => { record({ faults: seat().passed[id]?.faults ?? 0 }); says.focus(); }, 'is-quiet');
  const box = make('div', { class: 'room-passed', hidden: '' }, says, offer, back);
  verdict.after(box);

  draws.push(() => {
    const pass = seat().passed[id];
    const isOthers = passed && borrowed && !pass;
    box.hidden = !(pass || isOthers) || !room;
    box.classList.toggle('is-shared', Boolean(pass?.run));
    offer.hidden = !last?.run || last.run === pass?.run;
    back.hidden = !pass?.run;
    if (isOthers) put(says, 'This run came by a link, so the room doesn’t count it. Start again to try it yourself.');
    if (!pass) return;
    const fate = posts.get(id)?.fate();
    const faults = pass.faults > 0 ? `, with ${counted(pass.faults, 'fault', 'faults')}` : '';
    put(says, fate === 'refused' ? 'The room could not take this. Your pass is kept here.'
      : fate !== 'in' ? 'Telling the room…'
        : pass.run ? 'The presenter has your run, and may show it on the projector.'
          : `The room counts your pass${faults}, without your name.`);
  });

  const look = async () => {
    const mark = verdict.querySelector('[data-passed]');
    const was = passed;
    passed = Boolean(mark);
    if (!mark || was || !room || plate.hasAttribute('data-presenters')) return;
    if (borrowed) return show();
    const faults = Number(mark.getAttribute('data-passed'));
    last = { faults, run: plate.dataset.lab && await runOf(plate) };
    const before = seat().passed[id];
    if (!before || (faults < before.faults && !before.run)) record({ faults }); else show();
  };
  new MutationObserver(look).observe(verdict, { childList: true, subtree: true });
  look();
};

/** Watches this page's challenges. @param {() => void} told Called when what is offered may have changed. */
export const attendAll = told => {
  changed = told;
  all('[data-challenge]').forEach(attend);
};
