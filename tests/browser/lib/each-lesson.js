// Visits each lesson once, and makes the checks that hold on every screen.
//
//   CUTSET_LESSON  the id of the only lesson to visit
//   SEED           chooses other random faults

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from './browser.js';
import { outOfSight, overflow, rows } from './layout.js';
import { illegibleIn, namedMoments } from './legibility.js';
import { lessons, serve } from './site.js';

const only = process.env.CUTSET_LESSON;

/** The options of a test that counts things over all lessons. */
export const wholeCourse = { skip: Boolean(only) && 'only one lesson was visited' };

/** In the page: the labs that are drawn as scenes, and allow any number of faults. */
const scenes = () => [...document.querySelectorAll('figure.plate:has(.has-scene):not(:has(.trial))')].map(({ id }) => id);

/** In the page: each lab's id, with what `measure` finds in it. */
const measureEachLab = ([measure, selectors]) => [...document.querySelectorAll('figure.plate[data-lab]')].map((lab) => [lab.id, measure(lab, selectors)]);

/**
 * Defines a test for each lesson. `options` are those of Playwright's context, and its viewport is the one in which labels
 * need `leastLabelPx`. Labs have to fit each of `windows`: a width, a height, and optionally the rows that have to.
 * `checkMore` adds subtests, before faults are injected.
 */
export function visitEachLesson(screen, { options, windows, leastLabelPx, checkMore }) {
  describe(`on ${screen}`, () => {
    let site, browser, page, record;
    let hasSeenScene = false;
    before(async () => {
      [site, browser] = await Promise.all([serve(), launch()]);
      ({ page, record } = await visit(browser, 'about:blank', options));
    });
    after(async () => { await browser?.close(); await site?.close(); });

    async function labsFit(lesson) {
      const measure = await page.evaluateHandle(`(${outOfSight})`);
      for (const [width, height, wanted = rows] of windows) {
        await page.setViewportSize({ width, height });
        const labs = await page.evaluate(measureEachLab, [measure, wanted]);
        assert.deepEqual(labs.map(([id]) => id), [...namedMoments(lesson).keys()], "every lab in the lesson's source is measured");
        assert.deepEqual({ width, height, outOfSight: labs.filter(([, away]) => away.length > 0) }, { width, height, outOfSight: [] });
      }
    }

    async function legibleAtNamedMoments(lesson) {
      const found = [];
      for (const [lab, moments] of namedMoments(lesson)) found.push(...await illegibleIn(page, { lab, least: leastLabelPx, moments }));
      assert.deepEqual(found, []);
      assert.equal(await page.evaluate(overflow), 0, 'nothing runs over the edge with the labs live');
    }

    async function legibleAfterFaults() {
      const [labs, found] = [await page.evaluate(scenes), []];
      const withSceneCode = page.locator('figure.plate[data-lab]:not(:has([data-scene-chunk="scene_network"], .trial))');
      assert.equal(labs.length, await withSceneCode.count(), "every lab that fetches a scene's code is drawn as a scene");
      hasSeenScene ||= labs.length > 0;
      for (const [nth, lab] of labs.entries()) {
        const seed = Number(process.env.SEED ?? 1) + nth;
        found.push(...await illegibleIn(page, { lab, least: leastLabelPx, shares: [0.1, 0.25, 0.4, 0.6, 1], seed }));
      }
      assert.deepEqual(found, []);
    }

    const chosen = lessons().filter((lesson) => !only || lesson.endsWith(`/${only}/`));
    test('there is a lesson to visit', () => assert.ok(chosen.length > 0));

    for (const lesson of chosen) {
      test(lesson, async (t) => {
        const html = await (await page.goto(site.at(lesson))).text();
        await page.evaluate(() => document.fonts.ready);
        await t.test('nothing runs over the edge', async () => assert.equal(await page.evaluate(overflow), 0));
        await t.test('each lab fits the window', () => labsFit(lesson));
        await checkMore(t, page, html);
        await page.setViewportSize(options.viewport);
        await t.test('labels are legible at each moment that the lesson names', () => legibleAtNamedMoments(lesson));
        await t.test('scenes are legible after random faults', legibleAfterFaults);
        assert.deepEqual(record.errors.splice(0), []);
      });
    }

    test('the check of scenes found something to measure', wholeCourse, () => assert.ok(hasSeenScene));
  });
}
