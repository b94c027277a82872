// The sheet that ends the course: it decides, is kept as a link, prints on one page, and works without its script.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, phone, until, visit } from '../lib/browser.js';
import { isInSight } from '../lib/questions.js';
import { serve } from '../lib/site.js';

const lesson = 'operating-it/standing-still-safely/';
/** A link as it was first published. It has to open with these answers for ever. */
const kept = '#sheet=your-sheet&answers=size.fits,down.day,loss.hours,night.nobody,change.releases,teams.no&for=Odeon+%26+%3Cb%3ERex';
const small = ['Not distributed: one machine.', 'None: rebuild what fails.', 'Backups, kept somewhere else.', 'Repair it in the morning.', 'A file that ships with the release.', 'One program.'];

const decided = (page) => page.locator('.decision b:visible').allInnerTexts();
const button = (page, name) => page.locator('.worksheet').getByRole('button', { name, exact: true });
const choice = (page, question, value) => page.locator(`[data-question="${question}"] [value="${value}"]`);

describe('the worksheet', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(hash = '', options = {}) {
    const visited = await visit(browser, site.at(lesson + hash), options);
    await visited.page.locator('.worksheet.is-live').waitFor();
    return visited;
  }

  test('decides as soon as it can, says what it lacks, and is still there after a reload', async () => {
    const { page, context, record } = await open('', phone);
    assert.deepEqual(await decided(page), []);
    await choice(page, 'size', 'fits').tap();
    assert.equal(await page.locator('.undecided').first().innerText(), 'Answer questions 2 and 3 next.');
    await choice(page, 'down', 'minute').tap();
    await choice(page, 'loss', 'none').tap();
    await choice(page, 'night', 'nobody').tap();
    const expected = ['One machine can carry the load.', 'A majority in three zones.', 'Confirm a write once a majority has it.', 'Buy it as a service, or relax the target.'];
    assert.deepEqual(await decided(page), expected);
    await page.reload();
    await until('the same decisions', () => decided(page), (now) => String(now) === String(expected));
    assert.deepEqual([record.errors, record.breaches], [[], []]);
    await context.close();
  });

  test('opens a published link with its name as text, changes by keys, and can be cleared and brought back', async () => {
    const { page, context } = await open(kept, { permissions: ['clipboard-read', 'clipboard-write'] });
    assert.deepEqual(await decided(page), small);
    assert.equal(await page.locator('[data-for]').inputValue(), 'Odeon & <b>Rex');
    assert.deepEqual(await findings(page, '.worksheet'), []);
    await button(page, 'Copy its link').click();
    await page.getByText('Link copied').waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), site.at(lesson + kept));
    await choice(page, 'down', 'day').press('ArrowDown');
    assert.equal((await decided(page))[1], 'A managed standby in another zone.');
    await button(page, 'Clear').click();
    assert.deepEqual(await decided(page), []);
    await button(page, 'Undo').click();
    assert.equal((await decided(page))[1], 'A managed standby in another zone.');
    await page.evaluate(() => { location.hash = '#sheet=your-sheet&answers=size.writes,down.da'; });
    await page.getByText('A part of this link could not be read').waitFor();
    assert.deepEqual(await decided(page), ['Shard it.']);
    await context.close();
  });

  test('is still filled in on return, and a link replaces it only on request', async () => {
    const { page, context } = await open();
    const name = page.locator('[data-for]');
    const returnTo = async (hash) => {
      await page.goto('about:blank');
      await page.goto(site.at(lesson + hash));
      await page.locator('.worksheet.is-live').waitFor();
    };
    await choice(page, 'size', 'writes').check();
    await name.fill('Mine');
    await returnTo('#decide');
    assert.deepEqual([await decided(page), await name.inputValue()], [['Shard it.'], 'Mine']);

    await returnTo(kept);
    await choice(page, 'down', 'minute').check();
    await button(page, 'Back to yours').click();
    assert.deepEqual([await decided(page), await name.inputValue()], [['Shard it.'], 'Mine']);
    await returnTo(kept);
    await button(page, 'Replace yours with it').click();
    await returnTo('');
    assert.deepEqual(await decided(page), small);
    await button(page, 'Clear').click();
    await returnTo('');
    assert.deepEqual([await decided(page), await name.inputValue()], [[], '']);
    await context.close();
  });

  test('opens a link on a phone at the first decision, under the sheet’s title and the system’s name', async () => {
    const { page, context } = await open(kept, phone);
    const head = page.locator('.decisions-head');
    assert.match(await head.innerText(), /^How distributed should it be\?\s+Odeon & <b>Rex$/);
    for (const part of [head, page.locator('.decision b:visible').first()]) assert.ok(await part.evaluate(isInSight));
    await context.close();
  });

  test('offers a synchronous standby when a day of downtime is acceptable but a lost write is not', async () => {
    const { page, context } = await open(kept.replace('loss.hours', 'loss.none'));
    assert.deepEqual((await decided(page)).slice(1, 3), ['A managed synchronous standby.', 'Confirm a write once the standby has it.']);
    await choice(page, 'down', 'minute').check();
    assert.equal((await decided(page))[1], 'A majority in three zones.');
    await context.close();
  });

  test('prints alone on one page, filled in or blank', async () => {
    const { page, context } = await open(kept);
    await page.evaluate(() => { window.print = () => {}; });
    for (const next of ['Clear', 'Undo']) {
      await button(page, 'Print this sheet').click();
      const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
      assert.equal(pdf.match(/\/Type \/Page\b/g).length, 1);
      assert.equal(await page.locator('.holds-worksheet').count(), 0, 'the next print is of the lesson again');
      await button(page, next).click();
    }
    await context.close();
  });

  test('without its script shows every decision with the answers that lead to it, and no button', async () => {
    const { page, context } = await visit(browser, 'about:blank');
    await page.route('**/worksheet.js', (route) => route.abort('blockedbyclient'));
    await page.goto(site.at(lesson));
    assert.equal(await page.locator('.worksheet button:visible').count(), 0);
    assert.match(await page.locator('.decision', { hasText: small[0] }).innerText(), /^Otherwise, if 2 is a, and 3 is a:/);
    await context.close();
  });
});
