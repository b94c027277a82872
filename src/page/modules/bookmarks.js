// @ts-check
// Stores where the reader was in each half-read lesson, and which lesson comes next. It never touches the DOM.
import { coursePath, isProjectorWindow } from './progress.js';
import { store } from './storage.js';

/**
 * `section` is a heading's id, or empty for the top of the lesson. `route` is empty off any route.
 * @typedef {{ section: string, title: string, route: string }} Bookmark
 * @typedef {{ version: 1, last: string, lessons: Record<string, Bookmark> }} Bookmarks
 */

const KEY = `bookmarks ${coursePath}`;

/** @param {any} bookmark */
const isBookmark = (bookmark) => ['section', 'title', 'route'].every((field) => typeof bookmark?.[field] === 'string');

/** Leaves out whatever is not valid. @returns {Bookmarks} */
const load = () => {
  let found;
  try {
    found = isProjectorWindow() ? null : JSON.parse(store.get(KEY) ?? 'null');
  } catch {
    found = null;
  }
  if (found?.version !== 1) return { version: 1, last: '', lessons: {} };
  const lessons = Object.entries(found.lessons ?? {}).filter(([, bookmark]) => isBookmark(bookmark));
  return { version: 1, last: String(found.last), lessons: Object.fromEntries(lessons) };
};

/** @param {(all: Bookmarks) => void} change */
const update = (change) => {
  const all = load();
  change(all);
  if (!isProjectorWindow()) store.set(KEY, JSON.stringify(all));
};

export const bookmarks = {
  /** @param {string} lesson */
  get(lesson) {
    const { lessons } = load();
    return Object.hasOwn(lessons, lesson) ? lessons[lesson] : undefined;
  },
  /** Returns the id of the lesson to continue with, or an empty string. */
  lastLesson: () => load().last,
  /** Also makes it the lesson to continue with. @param {string} lesson @param {Bookmark} bookmark */
  put: (lesson, bookmark) =>
    update((all) => {
      all.lessons[lesson] = bookmark;
      all.last = lesson;
    }),
  /** @param {string} lesson */
  remove: (lesson) =>
    update((all) => {
      delete all.lessons[lesson];
      if (all.last === lesson) all.last = '';
    }),
  erase: () => store.set(KEY, null),
};
