// @ts-check
// The words of the sentence: each opens a list, and what is chosen there changes the run.
import { closest, find, plate, root, say, send } from './lab.js';
import { ask, withCode } from './runs.js';

/** @type {Record<string, string>} */
const TITLES = { nodes: 'Nodes', protocol: 'What they run', settings: 'Settings', clients: 'Clients', rate: 'Rate' };

/** The word whose list is open, or nothing. */
let open = '';

const list = () => find('[data-list]');
/** @param {string | undefined} why */
const refuse = why => { find('[data-list-why]').textContent = why ?? ''; };
/** The sentence may have been written anew, and lack the word. @param {string} word */
const buttonOf = word => /** @type {HTMLElement | null} */ (root.querySelector(`[data-word="${word}"]`));
const controls = () => /** @type {HTMLElement[]} */ ([...list().querySelectorAll('[data-list-of]:not([hidden]) :is(button, input, select)')]);

/** @param {HTMLElement} button */
function show(button) {
  open = button.dataset.word ?? '';
  const isProtocol = open === 'protocol';
  refuse(isProtocol ? '' : send(`list ${open}`).refusal);
  for (const row of root.querySelectorAll('[data-protocol]')) {
    row.setAttribute('aria-pressed', String(row.getAttribute('data-protocol') === plate().dataset.code));
  }
  find('[data-list-of="protocol"]').hidden = !isProtocol;
  find('[data-list-of="other"]').hidden = isProtocol;
  list().setAttribute('aria-label', find('[data-list-title]').textContent = TITLES[open]);
  list().dataset.list = open;
  list().hidden = false;
  button.setAttribute('aria-expanded', 'true');
  const [word, head] = [button, find('.says')].map(one => one.getBoundingClientRect());
  list().style.setProperty('--list-x', `${Math.max(0, Math.min(word.left - head.left, head.width - list().offsetWidth))}px`);
  list().style.setProperty('--list-y', `${word.bottom - head.top}px`);
  list().scrollTop = 0;
  (controls().find(one => one.matches('[aria-pressed="true"]')) ?? controls()[0] ?? list()).focus();
}

/** @param {boolean} refocus Whether the focus goes back to the word. */
function close(refocus) {
  if (!open) return;
  const word = open;
  open = '';
  list().hidden = true;
  for (const one of root.querySelectorAll('[data-word]')) one.setAttribute('aria-expanded', 'false');
  if (refocus) (buttonOf(word) ?? plate()).focus({ preventScroll: true });
}

/** @param {string} request */
function choose(request) {
  const refusal = ask(request);
  refuse(refusal);
  if (!refusal) close(true);
}

/** Begins with a protocol's start. Gives the reason if it can't. @param {string} protocol */
export async function start(protocol) {
  const refusal = await withCode(protocol, () => ask(`start ${protocol}`) ?? ask('play'));
  return refusal && `That can’t be started: ${refusal}.`;
}

/** @param {HTMLElement} row */
async function chooseProtocol(row) {
  if (row.getAttribute('aria-pressed') === 'true') return close(true);
  row.setAttribute('aria-busy', 'true');
  const refusal = await start(row.dataset.protocol ?? '');
  row.removeAttribute('aria-busy');
  refuse(refusal);
  if (refusal) return;
  say('Started a new run.');
  close(true);
}

root.addEventListener('click', event => {
  const [word, row, asks] = ['[data-word]', '[data-protocol]', '[data-list] button[data-request]'].map(one => closest(event, one));
  if (word) {
    const wasOpen = word.dataset.word === open;
    close(false);
    if (!wasOpen) show(word);
  } else if (row) {
    chooseProtocol(row);
  } else if (asks) {
    choose(asks.dataset.request ?? '');
  } else if (closest(event, '[data-list] :is([data-close], [data-do])')) {
    close(!closest(event, '[data-do]'));
  }
});

root.addEventListener('submit', event => {
  const form = closest(event, 'form[data-request]');
  if (!form) return;
  event.preventDefault();
  choose(`${form.dataset.request} ${form.querySelector('input')?.valueAsNumber}`);
});

// Several settings can be changed in a row, so their list stays open.
root.addEventListener('change', event => {
  const field = /** @type {HTMLInputElement | null} */ (closest(event, ':is(input, select)[data-request]'));
  if (!field) return;
  const nth = controls().indexOf(field);
  refuse(ask(`${field.dataset.request} ${field.type === 'checkbox' ? field.checked : field.value}`));
  // The fields show what is, not what was asked for.
  find('[data-list-of="other"]').replaceChildren();
  send(`list ${open}`);
  buttonOf(open)?.setAttribute('aria-expanded', 'true');
  controls()[nth]?.focus({ preventScroll: true });
});

// Before the lab hears them: in a list, keys are the list's.
root.addEventListener('keydown', event => {
  if (event.key === 'Escape' && open) close(true);
  else if (!closest(event, '[data-list]')) return;
  event.stopPropagation();
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (!step || event.altKey || closest(event, 'select, input[type="number"]')) return;
  event.preventDefault();
  const all = controls();
  all.at((all.indexOf(/** @type {HTMLElement} */ (event.target)) + step) % all.length)?.focus();
}, { capture: true });

for (const kind of ['pointerdown', 'focusin']) {
  document.addEventListener(kind, event => {
    // Safari gives a pressed button's focus to the plate around it.
    if (!closest(event, '[data-list], [data-word]') && (kind === 'pointerdown' || event.target !== plate())) close(false);
  });
}
