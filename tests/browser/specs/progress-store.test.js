// The progress store without a browser. `long/progress.test.js` tests the page that uses it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { beforeEach, test } from 'node:test';
import { bookmarks } from '../../../src/page/modules/bookmarks.js';
import { BROUGHT_MAX, progress } from '../../../src/page/modules/progress.js';

const KEY = 'cutset.progress';
const SHARED_KEY = 'cutset.progress.shared';
/** Version 1, as it is in readers' browsers and exported files. Never change it. */
const GOLDEN = '{"version":1,"read":{"electing-a-leader":true},"predicted":{"electing-a-leader/who-leads":"c","skipped":""},"passed":{"electing-a-leader/hold-two-leaders":true}}';
const empty = { version: 1, read: {}, predicted: {}, passed: {} };

const stored = new Map();
const useStorage = (get) => Object.defineProperty(globalThis, 'localStorage', { get, configurable: true });
beforeEach(() => {
  stored.clear();
  useStorage(() => ({ getItem: (key) => stored.get(key) ?? null, setItem: (key, text) => stored.set(key, text), removeItem: (key) => stored.delete(key) }));
});

test('progress is written as version 1', () => {
  progress.put('passed', 'electing-a-leader/hold-two-leaders', true);
  progress.put('predicted', 'electing-a-leader/who-leads', 'c');
  progress.put('predicted', 'skipped', '');
  progress.put('read', 'electing-a-leader', true);
  assert.deepEqual([...stored], [[SHARED_KEY, ''], [KEY, GOLDEN]]);
});

test('stored progress of version 1 is read', () => {
  stored.set(KEY, GOLDEN);
  assert.deepEqual(progress.count(), { read: 1, predicted: 1, passed: 1 }, 'a skipped question is no prediction');
  assert.deepEqual(['electing-a-leader/who-leads', 'skipped', 'constructor'].map((key) => progress.get('predicted', key)), ['c', '', undefined]);
});

test('bookmarks are written and read as version 1, and damaged ones count as none', () => {
  const golden = '{"version":1,"last":"quorums","lessons":{"quorums":{"section":"incident","title":"Once","route":"raft"}}}';
  const bookmark = { section: 'incident', title: 'Once', route: 'raft' };
  bookmarks.put('quorums', bookmark);
  assert.deepEqual([...stored], [['cutset.bookmarks /', golden]]);
  assert.deepEqual([bookmarks.target().lesson, bookmarks.get('quorums'), bookmarks.get('constructor')], ['quorums', bookmark, undefined]);
  for (const text of ['', 'null', golden.slice(0, -1), golden.replace('"Once"', '7'), '{"version":1,"lessons":3}']) {
    stored.set('cutset.bookmarks /', text);
    assert.equal(bookmarks.get('quorums'), undefined, text);
  }
});

/** An exported file of version 1 with seen answers, a worksheet and bookmarks. Never change it. */
const WITH_PLACE = readFileSync(new URL('../earlier/progress-with-place.json', import.meta.url), 'utf8').trim();

test('a file with the reader’s place is written, imported and exported byte for byte', () => {
  const exported = () => JSON.stringify({ ...progress.load(), bookmarks: bookmarks.load() });
  progress.put('seen', 'quorums/which-is-newest', true);
  progress.put('sheets', 'standing-still-safely/your-sheet', 'answers=size.fits&for=Odeon');
  bookmarks.put('quorums', { section: 'incident', title: 'Once', route: 'raft' });
  bookmarks.finishRoute('raft');
  bookmarks.putStop({ lesson: 'electing-a-leader', section: 'cut-the-leader-away', title: 'Cut', route: '20-minutes' });
  bookmarks.addPartsRead('quorums', [10, 0, 1]);
  assert.equal(exported(), WITH_PLACE);
  stored.clear();
  assert.ok(progress.add(progress.parse(WITH_PLACE)) && bookmarks.add(bookmarks.clean(JSON.parse(WITH_PLACE).bookmarks)));
  assert.equal(exported(), WITH_PLACE);
});

test('imported bookmarks say where to continue, but move no place that is already here', () => {
  const place = (section) => ({ section, title: '', route: '' });
  bookmarks.put('a', place('mine'));
  bookmarks.put('b', place(''));
  bookmarks.add(bookmarks.clean({ version: 1, last: 'a', lessons: { a: place('theirs'), b: place('theirs') }, stop: 7, finishedRoutes: [7], partsRead: { a: [20] } }));
  assert.deepEqual(bookmarks.load(), { version: 1, last: 'a', lessons: { a: place('mine'), b: place('theirs') } });
});

test('a file of version 1 is imported and exported byte for byte', () => {
  assert.equal(progress.add(progress.parse(GOLDEN)), true);
  assert.equal(JSON.stringify(progress.load()), GOLDEN);
});

test('other versions and damaged text count as no progress', () => {
  for (const text of ['', 'null', '[]', '{"version":2}', '{"version":"1"}', GOLDEN.slice(0, -1)]) {
    stored.set(KEY, text);
    assert.deepEqual([progress.parse(text), progress.load()], [null, empty], text);
  }
});

