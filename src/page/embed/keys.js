// @ts-check
// A frame that was clicked has the keys, which the slides around it need back.

/** What Escape closes or cancels first. */
const OPEN = '[data-closer], [data-dragging], [data-sever], .menu, .chosen, .sides, .why-note';

const giveBack = () => {
  const focused = document.activeElement;
  if (focused instanceof HTMLElement || focused instanceof SVGElement) focused.blur();
  parent.focus();
};

addEventListener('keydown', event => {
  if (parent === window) return;
  if (event.key === 'PageUp' || event.key === 'PageDown') {
    // A presenter's clicker sends these. No key can be passed on to another origin, but the next one goes there.
    event.stopPropagation();
    if (event.target instanceof Element && event.target.matches('input, select')) event.preventDefault();   // they would jump
    giveBack();
  } else if (event.key === 'Escape' && !document.querySelector(OPEN) && !document.fullscreenElement) {
    giveBack();
  }
}, { capture: true });

// A clicker has to turn the slides right after a press with the mouse. Whoever uses the keyboard stays in the lab.
addEventListener('click', ({ detail, target }) => {
  if (parent !== window && detail > 0 && target instanceof Element && target.closest('[data-do="play"]')) giveBack();
});

// The switch among the lab's keys holds for as long as the frame is open.
addEventListener('change', ({ target }) => {
  if (target instanceof HTMLInputElement && target.hasAttribute('data-keys')) document.documentElement.toggleAttribute('data-keys-off', !target.checked);
});
