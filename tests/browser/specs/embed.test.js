import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { launch, until, visit } from '../lib/browser.js';
import { edition, elsewhere, frameOf, framed, iframe, misfits } from '../lib/embed.js';
import { mount } from '../lib/plate.js';
import { pages, serve } from '../lib/site.js';

describe('a lab in somebody else’s page', () => {
  let site, other, browser;
  before(async () => { [site, other, browser] = await Promise.all([serve('/course/'), elsewhere(), launch()]); });
  after(async () => { await browser?.close(); await other?.close(); await site?.close(); });

  test('the share sheet’s snippet plays the same run on another origin, gives the keys back and stores nothing', async () => {
    const author = await visit(browser, site.at(pages.lesson));
    const own = await mount(author.page, 'two-leaders');
    await own.keys('1', 'k', 'ArrowRight', 'ArrowRight');
    const state = await own.state();
    assert.equal(state.nodes.A.role, 'down');
    const sheet = await own.open('share');
    await sheet.getByRole('button', { name: 'Embed' }).click();
    const snippet = await sheet.getByLabel('Embed code').inputValue();
    assert.match(snippet, new RegExp(`^<iframe src="${site.at(`embed/${edition}/electing-a-leader/two-leaders/`)}#run=[\\w-]+&amp;ms=\\d+" title=`));
    await author.context.close();

    const { page, context, record } = await visit(browser, other.page(snippet), { serviceWorkers: 'allow' });
    const { frame, plate } = await framed(page);
    assert.deepEqual(await plate.state(), state);
    assert.deepEqual(await frame.evaluate(misfits), []);
    assert.equal(await page.evaluate(() => document.activeElement.localName), 'body', 'it takes no focus by itself');

    await plate.step();
    await plate.press('reset');
    await until('the author’s moment', () => plate.state(), ({ us }) => us === state.us);
    assert.deepEqual(await plate.state(), state, 'it starts again with the run in its address');

    await page.keyboard.press('Escape');
    await until('the page to have the keys', () => page.evaluate(() => document.activeElement.localName), (name) => name === 'body');
    await page.keyboard.press('ArrowRight');
    assert.deepEqual(await page.evaluate(() => window.keys), ['ArrowRight']);

    const stored = await frame.evaluate(async () => {
      dispatchEvent(new Event('pagehide'));
      return [localStorage.length, sessionStorage.length, document.cookie, (await navigator.serviceWorker.getRegistrations()).length];
    });
    assert.deepEqual(stored, [0, 0, '', 0]);
    assert.deepEqual(record.requests.filter((url) => /\/room\b|\/sw\.js/.test(url)), []);
    assert.deepEqual([record.errors, record.breaches, record.failed], [[], [], []]);
    await context.close();
  });

  test('runs in slides that are opened from disk, whose clicker works after Play', async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'cutset-slides-'));
    t.after(() => rmSync(folder, { recursive: true }));
    const slides = await fetch(other.page(iframe(site.at(frameOf('electing-a-leader', 'two-leaders')))));
    writeFileSync(join(folder, 'slides.html'), await slides.text());
    const { page, context } = await visit(browser, pathToFileURL(join(folder, 'slides.html')).href);
    const { plate } = await framed(page);
    const { us } = await plate.state();
    await plate.button('play').click();
    await until('the slides to have the keys', () => page.evaluate(() => document.activeElement.localName), (name) => name === 'body');
    await page.keyboard.press('ArrowRight');
    assert.deepEqual(await page.evaluate(() => window.keys), ['ArrowRight']);
    await plate.until('the lab to play', (state) => state.us > us);
    await context.close();
  });

  test('a lesson can’t be framed', async () => {
    const { page, context, record } = await visit(browser, other.page(iframe(site.at(pages.lesson))));
    await until('the refusal', () => record.console, (all) => all.some(({ text }) => text.includes("frame-ancestors 'self'")));
    assert.equal(await page.frameLocator('iframe').locator('.plate').count(), 0);
    await context.close();
  });
});
