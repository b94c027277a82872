// @ts-check
// Makes the projector's lesson the track's: without the sections that the track skips, and with the track's minutes.
import { all, counted } from './marks.js';

/** The blocks of the lesson in reading order, each with the id of its section. */
const blocks = (() => {
  let section = 'text';
  return all('main > :not(.beside), main > .beside > :not(.text), main > .beside > .text > *').map((block) => {
    const heading = block.matches('h2') ? block : block.querySelector('h2');
    if (heading) section = heading.id;
    // A course's first lab comes before the heading of its section, in the same row.
    const later = section === 'text' && block.matches('.place') ? block.parentElement?.querySelector('h2') : null;
    return { block, section: later?.id ?? section };
  });
})();
const duration = document.querySelector('.lesson-head [data-duration]');
const ownDuration = duration?.textContent ?? '';

/** @type {import('./state.js').LessonPlan | undefined} */
let plan;
/** The skipped section that the presenter went to all the same. */
let visited = '';

/** The id of the section that holds an element. @param {Element} element */
export const sectionOf = (element) => blocks.find(({ block }) => block.contains(element))?.section ?? 'text';

const draw = () => {
  const isSkipped = (/** @type {string} */ section) => section !== visited && Boolean(plan?.skipped.includes(section));
  /** A lab stays if a section that is shown asks about it, or controls it. @param {Element} place */
  const isNeeded = (place) =>
    all(`[data-evidence="${place.querySelector('.plate')?.id}"]`).some((one) => !isSkipped(sectionOf(one)));
  for (const { block, section } of blocks) {
    block.classList.toggle('is-off-track', isSkipped(section) && !(block.matches('.place') && isNeeded(block)));
  }
  for (const row of all('main > .beside')) {
    const isEmpty = all(':scope > :not(.text), :scope > .text > *', row).every((one) => one.matches('.is-off-track'));
    row.classList.toggle('is-off-track', isEmpty);
    row.classList.toggle('has-no-lab', row.querySelector(':scope > .place.is-off-track') !== null);
  }
  if (!duration) return;
  duration.textContent = plan ? `About ${counted(plan.minutes, 'minute', 'minutes')}` : ownDuration;
  // The numbers of labs and the time for practice are those of the whole lesson.
  for (const other of all('.lesson-head [data-duration] ~ li')) other.classList.toggle('is-off-track', Boolean(plan));
};

/** Follows the chosen track. Returns whether that changes the page. @param {typeof plan} next */
export const followPlan = (next) => {
  if (JSON.stringify(next) === JSON.stringify(plan)) return false;
  plan = next;
  draw();
  return true;
};

/** Shows a place's section even if the track skips it, until the next call. @param {Element} place */
export const uncover = (place) => {
  if (place.matches('.plate') && !place.closest('.is-off-track')) return;
  visited = sectionOf(place);
  draw();
};
