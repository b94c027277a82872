// One lab on a projector: it fills the screen when it is played, can be read from the last row, and gives the text back.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { faults, fills, fitted, screens } from '../lib/projector.js';
import { pages, serve } from '../lib/site.js';

let site;
let browser;
before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
after(async () => { await browser?.close(); await site?.close(); });

test('on a projector a lab fills the screen when it is played, with labels for the last row, and Escape leads back', async () => {
  const [small, large] = screens;
  const { page, context, record } = await visit(browser, site.at(pages.lesson), { viewport: small.viewport });
  const plate = await mount(page, 'two-leaders');
  assert.deepEqual(record.requests.filter((address) => address.includes('/projector-')), [], 'a reader fetches none of it');

  await page.evaluate(() => document.dispatchEvent(new CustomEvent('projector', { detail: true })));
  await plate.press('play');
  await fills(page, 'two-leaders');
  await plate.press('play');
  const clock = () => plate.root.evaluate((root) => [root.querySelector('.clock').textContent, `${Math.floor(root.querySelector('[data-clock]').dataset.us / 1_000)} ms`]);
  await until('the clock to tell the moment', clock, ([shown, moment]) => shown === moment);

  for (const { name, viewport, least } of [large, small]) {
    await page.setViewportSize(viewport);
    await fitted(plate.root);
    assert.deepEqual(await plate.root.boundingBox(), { x: 0, y: 0, ...viewport });
    assert.deepEqual(await plate.root.evaluate(faults, least), [], name);
  }

  await plate.root.getByRole('button', { name: 'Controls' }).click();
  await plate.root.locator('.row').getByRole('button', { name: 'cut', exact: true }).click();
  await plate.until('a cut', ({ links }) => Object.values(links).includes('both'));
  await page.keyboard.press('Escape');
  await plate.root.locator('.row').waitFor({ state: 'hidden' });
  await page.keyboard.press('Escape');
  await fills(page, null);
  assert.ok(await plate.button('play').evaluate((play) => play === document.activeElement), 'the focus is back on Play');
  assert.deepEqual([...record.errors, ...record.breaches, ...record.failed], []);
  await context.close();
});
