import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, narrow, until, visit, wide } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import { readOn } from '../../lib/questions.js';
import { serve } from '../../lib/site.js';

describe('a lab with 2,000 requests a second', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const viewport of [wide, narrow]) {
    test(`draws them as queues, tells its charts as tables, and plays faster than life, ${viewport.width} wide`, async () => {
      const { page, context, record } = await visit(browser, site.at('scaling/one-big-box-first/'), { viewport });
      // Playing pauses where a question is answered.
      await readOn(page);
      const plate = await mount(page, 'sixteen-workers');
      await plate.goTo(3_000);
      const drawn = () => plate.root.evaluate((root) => ({
        messages: root.querySelectorAll('.msg').length,
        links: root.querySelectorAll('[data-link]').length,
        queues: [...root.querySelectorAll('.stage-svg path.solid.t1')].map((one) => one.getAttribute('d')).join(),
      }));
      const still = await drawn();
      assert.equal(still.messages, 0);
      assert.equal(still.links, 16);

      await plate.open('charts');
      const tables = plate.root.locator('.chart table');
      assert.deepEqual(await tables.locator('caption').allTextContents(), ['Requests, a second', 'Time to an answer, ms', 'At work, percent', 'Waiting, requests']);
      const offered = await tables.first().locator('tr').last().locator('td').first().textContent();
      assert.ok(Number(offered) > 1_000, `${offered} requests a second`);

      // By keyboard: as fast as it goes, and then a little slower.
      await plate.root.locator('.node').first().focus();
      for (let step = 0; step < 5; step += 1) await page.keyboard.press(']');
      const speed = plate.button('speed');
      assert.equal(await speed.inputValue(), '0');
      const { us } = await plate.state();
      await plate.press('play');
      await until('the queues to move and the lab to go on by two seconds', async () => ({ ...await drawn(), us: (await plate.state()).us }),
        (now) => now.us > us + 2_000_000 && now.queues !== still.queues && now.messages === 0);
      await plate.press('play');
      await page.keyboard.press('[');
      assert.equal(await speed.inputValue(), '1');
      assert.deepEqual(await findings(page), []);
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }
});
