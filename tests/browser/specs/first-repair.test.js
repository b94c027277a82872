// The main path through a repair: attacking, stepping and editing.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { attack, button, openRepair, script, story, verdict, write } from '../lib/attack.js';
import { findings } from '../lib/axe.js';
import { launch } from '../lib/browser.js';
import { serve } from '../lib/site.js';

const ID = 'count-deposits';

describe('the first repair', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test('fails, is stepped through, fails otherwise after a wrong fix, and survives a right one', async () => {
    const { page, context, record } = await openRepair(browser, site, ID);
    await attack(page);
    await verdict(page, /^Broken in \d+ of 200 runs\.$/);
    assert.match((await story(page)).join(' '), /reply to Ana is lost.*from 30 to 60.*reads 60/);
    assert.deepEqual(await findings(page), []);

    await page.locator('.story button').filter({ hasText: 'again' }).click();
    assert.match(await page.locator('.repair-state').innerText(), /balance\s+30\s+→\s+60/);
    const running = page.locator('.cm-line.is-running');
    for (const line of [/switch req\.op/, /this\.deposit/, /balance \+= req\.amount/]) {
      await button(page, 'Next line').click();
      await running.filter({ hasText: line }).waitFor();
    }

    await write(page, script(ID, 'wrong-last-id.rhai'));
    await page.getByRole('heading', { name: 'This run passes now' }).waitFor();
    await page.keyboard.press('ControlOrMeta+Enter');
    await verdict(page, /^Broken .* Your last attempt broke in \d+\.$/);
    await write(page, script(ID, 'right-ledger.rhai'));
    await attack(page);
    await verdict(page, /^Survived 200 runs\./);
    assert.match(await page.locator('.repair-evidence').innerText(), /disk\.ledger never shrank/);
    assert.deepEqual(await findings(page), []);
    await page.goto(site.at('repairs/'));
    assert.deepEqual(await page.locator('[data-solved] strong').allInnerTexts(), ['Count deposits']);
    assert.deepEqual([record.errors, record.breaches, record.failed], [[], [], []]);
    await context.close();
  });
});
