// @ts-check
// The presenter's timer, beside the plan: a track's from the moment that people arrive, or else the lesson's.
import { decide, lead } from './lead.js';
import { one, sum } from './marks.js';
import { isSkipped, minutesOf, slotOf, slots, stepsOf, talkOf } from './notes.js';

const time = () => lead.desk.time ?? { spent: 0, since: 0 };
const elapsed = () => Math.max(0, time().spent + (time().since && Date.now() - time().since));

/** From which minute to which a step is planned. @param {HTMLElement} step */
const planOf = step => {
  const steps = stepsOf(talkOf(step));
  const before = steps.slice(0, steps.indexOf(step)).filter(other => !isSkipped(other));
  const from = (slotOf(talkOf(step))?.from ?? 0) + sum(before.map(minutesOf));
  return { from, to: from + (isSkipped(step) ? 0 : minutesOf(step)) };
};

/** @param {number} ms */
const set = ms => decide({ time: { spent: ms, since: time().since && Date.now() } });
export const toggle = () => decide({ time: { spent: elapsed(), since: time().since ? 0 : Date.now() } });
export const zero = () => set(0);
/** Says that a step begins on time. @param {HTMLElement} step */
export const align = step => set(planOf(step).from * 60_000);

/** Minutes and seconds, after the hours if there are any. @param {number} seconds */
const clock = seconds => new Date(seconds * 1_000).toISOString().slice(11, 19).replace(/^(00:)?0?/, '');

/** @param {HTMLElement | undefined} step */
export const tick = step => {
  const seconds = Math.floor(elapsed() / 1_000);
  const minutes = Math.floor(seconds / 60);
  const talk = step && talkOf(step);
  const says = { clock: clock(seconds), plan: '', pace: '' };
  if (step && talk) {
    const { from, to } = planOf(step);
    const isOff = slots().length > 0 && !slotOf(talk);
    says.plan = isOff ? 'This lesson is not on your track.'
      : isSkipped(step) ? 'Your track skips this section.'
      : slotOf(talk) ? `This section is planned from ${clock(from * 60)} to ${clock(to * 60)}.`
        : `${to} of ${minutesOf(talk)} min planned by the end of this section`;
    if (seconds > 0 && !isOff) says.pace = minutes > to ? `${minutes - to} min behind` : minutes < from ? `${from - minutes} min ahead` : 'On time';
  }
  for (const [name, text] of Object.entries({ ...says, 'desk="time"': time().since ? 'Pause timer' : 'Start timer' })) {
    const place = one(`.desk [data-${name}]`);
    if (place.textContent !== text) place.textContent = text;
  }
  one('[data-desk="align"]').hidden = !/min/.test(says.pace);
};
