// Shows a lab while its text acts on it from afar: above the text in one column, or else in the labs' column.
const box = one => one.getBoundingClientRect();
const isOneColumn = () => matchMedia('(max-width: 61rem)').matches;

/** The least height of text that is worth leaving under a docked lab, and the height of two of its lines, in px. */
const TEXT_MIN = 96;
const TWO_LINES = 60;

/** The one docked lab, with the control that was last pressed and the labs that it stands in for. */
let docked;

const otherLabsInSight = plate => [...document.querySelectorAll('.place > .plate')]
  .filter(one => one !== plate && box(one).top < innerHeight && box(one).bottom > (isOneColumn() ? box(plate).bottom : 0));

/** In one column all sheets open in the same place, over the labs. Closes them, except for one lab's. */
const closeSheets = except => {
  if (!isOneColumn()) return;
  for (const plate of document.querySelectorAll('.plate[data-closer]')) {
    if (plate === except) continue;
    // Otherwise the focus would go back to that lab, and take the page with it.
    plate.querySelector('.closer :focus')?.blur();
    plate.querySelector('.closer [data-do="closer"]')?.click();
  }
};

const undock = () => {
  if (!docked) return;
  const { plate, place, hide, covered } = docked;
  docked = undefined;
  hide.remove();
  plate.classList.remove('is-docked');
  place.style.minHeight = place.style.marginBlock = place.style.zIndex = '';
  for (const one of covered) one.classList.remove('is-covered');
  plate.dispatchEvent(new Event('dock'));
};

const dock = (plate, place) => {
  // Its place keeps the room that it had, margins included, so that the text stays where it is.
  Object.assign(place.style, { minHeight: `${place.offsetHeight}px`, marginBlock: getComputedStyle(plate).marginBlock, zIndex: isOneColumn() ? 6 : 2 });
  place.style.setProperty('--column', `${place.offsetWidth}px`);
  plate.classList.add('is-docked');
  const hide = document.createElement('button');
  hide.className = 'btn is-quiet undock';
  hide.type = 'button';
  hide.textContent = 'Hide';
  hide.addEventListener('click', () => {
    if (document.activeElement === hide) docked.pressed.focus({ preventScroll: true });
    undock();
  });
  plate.querySelector('.plate-acts').append(hide);
  docked = { plate, place, hide, covered: [], width: innerWidth };
  plate.dispatchEvent(new Event('dock'));
};

/** Scrolls a control out from under the docked lab, with the lines that lead up to it. */
const uncover = control => {
  const { top, bottom } = box(control);
  const start = Math.max(box(control.closest('p, li') ?? control).top, top - TWO_LINES);
  const hidden = Math.min(box(docked.plate).bottom + 8 - start, innerHeight - bottom);
  if (isOneColumn() && hidden > 0) scrollBy({ top: -hidden, behavior: 'instant' });
};

/** Docks a lab for a control, and returns whether the page's layout has room for that. */
const dockFor = (plate, pressed) => {
  const place = plate.closest('.beside > .place');
  if (!place || !(isOneColumn() || pressed.closest('[data-away]'))) return false;
  if (!docked) dock(plate, place);
  if (isOneColumn() && box(plate).bottom > innerHeight - TEXT_MIN) {
    undock();
    return false;
  }
  uncover(pressed);
  Object.assign(docked, { pressed, isBelow: box(place).top > box(pressed).top, scrolled: scrollY });
  docked.covered.push(...otherLabsInSight(plate));
  for (const one of docked.covered) one.classList.add('is-covered');
  return true;
};

/** Whether the reader is back at the lab's own place, has come to another lab, or has read on. */
const hasLeft = ({ plate, place, pressed, isBelow, covered }) => {
  const [own, text, control] = [place, pressed.closest('.beside, main'), pressed].map(box);
  const edge = isOneColumn() ? box(plate).bottom : box(plate).top;
  const isBack = isBelow ? own.top < edge : own.top > 0;
  const hasReadOn = covered.length > 0 ? control.bottom < edge || control.top > innerHeight : control.bottom < -innerHeight / 2;
  // The answer to a question has a picture of its own.
  return isBack || hasReadOn || Boolean(pressed.closest('.predict[data-state]')) || text.bottom < edge || text.top > innerHeight || otherLabsInSight(plate).some(one => !covered.includes(one));
};

addEventListener('scroll', () => { if (docked && scrollY !== docked.scrolled && hasLeft(docked)) undock(); }, { passive: true });
addEventListener('resize', () => { if (innerWidth !== docked?.width) undock(); });
document.addEventListener('focusin', ({ target }) => {
  if (target.matches?.('.sheet')) closeSheets(target.closest('.plate'));
  if (!docked || docked.plate.contains(target) || !target.matches(':focus-visible')) return;
  if (target.closest('.bar')) undock();
  else if (target.matches('a, button, input, summary')) uncover(target);
});

/** Brings a lab into sight after a press in its text, which stays in sight too. */
export const show = (plate, pressed) => {
  if (plate.classList.contains('is-filling')) return;
  closeSheets(pressed.matches('[data-tab], [data-do="attack"]') ? plate : undefined);
  if (docked?.plate === plate && dockFor(plate, pressed)) return;
  undock();
  const stage = box(plate.querySelector('.stage, .board-picture'));
  const play = box(plate.querySelector('.play, .board-judge, .board-verdicts'));
  // After a question come its lab and the answer, in that order.
  if (pressed.dataset.do === 'play-on' && stage.top > box(pressed).bottom) plate.parentElement.scrollIntoView();
  else if ((stage.top < 50 || play.bottom > innerHeight) && dockFor(plate, pressed)) return;
  else if (stage.bottom < 200 || stage.top > innerHeight - 200) plate.scrollIntoView();
  else if (stage.top < 50) scrollBy(0, stage.top - 110);   // the end of its text pushes a lab up: all of it is to be seen
  else if (play.bottom > innerHeight) scrollBy(0, Math.min(play.bottom - innerHeight, Math.max(box(pressed).top - 110, 0)));
};
