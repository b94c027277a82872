import { plateNote, root } from './common.js';

// theme.js never ran: it opens the search.
if (!root.matches('.has-script, [data-still]')) {
  root.classList.add('has-script');
  for (const button of document.querySelectorAll('[data-search]')) button.remove();
}

// Boxes that styles ask for with :has(), which not every browser knows.
const boxes = () => {
  for (const { id, checked } of document.querySelectorAll('#notes, #print-answers, #print-words')) {
    // No class as the page opens: any change of the root's has the whole page styled again.
    if (id === 'notes') root.classList.toggle('has-notes', checked); else root.classList.toggle(`no-${id}`, !checked);
  }
};
document.addEventListener('change', boxes);
addEventListener('pageshow', boxes);   // browsers tick a box again that was ticked

// A browser that knows no layers of styles: the text is set plainly, and the labs stay away (main.css).
if (root.classList.contains('is-bare')) {
  const note = plateNote('You can read all of the text here. For the labs, and for the page as it is meant to look, this browser is too old: they need Chrome 108, Firefox 110 or Safari 16.4, or a newer one.');
  document.querySelector('main').prepend(note);
}

// Read from a folder, without a server: browsers take a folder's address for its list of files.
if (location.protocol === 'file:') {
  for (const link of document.links) if (link.protocol === 'file:' && link.pathname.endsWith('/')) link.pathname += 'index.html';
}
