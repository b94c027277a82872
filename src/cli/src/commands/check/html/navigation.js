'use strict';
// Scrolls each diagram to its failure, and adds keys for moving between failures. The page works without either.

const MARGIN_PX = 24;
const STEP_BY_KEY = new Map([
  ['n', 1],
  ['j', 1],
  ['p', -1],
  ['k', -1],
]);

/**
 * Shows all the conflicting operations if they fit, and otherwise the last one.
 * @param {Element} picture
 */
function scrollToFailure(picture) {
  const names = picture.querySelector('.names')?.getBoundingClientRect();
  const conflict = picture.querySelector('.window')?.getBoundingClientRect();
  const lastBar = picture.querySelector('.last rect')?.getBoundingClientRect();
  if (!names || !conflict || !lastBar) return;

  const visibleWidth = picture.clientWidth - names.width;
  const conflictStart = conflict.left - names.right;
  const barStart = lastBar.left - names.right;
  const barEnd = lastBar.right - names.right;
  if (barEnd - conflictStart < visibleWidth - 2 * MARGIN_PX) {
    picture.scrollLeft = conflictStart - MARGIN_PX;
  } else {
    picture.scrollLeft = Math.min(barEnd - visibleWidth + MARGIN_PX, barStart - MARGIN_PX);
  }
}

/** @param {KeyboardEvent} event */
function moveBetweenFailures(event) {
  const step = STEP_BY_KEY.get(event.key);
  if (!step || event.ctrlKey || event.metaKey || event.altKey) return;

  const failures = [...document.querySelectorAll('.failure')];
  // The current failure is the last one that starts above the middle of the window.
  const current = failures.findLastIndex((failure) => failure.getBoundingClientRect().top < innerHeight / 2);
  const target = failures[Math.max(current, 0) + step];
  if (!(target instanceof HTMLElement)) return;

  event.preventDefault();
  location.hash = target.id;
  target.focus({ preventScroll: true });
}

document.documentElement.classList.add('scripted');
document.querySelectorAll('.picture').forEach(scrollToFailure);
addEventListener('keydown', moveBetweenFailures);
