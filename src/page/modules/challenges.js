// @ts-check
// Challenges: records the ones that a lab reports as passed, and lifts the veil from their solutions.
import { stable } from './common.js';
import { progress } from './progress.js';
import { attachVeil } from './veil.js';

/** @param {HTMLElement} section */
const watchChallenge = (section) => {
  const id = section.dataset.challenge ?? '';
  const plate = () => document.getElementById(id);
  const veil = attachVeil(id, { prompt: section.querySelector('.challenge-do') ?? section, plate: plate() });
  // A reader who has begun to solve it has to ask for the solution.
  for (const part of [section, plate()]) part?.addEventListener('click', () => veil?.hold());

  const showPassed = () => {
    section.querySelector('[data-was-passed]')?.removeAttribute('hidden');
    veil?.lift();
  };
  if (progress.get('passed', stable(id))) showPassed();
  const verdict = section.querySelector('[data-part="verdict"]');
  if (!verdict) return;
  new MutationObserver(() => {
    // A run that the presenter has sent is not the reader's.
    if (!verdict.querySelector('[data-passed]') || plate()?.hasAttribute('data-presenters')) return;
    progress.put('passed', stable(id), true);
    showPassed();
  }).observe(verdict, { childList: true, subtree: true });
};

for (const section of document.querySelectorAll('[data-challenge]'))
  watchChallenge(/** @type {HTMLElement} */ (section));
