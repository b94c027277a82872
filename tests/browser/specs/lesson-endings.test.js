// What a lesson ends with: real systems, code to copy, and optional practice.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { serve } from '../lib/site.js';

describe('the end of a lesson', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const hasClipboardApi of [true, false]) {
    test(`highlighted code is copied as plain text, ${hasClipboardApi ? 'with' : 'without'} the clipboard API`, async () => {
      const { page, context, record } = await visit(browser, site.at('consistency/replication-and-the-lost-write/'));
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      if (!hasClipboardApi) await page.evaluate(() => { navigator.clipboard.writeText = undefined; });
      const block = page.locator('.code').first();
      assert.ok(await block.locator('.code-keyword').count() > 0);
      await block.getByRole('button', { name: 'Copy' }).press('Enter');
      await until('the confirmation', () => block.getByRole('button').innerText(), (label) => label === 'Copied');
      const copied = await page.evaluate(() => navigator.clipboard.readText());
      assert.equal(copied.trim(), (await block.locator('code').textContent()).trim());
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }

  test('optional practice comes after the takeaways, and has minutes of its own', async () => {
    const { page, context } = await visit(browser, site.at('consistency/quorums/'));
    const headings = await page.locator('main h2[id]:not(figure *, section *)').evaluateAll((all) => all.map(({ id }) => id));
    assert.deepEqual(headings.slice(-3), ['to-take-away', 'practice', 'further-reading']);
    assert.match(await page.locator('ul.meta').innerText(), /Optional practice: \d+ minutes/);
    await context.close();
  });
});
