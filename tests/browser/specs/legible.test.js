// Every lab can be read on a small laptop and on a phone: at each moment that its lesson names, and after random faults.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, visit } from '../lib/browser.js';
import { illegibleIn, namedMoments } from '../lib/legibility.js';
import { lessons, serve } from '../lib/site.js';

const screens = [
  ['1280 × 720', { viewport: { width: 1280, height: 720 } }, 12],
  ['a phone', phone, 11],
];

/** In the page: the labs that are drawn as scenes, and allow any number of faults. */
const scenes = () => [...document.querySelectorAll('figure.plate:has(.has-scene):not(:has(.trial))')].map(({ id }) => id);

/** In the page: how far it runs over the window's edge. */
const overflow = () => document.documentElement.scrollWidth - document.documentElement.clientWidth;

for (const [screen, options, least] of screens) {
  describe(`on ${screen}, labels have at least ${least} px and lie on no others, and nothing runs over the edge`, () => {
    let site, browser, page, record;
    let lessonsOfScenes = 0;
    before(async () => {
      [site, browser] = await Promise.all([serve(), launch()]);
      ({ page, record } = await visit(browser, 'about:blank', options));
    });
    after(async () => { await browser?.close(); await site?.close(); });

    for (const lesson of lessons()) {
      test(lesson, async () => {
        await page.goto(site.at(lesson));
        assert.equal(await page.evaluate(overflow), 0, 'before its labs are live');
        const found = [];
        for (const [lab, moments] of namedMoments(lesson)) found.push(...await illegibleIn(page, { lab, least, moments }));
        assert.equal(await page.evaluate(overflow), 0, 'with its labs live');
        const labs = await page.evaluate(scenes);
        if (labs.length >= 3) lessonsOfScenes += 1;
        for (const [nth, lab] of labs.entries()) {
          const seed = Number(process.env.SEED ?? 1) + nth;
          found.push(...await illegibleIn(page, { lab, least, shares: [0.1, 0.25, 0.4, 0.6, 1], seed }));
        }
        assert.deepEqual([found, record.errors.splice(0)], [[], []]);
      });
    }

    test('thirteen lessons had three scenes or more', () => assert.ok(lessonsOfScenes >= 13, `${lessonsOfScenes} lessons`));
  });
}
