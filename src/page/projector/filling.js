// @ts-check
// The one lab that fills the screen. It stays where it is in the document, and the page behind it keeps its layout.
import { keepFitted } from './fit.js';
import { addTools, areShown, showControls } from './tools.js';

const root = document.documentElement;

/** @type {{ plate: HTMLElement, opener: HTMLElement | null, undo: (() => void)[] } | undefined} */
let shown;

const active = () => /** @type {HTMLElement | null} */ (document.activeElement);

/** The lab that fills the screen, if one does. */
export const filling = () => shown?.plate;

/**
 * Has the lab's place keep its height, so that the text does not move.
 * @param {HTMLElement} plate
 */
const keepRoom = plate => {
  const place = /** @type {HTMLElement} */ (plate.parentElement);
  place.style.minHeight = `${place.offsetHeight}px`;
  return () => { place.style.minHeight = ''; };
};

/**
 * A lab that is reset after it has stopped is replaced by a copy, which then fills the screen in its place.
 * @param {HTMLElement} plate
 */
const followCopy = plate => {
  const place = new MutationObserver(() => {
    if (plate.isConnected) return;
    const copy = document.getElementById(plate.id);
    unfill({ byReader: false });
    copy?.classList.remove('is-filling');
    if (copy) fill(copy);
  });
  place.observe(/** @type {HTMLElement} */ (plate.parentElement), { childList: true });
  return () => place.disconnect();
};

/**
 * Adds the tools and keeps the lab fitted, anew whenever the playground has replaced its rows.
 * @param {HTMLElement} plate
 */
const equip = plate => {
  let undo = [addTools(plate), keepFitted(plate)];
  const anew = () => {
    const wereShown = areShown(plate);
    for (const one of undo) one();
    undo = [addTools(plate), keepFitted(plate)];
    showControls(plate, wereShown);
  };
  plate.addEventListener('rebuilt', anew);
  return () => {
    plate.removeEventListener('rebuilt', anew);
    for (const one of undo) one();
  };
};

/** @param {HTMLElement} plate */
export const fill = plate => {
  if (plate === shown?.plate) return;
  unfill({ byReader: false });
  const opener = active();
  plate.querySelector('.undock')?.dispatchEvent(new Event('click'));
  const undo = [keepRoom(plate), followCopy(plate)];
  root.classList.add('is-filled');
  plate.classList.add('is-filling');
  undo.push(equip(plate));
  shown = { plate, opener, undo };
  // The keys go to the lab, also from a control of its own that is now folded away.
  plate.tabIndex = -1;
  const isAtHand = opener && plate.contains(opener) && opener.getClientRects().length > 0 && getComputedStyle(opener).visibility === 'visible';
  if (!isAtHand) plate.focus({ preventScroll: true });
};

/**
 * Goes back to the text. A reader who asks for that is back where they were. When the page is led elsewhere, the lab
 * gives up the keys.
 * @param {{ byReader: boolean }} how
 */
export const unfill = ({ byReader }) => {
  if (!shown) return;
  const { plate, opener, undo } = shown;
  const focused = active();
  shown = undefined;
  root.classList.remove('is-filled');
  plate.classList.remove('is-filling');
  for (const one of undo) one();
  dispatchEvent(new Event('resize'));
  if (byReader) {
    opener?.focus({ preventScroll: true });
    if (document.activeElement === document.body) plate.focus({ preventScroll: true });
  } else if (plate.contains(focused)) {
    focused?.blur();
  }
};
