// @ts-check
// A veil hides an answer or a solution in its place, until the reader plays, presses or scrolls on.
import { root } from './common.js';
import { READING_LINE, isBesideText, isInWindow, topEdge } from './viewport.js';

/** A reader who has had the text in view for less than this has only overshot, and finds the veil again. */
const SEEN_AFTER_MS = 1500;

/** Browsers page down by about this share of the window. */
const PAGE_STEP = 0.9;
const MARGIN_PX = 16;
const TAKES_KEYS = 'button, input, select, textarea, summary, dialog, .plate';

/**
 * The question or the challenge that a veil belongs to.
 * @typedef {object} VeilOwner
 * @property {Element} prompt Its choices, or its goals and buttons. The veil stays while any of this is in sight.
 * @property {Element | null} plate Its lab.
 * @property {(how: 'press' | 'scroll') => void} [onLift] Also called when the reader scrolls to text that is already shown.
 * @property {() => void} [onSeen] Called when a reader who has scrolled on has had time to take in the answer.
 * @property {() => void} [onReturn] Called when the veil comes back by itself.
 */

/** @type {(() => void)[]} */
const updates = [];
for (const type of ['scroll', 'resize', 'pageshow']) {
  addEventListener(type, () => updates.forEach((update) => update()), { passive: true });
}

/** In a room, a page is scrolled for its reader, and the question may yet be put to everyone. */
export const isInRoom = () => root.matches('.has-room, .is-projector') || window.name === 'cutset-room';

/** @param {KeyboardEvent} event */
const pagesDown = ({ key, shiftKey, defaultPrevented, target }) =>
  (key === 'PageDown' || (key === ' ' && !shiftKey)) &&
  !defaultPrevented &&
  !(target instanceof Element && target.closest(TAKES_KEYS));

// A whole page down could take a reader past text that they haven't been shown yet, so it stops at that text.
addEventListener('keydown', (event) => {
  if (!pagesDown(event) || isInRoom()) return;
  const veils = [...document.querySelectorAll('[data-lesson] [data-veiled]:not([data-held])')];
  const distances = veils.map((veil) => veil.getBoundingClientRect().top - topEdge() - MARGIN_PX);
  const top = distances.find((distance) => distance > 1 && distance < innerHeight * PAGE_STEP - topEdge());
  if (top === undefined) return;
  event.preventDefault();
  scrollBy({ top });
});

/**
 * Whether the reader may still be studying a lab that scrolls with the text: its picture or its sentence is below the edge.
 * @param {Element | null} plate
 * @param {number} edge
 */
const isStudied = (plate, edge) => {
  const place = plate?.closest('.place');
  if (!plate || !place || isBesideText(place)) return false;
  // A lab that is docked or fills the screen has left its place, which is what the reader scrolls past.
  const lastRow = plate.querySelector('.now, .board-picture') ?? plate;
  const offset = lastRow.getBoundingClientRect().bottom - plate.getBoundingClientRect().top;
  const { top, bottom } = place.getBoundingClientRect();
  return Math.min(top + offset, bottom) >= edge;
};

/** Returns a stopwatch that calls back once it has run for this long in all. @param {number} ms @param {() => void} onDone */
const stopwatch = (ms, onDone) => {
  let remainingMs = ms;
  /** @type {{ timer: number, since: number } | undefined} */
  let running;
  /** @param {boolean} shouldRun */
  const run = (shouldRun) => {
    if (shouldRun) {
      running ??= { timer: setTimeout(onDone, remainingMs), since: performance.now() };
    } else if (running) {
      clearTimeout(running.timer);
      remainingMs -= performance.now() - running.since;
      running = undefined;
    }
  };
  const reset = () => {
    run(false);
    remainingMs = ms;
  };
  return { run, reset };
};

/**
 * Returns the veil of a question or of a challenge, or nothing if it has none.
 * @param {string} ownerId
 * @param {VeilOwner} owner
 */
export const attachVeil = (ownerId, owner) => {
  const element = document.querySelector(`[data-veil-of="${CSS.escape(ownerId)}"]`);
  if (!(element instanceof HTMLElement)) return undefined;
  let isPassed = false;
  let isLiftedForGood = false;
  let isAskedFor = false;
  const timeInView = stopwatch(SEEN_AFTER_MS, () => {
    isLiftedForGood = true;
    owner.onSeen?.();
  });

  const isScrolledPast = () => {
    if (isInRoom() || element.hasAttribute('data-held')) return false;
    const edge = topEdge();
    const isAtEnd = scrollY + innerHeight >= root.scrollHeight - 1;
    const isBeingRead = isAtEnd || element.getBoundingClientRect().top < innerHeight * READING_LINE;
    return isBeingRead && owner.prompt.getBoundingClientRect().bottom < edge && !isStudied(owner.plate, edge);
  };
  const lift = () => {
    isLiftedForGood = isAskedFor = true;
    element.removeAttribute('data-veiled');
  };
  const lower = () => {
    isPassed = isLiftedForGood = isAskedFor = false;
    timeInView.reset();
    element.setAttribute('data-veiled', '');
  };
  const press = () => {
    if (!element.hasAttribute('data-veiled')) return;
    lift();
    owner.onLift?.('press');
  };

  updates.push(() => {
    const wasPassed = isPassed;
    isPassed = isScrolledPast();
    if (isPassed && !wasPassed) {
      element.removeAttribute('data-veiled');
      owner.onLift?.('scroll');
    } else if (wasPassed && !isPassed && !isLiftedForGood) {
      element.setAttribute('data-veiled', '');
      owner.onReturn?.();
    }
    // The lab follows the text, so it shows the answer too.
    timeInView.run(isPassed && !isLiftedForGood && (isInWindow(element) || isInWindow(owner.plate)));
  });

  const button = element.querySelector('[data-lift]');
  element.addEventListener('click', ({ target }) => {
    press();
    if (target === button) element.focus({ preventScroll: true });
  });
  // Keys and the browser's Find reach the text without scrolling.
  element.addEventListener('focusin', ({ target }) => {
    if (target !== button && target !== element) press();
  });
  document.addEventListener('selectionchange', () => {
    const selection = getSelection();
    if (!selection?.isCollapsed && element.contains(selection?.anchorNode ?? null)) press();
  });
  /** From now on only a press lifts it, unless the reader is at its text or has asked for it. */
  const hold = () => {
    if (isPassed || isAskedFor) return;
    lower();
    element.setAttribute('data-held', '');
  };
  return { element, lift, lower, hold };
};
