import { show } from './dock.js';

// A text's link to a moment of the lesson's own run.
const momentOf = hash => /[#&;]run=/.test(hash) ? null : /[&;]ms=(\d{1,9})$/.exec(hash)?.[1];
const seek = (plate, ms) => {
  if (!ms || !plate.hasAttribute('data-mounted')) return;
  plate.dispatchEvent(new CustomEvent('revisit', { detail: ms * 1000 }));
};
document.addEventListener('landed', ({ target }) => seek(target, momentOf(location.hash)));
// One in the text beside the plate leaves its reader where they read.
document.addEventListener('click', event => {
  const link = event.target.closest?.('.beside a[href*="#lab="]');
  const plate = link?.closest('.beside').querySelector(':scope > .place [data-mounted]');
  if (!plate || !link.hash.startsWith(`#lab=${plate.dataset.plate}&`) || !momentOf(link.hash)) return;
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  show(plate, link);
  plate.dispatchEvent(new Event('fill', { bubbles: true }));
  seek(plate, momentOf(link.hash));
});
