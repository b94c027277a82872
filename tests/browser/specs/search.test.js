// The search: fetched when it is asked for, by mouse, by keyboard and on a phone, below a path and under the page's policy.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, painted, phone, places, until, visit, wide } from '../lib/browser.js';
import { pages, serve } from '../lib/site.js';
import { pressable } from '../lib/sizes.js';

describe('the search', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve('/a/b/'), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const dialog = (page) => page.getByRole('dialog', { name: 'Search the course' });
  const field = (page) => dialog(page).getByRole('searchbox');
  const results = (page) => dialog(page).locator('li a');
  const said = (page, what) => until(`“${what}”`, () => dialog(page).getByRole('status').innerText(), (words) => what.test(words));
  const button = (page) => page.getByRole('button', { name: 'Search' });

  for (const [how, options] of [['mouse', { viewport: wide }], ['touch', phone]]) {
    test(`leads to the section that has the words, by ${how}`, async () => {
      const press = (one) => (how === 'touch' ? one.tap() : one.click());
      const { page, record, context } = await visit(browser, site.at(pages.home), { ...options, reducedMotion: 'reduce' });
      await page.waitForLoadState('networkidle');
      assert.deepEqual(record.requests.filter((url) => /search|pagefind/.test(url)), [], 'nothing is fetched before');
      await press(button(page));
      await field(page).fill('election timeout');
      await said(page, /^\d+ places found/);
      const one = dialog(page).locator('section', { hasText: 'Electing a leader' }).locator('a', { hasText: /^How long to wait/ }).first();
      assert.match(await one.locator('mark').first().innerText(), /^-*(election|timeout)/i);
      const address = await one.getAttribute('href');
      // Leaving the page would abort a font that is on its way. The lab stands still, so it asks for no other.
      await page.evaluate(() => document.fonts.ready.then(() => {}));
      await press(one);
      await page.waitForURL(address);
      assert.ok(await page.locator(`h2${new URL(address).hash}`).isVisible());
      assert.deepEqual([record.errors, record.breaches, record.failed], [[], [], []]);
      await context.close();
    });
  }

  test('matches whole words and their beginnings, skips fillers, and quotes no wrong choice', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const choices = await page.locator('.predict .choice > span').allTextContents();
    await button(page).click();
    const search = async (query, what) => {
      await field(page).fill('');
      await said(page, /^$/);
      await field(page).fill(query);
      await said(page, what);
    };
    for (const query of ['goading', 'leaderboard', 'quorum gospel']) await search(query, /^Nothing is found/);
    for (const query of ['heartb', 'electi', 'elections', 'crashing', 'compare-and-set']) await search(query, /^\d+ places? found/);
    await search('our queue delivers twice', /^\d+ places? found/);
    assert.ok(await dialog(page).locator('a[href*="two-systems-one-change"]').count() > 0);
    await search(`"${choices.sort((a, b) => b.length - a.length)[0]}"`, /^Nothing is found/);
    await context.close();
  });

  test('finds the section that teaches a concept under a synonym that the lesson never uses', async () => {
    const { page, context } = await visit(browser, site.at(pages.home));
    await button(page).click();
    await field(page).fill('zero downtime migration');
    await dialog(page).locator('a[href*="changing-it-while-it-runs/#"]').first().waitFor();
    await context.close();
  });

  test('finds the worksheet, the repairs and the other pages, and the same places for either spelling of a word', async () => {
    const { page, context } = await visit(browser, site.at(pages.home));
    await button(page).click();
    const found = async (query) => {
      await field(page).fill('');
      await said(page, /^$/);
      await field(page).fill(query);
      await said(page, /^\d+ places? found/);
      return results(page).evaluateAll((links) => links.map(({ href }) => href));
    };
    for (const [query, path] of [
      ['worksheet', 'operating-it/standing-still-safely/#your-sheet'], ['paxos', 'repairs/paxos/'], ['playground', 'playground/'], ['projector', 'workshops/'],
    ]) {
      assert.ok((await found(query)).some((href) => href.startsWith(site.at(path))), query);
    }
    for (const [british, american] of [
      ['linearisability', 'linearizability'], ['utilisation', 'utilization'], ['data centre', 'data center'], ['"serialisation failure"', '"serialization failure"'],
      ['neighbours', 'neighbors'], ['randomised', 'randomized'], ['queueing', 'queuing'],
    ]) {
      assert.deepEqual((await found(british)).sort(), (await found(american)).sort(), british);
    }
    await found('"150 ms"');
    assert.match((await found('"how many of the five orders"')).join(), /^[^,]*slow-dead-or-lost\/#[^,]*$/);
    assert.doesNotMatch(await results(page).innerText(), /three orders/, 'a question is not quoted with its answer');
    await context.close();
  });

  test('opens, is walked through, and closes by the keyboard alone', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    await painted(page);
    await button(page).focus();
    await page.keyboard.press('/');
    await dialog(page).waitFor();
    await page.keyboard.type('"quorum heartbeat leader"');
    await said(page, /^Nothing is found for “"quorum heartbeat leader"”/);
    await dialog(page).getByRole('button', { name: /^quorum: \d+ places$/ }).press('Enter');
    await said(page, /^\d+ places found/);
    assert.equal(await field(page).inputValue(), 'quorum');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    assert.ok(await results(page).nth(1).evaluate((one) => one === document.activeElement));
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('ArrowUp');
    assert.ok(await field(page).evaluate((one) => one === document.activeElement), 'up from the first is the field');
    await page.keyboard.press('Escape');
    assert.equal(await dialog(page).isVisible(), false);
    assert.ok(await button(page).evaluate((one) => one === document.activeElement), 'the focus is where it was');
    await page.keyboard.press('/');
    await page.keyboard.type('heartbeat');
    await page.keyboard.press('Enter');
    await until('the first result', () => page.url(), (url) => url.includes('#') && !url.endsWith('#'));
    assert.equal(await dialog(page).isVisible(), false);
    await context.close();
  });

  test('takes what was typed before it was there, and leaves the key to fields and to who has turned keys off', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const held = [];
    await page.route('**/search.js', (route) => { held.push(route); });
    await painted(page);
    await page.keyboard.press('/');
    await until('the script to be asked for', () => held.length, (count) => count === 1);
    await page.keyboard.type('two leaders');
    assert.equal(await dialog(page).count(), 0);
    await held[0].continue();
    await dialog(page).waitFor();
    assert.equal(await field(page).inputValue(), 'two leaders');
    await page.keyboard.type('/');
    assert.equal(await field(page).inputValue(), 'two leaders/');
    await page.keyboard.press('Escape');
    await page.evaluate(() => document.documentElement.toggleAttribute('data-keys-off', true));
    await page.keyboard.press('/');
    assert.equal(await dialog(page).isVisible(), false);
    await context.close();
  });

  test('says so when it can’t be fetched, and works once it can', async () => {
    const { page, context } = await visit(browser, site.at(pages.home));
    await page.route('**/search.css', (route) => route.abort());
    await button(page).click();
    await page.getByRole('alert').filter({ hasText: 'The search could not be fetched' }).waitFor();
    await page.unroute('**/search.css');
    await page.route('**/*.pf_meta', (route) => route.abort());
    await button(page).click();
    assert.equal(await page.getByRole('alert').filter({ hasText: 'The search' }).count(), 0);
    await field(page).fill('quorum');
    await said(page, /^The index could not be fetched/);
    await page.unroute('**/*.pf_meta');
    await field(page).fill('quorums');
    await said(page, /^\d+ places found/);
    await context.close();
  });

  for (const [place, options] of places) {
    test(`is whole and passes axe, ${place}`, async () => {
      const { page, context } = await visit(browser, site.at(pages.lesson), options);
      await button(page).click();
      await field(page).fill('leader');
      await said(page, /the best 20 shown/);
      assert.deepEqual(await findings(page), []);
      await pressable(dialog(page), options.hasTouch ?? false);
      const over = await dialog(page).evaluate((one) => one.scrollWidth - one.clientWidth);
      assert.equal(over, 0);
      const more = dialog(page).getByRole('button', { name: 'Show more' });
      await more.click();
      await said(page, /found(, the best 40 shown)?\.$/);
      assert.ok(await results(page).count() > 20);
      await context.close();
    });
  }

  test('has no button without JavaScript, and the contents are the way', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson), { javaScriptEnabled: false });
    assert.equal(await button(page).isVisible(), false);
    await page.getByRole('link', { name: 'Contents' }).first().click();
    assert.equal(await page.locator('h1').innerText(), 'Contents');
    await page.getByRole('link', { name: 'Cut off the leader' }).click();
    assert.match(page.url(), /electing-a-leader\/#/);
    await context.close();
  });
});
