// @ts-check
// A veil hides an answer or a solution in its place, until the reader plays, presses or scrolls on.
import { root } from './common.js';

/** Text is taken to be read once its top is this far up the window, as a share of the window's height. */
export const READING_LINE = 0.6;
/** A reader who scrolls back sooner than this has only overshot, and finds the veil again. */
const READ_AFTER_MS = 2500;

/** Browsers page down by about this share of the window. */
const PAGE_STEP = 0.9;
const MARGIN_PX = 16;
const TAKES_KEYS = 'button, input, select, textarea, summary, dialog, .plate';

/**
 * The question or the challenge that a veil belongs to.
 * @typedef {object} VeilOwner
 * @property {Element} prompt Its choices, or its goals and buttons. The veil stays while any of this is in sight.
 * @property {(edge: number) => boolean} isLeft Whether the reader has passed it by, even if the veil is still far below.
 * @property {(how: 'press' | 'scroll') => void} [onLift] Also called when the reader scrolls to text that is already shown.
 * @property {() => void} [onReturn] Called when the veil comes back by itself.
 */

/** @type {(() => void)[]} */
const updates = [];
for (const type of ['scroll', 'resize', 'pageshow']) {
  addEventListener(type, () => updates.forEach((update) => update()), { passive: true });
}

/** In a room, a page is scrolled for its reader, and the question may yet be put to everyone. */
export const isInRoom = () => root.matches('.has-room, .is-projector') || window.name === 'cutset-room';

/** Returns the y in the window at which text goes under the bar. */
const topEdge = () => Math.max(document.querySelector('.bar')?.getBoundingClientRect().bottom ?? 0, 0);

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
  let readTimer = 0;

  const isScrolledPast = () => {
    if (isInRoom() || element.hasAttribute('data-held')) return false;
    const edge = topEdge();
    const isAtEnd = scrollY > 0 && scrollY + innerHeight >= root.scrollHeight - 1;
    const isBeingRead = element.getBoundingClientRect().top < innerHeight * READING_LINE;
    return isAtEnd || (owner.prompt.getBoundingClientRect().bottom < edge && (isBeingRead || owner.isLeft(edge)));
  };
  const stopTimer = () => {
    clearTimeout(readTimer);
    readTimer = 0;
  };
  const lift = () => {
    isLiftedForGood = isAskedFor = true;
    element.removeAttribute('data-veiled');
  };
  const lower = () => {
    isPassed = isLiftedForGood = isAskedFor = false;
    stopTimer();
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
      lower();
      owner.onReturn?.();
    }
    const { top, bottom } = element.getBoundingClientRect();
    if (!isPassed || top > innerHeight || bottom < 0) stopTimer();
    else readTimer ||= setTimeout(() => (isLiftedForGood = true), READ_AFTER_MS);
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
