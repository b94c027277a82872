import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit } from '../lib/browser.js';
import { pages, serve } from '../lib/site.js';
import { mount } from '../lib/plate.js';

describe('a prediction', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const form = (page) => page.locator('.predict').first();
  const choice = (page, letter) => form(page).locator(`input[value="${letter}"]`);
  const because = (page) => page.getByText('They are three of five').first();
  /** What stands beside each answer, by its letter. */
  const notes = (page) => form(page).locator('.choice').evaluateAll((all) => Object.fromEntries(all
    .map((one) => [one.querySelector('input').value, one.querySelector('[data-note]').textContent])));
  const judged = { a: '', b: 'your guess', c: 'what happened', d: '' };

  /** Chooses b, and has the lab play. */
  const ways = {
    async mouse(page) {
      await form(page).locator('.choice', { hasText: 'Only one of C, D and E' }).click();
      return () => form(page).getByRole('button', { name: 'Play, and see' }).click();
    },
    async touch(page) {
      await form(page).locator('.choice', { hasText: 'Only one of C, D and E' }).tap();
      return () => form(page).getByRole('button', { name: 'Play, and see' }).tap();
    },
    async keys(page) {
      await page.locator('.toc summary').focus();
      await until('the focus on an answer', async () => {
        await page.keyboard.press('Tab');
        return page.evaluate(() => document.activeElement.matches('.predict input'));
      }, Boolean);
      await page.keyboard.press('Space');
      await page.keyboard.press('ArrowDown');
      return async () => { for (const key of ['Tab', 'Enter']) await page.keyboard.press(key); };
    },
  };
  for (const [how, choose] of Object.entries(ways)) {
    test(`is made by ${how}, and the run answers it`, async () => {
      const { page, context } = await visit(browser, site.at(pages.lesson), how === 'touch' ? phone : {});
      const plate = await mount(page, 'two-leaders');
      await plate.speed(1);
      const later = page.locator('[data-later]');
      const waiting = await later.count();
      assert.ok(waiting > 0);
      assert.deepEqual([await because(page).isVisible(), await later.first().isVisible()], [false, false], 'the answer waits, and what follows it');

      const play = await choose(page);
      assert.equal(await choice(page, 'b').isChecked(), true);
      assert.doesNotMatch(await plate.root.locator('.line').textContent(), /guess/, 'the timeline doesn\'t give the moment away');
      assert.deepEqual([await form(page).getAttribute('data-state'), await because(page).isVisible()], [null, false], 'nothing is told yet');

      await play();
      await until('the run to answer', () => form(page).getAttribute('data-state'), (state) => state === 'kept');
      assert.ok((await plate.state()).us >= 3_000_000, 'not before the run is there');
      assert.deepEqual(await notes(page), judged);
      assert.ok(await because(page).isVisible());
      assert.ok(await later.count() < waiting, 'the text goes on');
      await context.close();
    });
  }

  test('does not call the answer what happened in a run that the reader has changed', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, 'two-leaders');
    await choice(page, 'b').check();
    await plate.keys('x', '1', 'Enter');
    await plate.goTo(3_000);
    await until('the answer', () => notes(page), ({ c }) => c === 'the lesson’s answer');
    await context.close();
  });

  test('is still there after a reload', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, 'two-leaders');
    await choice(page, 'b').check();
    await plate.goTo(3_000);
    await until('the answer', () => notes(page), ({ c }) => c !== '');
    await page.reload();
    assert.equal(await form(page).getAttribute('data-state'), 'kept');
    assert.ok(await choice(page, 'b').isChecked());
    assert.deepEqual(await notes(page), judged);
    assert.ok(await because(page).isVisible());
    await context.close();
  });

  test('can be left out, before the lab plays or by playing', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    await form(page).getByRole('button', { name: 'Read on without it' }).click();
    assert.equal(await form(page).getAttribute('data-state'), 'skipped');
    assert.deepEqual(await notes(page), { ...judged, b: '' });
    assert.ok(await because(page).isVisible());
    await context.close();

    const other = await visit(browser, site.at(pages.lesson));
    const plate = await mount(other.page, 'two-leaders');
    await plate.speed(1);
    await form(other.page).getByRole('button', { name: 'Play, and see' }).click();
    await until('the run to answer', () => form(other.page).getAttribute('data-state'), (state) => state === 'skipped');
    assert.deepEqual(await notes(other.page), { ...judged, b: '' });
    await other.context.close();
  });

  test('about a history asks for a choice when there is none to keep', async () => {
    const { page, context } = await visit(browser, site.at('consistency/what-consistent-means/'));
    const asked = page.locator('.predict:has(button[value="keep"])').first();
    const verdict = asked.locator('button[value="keep"]');
    await verdict.click();
    assert.equal(await asked.locator('output').innerText(), 'Choose one first, or read on.');
    assert.equal(await asked.getAttribute('data-state'), null);
    await asked.locator('input').first().check();
    await verdict.click();
    assert.equal(await asked.getAttribute('data-state'), 'kept');
    await context.close();
  });
});
