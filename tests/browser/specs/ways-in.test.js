// The home page's routes and its index by symptom.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, phone, places, visit } from '../lib/browser.js';
import { pages, serve } from '../lib/site.js';
import { fits, pressable } from '../lib/sizes.js';

describe('the ways in', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve('/a/b/'), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const open = (path, options) => visit(browser, site.at(path), { reducedMotion: 'reduce', ...options });

  for (const javaScriptEnabled of [true, false]) {
    test(`the short route leads from stop to stop and home again, ${javaScriptEnabled ? 'with' : 'without'} JavaScript`, async () => {
      const { page, context } = await open(pages.home, { javaScriptEnabled });
      const stops = await page.locator('#stops-20-minutes li a').evaluateAll((links) => links.map(({ href }) => href));
      assert.equal(stops.length, 3);
      await page.getByRole('link', { name: 'Or take 20 minutes' }).click();
      for (const stop of stops) {
        await page.waitForURL(stop);
        const end = page.locator('.text > [data-route="20-minutes"]');
        assert.match(await end.evaluate((one) => one.previousElementSibling.textContent), /cure/);
        if (stop !== stops.at(-1)) await end.click();
      }
      assert.match(await page.locator('.is-summary:visible').innerText(), /idempotency key[^]*repeatable read[^]*majority/);
      await page.getByRole('link', { name: 'Other ways in' }).click();
      await page.waitForURL(site.at('#ways-in'));
      await context.close();
    });
  }

  test('Next skips to the next stop on a route, and nowhere else', async () => {
    const lesson = 'what-breaks/slow-dead-or-lost/';
    const { page, context } = await open(`${lesson}?route=raft`);
    const next = () => page.locator('.turn').getByRole('link', { name: /^Next/ }).getAttribute('href');
    assert.match(await next(), /replication-and-the-lost-write\/\?route=raft$/);
    assert.deepEqual(await findings(page, '.turn'), []);
    for (const query of ['', '?route=unknown']) {
      await page.goto(site.at(lesson + query));
      assert.match(await next(), /there-is-no-now\/$/);
      assert.equal(await page.locator('.route-next:visible').count(), 0);
    }
    await context.close();
  });

  test('on a phone, routes, symptoms and parts unfold when tapped, without JavaScript', async () => {
    const { page, context } = await open(pages.home, { ...phone, javaScriptEnabled: false });
    for (const id of ['stops-raft', 'more-symptoms', 'lessons-scaling']) {
      for (const shown of [false, true]) {
        assert.equal(await page.locator(`#${id}`).isVisible(), shown, id);
        await page.locator(`[aria-controls="${id}"]`).tap();
      }
    }
    await context.close();
  });

  test('the search finds a symptom by its words and by its other names', async () => {
    const { page, context } = await open('contents/');
    await page.getByRole('button', { name: 'Search' }).click();
    for (const [query, symptom, lesson] of [
      ['my queue delivers twice', 'My queue delivers twice', 'two-systems-one-change'],
      ['leader flapping', 'The leader keeps changing', 'raft-on-a-bad-network'],
      ["I saved it, and now it's gone", 'I saved it', 'what-consistent-means'],
    ]) {
      await page.getByRole('searchbox').fill(query);
      const result = page.getByRole('dialog').getByRole('link', { name: new RegExp(`^“${symptom}`) });
      assert.ok((await result.getAttribute('href')).includes(`${lesson}/#`));
    }
    await context.close();
  });

  for (const [place, options] of places) {
    test(`the first screen leads to the repairs, ${place}`, async () => {
      const { page, context } = await open(pages.home, options);
      const link = page.getByRole('link', { name: 'Repair a broken protocol' });
      const { y, height } = await link.boundingBox();
      assert.ok(y + height <= options.viewport.height, `it ends at ${y + height} px`);
      await link.click();
      await page.locator('#repairs').getByRole('link', { name: 'Store a value' }).click();
      await page.waitForURL(/repairs\/store-a-value/);
      await context.close();
    });

    test(`fit the page and pass axe, ${place}`, async () => {
      const { page, context, record } = await open(pages.home, options);
      for (const fold of await page.locator('.fold > summary:visible').all()) await fold.press('Enter');
      assert.equal(await page.locator('.home-section li a:not(:visible)').count(), 0);
      for (const id of ['#ways-in', '#symptoms', '#repairs', '#contents']) {
        await fits(page.locator(id));
        await pressable(page.locator(id), options.hasTouch ?? false);
        assert.deepEqual(await findings(page, id), []);
      }
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }
});
