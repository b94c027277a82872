// A challenge that is solved by its settings ends in a verdict, and replays when one of them changes.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { lessons, serve } from '../lib/site.js';

/** Each with the end of its run in ms, and the solution: the place of a switch in the row, and of its button. */
const challenges = [
  ['sharding-and-hot-keys', 'cool-the-lamp', 14_000, [[0, 2]]],
  ['the-tipping-point', 'choose-the-calls', 10_090, [[1, 2], [2, 1]]],
  ['more-machines-more-failures', 'place-five', 14_600, [[0, 1], [1, 1], [2, 2]]],
];

describe('a challenge whose run has failed', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const [lesson, lab, end, solution] of challenges) {
    test(`says what was missing, and passes once its switches are right: ${lab}`, async () => {
      const { page, context } = await visit(browser, site.at(lessons().find((path) => path.includes(lesson))));
      const plate = await mount(page, lab);
      const verdict = () => page.locator(`[data-challenge="${lab}"] [data-part="verdict"]`).innerText();
      await plate.goTo(end);
      await until('the verdict', verdict, (text) => /^Not passed\. Not achieved: “\w/.test(text));
      assert.match(await plate.now().innerText(), /^Not passed\. Not achieved: “\w/);
      for (const [row, button] of solution) await plate.root.locator('[data-switch]').nth(row).locator('button').nth(button).click();
      await until('the pass', verdict, (text) => text === 'Challenge passed.');
      assert.equal((await plate.state()).us, end * 1_000);
      assert.doesNotMatch(await page.locator(`[data-challenge="${lab}"]`).innerText(), /so far\n/);
      await context.close();
    });
  }
});
