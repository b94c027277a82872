// Where a lab does not stand beside its text: what the text does to it is seen under the bar, until the lab is in sight.
const dock = (plate, pressed) => {
  const place = plate.closest('.beside > .place');
  if (!place || !(matchMedia('(max-width: 61rem)').matches || pressed.closest('[data-away]'))) return false;
  if (plate.classList.contains('is-docked')) return true;
  // Its place keeps the room that it had, margins included, so that the text stays where it is.
  Object.assign(place.style, { minHeight: `${place.offsetHeight}px`, marginBlock: getComputedStyle(plate).marginBlock, zIndex: 2 });
  plate.classList.add('is-docked');
  const close = Object.assign(document.createElement('button'), { className: 'btn is-quiet undock', type: 'button', textContent: 'Hide' });
  plate.prepend(close);
  // Until the reader is back at the lab's own place, or has read on for about a screen, or has left its text.
  const isBelow = place.getBoundingClientRect().top > pressed.getBoundingClientRect().top;
  const watch = () => {
    const [own, text, docked, control] = [place, pressed.closest('.beside, main'), plate, pressed].map(one => one.getBoundingClientRect());
    if ((isBelow ? own.top < docked.bottom : own.top > 0) || text.bottom < docked.bottom || text.top > innerHeight || control.bottom < -innerHeight / 2) undock();
  };
  const undock = () => {
    removeEventListener('scroll', watch);
    close.remove();
    plate.classList.remove('is-docked');
    place.style.minHeight = place.style.marginBlock = place.style.zIndex = '';
  };
  close.addEventListener('click', undock);
  addEventListener('scroll', watch, { passive: true });
  return true;
};

/** Brings a plate into the sight of who pressed something in its text, which stays in sight, too. */
export const show = (plate, pressed) => {
  if (plate.classList.contains('is-filling')) return;
  const stage = plate.querySelector('.stage, .board-picture').getBoundingClientRect();
  const play = plate.querySelector('.play, .board-judge, .board-verdicts').getBoundingClientRect();
  // After a question come its lab and the answer, in that order.
  if (pressed.dataset.do === 'play-on' && stage.top > pressed.getBoundingClientRect().bottom) plate.parentElement.scrollIntoView();
  else if ((stage.top < 50 || play.bottom > innerHeight) && dock(plate, pressed)) {
    const under = pressed.getBoundingClientRect().top - plate.getBoundingClientRect().bottom - 16;
    if (under < 0) scrollBy({ top: under, behavior: 'instant' });
  } else if (stage.bottom < 200 || stage.top > innerHeight - 200) plate.scrollIntoView();
  else if (stage.top < 50) scrollBy(0, stage.top - 110);   // the end of its text pushes a lab up: all of it is to be seen
  else if (play.bottom > innerHeight) scrollBy(0, Math.min(play.bottom - innerHeight, Math.max(pressed.getBoundingClientRect().top - 110, 0)));
};
