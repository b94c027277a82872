// @ts-check
// How large the labels of a lab that fills the screen are. The styles measure everything by what is set here.

/** How many labels high the screen is: 20 px at 1280 × 720, and 30 px at 1920 × 1080. */
const ROWS = 36;
/** How many labels wide a lab has to be, with what is at stake beside its drawing, and with that below it. */
const COLUMNS = { wide: 60, tall: 39.5 };
/** From this ratio of width to height on, what is at stake stands beside the drawing. */
const WIDE = 1.5;
/** How much smaller labels are for a reader at a desk. */
const AT_A_DESK = 0.75;
/** The size of labels in the page, in px. */
const LEAST = 12;
/** The sizes that drawings and tallies are tried in, in percent of a label. */
const DRAWN = { most: 150, least: 50, step: 5 };

/** What is drawn in HTML, and so can outgrow its room. */
const DRAWINGS = '[data-part="strip"], .stakes-place, .curves';
/** What ends in an ellipsis where it is too long. */
const CLIPPED = '.copies li > *, .told li > *';

/** @param {Element} box */
const isTooWide = box => box.scrollWidth > box.clientWidth + 1;

/**
 * Whether something of the drawings is cut off, or lies outside their room.
 * @param {HTMLElement} plate
 */
const spills = plate => {
  const room = plate.querySelector('.stage')?.getBoundingClientRect();
  const stage = plate.querySelector('.stage > .stage-stack');
  /** @param {string} selector */
  const all = selector => [...plate.querySelectorAll(selector)];
  if (!room) return false;
  return all('.curves').some(box => isTooWide(box) || box.scrollHeight > box.clientHeight + 2)
    || all('.stakes').some(isTooWide)
    || all('.stakes').some(box => box.getBoundingClientRect().bottom > room.bottom + 1)
    || all(CLIPPED).some(isTooWide)
    // What is at stake below the stage leaves it most of the height.
    || (stage !== null && stage.clientHeight < room.height * 0.66);
};

/**
 * Makes the drawings as large as their room allows, but no larger than `most`. They are smaller than other labels only
 * where they would be cut off. Returns their size.
 * @param {HTMLElement} plate
 * @param {number} most
 */
const fitDrawings = (plate, most) => {
  for (let size = most; ; size -= DRAWN.step) {
    plate.style.setProperty('--drawn', String(size / 100));
    plate.classList.toggle('is-tight', size <= 100);
    if (size <= DRAWN.least || !spills(plate)) return size;
  }
};

/**
 * A sentence that needs more than two lines is set as small as a label.
 * @param {HTMLElement} plate
 */
const fitSentence = plate => {
  const sentence = plate.querySelector('.now-line');
  plate.classList.remove('has-long-sentence');
  if (sentence) plate.classList.toggle('has-long-sentence', sentence.scrollHeight > (sentence.parentElement?.clientHeight ?? 0));
};

/**
 * Sets the shape of the room that the lab has, and the size of a label, which it returns.
 * @param {HTMLElement} plate
 */
const fitRoom = plate => {
  plate.classList.toggle('has-aside', plate.querySelector(':scope > .plate-aside') !== null);
  plate.classList.toggle('has-curves', plate.querySelector(':scope > .curves') !== null);
  const style = getComputedStyle(plate);
  const width = plate.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
  const height = plate.clientHeight - parseFloat(style.paddingBottom);
  const shape = width / height < WIDE ? 'tall' : 'wide';
  const share = document.documentElement.classList.contains('is-projector') ? 1 : AT_A_DESK;
  const px = Math.max(Math.min(plate.clientHeight * share / ROWS, width / COLUMNS[shape]), LEAST);
  plate.dataset.shape = shape;
  plate.style.setProperty('--px', String(px));
  return px;
};

/**
 * Fits a lab now, and whenever its room or what it shows changes. Returns what ends that.
 * @param {HTMLElement} plate
 */
export const keepFitted = plate => {
  let frame = 0;
  let drawn = DRAWN.most;
  let room = '';
  let line = 0;
  const refit = () => {
    frame = 0;
    const px = fitRoom(plate);
    // While the room stays the same, drawings only shrink: their size would flicker otherwise.
    const now = [px, plate.dataset.shape, plate.clientWidth, plate.clientHeight, plate.matches('.has-controls'), plate.querySelector('.stage')?.className].join();
    drawn = fitDrawings(plate, now === room ? drawn : plate.dataset.shape === 'wide' ? DRAWN.most : 100);
    room = now;
    fitSentence(plate);
    // The lab measures its timeline, and a history its picture, when it hears that the window has changed.
    const width = plate.querySelector('.line, .board-picture')?.clientWidth ?? 0;
    if (width !== line) dispatchEvent(new Event('resize'));
    line = width;
  };
  const soon = () => { frame ||= requestAnimationFrame(refit); };
  const sizes = new ResizeObserver(soon);
  for (const one of [plate, ...plate.querySelectorAll('.stage-stack')]) sizes.observe(one);
  const parts = new MutationObserver(soon);
  parts.observe(plate, { childList: true, attributeFilter: ['data-mounted'] });
  parts.observe(document.documentElement, { attributeFilter: ['class'] });
  for (const one of plate.querySelectorAll(`${DRAWINGS}, .now-line`)) parts.observe(one, { subtree: true, childList: true, characterData: true });
  refit();
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    parts.disconnect();
    plate.classList.remove('has-aside', 'has-curves', 'has-long-sentence', 'is-tight');
    delete plate.dataset.shape;
    for (const name of ['--px', '--drawn']) plate.style.removeProperty(name);
  };
};
