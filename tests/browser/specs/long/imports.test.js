// Files of progress come from anywhere. Whatever is in them, the page says what it made of them, and the reader keeps
// what was there.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';

const FILES = 100_000;

/** What the reader has before a file comes. */
const mine = {
  version: 1,
  read: { 'electing-a-leader': true, partition: true },
  predicted: { 'electing-a-leader/who-leads': 'c' },
  passed: { 'electing-a-leader/hold-two-leaders': true },
};

/** Files that are damaged: as the page saves them, a large one, and some that other things are saved in. */
const whole = [
  JSON.stringify(mine),
  JSON.stringify({ ...mine, predicted: { 'electing-a-leader/who-leads': 'a', 'partition/which-side': '' } }),
  JSON.stringify({ version: 1, read: Object.fromEntries(Array.from({ length: 60 }, (_, nth) => [`lesson-${nth}`, true])), predicted: {}, passed: {} }),
  '{"version":1,"read":{"a":true}}',
  '[{"version":1}]',
];

/** What damage is done with: words of the format, and what parsers stumble over. */
const words = [
  '', '"', '{', '}', '[', ']', ',', ':', '\\', 'true', 'null', '1e999', '-0', '"version":2,', '"version":1,', '"read":', '"__proto__":', '"constructor":',
  '{"toString":true}', '"passed":[true],', '"\\u0061":true,', '\\ud800', '\u0000', '\ufeff', '\ud83e\udd80', '<img src=x onerror=alert(1)>', '[['.repeat(2000), '9'.repeat(400),
];

/** Runs in the page: gives it damaged files one after the other, by the field that the reader's come through. */
async function feed({ seed, files, mine, whole, words }) {
  // Numbers that look like chance and are the same in every run (Mulberry32).
  const below = (end) => {
    seed = (seed + 0x6d2b79f5) | 0;
    let z = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    z = (z + Math.imul(z ^ (z >>> 7), 61 | z)) ^ z;
    return ((z ^ (z >>> 14)) >>> 0) % end;
  };
  const pick = (from) => from[below(from.length)];
  const damaged = () => {
    let text = pick(whole);
    for (let times = below(4); times >= 0; times--) {
      const [from, length] = [below(text.length + 1), below(8) ? below(12) : below(text.length + 1)];
      const put = [() => pick(words), () => String.fromCharCode(below(128)), () => text.slice(below(text.length), below(text.length)), () => ''];
      text = text.slice(0, from) + pick(put)() + text.slice(from + length);
    }
    const bytes = new TextEncoder().encode(text);
    if (bytes.length > 0 && below(4) === 0) bytes[below(bytes.length)] = below(256);
    return bytes;
  };

  const field = document.querySelector('[data-progress] input[type="file"]');
  const said = document.querySelector('[data-progress-said]');
  const key = 'cutset.progress';
  const kept = () => JSON.parse(localStorage.getItem(key));
  let file;
  Object.defineProperty(field, 'files', { get: () => [file] });
  /** What the page says of a file. */
  const give = (given) => new Promise((resolve, reject) => {
    said.textContent = '';
    new MutationObserver((_, observer) => { observer.disconnect(); resolve(said.textContent); }).observe(said, { childList: true });
    window.onunhandledrejection = ({ reason }) => reject(reason);
    file = given;
    field.dispatchEvent(new Event('change', { bubbles: true }));
  });

  const answers = {};
  for (let nth = 0; nth < files; nth++) {
    // What some files bring stays for those that follow.
    if (nth % 100 === 0) localStorage.setItem(key, JSON.stringify(mine));
    const [bytes, before, had] = [damaged(), localStorage.getItem(key), kept()];
    const text = new TextDecoder().decode(bytes);
    const wrong = (what) => new Error(`file ${nth}: ${what}\n${text.slice(0, 2000)}`);
    // The browser has its own files read by another process, which takes longer than all else: one in a hundred is one.
    const given = nth % 100 === 0 ? new File([bytes], 'cutset-progress.json') : { size: bytes.length, text: async () => text };
    const answer = await give(given).catch((error) => { throw wrong(error); });
    answers[answer] = (answers[answer] ?? 0) + 1;
    if (answer.endsWith('Nothing was changed.')) {
      if (localStorage.getItem(key) !== before) throw wrong('something was changed');
      continue;
    }
    const [found, has] = [JSON.parse(text), kept()];
    for (const kind of ['read', 'predicted', 'passed']) {
      for (const [name, value] of Object.entries(had[kind])) if (has[kind][name] !== value) throw wrong(`${name} was lost`);
      for (const [name, value] of Object.entries(has[kind])) {
        const brought = Object.hasOwn(found, kind) && Object.hasOwn(found[kind], name) && found[kind][name] === value;
        if (!Object.hasOwn(had[kind], name) && !brought) throw wrong(`${name} comes from nowhere`);
      }
    }
  }
  return { answers, keys: Object.keys(localStorage).sort(), polluted: Object.keys(Object.prototype) };
}

describe('a file of progress', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test(`that is damaged costs the reader nothing, whichever of ${FILES} it is`, async (t) => {
    const started = performance.now();
    const { page, context, record } = await visit(browser, site.at(pages.home));
    const { answers, keys, polluted } = await page.evaluate(`(${feed})(${JSON.stringify({ seed: 1, files: FILES, mine, whole, words })})`);
    t.diagnostic(`${((performance.now() - started) / 1000).toFixed(1)} s: ${JSON.stringify(answers)}`);
    assert.deepEqual(Object.keys(answers).sort(), [
      'Loaded. What was here already is kept too.',
      'This file holds no progress that this version can read. Nothing was changed.',
    ]);
    assert.ok(Object.values(answers).every((times) => times > FILES / 20), 'too few were whole enough, or damaged enough');
    assert.deepEqual([keys, polluted, record.errors, record.breaches], [['cutset.progress', 'cutset.progress.shared'], [], [], []]);
    await context.close();
  });
});
