import { show } from './dock.js';

// The end of its text pushes a lab up. Who comes to it by keys sees all of it, and is not moved when the text grows.
// So does who unfolds its details, whose tabs would lie under the bar.
const pullDown = place => {
  const style = place && getComputedStyle(place);
  const held = style?.position === 'sticky' ? parseFloat(style.top) - place.getBoundingClientRect().top : 0;
  if (held > 1) scrollBy({ top: -held, behavior: 'instant' });
};
document.addEventListener('focusin', ({ target }) => {
  if (target.matches?.(':focus-visible, .sheet')) pullDown(target.closest('.beside > .place'));
});

// What the text asks for, a plate does in sight of the reader. One that is not live yet is waited for; a live one listens
// for itself.
document.addEventListener('click', event => {
  const link = event.target.closest?.('[data-evidence] :is([data-at-us], [data-do])');
  const plate = link && document.getElementById(link.closest('[data-evidence]').dataset.evidence);
  if (!plate) return;
  if (!plate.contains(link)) show(plate, link);
  if (plate.hasAttribute('data-mounted')) return;
  new MutationObserver((_, observer) => {
    if (!plate.hasAttribute('data-mounted')) return;
    observer.disconnect();
    link.click();
  }).observe(plate, { attributeFilter: ['data-mounted'] });
});

// A link to a lab leads to all of it, in its own place.
document.addEventListener('click', ({ target }) => {
  const id = target.closest?.('.challenge a.btn')?.hash.slice(1);
  if (id) document.getElementById(id).querySelector('.undock')?.click();
});

// A control that stands away from its lab says where that is.
for (const control of document.querySelectorAll('.control')) {
  const plate = document.getElementById(control.dataset.evidence);
  if (!plate?.dataset.lab || plate.closest('.beside')?.contains(control)) continue;
  const above = control.compareDocumentPosition(plate) & Node.DOCUMENT_POSITION_PRECEDING;
  control.dataset.away = `${plate.querySelector('.plate-no').textContent.toLowerCase()} ${above ? 'above' : 'below'}`;
}

// What is dragged in the text is to be seen in the lab, too.
document.addEventListener('input', ({ target }) => {
  const place = target.type === 'range' && target.closest('[data-evidence]');
  const plate = place && document.getElementById(place.dataset.evidence);
  if (plate && !plate.contains(target)) show(plate, target);
});
