// @ts-check
// What a lab has only while it fills the screen: a clock, the button that unfolds its controls, and the way back.

/**
 * @param {string} words
 * @param {string} attribute By which the page knows what it does.
 */
const button = (words, attribute) => {
  const made = Object.assign(document.createElement('button'), { type: 'button', className: 'btn', textContent: words });
  made.toggleAttribute(attribute);
  return made;
};

/**
 * A history has neither Play nor a button for the full screen.
 * @param {Element} board
 */
export const offerToFill = board => board.querySelector('.plate-acts')?.append(button('Enlarge', 'data-enlarge'));

/**
 * Whether the timeline and the controls are unfolded.
 * @param {HTMLElement} plate
 */
export const areShown = plate => plate.classList.contains('has-controls');

/**
 * @param {HTMLElement} plate
 * @param {boolean} shown
 */
export const showControls = (plate, shown) => {
  const toggle = /** @type {HTMLElement | null} */ (plate.querySelector('[data-controls]'));
  if (!toggle || shown === areShown(plate)) return;
  if (!shown && document.activeElement?.closest('.line, .row, .plate-foot, .board-tools')) plate.focus({ preventScroll: true });
  plate.classList.toggle('has-controls', shown);
  toggle.setAttribute('aria-expanded', String(shown));
};

/**
 * Adds a clock that says what the flag on the timeline says. Returns what keeps it going.
 * @param {HTMLElement} plate
 */
const addClock = plate => {
  const flag = plate.querySelector('[data-part="playhead"]');
  const clock = Object.assign(document.createElement('p'), { className: 'clock', translate: false });
  const tell = () => { clock.textContent = flag?.querySelector('.cursor-n')?.textContent ?? ''; };
  const time = new MutationObserver(tell);
  if (flag) time.observe(flag, { subtree: true, childList: true, characterData: true });
  tell();
  plate.querySelector('.is-play')?.after(clock);
  return time;
};

/** @param {HTMLElement} plate */
const removeTools = plate => {
  for (const tool of plate.querySelectorAll('.clock, [data-controls], [data-unfill]')) tool.remove();
  plate.classList.remove('has-controls');
};

/**
 * Adds them, and returns what takes them away.
 * @param {HTMLElement} plate
 */
export const addTools = plate => {
  removeTools(plate);   // a copy of a lab has those of its original
  const controls = button('Controls', 'data-controls');
  controls.setAttribute('aria-expanded', 'false');
  controls.addEventListener('click', () => showControls(plate, !areShown(plate)));
  const back = button('Back to text', 'data-unfill');
  plate.querySelector('.plate-acts')?.append(controls, back);
  const time = addClock(plate);
  return () => { time.disconnect(); removeTools(plate); };
};
