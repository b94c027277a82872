// @ts-check
// How large the labels of a lab that fills the screen are. The styles measure everything by what is set here.

/** How many labels high the screen is: 20 px at 1280 × 720, and 30 px at 1920 × 1080. */
const ROWS = 36;
/** How many labels wide a lab has to be, with what is at stake beside its drawing, and with that below it. */
const COLUMNS = { wide: 60, tall: 45 };
/** From this ratio of width to height on, what is at stake stands beside the drawing. */
const WIDE = 1.5;
/** How much smaller labels are for a reader at a desk. */
const AT_A_DESK = 0.75;
/** The size of labels in the page, in px. */
const LEAST = 12;
/** How large the stage's labels are at least, and how large they can be before they collide, in the stage's own units. */
const UNITS = { least: 14, most: 16, onPhone: 12.5 };

/** What is drawn in HTML, and so can outgrow its room. */
const DRAWN = '.drawing, .stakes, .cards, .disks, .traffic, .curves, .board-verdicts';

/** @param {Element} box */
const overflows = box => box.scrollHeight > box.clientHeight + 2 || box.scrollWidth > box.clientWidth + 2;

/**
 * Sets the size of the stage's labels, so that they are as large on the screen as the others.
 * @param {HTMLElement} plate
 * @param {number} px
 */
const fitStage = (plate, px) => {
  const stage = [...plate.querySelectorAll('svg.stage-svg')].find(one => one.getClientRects().length > 0);
  const scale = /** @type {SVGSVGElement | undefined} */ (stage)?.getScreenCTM()?.a;
  if (!scale) return;
  const units = stage?.matches('.is-narrow') ? UNITS.onPhone : Math.min(Math.max(px / scale, UNITS.least), UNITS.most);
  plate.style.setProperty('--stage-label', `${Math.ceil(units * 10) / 10}px`);
};

/** @param {HTMLElement} plate */
const fit = plate => {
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
  // With the controls unfolded or a question beside it, a drawing is rather smaller than cut off.
  const boxes = [...plate.querySelectorAll('.drawing, .stage, .curves')];
  for (let drawn = px; drawn >= LEAST * 0.75; drawn -= 0.5) {
    plate.style.setProperty('--drawn', `${drawn}px`);
    if (!boxes.some(box => box.matches('.stage') ? spills(box) : overflows(box))) break;
  }
  fitStage(plate, px);
};

/**
 * Whether what is at stake is higher than its room. Menus and the stage's cuts may reach beyond it.
 * @param {Element} stage
 */
const spills = stage => {
  const room = stage.getBoundingClientRect();
  return [...stage.querySelectorAll('.stakes, .cards')].some(one => one.getBoundingClientRect().bottom > room.bottom + 1);
};

/**
 * Fits a lab now and whenever its room or its drawings change. Returns what ends that.
 * @param {HTMLElement} plate
 */
export const keepFitted = plate => {
  let frame = 0;
  let line = 0;
  const refit = () => {
    fit(plate);
    for (const one of plate.querySelectorAll(`.stage-stack, ${DRAWN}`)) sizes.observe(one);
    // The lab measures its timeline when the window changes.
    const now = plate.querySelector('.line')?.clientWidth ?? 0;
    if (now !== line) { line = now; dispatchEvent(new Event('resize')); }
  };
  const soon = () => { cancelAnimationFrame(frame); frame = requestAnimationFrame(refit); };
  const sizes = new ResizeObserver(soon);
  const parts = new MutationObserver(soon);
  sizes.observe(plate);
  for (const one of [plate, ...plate.querySelectorAll('.stage > [data-part]')]) parts.observe(one, { childList: true });
  parts.observe(document.documentElement, { attributeFilter: ['class'] });
  refit();
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    parts.disconnect();
    plate.classList.remove('has-aside', 'has-curves');
    delete plate.dataset.shape;
    for (const name of ['--px', '--drawn', '--stage-label']) plate.style.removeProperty(name);
  };
};