test('invalid entries are dropped and valid ones stay', () => {
  const read = { good: true, Capital: true, 'a/b/c': true, ['a'.repeat(65)]: true, ['__proto__']: true, number: 1 };
  const text = JSON.stringify({ version: 1, read, predicted: { long: 'ab', list: ['a'] }, passed: [true], extra: {} });
  assert.deepEqual(progress.parse(text), { ...empty, read: { good: true } });
  progress.put('read', 'Not a name', true);
  assert.equal(stored.size, 0);
});

test('a write keeps what another tab has written', () => {
  progress.load();
  stored.set(KEY, GOLDEN);
  progress.put('read', 'another', true);
  assert.deepEqual(progress.count(), { read: 2, predicted: 1, passed: 1 });
});

test('an import adds entries and overwrites none', () => {
  progress.put('predicted', 'skipped', 'a');
  progress.add(progress.parse(GOLDEN));
  assert.deepEqual(progress.load().predicted, { 'electing-a-leader/who-leads': 'c', skipped: 'a' });
});

test('an import that is too large changes nothing', () => {
  stored.set(KEY, GOLDEN);
  const read = Object.fromEntries(Array.from({ length: BROUGHT_MAX / 10 }, (_, nth) => [`lesson-${nth}`, true]));
  assert.deepEqual([progress.add({ ...empty, read }), stored.get(KEY)], [false, GOLDEN]);
});

test('erasing leaves the settings', () => {
  stored.set('cutset.theme', 'dark');
  progress.add(progress.parse(GOLDEN));
  progress.erase();
  assert.deepEqual([...stored], [['cutset.theme', 'dark'], [SHARED_KEY, '']]);
});

test('without storage nothing throws, and an import reports failure', () => {
  useStorage(() => { throw new Error('storage is off'); });
  progress.put('read', 'a', true);
  assert.deepEqual([progress.add(progress.parse(GOLDEN)), progress.load()], [false, empty]);
});

/** Version 1 with scripts. Never change it. */
const WITH_SCRIPTS = String.raw`{"version":1,"read":{},"predicted":{},"passed":{"repairs/paxos":true},"scripts":{"paxos":"fn on_start() {\n}","paxos/earlier":"one\ftwo"}}`;

test('scripts are written, imported and exported byte for byte', () => {
  progress.put('passed', 'repairs/paxos', true);
  progress.putScript('paxos', 'fn on_start() {\n}');
  progress.putScript('paxos/earlier', 'one\ftwo');
  assert.equal(stored.get(KEY), WITH_SCRIPTS);
  progress.erase();
  assert.equal(progress.add(progress.parse(WITH_SCRIPTS)), true);
  assert.equal(JSON.stringify(progress.load()), WITH_SCRIPTS);
});

test('an imported script that differs becomes an earlier version', () => {
  progress.putScript('paxos', 'mine');
  progress.putScript('paxos/earlier', 'old\ftwo');
  progress.add(progress.parse(WITH_SCRIPTS));
  assert.deepEqual(progress.load().scripts, { paxos: 'mine', 'paxos/earlier': 'old\ftwo\ffn on_start() {\n}\fone' });
});

test('scripts that are no text are dropped', () => {
  for (const scripts of ['text', ['a'], null, { paxos: 1, 'Not a name': '' }]) assert.deepEqual(progress.parse(JSON.stringify({ ...empty, scripts })), empty);
});

test('a script that another tab has saved meanwhile becomes an earlier version', () => {
  progress.putScript('paxos', 'mine', 'theirs');
  assert.deepEqual(progress.load().scripts, { paxos: 'mine', 'paxos/earlier': 'theirs' });
});

/** Loads the store as a course at this path does. */
async function courseAt(path) {
  globalThis.document = { currentScript: { src: `https://example.org${path}page.js` } };
  const loaded = await import(`../../../src/page/modules/progress.js?${path}`);
  delete globalThis.document;
  return loaded.progress;
}

test('courses on one origin neither see nor erase each other’s progress', async () => {
  const courses = [progress, await courseAt('/a/'), await courseAt('/a/b/')];
  const scripts = () => courses.map((course) => course.script('paxos'));
  for (const [nth, course] of courses.entries()) {
    assert.deepEqual(course.load(), empty);
    course.putScript('paxos', `of ${nth}`);
  }
  assert.deepEqual([...stored.keys()], [SHARED_KEY, KEY, 'cutset.progress /a/', 'cutset.progress /a/b/']);
  courses[1].erase();
  assert.deepEqual(scripts(), ['of 0', undefined, 'of 2']);
  courses[0].erase();
  assert.deepEqual(scripts(), [undefined, undefined, 'of 2']);
});

test('progress under the key that all courses once shared opens in each, until that course erases it', async () => {
  const courses = [await courseAt('/a/'), progress, await courseAt('/b/')];
  stored.set(KEY, WITH_SCRIPTS);
  for (const course of courses) {
    assert.equal(JSON.stringify(course.load()), WITH_SCRIPTS);
    course.put('read', 'more', true);
    assert.equal(course.get('passed', 'repairs/paxos'), true);
    course.erase();
    assert.deepEqual(course.load(), empty);
  }
});
