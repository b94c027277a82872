// @ts-check
// Leads back to the reader's place, from the home page and from the top of a lesson.
import { bookmarks } from './bookmarks.js';
import { here } from './common.js';
import { progress } from './progress.js';
import { sectionHeadings } from './sections.js';

/** @typedef {import('./bookmarks.js').Bookmark} Bookmark */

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
export const routeIn = ({ search }) => new URLSearchParams(search).get('route') ?? '';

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

/** Returns the lesson to continue with, as its link in the home page's list, and the place in it. */
const findNext = () => {
  const links = [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll('a.listed[data-lesson]'))];
  const isRead = (/** @type {HTMLAnchorElement} */ link) => progress.get('read', link.dataset.lesson ?? '');
  const target = bookmarks.target();
  const link = links.find(({ dataset }) => dataset.lesson === target?.lesson);
  if (target && link && (target.section || target.route || !isRead(link))) return { link, bookmark: target };
  // There is no place, or it is the top of a lesson that has been read.
  const last = link ?? links.findLast(isRead);
  const unread = last && [...links.slice(links.indexOf(last)), ...links].find((other) => !isRead(other));
  if (!unread) return undefined;
  const bookmark = bookmarks.get(unread.dataset.lesson ?? '');
  return { link: unread, bookmark: { section: '', title: '', ...bookmark, route: '' } };
};

/** Turns the home page's *Begin* into *Continue*, or back again if there is nothing to continue with. */
export const offerOnHomePage = () => {
  if (!begin) return;
  const next = findNext();
  if (!next) {
    begin.setAttribute('href', beginAsWritten.href);
    return begin.replaceChildren(beginAsWritten.text);
  }
  const { link, bookmark } = next;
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

if (here) offerInLesson(here);
offerOnHomePage();
// Going back may bring the home page out of the browser's cache.
addEventListener('pageshow', offerOnHomePage);

// A reader who picks a finished route on the home page takes it anew.
document.addEventListener('click', ({ target }) => {
  const link = begin && target instanceof Element && target.closest('a');
  if (link && bookmarks.isFinished(routeIn(link))) bookmarks.reopenRoute(routeIn(link));
});
