// @ts-check
// Follows the build that is serving this draft. It says what is still missing, and reloads the page when the labs' code
// arrives or a file has been edited. Published sites don't have this script.

/**
 * @typedef {object} Status written by `xtask/src/site/status.rs`, or by `cli/src/commands/own_course/preview.rs`
 * @property {string} [step] the current step as a clause; empty when nothing is left to build
 * @property {boolean} [labs] whether the labs' code is built
 * @property {boolean} [reader] whether the playground's file reader is built
 * @property {boolean} [failed] whether the last build failed
 * @property {string[]} [problems] the errors in the course's files
 * @property {string[]} [warnings] the warnings about the last good version
 * @property {number | null} revision changes with each edit; null unless files are watched
 */

const POLL_MS = 1_000;
const WATCHING_POLL_MS = 200;
/** Polls in a row without an answer, after which the server counts as gone. */
const MAX_UNANSWERED = 5;
const DISMISSED = 'cutset.draft-note';
const CLOSED_WARNINGS = 'cutset.closed-warnings';

const statusUrl = new URL('building.json', import.meta.url);
const hasCode = document.querySelector('meta[name="app-js"]') !== null;
const posters = hasCode ? [] : [...document.querySelectorAll('[data-lab], [data-board]')];
if (posters.length > 0) document.documentElement.dataset.boot = '';   // or page.js would report boot.js as missing

const posterNotes = posters.map(poster => {
  const note = document.createElement('p');
  note.className = 'plate-note';
  note.dataset.waiting = '';
  poster.prepend(note);
  return note;
});
posterNotes[0]?.setAttribute('role', 'status');

/** @param {Element} note @param {string} text */
const setText = (note, text) => { if (note.textContent !== text) note.textContent = text; };

/** Creates the note in the page's corner. Returns a function that sets its text, or hides it if the text is empty. */
function cornerNote() {
  const [note, words, close] = ['aside', 'span', 'button'].map(name => document.createElement(name));
  Object.assign(note, { className: 'plate-note', hidden: true });
  note.dataset.draft = '';
  note.setAttribute('aria-label', 'Draft');
  words.setAttribute('role', 'status');
  Object.assign(close, { className: 'btn', textContent: 'Close' });
  close.addEventListener('click', () => {
    note.hidden = true;
    try { sessionStorage.setItem(DISMISSED, ''); } catch { /* storage is off */ }
  });
  note.append(close, words);
  document.body.append(note);
  return (/** @type {string} */ text, urgent = false) => {
    if (words.textContent === text) return;
    words.textContent = text;
    note.hidden = !text || (!urgent && isDismissed());
  };
}

function isDismissed() {
  try { return sessionStorage.getItem(DISMISSED) !== null; } catch { return false; }
}

const sayInCorner = cornerNote();

const problemPanel = document.createElement('aside');
problemPanel.className = 'course-errors';
problemPanel.setAttribute('role', 'alert');
let shownProblems = '';

/** Identifies warnings without their line numbers, which change with any edit above them. @param {string[]} warnings */
const fingerprint = warnings => warnings.map(warning => warning.replace(/:\d+:/, ':')).join('\n');

/** @param {string[]} warnings */
function wereClosed(warnings) {
  try { return sessionStorage.getItem(CLOSED_WARNINGS) === fingerprint(warnings); } catch { return false; }
}

/**
 * Lists the course's errors over the last good version, or else its warnings, until they are fixed or closed.
 * @param {string[]} errors @param {string[]} warnings
 */
function showProblems(errors, warnings) {
  const hasErrors = errors.length > 0;
  const problems = hasErrors || wereClosed(warnings) ? errors : warnings;
  if (problems.join('\n') === shownProblems) return;
  shownProblems = problems.join('\n');
  if (problems.length === 0) return problemPanel.remove();
  const [head, close, list] = ['b', 'button', 'ol'].map(name => document.createElement(name));
  const [noun, outlook] = hasErrors ? ['error', 'This page updates when you save a fix.'] : ['warning', 'Only you see this list.'];
  head.textContent = `${problems.length === 1 ? `One ${noun}` : `${problems.length} ${noun}s`}. ${outlook}`;
  Object.assign(close, { className: 'btn', textContent: 'Close' });
  close.addEventListener('click', () => {
    problemPanel.remove();
    try { if (!hasErrors) sessionStorage.setItem(CLOSED_WARNINGS, fingerprint(warnings)); } catch { /* storage is off */ }
  });
  list.tabIndex = 0;
  list.append(...problems.map(textContent => Object.assign(document.createElement('li'), { textContent })));
  problemPanel.replaceChildren(head, close, list);
  document.body.append(problemPanel);
}

/** @param {Status} status */
function show({ step, reader, failed, problems = [], warnings = [] }) {
  showProblems(problems, warnings);
  const files = document.querySelector('[data-dropped]');
  if (reader && files instanceof HTMLElement) files.dataset.reader ??= new URL('code/', import.meta.url).href;
  for (const note of posterNotes) {
    setText(note, `This lab is a picture until its code is built (${step}). Read on: it will start working by itself.`);
  }
  if (failed) sayInCorner('The build failed. The terminal says why.', true);
  else sayInCorner(step && posters.length === 0 ? `This is a draft: the site is still being built (${step}).` : '');
}

function showStopped() {
  sayInCorner('');
  for (const note of posterNotes) {
    setText(note, 'The build has stopped, so this lab stays a picture. Look at the terminal for the reason, then run “cargo xtask serve” again.');
  }
}

/** @type {Status['revision'] | undefined} */
let loadedRevision;

async function poll(unanswered = 0) {
  const answer = await fetch(statusUrl, { cache: 'no-store' }).catch(() => null);
  // A finished site has replaced the draft. One miss proves nothing, because Trunk empties its folder for a moment.
  if (answer?.status === 404 && unanswered > 0) return location.reload();
  /** @type {Status | null} */
  const status = answer?.ok ? await answer.json().catch(() => null) : null;
  if (!status) {
    if (unanswered >= MAX_UNANSWERED) showStopped();
    return void setTimeout(poll, POLL_MS, unanswered + 1);
  }
  if (loadedRevision === undefined) loadedRevision = status.revision;
  if (status.revision !== loadedRevision || (status.labs && posters.length > 0)) return location.reload();
  show(status);
  if (status.revision !== null) setTimeout(poll, WATCHING_POLL_MS);
  else if (status.step) setTimeout(poll, POLL_MS);
}
poll();
