// @ts-check
// Whether this page goes where the room goes. Whatever its reader does to go elsewhere ends that: no page is pulled back.
import { goTo } from './labs.js';
import { addressOf, kept, page } from './state.js';

/** How far a page can be nudged and still follow, in pixels. */
const NUDGE = 120;
/** For so long after it has moved, a page may settle by itself. */
const SETTLES_MS = 1_500;

/** The page on which this tab follows; `false` once it has stopped. */
const stored = kept('sessionStorage', 'follows', /** @type {string | false | null} */ (null));

/** @param {() => void} stopped */
export const following = stopped => {
  const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  let follows = stored.get() === page && arrival?.type !== 'back_forward';
  if (!follows && stored.get() !== null) stored.set(false);
  /** @type {Element} */
  let anchor = document.body;
  let top = 0;
  let moved = 0;
  let touched = false;
  let last = '';

  const rest = () => {
    top = anchor.getBoundingClientRect().top;
    moved = Date.now();
    touched = false;
  };
  const stop = () => {
    if (!follows) return;
    follows = false;
    stored.set(false);
    stopped();
  };
  for (const name of ['wheel', 'touchmove', 'keydown']) addEventListener(name, () => { touched = true; }, { passive: true });
  addEventListener('resize', rest);
  addEventListener('scroll', () => {
    // All of a lab belongs to the room's place, though a phone may not show it at once.
    const { top: now, height } = anchor.getBoundingClientRect();
    const away = now - top > NUDGE || top - now > NUDGE + (anchor.matches('.plate') ? height / 2 : 0);
    if (away && !anchor.matches('.is-joint') && (touched || Date.now() - moved > SETTLES_MS)) stop();
  }, { passive: true });
  // A finger that only scrolls over a lab sends no click.
  for (const name of ['click', 'input', 'keydown', 'contextmenu', 'pointerup']) {
    addEventListener(name, event => {
      const { target, isTrusted } = event;
      if (!isTrusted || !(target instanceof Element) || (event instanceof KeyboardEvent && ['Tab', 'Shift'].includes(event.key))) return;
      if (!target.closest('.is-joint') && target.closest(name === 'click' ? '.plate, [data-evidence], a[href]' : '.plate')) stop();
    }, true);
  }
  addEventListener('pageshow', ({ persisted }) => { if (persisted) stop(); });
  rest();

  return {
    is: () => follows,
    /** Whether its reader has ever followed. */
    has: () => stored.get() !== null,
    stop,
    start() {
      follows = true;
      last = '';
      stored.set(page);
      rest();
    },
    /** What has moved the page was not its reader. */
    rest,
    /** Goes there, unless it has gone there already. @param {string} to @param {string} id */
    go(to, id) {
      const address = addressOf(to);
      if (!follows || !address || last === `${to}#${id}`) return;
      last = `${to}#${id}`;
      if (to !== page) {
        stored.set(to);
        location.assign(address);
        return;
      }
      const place = document.getElementById(id);
      if (!place) return;
      goTo(anchor = place);
      rest();
    },
  };
};
