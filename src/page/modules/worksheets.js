// @ts-check
// Stores each worksheet's answers with the progress. `worksheet.js` reads them from `data-saved`, and sends `save`.
import { stable } from './common.js';
import { progress } from './progress.js';

for (const form of document.querySelectorAll('body:not(.whole) form.worksheet')) {
  const key = stable(form.id);
  const restore = () => form.setAttribute('data-saved', progress.get('sheets', key) ?? '');
  form.addEventListener('save', (event) => {
    const answers = /** @type {CustomEvent<string>} */ (event).detail;
    if (answers) progress.put('sheets', key, answers);
    else progress.remove('sheets', key);
    restore();
  });
  restore();
}
