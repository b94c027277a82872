// @ts-check
// Keeps the reader's bookmark up to date, and leads back to it from the home page and from the top of a lesson.
import { bookmarks } from './bookmarks.js';
import { here } from './common.js';
import { currentHeading, sectionHeadings } from './sections.js';

/** @typedef {import('./bookmarks.js').Bookmark} Bookmark */

/** A section counts once the page has rested in it for this long, and not while it flies past. */
const REST_MS = 400;
/** The longest title of a route that fits the home page's button. */
const ROUTE_TITLE_MAX = 12;

/** @param {string} lessonUrl @param {Bookmark} bookmark */
const urlOf = (lessonUrl, { section, route }) => {
  const url = new URL(lessonUrl);
  if (route) url.searchParams.set('route', route);
  url.hash = section;
  return url.href;
};

/** @param {{ search: string }} address */
const routeIn = ({ search }) => new URLSearchParams(search).get('route') ?? '';

/** Moves on to what an ending offers next, unless the reader is already some way into that. @param {string} lesson @param {Element} ending */
const finish = (lesson, ending) => {
  bookmarks.remove(lesson);
  const links = /** @type {NodeListOf<HTMLAnchorElement>} */ (ending.querySelectorAll('[data-leads-to]:not(.before)'));
  const link = [...links].find((it) => it.offsetParent);
  const next = link?.dataset.leadsTo;
  if (!link || !next) return;
  const start = { section: decodeURIComponent(link.hash.slice(1)), title: '', route: routeIn(link) };
  bookmarks.put(next, (!start.route && bookmarks.get(next)) || start);
};

/** @param {string} lesson */
const record = (lesson) => {
  const [turn, summary] = ['.turn', '.is-summary.is-on'].map((selector) => document.querySelector(selector));
  const hasReached = (/** @type {Element} */ part) => part.getBoundingClientRect().top < innerHeight;
  if (turn && hasReached(turn)) return finish(lesson, turn);
  const isRouteOver = summary && hasReached(summary);
  if (isRouteOver && summary.getBoundingClientRect().bottom > 0) return finish(lesson, summary);
  const heading = currentHeading();
  // Opening a lesson at its top doesn't lose the place further down.
  const isAtTop = (!heading || heading === sectionHeadings[0]) && !location.hash;
  const bookmark = {
    section: heading?.id ?? '',
    title: heading?.textContent ?? '',
    route: isRouteOver ? '' : routeIn(location),
  };
  bookmarks.put(lesson, (isAtTop && bookmarks.get(lesson)) || bookmark);
};

/** @param {string} lesson */
const followReader = (lesson) => {
  let restTimer = 0;
  // A page that is left on its way to the address's section would record one that it only passes.
  let isArriving = Boolean(location.hash);
  const save = () => {
    isArriving = false;
    if (restTimer) record(lesson);
    clearTimeout(restTimer);
    restTimer = 0;
  };
  const onMove = () => {
    clearTimeout(restTimer);
    restTimer = setTimeout(save, REST_MS);
  };
  addEventListener('scroll', onMove, { passive: true });
  addEventListener('pagehide', () => isArriving || save());
  if (location.hash) onMove();
};

/** @param {string} lesson */
const offerInLesson = (lesson) => {
  const [link, bookmark] = [document.querySelector('a.resume'), bookmarks.get(lesson)];
  const heading = sectionHeadings.slice(1).find(({ id }) => id === bookmark?.section);
  if (!(link instanceof HTMLAnchorElement) || !bookmark || !heading || location.hash) return;
  link.querySelector('span')?.replaceChildren(`“${heading.textContent}”`);
  link.href = urlOf(location.href, bookmark);
  link.hidden = false;
};

const begin = document.querySelector('a[data-begin]');
const beginAsWritten = { href: begin?.getAttribute('href') ?? '', text: begin?.textContent ?? '' };

/** Turns the home page's *Begin* into *Continue*, or back again if nothing is stored. */
export const offerOnHomePage = () => {
  if (!begin) return;
  const lesson = bookmarks.lastLesson();
  const [link, bookmark] = [
    document.querySelector(`a.listed[data-lesson="${CSS.escape(lesson)}"]`),
    bookmarks.get(lesson),
  ];
  if (!(link instanceof HTMLAnchorElement) || !bookmark) {
    begin.setAttribute('href', beginAsWritten.href);
    return begin.replaceChildren(beginAsWritten.text);
  }
  const place = document.createElement('small');
  place.textContent = bookmark.title || (link.querySelector('span')?.textContent ?? '');
  begin.setAttribute('href', urlOf(link.href, bookmark));
  const route = document.getElementById(`stops-${bookmark.route}`)?.parentElement?.querySelector('h3')?.textContent;
  const isShort = route && route.length <= ROUTE_TITLE_MAX;
  begin.replaceChildren(
    isShort ? `Continue “${route}” ` : `Continue with lesson ${link.querySelector('b')?.textContent} `,
    place,
  );
};

if (here) {
  offerInLesson(here);
  followReader(here);
}
offerOnHomePage();
// Going back may bring the home page out of the browser's cache.
addEventListener('pageshow', offerOnHomePage);
