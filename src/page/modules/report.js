// @ts-check
// Fills in a report's title and body when the reader reaches for its link. Only they can send it, on the page that it opens.
import { currentHeading, headingOf } from './sections.js';

/** GitHub refuses addresses of about 8,000 characters, and some mail programs those of 2,000. */
const LENGTH_MAX = { web: 6000, mail: 1900 };
const QUOTE_LENGTH_MAX = 150;

/** The lab that the reader last pressed, in its picture or in its text. @type {Element | null} */
let lastUsedLab = null;
document.addEventListener('click', ({ target }) => {
  const used = target instanceof Element && target.closest('.plate, [data-evidence]');
  if (used) lastUsedLab = document.getElementById(used.getAttribute('data-evidence') ?? used.id);
});

/** Returns a link to a lab's run, which boot.js supplies while the lab is live. @param {Element | null | undefined} plate */
const runLinkOf = (plate) => {
  const detail = {
    link:
      /** @type {HTMLInputElement | null | undefined} */ (plate?.querySelector('.plate-note .share-url'))?.value ?? '',
  };
  plate?.dispatchEvent(new CustomEvent('run-link', { bubbles: true, detail }));
  return detail.link;
};

/** Returns the section and the lab that a report is about. @param {Element} link @param {Node | null} selected */
const subjectOf = (link, selected) => {
  const crashed = link.closest('.plate');
  if (crashed) return { heading: headingOf(crashed), plate: crashed };
  // The link at the lesson's end is in no section of interest.
  const heading = selected
    ? headingOf(selected)
    : link.closest('.bar')
      ? currentHeading()
      : lastUsedLab && headingOf(lastUsedLab);
  const isUsedHere = lastUsedLab && headingOf(lastUsedLab) === heading;
  const beside = (selected?.parentElement ?? heading)?.closest('.beside')?.querySelector('.plate');
  return { heading, plate: isUsedHere ? lastUsedLab : beside };
};

/** @param {HTMLAnchorElement} link */
const fillIn = (link) => {
  const selection = getSelection();
  const quote = [...(selection?.toString().trim().replace(/\s+/g, ' ') ?? '')].slice(0, QUOTE_LENGTH_MAX).join('');
  const { heading, plate } = subjectOf(link, (quote && selection?.anchorNode) || null);
  const page = document.querySelector('h1')?.textContent ?? document.title;
  const title = [link.closest('.plate') ? 'A lab crashed' : 'A problem', page, heading?.textContent]
    .filter(Boolean)
    .join(': ');
  const edition = document.querySelector('meta[name="edition"]')?.getAttribute('content');

  const addressWith = (/** @type {string} */ run) => {
    const lines = [
      'What is wrong?\n\n\n---',
      `Section: ${location.origin}${location.pathname}${heading ? `#${heading.id}` : ''}`,
      quote && `Text: “${quote}”`,
      run && `Run: ${run}`,
      `Version: Cutset ${link.dataset.version}, page ${edition}`,
      `Browser: ${navigator.userAgent}`,
    ];
    const body = lines.filter(Boolean).join('\n');
    return (link.dataset.report ?? '').replace(/\{(title|body)\}/g, (_, name) =>
      encodeURIComponent(name === 'title' ? title : body),
    );
  };
  const address = addressWith(runLinkOf(plate));
  const fits = address.length <= LENGTH_MAX[address.startsWith('mailto:') ? 'mail' : 'web'];
  link.href = fits
    ? address
    : addressWith('too long for this form. Please paste its link from Share, in the lab’s details.');
};

// A link can also be opened from its context menu, without a click.
for (const type of ['pointerdown', 'focusin', 'click']) {
  document.addEventListener(type, ({ target }) => {
    const link = target instanceof Element && target.closest('a[data-report]');
    if (link instanceof HTMLAnchorElement) fillIn(link);
  });
}
