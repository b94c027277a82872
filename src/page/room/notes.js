// @ts-check
// The presenter's notes: which lesson and section the room is at, and what comes next on the workshop's track.
import { lead } from './lead.js';
import { all, one } from './marks.js';

/** @typedef {{ lesson: string, from: number, minutes: number, without: string[], pause: number }} Slot A lesson of a track, its minute, and the break after it. */

export const talks = all('.talk');
/** @param {HTMLElement | undefined} talk */
export const stepsOf = talk => talk ? all('[data-section]', talk) : [];
/** @param {HTMLElement} element */
export const minutesOf = element => Number(element.dataset.minutes);
/** @param {HTMLElement} step */
export const talkOf = step => talks.find(talk => talk.contains(step));

/** The lessons of the track that is chosen. @returns {Slot[]} */
export const slots = () => JSON.parse(all('option[data-slots]').find(option => option.id === lead.desk.track)?.dataset.slots ?? '[]');
/** @param {HTMLElement | undefined} talk */
export const slotOf = talk => slots().find(slot => slot.lesson === talk?.id);
/** @param {HTMLElement} step */
export const isSkipped = step => slotOf(talkOf(step))?.without.includes(step.dataset.section ?? '') ?? false;

/** The step of a lesson's section; what follows the last one belongs to it. @param {string} [lesson] @param {string} [section] */
export const stepAt = (lesson, section) => {
  const steps = stepsOf(talks.find(talk => talk.id === lesson));
  return steps.find(step => step.dataset.section === section) ?? (section && section !== 'text' ? steps.at(-1) : steps[0]);
};

/** The steps after one, or before it, nearest first: those of its track, or else of the whole course. @param {HTMLElement} step @param {number} by */
export const beyond = (step, by) => {
  const lessons = slotOf(talkOf(step)) ? slots().map(slot => talks.find(talk => talk.id === slot.lesson)) : talks;
  const steps = lessons.flatMap(stepsOf);
  if (by < 0) steps.reverse();
  return steps.slice(steps.indexOf(step) + 1).filter(other => !isSkipped(other));
};

/** @param {HTMLElement} step @returns {import('./state.js').Place} */
export const placeOf = step => {
  const number = step.querySelector('h3 .no')?.textContent ?? '';
  const title = number ? one('h3', step).textContent?.replace(number, '') : talkOf(step)?.dataset.title;
  return { page: talkOf(step)?.dataset.page ?? '', anchor: step.dataset.section ?? '', number, title: title?.trim() ?? '' };
};
