// The home page's first cut, and the way back for a reader who returns.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, phone, places, until, visit } from '../lib/browser.js';
import { asOpened } from '../lib/plate.js';
import { isInSight, scrollTo } from '../lib/questions.js';
import { jumpTo, readTo } from '../lib/reading.js';
import { pages, serve } from '../lib/site.js';

describe('a visitor', () => {
  let site, browser;
  before(async () => {
    [site, browser] = await Promise.all([serve('/a/'), launch()]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  async function open(t, path, options) {
    const { page, context, record } = await visit(browser, site.at(path), options);
    t.after(() => context.close());
    t.after(() => assert.deepEqual(record.errors, []));
    return page;
  }
  const invitation = (page) => page.getByRole('button', { name: /to cut the network/ });
  const cutLinks = async (plate) =>
    Object.entries((await plate.state()).links).flatMap(([name, cut]) =>
      cut === 'none' || name.includes('c') ? [] : name,
    );
  const ACROSS = ['A-C', 'A-D', 'A-E', 'B-C', 'B-D', 'B-E'];

  for (const [place, options] of places) {
    test(`finds a healthy cluster, cuts it with one press, and reads what that did, ${place}`, async (t) => {
      const page = await open(t, pages.home, options);
      const plate = await asOpened(page, 'home');
      const controls = plate.root.locator('button, select').filter({ visible: true });
      assert.deepEqual([await cutLinks(plate), await controls.count()], [[], 2]);
      assert.deepEqual(await findings(page, '.hero'), []);
      await invitation(page)[options.hasTouch ? 'tap' : 'click']();
      assert.deepEqual(await cutLinks(plate), ACROSS);
      assert.match(await plate.now().innerText(), /^You cut off A, B and a client\./);
      assert.ok(await plate.now().evaluate(isInSight));
      assert.ok(
        await plate.now().evaluate((line) => line.scrollHeight <= line.clientHeight + 2),
        'all of the sentence fits',
      );
      await until(
        'an election',
        () => plate.now().innerText(),
        (text) => /elected [CDE]/.test(text),
      );
      await plate.press('heal');
      assert.deepEqual([await cutLinks(plate), await invitation(page).isVisible()], [[], false]);
      await plate.press('reset');
      await invitation(page).press('Enter');
      assert.deepEqual(await cutLinks(plate), ACROSS);
      assert.ok(await plate.root.evaluate((root) => root.contains(document.activeElement)));
    });
  }

  test('can press before the lab has loaded', async (t) => {
    const page = await open(t, 'contents/', phone);
    let deliver;
    const pressed = new Promise((resolve) => (deliver = resolve));
    await page.route('**/*.wasm', (route) => pressed.then(() => route.continue()));
    await page.goto(site.at(pages.home));
    await invitation(page).tap();
    deliver();
    assert.deepEqual(await cutLinks(await asOpened(page, 'home')), ACROSS);
  });

  const bookmarked = (page, section) =>
    until(
      'the bookmark',
      () => page.evaluate(() => localStorage.getItem('cutset.bookmarks /a/') ?? ''),
      (text) => text.includes(section),
    );

  for (const [place, options] of places) {
    test(`continues at the last section, on the same route, from the home page and from the lesson, ${place}`, async (t) => {
      const lesson = `${pages.lesson}?route=raft`;
      const page = await open(t, lesson, options);
      assert.equal(await page.getByRole('link', { name: /^Continue/ }).count(), 0);
      await scrollTo(page.locator('#incident'), 100);
      await bookmarked(page, 'incident');
      for (const path of [pages.lesson, pages.home]) {
        await page.goto(site.at(path));
        const link = page.getByRole('link', { name: /^Continue.*The pairs that shot each other/ });
        assert.ok(await link.evaluate(isInSight));
        await link.click();
        await page.waitForURL(site.at(`${lesson}#incident`));
      }

      await page.clock.install();
      await jumpTo(page, 'h1');
      await readTo(page, '.turn');
      await bookmarked(page, 'the-replicated-log');
      await page.goto(site.at(pages.home));
      const next = page.getByRole('link', { name: 'Continue with lesson 19 The replicated log' });
      assert.equal(await next.getAttribute('href'), site.at('agreement/the-replicated-log/?route=raft'));
      for (const name of ['Erase…', 'Erase']) await page.getByRole('button', { name, exact: true }).click();
      assert.equal(await page.locator('[data-begin]').innerText(), 'Begin with lesson 1');
    });
  }

  test('is told where they are on the short route, and continues it until its summary', async (t) => {
    const page = await open(t, 'one-truth/transactions-and-isolation/?route=20-minutes#the-gift-card', phone);
    assert.ok(await page.getByText('Stop 2 of 3').evaluate(isInSight));
    await bookmarked(page, 'the-gift-card');
    await page.goto(site.at(pages.home));
    await page.getByRole('link', { name: 'Continue “20 minutes” One gift card, two tabs' }).tap();
    for (const name of ['Next stop', 'Summary']) await page.getByRole('link', { name, exact: true }).tap();
    await bookmarked(page, 'the-computer');
  });

  test('keeps their place and gets no tick for a look at a route’s summary', async (t) => {
    const page = await open(t, 'agreement/replacing-a-server/?route=raft');
    await page.clock.install();
    await jumpTo(page, '#incident');
    await page.getByRole('link', { name: 'Summary', exact: true }).click();
    await jumpTo(page, '.is-summary.is-on');
    await page.goto(site.at(pages.home));
    assert.match(await page.locator('[data-begin]').getAttribute('href'), /replacing-a-server\/\?route=raft#incident$/);
    assert.equal(await page.locator('a.is-done').count(), 0);
  });

  test('is led along a finished route again only after choosing it again', async (t) => {
    const page = await open(t, 'agreement/electing-a-leader/?route=20-minutes#route:20-minutes');
    await bookmarked(page, 'finishedRoutes');
    await page.goto(site.at(pages.home));
    assert.match(await page.locator('[data-begin]').innerText(), /^Continue with lesson 1\s/);
    await page.getByRole('link', { name: 'Or take 20 minutes' }).click();
    await bookmarked(page, '"stop"');
    await page.goto(site.at(pages.home));
    assert.match(await page.locator('[data-begin]').innerText(), /^Continue “20\sminutes”\sOne payment/);
  });

  test('continues where a route’s summary leads, even after looking further down', async (t) => {
    const page = await open(t, 'agreement/electing-a-leader/?route=20-minutes#route:20-minutes', phone);
    await bookmarked(page, 'finishedRoutes');
    await scrollTo(page.locator('#incident'), 100);
    await bookmarked(page, 'incident');
    await page.getByRole('link', { name: 'Begin with lesson 1' }).tap();
    await page.waitForURL(/the-computer/);
    await page.goto(site.at(pages.home));
    assert.match(await page.locator('[data-begin]').innerText(), /^Continue with lesson 1\s/);
  });

  test('begins anew if the bookmark’s lesson is gone', async (t) => {
    const page = await open(t, pages.home);
    const bookmarks = { version: 1, last: 'gone"]', lessons: { 'gone"]': { section: 'a', title: '<b>', route: '' } } };
    await page.evaluate((text) => localStorage.setItem('cutset.bookmarks /a/', text), JSON.stringify(bookmarks));
    await page.reload();
    assert.equal(await page.locator('[data-begin]').innerText(), 'Begin with lesson 1');
  });
});
