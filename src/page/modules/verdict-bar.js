// @ts-check
// The verdict on a guess, at the bottom of the window, for a reader who can't see the question.
import { isInWindow } from './viewport.js';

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
 * Shows the verdict until the reader presses anything, or has left the lab and its answer.
 * @param {{ verdict: string, answerText: string }} texts
 * @param {HTMLElement} answer
 * @param {Element} plate
 */
export const showVerdictBar = ({ verdict, answerText }, answer, plate) => {
  shown?.abort();
  const controller = (shown = new AbortController());
  const { signal } = controller;
  const bar = Object.assign(document.createElement('aside'), { className: 'verdict-bar', ariaLabel: 'Your guess' });
  const why = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Read why' });
  why.addEventListener('click', () => goToAnswer(answer, plate));
  const words = document.createElement('span');
  words.append(Object.assign(document.createElement('b'), { textContent: verdict }), ' ', answerText);
  bar.append(words, why);
  (document.fullscreenElement === plate ? plate : document.body).append(bar);

  signal.addEventListener('abort', () => bar.remove());
  const onScroll = () => {
    const text = answer.querySelector('.recall');
    const hasReadOn = (text?.getBoundingClientRect().top ?? 0) < 0;
    if (hasReadOn || !(isInWindow(plate) || isInWindow(text))) controller.abort();
  };
  addEventListener('scroll', onScroll, { signal, passive: true });
  // In the capture phase, because the press that led here may still be bubbling.
  addEventListener('click', ({ target }) => target === why || controller.abort(), { signal, capture: true });
  addEventListener('keydown', ({ key }) => key === 'Escape' && controller.abort(), { signal });
};
