// @ts-check
// The reader's progress: lessons read, predictions made, challenges passed and scripts written, each by its stable name.
// It never touches the DOM.
import { store } from './storage.js';

/** @typedef {'read' | 'predicted' | 'passed'} Kind */
/**
 * The stored and the exported format. `scripts` has each repair's script by its id, and under `ID/earlier` the versions that it
 * has replaced, separated by form feeds. The stages of a Raft share one id.
 * @typedef {{ version: 1, scripts?: Record<string, string> } & Record<Kind, Record<string, true | string>>} Progress
 */

/** The size limit of an imported file, and of the store after an import, so that it can be imported again. */
export const BROUGHT_MAX = 500_000;

/** @type {Kind[]} */
const kinds = ['read', 'predicted', 'passed'];
const name = /^[a-z0-9][a-z0-9-]{0,63}(\/[a-z0-9][a-z0-9-]{0,63})?$/;
/** @param {Kind} kind @param {unknown} value */
const fits = (kind, value) => kind === 'predicted' ? typeof value === 'string' && /^[a-z]?$/.test(value) : value === true;
/** @returns {Progress} */
const empty = () => ({ version: 1, read: {}, predicted: {}, passed: {} });

/** The valid entries of a text, or `null` if it is not progress of this version. @param {string} text */
const parse = text => {
  let found;
  try { found = JSON.parse(text); } catch { return null; }
  if (found?.version !== 1) return null;
  const clean = empty();
  for (const kind of kinds) {
    const all = found[kind];
    if (typeof all !== 'object' || all === null || Array.isArray(all)) continue;
    for (const [key, value] of Object.entries(all)) if (name.test(key) && fits(kind, value)) clean[kind][key] = value;
  }
  const scripts = Object.entries(typeof found.scripts === 'object' && !Array.isArray(found.scripts) && found.scripts || {}).filter(([key, text]) => name.test(key) && typeof text === 'string');
  if (scripts.length) clean.scripts = Object.fromEntries(scripts);
  return clean;
};
/** The projector's window starts afresh with each page, and keeps nothing: a rehearsal leaves no trace. */
export const isProjectorWindow = () => Reflect.get(globalThis, 'name') === 'cutset-room';

/** The course's path on its origin. The page's script is at the top of the site. */
export const coursePath = new URL('.', /** @type {HTMLScriptElement | undefined} */ (globalThis.document?.currentScript)?.src || 'file:///').pathname;
/** The key of a course at the origin's root. Released sites also use it for every other course, so its record can be anybody's. */
const ROOT_KEY = 'progress';
/** That record before the root's course first changed it. Each other course starts from it. */
const SHARED_KEY = 'progress.shared';
const ownKey = coursePath === '/' ? ROOT_KEY : `${ROOT_KEY} ${coursePath}`;
const inherited = () => ownKey === ROOT_KEY ? null : store.get(SHARED_KEY) ?? store.get(ROOT_KEY);
/** @param {string | null} text */
const write = text => {
  if (ownKey === ROOT_KEY && store.get(SHARED_KEY) === null) store.set(SHARED_KEY, store.get(ROOT_KEY) ?? '');
  return store.set(ownKey, text);
};
const load = () => (!isProjectorWindow() && parse(store.get(ownKey) ?? inherited() ?? '')) || empty();
/** @param {Progress} all */
const save = all => !isProjectorWindow() && write(JSON.stringify(all));
/** Adds to a repair's earlier versions. @param {Record<string, string>} scripts @param {string} key @param {string} text */
const keepAsEarlier = (scripts, key, text) => {
  const earlier = `${key.split('/')[0]}/earlier`;
  scripts[earlier] = [...new Set(`${scripts[earlier] ?? ''}\f${text}`.split('\f'))].filter(Boolean).join('\f');
};

export const progress = {
  load, parse,
  /** @param {Kind} kind @param {string} key */
  get: (kind, key) => { const all = load()[kind]; return Object.hasOwn(all, key) ? all[key] : undefined; },
  /** @param {Kind} kind @param {string} key @param {true | string} value */
  put(kind, key, value) {
    const all = load();   // another tab may have written since
    if (!name.test(key) || all[kind][key] === value) return;
    all[kind][key] = value;
    save(all);
  },
  /** @param {Kind} kind @param {string} key */
  remove(kind, key) {
    const all = load();
    if (!Object.hasOwn(all[kind], key)) return;
    delete all[kind][key];
    save(all);
  },
  /** @param {string} key */
  script: key => { const all = load().scripts ?? {}; return Object.hasOwn(all, key) ? all[key] : undefined; },
  /**
   * Returns whether it is stored.
   * @param {string} key @param {string} text @param {string} [unseen] Another tab's text, which becomes an earlier version.
   */
  putScript(key, text, unseen) {
    const all = load();
    const scripts = { ...all.scripts, [key]: text };
    if (unseen) keepAsEarlier(scripts, key, unseen);
    return save({ ...all, scripts });
  },
  /** Merges imported progress; existing entries win, and a script that loses becomes an earlier version. Returns whether there was room. @param {Progress} more */
  add(more) {
    const all = load();
    for (const kind of kinds) all[kind] = { ...more[kind], ...all[kind] };
    const own = all.scripts ?? {};
    if (more.scripts) all.scripts = { ...more.scripts, ...own };
    for (const [key, text] of Object.entries(more.scripts ?? {})) {
      if (all.scripts && Object.hasOwn(own, key) && own[key] !== text) keepAsEarlier(all.scripts, key, text);
    }
    return JSON.stringify(all).length <= BROUGHT_MAX && save(all);
  },
  erase: () => write(inherited() ? '' : null),
  /** A question that was skipped is stored with an empty guess, which is no prediction. */
  count: () => { const all = load(); return Object.fromEntries(kinds.map(kind => [kind, Object.values(all[kind]).filter(Boolean).length])); },
};
