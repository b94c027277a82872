// How a reader finds the way and reads at ease: the contents, the page's own contents, links to each place, the size of
// the text.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, narrow, phone, places, until, visit, wide } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';

describe('the reader’s way', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const here = (page) => page.locator('.toc a[aria-current]');

  for (const [place, options] of places) {
    test(`the contents know what was read and passed, and pass axe, ${place}`, async () => {
      const { page, context } = await visit(browser, site.at('contents/'), options);
      await page.evaluate(() => localStorage.setItem('cutset.progress', JSON.stringify({
        version: 1, read: { 'electing-a-leader': true }, predicted: {}, passed: { 'electing-a-leader/hold-two-leaders': true },
      })));
      await page.reload();
      assert.equal(await page.locator('a[data-lesson].is-done').count(), 1);
      const passed = page.locator('.inside li').filter({ has: page.locator('[data-passed-lab]:visible') });
      assert.deepEqual(await passed.allInnerTexts().then((all) => all.map((text) => text.replace(/\s+/g, ' '))), ['Challenge 18·4 , passed']);
      assert.deepEqual(await findings(page), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
      await context.close();
    });
  }

  test('the bar names the section where the reader is, and unfolds the list of all', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson), { viewport: wide });
    const bar = page.locator('.toc summary');
    const link = page.locator('.toc a').nth(2);
    assert.equal(await link.isVisible(), false);
    await bar.click();
    const name = await link.innerText();
    await link.click();
    await until('the mark', () => here(page).allTextContents(), (all) => all.join() === name);
    await until('its name in the bar', () => bar.innerText(), (text) => text.trim() === name);
    assert.equal(await link.isVisible(), false, 'the list has folded up');
    const { y } = await bar.boundingBox();
    assert.ok(y >= 0 && y < 60, 'the bar has come along');
    await context.close();
  });

  test('on a phone they fold up at the lesson’s head, without JavaScript too', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson), { ...phone, javaScriptEnabled: false });
    const link = page.locator('.toc a').nth(1);
    assert.equal(await link.isVisible(), false);
    await page.getByText('On this page').tap();
    await link.tap();
    await until('the section', () => page.url(), (url) => url.includes('#'));
    await context.close();
  });

  test('every section, plate and challenge is a link to itself, which the keyboard reaches', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const named = await page.locator(':is(.lesson > h2, .lesson .text > :is(h2, h3), .challenge h3, .plate-title, figcaption b[id])').evaluateAll((all) => all.map((one) => {
      const link = one.querySelector('a');
      const target = document.getElementById(link?.hash.slice(1) ?? '');
      return { text: one.textContent, leads: target !== null && target.contains(one), tabs: link?.tabIndex === 0 };
    }));
    assert.ok(named.length > 12, `${named.length} places`);
    assert.deepEqual(named.filter(({ leads, tabs }) => !leads || !tabs), []);
    const heading = page.locator('.lesson .text > h2 > a').first();
    await heading.press('Enter');
    assert.equal(new URL(page.url()).hash, new URL(await heading.evaluate((one) => one.href)).hash);
    await context.close();
  });

  for (const [name, viewport] of [['1440', wide], ['1270', { width: 1270, height: 800 }], ['390', narrow]]) {
    test(`the text’s size is chosen, kept and there before the first paint, ${name} px wide`, async () => {
      const { page, context } = await visit(browser, site.at(pages.lesson), { viewport });
      const size = () => page.locator('.lesson .text > p').first().evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
      const button = page.getByRole('button', { name: /^Text size/ });
      const normal = await size();
      const seen = [];
      for (const next of ['large', 'larger', 'small', 'normal', 'large', 'larger']) {
        await button.press('Enter');
        assert.equal(await button.getAttribute('aria-label'), `Text size: ${next}`);
        seen.push(Math.round(await size() / normal * 100));
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0, `${next}: nothing runs over the edge`);
      }
      assert.deepEqual(seen, [113, 125, 90, 100, 113, 125]);
      // The script that applies it stands in the head and blocks: the rest of the scripts may never come.
      await page.route('**/page-*.js', (route) => route.abort());
      await page.reload();
      assert.equal(Math.round(await size() / normal * 100), 125);
      await context.close();
    });
  }
});
