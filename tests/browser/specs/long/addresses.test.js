import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, narrow, visit, wide } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { Plate } from '../../lib/plate.js';

describe('an address', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const viewport of [wide, narrow]) {
    test(`of a moment opens its plate there, from another page and again from this one, ${viewport.width} px`, async () => {
      const { page, context, record } = await visit(browser, site.at('glossary/'), { viewport });
      // As a text has it: `[…](lesson:electing-a-leader#two-leaders@1674ms)`.
      const link = '#lab=two-leaders&ms=1674';
      const add = (href) => page.evaluate((to) => {
        const added = Object.assign(document.createElement('a'), { href: to, textContent: 'at 1674 ms' });
        document.querySelector('main').prepend(added);
      }, href);
      await add(`../${pages.lesson}${link}`);
      await page.getByRole('link', { name: 'at 1674 ms' }).click();
      const plate = new Plate(page, page.locator('figure.plate[data-plate="two-leaders"]'));
      await plate.root.and(page.locator('[data-mounted]')).waitFor();
      await plate.until('the moment', ({ us }) => us === 1_674_000);
      const box = await plate.root.boundingBox();
      assert.ok(box.y < viewport.height && box.y + box.height > 0, 'the plate is in view');

      await plate.step();
      await plate.until('a step', ({ us }) => us !== 1_674_000);
      await add(link);
      await page.getByRole('link', { name: 'at 1674 ms' }).press('Enter');
      await plate.until('the moment again', ({ us }) => us === 1_674_000);
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }

  for (const [how, javaScriptEnabled, hash] of [['with a script, which keeps what stands after the #', true, '#sources'], ['without a script', false, '']]) {
    test(`that a lesson had once leads on to it ${how}`, async () => {
      const context = await browser.newContext({ javaScriptEnabled });
      const page = await context.newPage();
      const theme = /src="[./]*(theme-[^"]+)"/.exec(await (await fetch(site.at('glossary/'))).text())[1];
      // The lines of `site_generator::pages::redirect` that lead on.
      await page.route('**/agreement/once/', (route) => route.fulfill({
        contentType: 'text/html',
        body: `<!doctype html><title>Moved</title><meta http-equiv="refresh" content="0; url=../../${pages.lesson}"><script src="../../${theme}"></script>`,
      }));
      await page.goto(site.at('agreement/once/#sources'));
      await page.waitForURL(site.at(pages.lesson) + hash);
      assert.match(await page.locator('h1').innerText(), /Electing a leader/);
      await context.close();
    });
  }
});
