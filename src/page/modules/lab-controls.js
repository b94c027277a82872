// @ts-check
// A lab opens with its picture and Play, and shows its other controls once it has `data-awake`.
// It sets that itself when it is played or touched. This sets it when the text gets to them, or the reader asks.
import { READING_LINE } from './viewport.js';

/** @param {Element | null | undefined} plate */
const wake = (plate) => plate?.setAttribute('data-awake', '');

document.addEventListener('click', ({ target }) => {
  const plate = target instanceof Element && target.closest('[data-wake]')?.closest('.plate');
  if (!plate) return;
  wake(plate);
  /** @type {HTMLElement | null} */ (plate.querySelector('.row :is(button, select, input):enabled'))?.focus({
    preventScroll: true,
  });
});

// A setting may hint at the answer to a question, so there the controls wait until it is settled.
for (const form of document.querySelectorAll('.predict[data-evidence]')) {
  form.addEventListener('settled', () => wake(document.getElementById(form.getAttribute('data-evidence') ?? '')));
}

if ('IntersectionObserver' in window) {
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
        wake(target.closest('.beside')?.querySelector('.plate'));
        observer.unobserve(target);
      }
    },
    { rootMargin: `0px 0px ${(READING_LINE - 1) * 100}%` },
  );
  for (const row of document.querySelectorAll('.beside')) {
    if (row.querySelector(':scope > .text:not(.is-after) > .predict')) continue;
    for (const text of row.querySelectorAll('.is-after, .text .control')) observer.observe(text);
  }
}
