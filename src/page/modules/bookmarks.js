// @ts-check
// Stores how far the reader has got in lessons and on routes, and where they continue. It never touches the DOM.
import { coursePath, isProjectorWindow } from './progress.js';
import { parseJson, store } from './storage.js';

/**
 * `section` is a heading's id, or empty for the top of the lesson. `route` is empty off any route.
 * @typedef {{ section: string, title: string, route: string }} Bookmark
 * @typedef {Bookmark & { lesson: string }} Target
 */
/**
 * The stored format, which an exported file has as its member `bookmarks`. The last three are left out while empty.
 * @typedef {object} Bookmarks
 * @property {1} version
 * @property {string} last The lesson to continue with, or empty.
 * @property {Record<string, Bookmark>} lessons The place in each half-read lesson.
 * @property {Target} [stop] A route's stop that is only a section. It comes before `last`, and is no place in its lesson.
 * @property {string[]} [finishedRoutes]
 * @property {Record<string, number[]>} [partsRead] The twentieths of each half-read lesson that have been read, from 0.
 */

export const PART_COUNT = 20;
const KEY = `bookmarks ${coursePath}`;

/** @param {any} bookmark */
const isBookmark = (bookmark) => ['section', 'title', 'route'].every((field) => typeof bookmark?.[field] === 'string');
/** @param {any} parts */
const isPartList = (parts) =>
  Array.isArray(parts) && parts.every((part) => Number.isInteger(part) && part >= 0 && part < PART_COUNT);
/** @param {any} record @param {(value: any) => boolean} isValid */
const validEntries = (record, isValid) => Object.entries(record ?? {}).filter(([, value]) => isValid(value));

/** Leaves out whatever is invalid or empty. @param {any} found @returns {Bookmarks} */
const clean = (found) => {
  if (found?.version !== 1) return { version: 1, last: '', lessons: {} };
  /** @type {Bookmarks} */
  const all = {
    version: 1,
    last: typeof found.last === 'string' ? found.last : '',
    lessons: Object.fromEntries(validEntries(found.lessons, isBookmark)),
  };
  if (isBookmark(found.stop) && typeof found.stop.lesson === 'string') all.stop = found.stop;
  const routes = [found.finishedRoutes].flat().filter((route) => typeof route === 'string');
  if (routes.length > 0) all.finishedRoutes = [...new Set(routes)];
  const partsRead = validEntries(found.partsRead, (parts) => isPartList(parts) && parts.length > 0);
  if (partsRead.length > 0) all.partsRead = Object.fromEntries(partsRead);
  return all;
};

const load = () => clean(isProjectorWindow() ? null : parseJson(store.get(KEY) ?? ''));

/** Returns whether the change is stored. @param {(all: Bookmarks) => void} change */
const update = (change) => {
  const all = load();
  change(all);
  // Nothing leads back onto a finished route.
  const isFinished = (/** @type {Bookmark} */ { route }) => all.finishedRoutes?.includes(route);
  for (const bookmark of Object.values(all.lessons).filter(isFinished)) bookmark.route = '';
  if (all.stop && isFinished(all.stop)) delete all.stop;
  return !isProjectorWindow() && store.set(KEY, JSON.stringify(clean(all)));
};

/** @template T @param {Record<string, T> | undefined} record @param {string} key */
const own = (record, key) => (record && Object.hasOwn(record, key) ? record[key] : undefined);

/** @param {Bookmarks} all @returns {Target | undefined} */
const targetOf = ({ stop, last, lessons }) => {
  const bookmark = own(lessons, last);
  return stop ?? (bookmark && { ...bookmark, lesson: last });
};

/** @param {Bookmarks} all @param {string} lesson @param {number[]} parts */
const addParts = (all, lesson, parts) => {
  const merged = new Set([...(own(all.partsRead, lesson) ?? []), ...parts]);
  all.partsRead = { ...all.partsRead, [lesson]: [...merged].sort((a, b) => a - b) };
};

export const bookmarks = {
  load,
  clean,
  /** Whether a record holds anything. @param {Bookmarks} all */
  isEmpty: (all) => JSON.stringify(all) === JSON.stringify(clean(null)),
  /** Returns the place that *Continue* leads to. */
  target: () => targetOf(load()),
  /** @param {string} lesson */
  get: (lesson) => own(load().lessons, lesson),
  /** Also makes it the place to continue at. @param {string} lesson @param {Bookmark} bookmark */
  put: (lesson, bookmark) =>
    update((all) => {
      all.lessons[lesson] = bookmark;
      all.last = lesson;
      delete all.stop;
    }),
  /** Makes a route's stop the place to continue at. @param {Target} stop */
  putStop: (stop) => update((all) => (all.stop = stop)),
  /** Forgets the place in a lesson, and what was read of it. @param {string} lesson */
  remove: (lesson) =>
    update((all) => {
      delete all.lessons[lesson];
      delete all.partsRead?.[lesson];
      if (all.last === lesson) all.last = '';
    }),
  /** @param {string} lesson */
  partsRead: (lesson) => own(load().partsRead, lesson) ?? [],
  /** @param {string} lesson @param {number[]} parts */
  addPartsRead: (lesson, parts) => update((all) => addParts(all, lesson, parts)),
  /** @param {string} route */
  isFinished: (route) => load().finishedRoutes?.includes(route) ?? false,
  /** @param {string} route */
  finishRoute: (route) => update((all) => (all.finishedRoutes = [...(all.finishedRoutes ?? []), route])),
  /** @param {string} route */
  reopenRoute: (route) => update((all) => (all.finishedRoutes = all.finishedRoutes?.filter((id) => id !== route))),
  /**
   * Merges imported bookmarks, and continues where they do. Returns whether there was room.
   * A place in a lesson that is already here wins, unless it is only the lesson's top.
   * @param {Bookmarks} more
   */
  add: (more) =>
    update((all) => {
      const placed = Object.entries(all.lessons).filter(([, { section }]) => section);
      all.lessons = { ...all.lessons, ...more.lessons, ...Object.fromEntries(placed) };
      if (targetOf(more)) Object.assign(all, { last: more.last || all.last, stop: more.stop });
      all.finishedRoutes = [...(all.finishedRoutes ?? []), ...(more.finishedRoutes ?? [])];
      for (const [lesson, parts] of Object.entries(more.partsRead ?? {})) addParts(all, lesson, parts);
    }),
  erase: () => store.set(KEY, null),
};
