// @ts-check
// When a lab comes to fill the screen, and when it goes back to its text. README.md lists the ways.
import { fill, filling, unfill } from './filling.js';
import { areShown, offerToFill, showControls } from './tools.js';

const PHONE_WIDTH_MAX = 480;

const root = document.documentElement;
const isProjector = () => root.classList.contains('is-projector');

/** Nothing fills the screen before its styles are there. */
const styled = Promise.all(['lesson', 'filling', 'drawings'].map(name => new Promise((onload, failed) => {
  const href = new URL(`projector/${name}.css`, import.meta.url).href;
  const onerror = () => failed(new Error(`${href} could not be fetched`));
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', media: 'screen', href, onload, onerror }));
})));

/**
 * The lab that something stands in. The home page's is a part of that page's design, and fills nothing.
 * @param {EventTarget | null | undefined} inside
 */
const plateOf = inside => /** @type {HTMLElement | null} */ (inside instanceof Element ? inside.closest('.plate:not(.hero)') : null);

/** Whether the lab fills the screen only for as long as the browser shows it in full screen. */
let isForFullScreen = false;

const leaveFullScreen = () => {
  if (plateOf(document.fullscreenElement)) document.exitFullscreen().catch(console.debug);
};

/**
 * On a projector, has a lab fill the screen in the place of any other.
 * @param {HTMLElement | null} plate
 */
const show = plate => {
  if (!plate || !isProjector()) return;
  if (plate !== document.fullscreenElement) leaveFullScreen();
  if (plate !== filling()) isForFullScreen = false;
  fill(plate);
};

/** @param {{ byReader: boolean }} how */
const leave = how => {
  leaveFullScreen();
  unfill(how);
};

/** Follows the projector's switch and the browser's full screen. */
const follow = () => {
  // A phone has no room to spare, so there a lab keeps the page's rows, and only its picture grows.
  const isPhone = Math.min(screen.width, screen.height) <= PHONE_WIDTH_MAX;
  const whole = isPhone && !isProjector() ? null : plateOf(document.fullscreenElement);
  if (whole && whole !== filling()) {
    isForFullScreen = true;
    fill(whole);
  } else if (!whole && (isForFullScreen || !isProjector())) {
    unfill({ byReader: true });
  }
  // At a desk there is no last row, and the controls stay at hand.
  if (whole && !isProjector()) showControls(whole, true);
};

/** What Escape closes before it leaves the lab. */
const OPEN = '.is-filling[data-closer], .is-filling[data-dragging], .is-filling[data-sever], .is-filling :is([role="dialog"]:not([hidden]), .sides, .why-note, .chosen), dialog[open]';

/** @param {KeyboardEvent} event */
const onKey = event => {
  const plate = filling();
  if (!plate || event.key !== 'Escape' || document.querySelector(OPEN)) return;
  event.stopPropagation();
  if (isProjector() && areShown(plate)) showControls(plate, false);
  else leave({ byReader: true });
};

/** @param {MouseEvent} event */
const onClick = ({ target }) => {
  if (!(target instanceof Element)) return;
  if (target.closest('[data-unfill]')) return leave({ byReader: true });
  if (target.closest('[data-enlarge]')) return show(plateOf(target));
  // What the text has a lab show without playing: a moment, or a history's solution.
  if (plateOf(target) || !target.closest('[data-at-us], [data-do="board-solution"]')) return;
  const { evidence, challenge } = /** @type {HTMLElement | null} */ (target.closest('[data-evidence], [data-challenge]'))?.dataset ?? {};
  show(plateOf(document.getElementById(evidence ?? challenge ?? '')));
};

/**
 * Where the whole page is in full screen already, a lab's own button would end that.
 * @param {MouseEvent} event
 */
const onFullScreenButton = event => {
  const { target } = event;
  if (!isProjector() || document.fullscreenElement !== root || !(target instanceof Element) || !target.closest('[data-do="full-screen"]')) return;
  event.stopPropagation();
  if (filling()) leave({ byReader: true }); else show(plateOf(target));
};

/** A lab that starts to play is what the room should look at, whatever started it. */
const playing = new MutationObserver(changes => {
  for (const { target, oldValue } of changes) {
    const plate = target instanceof Element && target.matches('.is-play.is-on') && plateOf(target);
    if (!plate || !isProjector() || oldValue?.includes('is-on')) continue;
    show(plate);
    showControls(plate, false);
  }
});

/** An address that leads elsewhere on the page leads out of the lab. */
const onAddress = () => {
  const target = document.querySelector(':target');
  if (target && plateOf(target) !== filling()) leave({ byReader: false });
};

const ready = styled.then(() => {
  addEventListener('keydown', onKey, { capture: true });
  addEventListener('click', onClick);
  addEventListener('click', onFullScreenButton, { capture: true });
  addEventListener('hashchange', onAddress);
  for (const lesson of document.querySelectorAll('.lesson')) playing.observe(lesson, { subtree: true, attributeFilter: ['class'], attributeOldValue: true });
  for (const board of document.querySelectorAll('.plate.board')) offerToFill(board);
  // Play may have been pressed while this was on its way.
  show(plateOf(document.querySelector('.lesson .is-play.is-on')));
  dispatchEvent(new Event('resize'));
});

/**
 * Hears of an event of the page, which may have come before this module did; without one, of the projector's switch.
 * @param {Event} [event]
 */
export default async event => {
  await ready;
  if (event?.type === 'fill' || event?.type === 'landed') show(plateOf(event.target));
  else if (event?.type === 'unfill') leave({ byReader: false });
  else follow();
};
