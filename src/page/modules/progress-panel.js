import { bookmarks } from './bookmarks.js';
import { showRead } from './lessons-read.js';
import { BROUGHT_MAX, progress } from './progress.js';
import { offerOnHomePage } from './resume.js';

// What is kept: taken away, brought back, erased.
const kept = document.querySelector('[data-progress]');
if (kept) {
  const say = text => { kept.querySelector('[data-progress-said]').textContent = text; };
  const plural = (n, one) => `${n} ${one}${n === 1 ? '' : 's'}`;
  const show = () => {
    const { read, predicted, passed } = progress.count();
    const scripts = Object.keys(progress.load().scripts ?? {}).filter(key => !key.includes('/')).length;
    const none = read + predicted + passed + scripts === 0;
    const hasPlace = bookmarks.lastLesson() !== '' || Object.keys(progress.load().predicted).length > 0;
    kept.querySelector('[data-progress-count]').textContent = none
      ? hasPlace ? 'Only your place is kept so far.' : 'Nothing is kept yet.'
      : `${plural(read, 'lesson')} read, ${plural(predicted, 'prediction')} made, ${plural(passed, 'challenge')} passed${scripts ? `, ${plural(scripts, 'script')} written` : ''}.`;
    kept.querySelector('[data-progress-do="save"]').disabled = none;
    kept.querySelector('[data-progress-do="erase"]').disabled = none && !hasPlace;
    kept.querySelector('[data-progress-safari]').hidden = none || !('GestureEvent' in window) || navigator.standalone;
    showRead();
  };
  const sure = on => {
    kept.querySelector('[data-progress-sure]').hidden = !on;
    kept.querySelector('[data-progress-acts]').hidden = on;
    kept.querySelector(`[data-progress-do="${on ? 'keep' : 'load'}"]`).focus();
  };
  const file = kept.querySelector('input[type="file"]');
  const acts = {
    save() {
      const link = document.createElement('a');
      link.href = URL.createObjectURL(new Blob([JSON.stringify(progress.load())], { type: 'application/json' }));
      link.download = 'cutset-progress.json';
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 1000);
      say('Saved as cutset-progress.json.');
    },
    load() { say(''); file.click(); },
    erase: () => { sure(true); say(''); },
    keep: () => sure(false),
    gone() { progress.erase(); bookmarks.erase(); offerOnHomePage(); sure(false); show(); say('Erased.'); },
  };
  kept.addEventListener('click', event => {
    const button = event.target.closest('[data-progress-do]');
    if (button) acts[button.dataset.progressDo]?.();
  });
  file.addEventListener('change', async () => {
    const [chosen] = file.files;
    if (!chosen) return;
    // It may be gone since it was chosen.
    const found = chosen.size <= BROUGHT_MAX ? progress.parse(await chosen.text().catch(() => '')) : null;
    file.value = '';
    const some = found && Object.values(found).some(all => Object.keys(all).length > 0);
    if (some) {
      say(progress.add(found) ? 'Loaded. What was here already is kept too.' : 'This browser has no room for it: its storage is full or switched off. Nothing was changed.');
      show();
    } else say('This file holds no progress that this version can read. Nothing was changed.');
  });
  show();
}
