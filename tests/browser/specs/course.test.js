// Every lesson, as it stands: its labs come to life whatever they run, play, and unfold; nothing is wrong with the page
// (`long/accessibility.test.js` has the dark theme).

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, visit, wide } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { lessons, serve } from '../lib/site.js';

/** In the page: what lies over something that unfolds, wherever it is in the window. */
const over = (closer) => {
  const { left, right, top, bottom } = closer.getBoundingClientRect();
  const found = new Set();
  for (let x = left + 10; x < right; x += 50) {
    for (let y = Math.max(top, 60) + 10; y < Math.min(bottom, innerHeight); y += 30) {
      const there = document.elementFromPoint(x, y);
      if (!closer.contains(there)) found.add(`${there.localName} “${there.textContent.trim().slice(0, 30)}”`);
    }
  }
  return [...found];
};

describe('the lessons', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test('are there', () => assert.ok(lessons().length >= 3, lessons().join(' ')));

  test('the course\'s ruler leaves the name of the site and of the section their room', async () => {
    for (const width of [1024, 1262, 1440]) {
      const { page, context } = await visit(browser, site.at('one-truth/two-systems-one-change/'), { viewport: { width, height: 800 } });
      const [start, course] = await Promise.all(['.bar-start', '.bar .course'].map((part) => page.locator(part).boundingBox()));
      assert.ok(start.width >= 150 && start.x + start.width <= course.x, `at ${width} px: ${JSON.stringify([start, course])}`);
      await context.close();
    }
  });

  for (const lesson of lessons()) {
    test(`${lesson}: axe finds nothing, and every lab comes to life, plays, stops, and unfolds over the text`, async () => {
      const { page, record, context } = await visit(browser, site.at(lesson), { viewport: wide, colorScheme: 'light' });
      assert.deepEqual(await findings(page), []);
      // For axe, the bar and the labs were made to scroll with the page, which changes what lies over what.
      await page.reload();
      const labs = await page.locator('figure.plate[data-plate]').evaluateAll((all) => all.map((one) => one.dataset.plate));
      assert.ok(labs.length >= 3, `it has ${labs.length} labs`);
      const covered = {};
      for (const lab of labs) {
        const plate = await mount(page, lab);
        const { us } = await plate.state();
        await plate.press('play');
        // A lab that opens at its end plays from its start.
        const end = 1_000 * Number(await plate.playhead().getAttribute('aria-valuemax'));
        await plate.until('time to pass', (state) => state.us > us || (us >= end && state.us > 0 && state.us < us));
        await plate.press('play');
        assert.equal(await plate.root.locator('.plate-note').count(), 0, `${lab} says that something went wrong`);
        await plate.open('words');
        const wrong = await plate.closer().evaluate(over);
        if (wrong.length > 0) covered[lab] = wrong;
        await plate.shut();
      }
      assert.deepEqual(record.errors, []);
      assert.deepEqual(covered, {}, 'nothing lies over what unfolds');
      await context.close();
    });
  }
});
