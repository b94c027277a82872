// @ts-check
// Measures what the reader has in view.

/** Text is taken to be read once its top is this far up the window, as a share of the window's height. */
export const READING_LINE = 0.6;

/** Returns the y in the window at which text goes under the bar. */
export const topEdge = () => Math.max(document.querySelector('.bar')?.getBoundingClientRect().bottom ?? 0, 0);

/** @param {Element | null | undefined} element */
export const isInWindow = (element) => {
  const box = element?.getBoundingClientRect();
  return box !== undefined && box.bottom > 0 && box.top < innerHeight;
};

/** Whether a lab stays beside its text, instead of scrolling with it. @param {Element} place */
export const isBesideText = (place) => getComputedStyle(place).position === 'sticky';
