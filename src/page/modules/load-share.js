import { CURE } from './common.js';

// Sharing: what its sheet does is fetched when the sheet opens, which takes the focus.
const module = name => import(new URL(document.querySelector(`meta[name="${name}"]`).content, document.baseURI));
for (const type of ['focusin', 'click']) {
  document.addEventListener(type, async event => {
    const sheet = event.target.closest?.('[data-sheet="share"]');
    if (!sheet) return;
    try {
      (await module('share-js')).default(sheet, event, await module('app-js'));
    } catch (error) {
      console.error(error);
      sheet.querySelector('[data-share-said]').textContent = `What these buttons do could not be fetched. ${CURE}`;
    }
  });
}
