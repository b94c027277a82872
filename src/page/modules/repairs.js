// @ts-check
// Repairs: restores and saves the reader's scripts, and records which repairs they have solved.
import { progress } from './progress.js';

const showSolved = () => {
  for (const link of document.querySelectorAll('[data-repair-id]')) {
    link.toggleAttribute('data-solved', Boolean(progress.get('passed', `repairs/${link.getAttribute('data-repair-id')}`)));
  }
};

const fields = /** @type {NodeListOf<HTMLTextAreaElement>} */ (document.querySelectorAll('textarea[data-saved-as]'));
/** The text that this tab last read from the store, or wrote to it. @type {Map<HTMLTextAreaElement, string>} */
const synced = new Map();
/** Returns a stored text that this tab hasn't seen. @param {HTMLTextAreaElement} field */
const unseen = field => {
  const saved = progress.script(field.dataset.savedAs ?? '');
  return saved === synced.get(field) ? undefined : saved;
};
// Saving what has just been restored could overwrite the other tab's next write.
let isRestoring = false;
const restore = () => {
  isRestoring = true;
  for (const field of fields) {
    const saved = unseen(field);
    if (saved === undefined) continue;
    synced.set(field, saved);
    if (saved === field.value) continue;
    field.value = saved;
    field.dispatchEvent(new Event('input'));
  }
  isRestoring = false;
  showSolved();
};
restore();
// A page gets no `storage` events while it is in the back/forward cache.
for (const type of ['storage', 'pageshow']) addEventListener(type, restore);

for (const field of fields) {
  const key = field.dataset.savedAs ?? '';
  field.addEventListener('input', () => {
    if (isRestoring) return;
    const overwritten = unseen(field);
    const isSaved = progress.putScript(key, field.value, overwritten);
    if (isSaved) synced.set(field, field.value);
    if (isSaved && overwritten) restore();
    document.querySelector('[data-unsaved]')?.toggleAttribute('hidden', isSaved);
  });
  field.addEventListener('survived', () => {
    progress.put('passed', `repairs/${field.dataset.solves}`, true);
    showSolved();
  });
}
