// @ts-check
// Shows which lessons have been read and which challenges passed, wherever a page lists them.
import { here } from './common.js';
import { progress } from './progress.js';

export const showRead = () => {
  const { read, passed } = progress.load();
  for (const link of document.querySelectorAll('a[data-lesson]')) {
    const isRead = Object.hasOwn(read, link.getAttribute('data-lesson') ?? '');
    link.classList.toggle('is-done', isRead);
    link.querySelector('[data-done]')?.toggleAttribute('hidden', !isRead);
  }
  for (const mark of document.querySelectorAll('[data-passed-lab]')) {
    mark.toggleAttribute('hidden', !Object.hasOwn(passed, mark.getAttribute('data-passed-lab') ?? ''));
  }
  for (const box of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('input[data-read]'))) {
    box.checked = Object.hasOwn(read, here ?? '');
  }
};
showRead();
// Another tab may have changed them, or this one before the reader went back.
for (const type of ['storage', 'pageshow']) addEventListener(type, showRead);
