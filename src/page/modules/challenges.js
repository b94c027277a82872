import { stable } from './common.js';
import { progress } from './progress.js';

// Challenges: the lab says when it is passed, and the text that tells its solution unfolds.
for (const section of document.querySelectorAll('[data-challenge]')) {
  const key = stable(section.dataset.challenge);
  const mark = section.querySelector('[data-was-passed]');
  const pass = () => {
    if (mark) mark.hidden = false;
    document.querySelector(`[data-debrief="${section.dataset.challenge}"]`)?.setAttribute('open', '');
  };
  if (progress.get('passed', key)) pass();
  const verdict = section.querySelector('[data-part="verdict"]');
  if (!verdict) continue;
  new MutationObserver(() => {
    // A run that the presenter has sent is not the reader's.
    if (!verdict.querySelector('[data-passed]') || document.querySelector(`[data-presenters][id="${section.dataset.challenge}"]`)) return;
    progress.put('passed', key, true);
    pass();
  }).observe(verdict, { childList: true, subtree: true });
}
