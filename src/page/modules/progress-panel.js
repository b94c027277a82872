// @ts-check
// The home page's panel that counts the reader's progress, saves it as a file, loads it from one, and erases it.
import { bookmarks } from './bookmarks.js';
import { showRead } from './lessons-read.js';
import { BROUGHT_MAX, progress } from './progress.js';
import { offerOnHomePage } from './resume.js';
import { parseJson } from './storage.js';

const FILE_NAME = 'cutset-progress.json';

/** @param {import('./progress.js').Progress} all */
const hasEntries = (all) => Object.values(all).some((entries) => Object.keys(entries).length > 0);

/** @param {number} count @param {string} noun @param {string} verb */
const counted = (count, noun, verb) => `${count} ${noun}${count === 1 ? '' : 's'} ${verb}`;

/** Returns what the reader has done, or nothing if they have only a place. */
const summary = () => {
  const { read, predicted, passed } = progress.count();
  const { scripts = {}, sheets = {} } = progress.load();
  const scriptCount = Object.keys(scripts).filter((key) => !key.includes('/')).length;
  const sheetCount = Object.keys(sheets).length;
  if (read + predicted + passed + scriptCount + sheetCount === 0) return undefined;
  const counts = [
    counted(read, 'lesson', 'read'),
    counted(predicted, 'prediction', 'made'),
    counted(passed, 'challenge', 'passed'),
  ];
  if (scriptCount > 0) counts.push(counted(scriptCount, 'script', 'written'));
  if (sheetCount > 0) counts.push(counted(sheetCount, 'worksheet', 'saved'));
  return `${counts.join(', ')}.`;
};

const exportFile = () => {
  const places = bookmarks.load();
  const text = JSON.stringify({ ...progress.load(), bookmarks: bookmarks.isEmpty(places) ? undefined : places });
  const href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  Object.assign(document.createElement('a'), { href, download: FILE_NAME }).click();
  setTimeout(() => URL.revokeObjectURL(href), 1000);
};

/** Returns what to tell the reader. @param {File} file */
const importFile = async (file) => {
  // It may be gone since it was chosen.
  const text = file.size <= BROUGHT_MAX ? await file.text().catch(() => '') : '';
  const found = progress.parse(text);
  const places = bookmarks.clean(parseJson(text)?.bookmarks);
  if (!found || (!hasEntries(found) && bookmarks.isEmpty(places))) {
    return 'This file holds no progress that this version can read. Nothing was changed.';
  }
  if (!progress.add(found)) {
    return 'This browser has no room for it: its storage is full or switched off. Nothing was changed.';
  }
  if (bookmarks.isEmpty(places) || bookmarks.add(places)) return 'Loaded. What was here already is kept too.';
  return 'Loaded, but this browser’s storage has no room for your place in the lessons.';
};

/** @param {Element} panel */
const runPanel = (panel) => {
  /** @param {string} name */
  const part = (name) => /** @type {HTMLElement} */ (panel.querySelector(`[data-progress-${name}]`));
  /** @param {string} name */
  const button = (name) => /** @type {HTMLButtonElement} */ (panel.querySelector(`[data-progress-do="${name}"]`));
  const fileInput = /** @type {HTMLInputElement} */ (panel.querySelector('input[type="file"]'));
  /** @param {string} text */
  const say = (text) => part('said').replaceChildren(text);

  const show = () => {
    const done = summary();
    const isEmpty = !hasEntries(progress.load()) && bookmarks.isEmpty(bookmarks.load());
    part('count').textContent = done ?? (isEmpty ? 'Nothing is kept yet.' : 'Only your place is kept so far.');
    button('save').disabled = button('erase').disabled = isEmpty;
    part('safari').hidden = !done || !('GestureEvent' in window) || Boolean(Reflect.get(navigator, 'standalone'));
    showRead();
    offerOnHomePage();
  };
  /** @param {boolean} isAsking */
  const askToErase = (isAsking) => {
    part('sure').hidden = !isAsking;
    part('acts').hidden = isAsking;
    button(isAsking ? 'keep' : 'load').focus();
    say('');
  };

  button('save').addEventListener('click', () => {
    exportFile();
    say(`Saved as ${FILE_NAME}.`);
  });
  button('load').addEventListener('click', () => {
    say('');
    fileInput.click();
  });
  button('erase').addEventListener('click', () => askToErase(true));
  button('keep').addEventListener('click', () => askToErase(false));
  button('gone').addEventListener('click', () => {
    progress.erase();
    bookmarks.erase();
    askToErase(false);
    show();
    say('Erased.');
  });
  fileInput.addEventListener('change', async () => {
    const file = fileInput.files?.[0];
    if (!file) return;
    const outcome = await importFile(file);
    fileInput.value = '';
    show();
    say(outcome);
  });
  show();
  for (const type of ['storage', 'pageshow']) addEventListener(type, show);
};

document.querySelectorAll('[data-progress]').forEach(runPanel);
