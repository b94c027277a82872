// @ts-check
// The reader's progress, by stable names: lessons read, predictions made, challenges passed, scripts and worksheets.
// It never touches the DOM.
import { parseJson, store } from './storage.js';

/** @typedef {'read' | 'predicted' | 'passed' | 'scripts' | 'seen' | 'sheets'} Kind */
/**
 * The stored and the exported format. The last three members are left out while they are empty.
 * @typedef {object} Progress
 * @property {1} version
 * @property {Record<string, true>} read
 * @property {Record<string, string>} predicted The guess's letter, which is empty if the question was settled without one.
 * @property {Record<string, true>} passed
 * @property {Record<string, string>} [scripts] Each repair's script by its id, and under `ID/earlier` the versions that it
 *   has replaced, separated by form feeds. The stages of a Raft share one id.
 * @property {Record<string, true>} [seen] The questions whose answers were read without a guess.
 * @property {Record<string, string>} [sheets] Each worksheet's answers, as its link has them.
 */

/** The size limit of an imported file, and of the store after an import, so that it can be imported again. */
export const BROUGHT_MAX = 500_000;

const NAME = /^[a-z0-9][a-z0-9-]{0,63}(\/[a-z0-9][a-z0-9-]{0,63})?$/;
/** @param {unknown} value */
const isTrue = (value) => value === true;
/** @param {unknown} value */
const isText = (value) => typeof value === 'string';
/** @type {Record<Kind, (value: unknown) => boolean>} */
const IS_VALID = {
  read: isTrue,
  predicted: (value) => isText(value) && /^[a-z]?$/.test(value),
  passed: isTrue,
  scripts: isText,
  seen: isTrue,
  sheets: isText,
};
const KINDS = /** @type {Kind[]} */ (Object.keys(IS_VALID));

/** Builds a record from the entries of each kind. @param {(kind: Kind) => object} entriesOf @returns {Progress} */
const collect = (entriesOf) => {
  const members = KINDS.map((kind) => ({ kind, entries: entriesOf(kind) }));
  const filled = members.filter(({ entries }) => Object.keys(entries).length > 0);
  const record = Object.fromEntries(filled.map(({ kind, entries }) => [kind, entries]));
  return { version: 1, read: {}, predicted: {}, passed: {}, ...record };
};

/** Returns the valid entries of a text, or `null` if it is not progress of this version. @param {string} text */
const parse = (text) => {
  const found = parseJson(text);
  if (found?.version !== 1) return null;
  return collect((kind) => {
    const entries = typeof found[kind] === 'object' && !Array.isArray(found[kind]) && found[kind];
    const valid = Object.entries(entries || {}).filter(([key, value]) => NAME.test(key) && IS_VALID[kind](value));
    return Object.fromEntries(valid);
  });
};

/** The projector's window starts afresh with each page, and keeps nothing: a rehearsal leaves no trace. */
export const isProjectorWindow = () => Reflect.get(globalThis, 'name') === 'cutset-room';

const pageScript = /** @type {HTMLScriptElement | undefined} */ (globalThis.document?.currentScript);
/** The course's path on its origin. The page's script is at the top of the site. */
export const coursePath = new URL('.', pageScript?.src || 'file:///').pathname;
/** The key of a course at the origin's root. Released sites also use it for every other course, so its record can be anybody's. */
const ROOT_KEY = 'progress';
/** That record before the root's course first changed it. Each other course starts from it. */
const SHARED_KEY = 'progress.shared';
const ownKey = coursePath === '/' ? ROOT_KEY : `${ROOT_KEY} ${coursePath}`;
const inherited = () => (ownKey === ROOT_KEY ? null : (store.get(SHARED_KEY) ?? store.get(ROOT_KEY)));
/** @param {string | null} text */
const write = (text) => {
  if (ownKey === ROOT_KEY && store.get(SHARED_KEY) === null) store.set(SHARED_KEY, store.get(ROOT_KEY) ?? '');
  return store.set(ownKey, text);
};
/** Every change starts with this, because another tab may have written since. */
const load = () => (!isProjectorWindow() && parse(store.get(ownKey) ?? inherited() ?? '')) || collect(() => ({}));
/** @param {Progress} all */
const save = (all) => !isProjectorWindow() && write(JSON.stringify(collect((kind) => all[kind] ?? {})));

/** Adds to a repair's earlier versions. @param {Record<string, string>} scripts @param {string} key @param {string} text */
const keepAsEarlier = (scripts, key, text) => {
  const earlier = `${key.split('/')[0]}/earlier`;
  scripts[earlier] = [...new Set(`${scripts[earlier] ?? ''}\f${text}`.split('\f'))].filter(Boolean).join('\f');
};

/**
 * @template {Kind} K
 * @param {K} kind
 * @param {string} key
 * @returns {Required<Progress>[K][string] | undefined}
 */
const get = (kind, key) => {
  const entries = load()[kind] ?? {};
  return Object.hasOwn(entries, key) ? Reflect.get(entries, key) : undefined;
};

export const progress = {
  load,
  parse,
  get,
  /** Returns whether it is stored. @param {Kind} kind @param {string} key @param {true | string} value */
  put(kind, key, value) {
    const all = load();
    if (!NAME.test(key)) return false;
    return all[kind]?.[key] === value || save({ ...all, [kind]: { ...all[kind], [key]: value } });
  },
  /** @param {Kind} kind @param {string} key */
  remove(kind, key) {
    const all = load();
    const entries = all[kind] ?? {};
    if (!Object.hasOwn(entries, key)) return;
    delete entries[key];
    save(all);
  },
  /** @param {string} key */
  script: (key) => get('scripts', key),
  /**
   * Returns whether it is stored.
   * @param {string} key
   * @param {string} text
   * @param {string} [unseen] Another tab's text, which becomes an earlier version.
   */
  putScript(key, text, unseen) {
    const all = load();
    const scripts = { ...all.scripts, [key]: text };
    if (unseen) keepAsEarlier(scripts, key, unseen);
    return save({ ...all, scripts });
  },
  /**
   * Merges imported progress, and returns whether there was room.
   * Existing entries win, and a script that loses becomes an earlier version.
   * @param {Progress} more
   */
  add(more) {
    const own = load();
    const all = collect((kind) => ({ ...more[kind], ...own[kind] }));
    for (const [key, text] of Object.entries(more.scripts ?? {})) {
      const hasLost = own.scripts && Object.hasOwn(own.scripts, key) && own.scripts[key] !== text;
      if (all.scripts && hasLost) keepAsEarlier(all.scripts, key, text);
    }
    return JSON.stringify(all).length <= BROUGHT_MAX && save(all);
  },
  erase: () => write(inherited() ? '' : null),
  /** A question that was skipped is stored with an empty guess, which is no prediction. */
  count() {
    const { read, predicted, passed } = load();
    const count = (/** @type {object} */ entries) => Object.values(entries).filter(Boolean).length;
    return { read: count(read), predicted: count(predicted), passed: count(passed) };
  },
};
