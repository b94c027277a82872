// @ts-check
// The verdict on a guess, at the bottom of the window, for a reader who can see neither the question nor its answer.

/** @type {AbortController | undefined} */
let shown;

/** Whether an element is in the window, with nothing over it. @param {Element | null} element */
export const isInSight = (element) => {
  if (!element) return false;
  const { left, top, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(left + 4, top + height / 2));
};

/** Clears whatever of its lab covers an answer, and goes there. @param {HTMLElement} answer @param {Element} plate */
export const goToAnswer = async (answer, plate) => {
  shown?.abort();
  if (document.fullscreenElement === plate) await document.exitFullscreen();
  for (const button of plate.querySelectorAll('.undock, [data-closer] .closer [data-do="closer"], [data-unfill]')) {
    if (button instanceof HTMLElement) button.click();
  }
  answer.focus({ preventScroll: true });
  // The rest of the window keeps as much of the lab in sight as it can.
  answer.querySelector('.recall')?.scrollIntoView({ block: 'nearest' });
};

/**
 * Shows the verdict until the reader presses anything, comes to the answer, or leaves the lab.
 * @param {string} verdict
 * @param {HTMLElement} answer
 * @param {Element} plate
 */
export const showVerdictBar = (verdict, answer, plate) => {
  shown?.abort();
  const controller = (shown = new AbortController());
  const { signal } = controller;
  const bar = Object.assign(document.createElement('p'), { className: 'verdict-bar' });
  const why = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Read why' });
  why.addEventListener('click', () => goToAnswer(answer, plate));
  bar.append(Object.assign(document.createElement('b'), { textContent: verdict }), why);
  (document.fullscreenElement === plate ? plate : document.body).append(bar);

  signal.addEventListener('abort', () => bar.remove());
  const onScroll = () => {
    const { top, bottom } = plate.getBoundingClientRect();
    if (isInSight(answer.querySelector('[data-yours]')) || bottom < 0 || top > innerHeight) controller.abort();
  };
  addEventListener('scroll', onScroll, { signal, passive: true });
  // In the capture phase, because the press that led here may still be bubbling.
  addEventListener('click', ({ target }) => target === why || controller.abort(), { signal, capture: true });
  addEventListener('keydown', ({ key }) => key === 'Escape' && controller.abort(), { signal });
};
