// The main path through "Write your own Raft": watching a script, attacking it, and taking it to the next stage.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { attack, button, openRepair, solutionOf, source, verdict, write } from '../lib/attack.js';
import { findings } from '../lib/axe.js';
import { launch, phone } from '../lib/browser.js';
import { overflow } from '../lib/layout.js';
import { Plate, having } from '../lib/plate.js';
import { serve } from '../lib/site.js';

const RIGHT = `// Mine\n${solutionOf('elect')}`;
const COUNTS_A_VOTE_TWICE = RIGHT.replace('from !in this.voters', 'true');

const heading = (page, name) => page.getByRole('heading', { name }).waitFor();
const hasCut = ({ links }) => Object.values(links).some((cut) => cut !== 'none');

describe('a stage of the Raft', () => {
  let site, browser;
  before(async () => {
    [site, browser] = await Promise.all([serve(), launch()]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  test('plays the script, shows its bug, and keeps it for the later stages', async (t) => {
    const laptop = {
      viewport: { width: 1366, height: 768 },
      reducedMotion: 'reduce',
      permissions: ['clipboard-read', 'clipboard-write'],
    };
    const { page, context, record } = await openRepair(browser, site, 'raft-elect', laptop);
    t.after(() => context.close());
    const lab = new Plate(page, page.locator('#cluster'));
    assert.equal(await page.locator('.is-violation, .repair-outcome').count(), 0);

    await write(page, COUNTS_A_VOTE_TWICE);
    await lab.until('a leader', (state) => having(state, 'leader').length === 1);
    await lab.pressLink('A', 'B');
    const message = lab.root.locator('[data-message]:visible').first();
    for (let steps = 0; steps < 10 && !(await message.count()); steps++) await lab.step();
    await message.dispatchEvent('click');
    await page.locator('.cm-line.has-run').filter({ hasText: 'msg.term' }).first().waitFor();

    await attack(page);
    await verdict(page, /^Broken “Majority vote” fails/);
    const failedAt = (await lab.state()).us;
    assert.deepEqual(await findings(page), []);
    assert.ok(await page.locator('main').evaluate((main) => main.scrollHeight + main.offsetTop <= innerHeight + 1));
    await page.locator('.story button').first().click();
    await lab.until('an earlier step', ({ us }) => us < failedAt);
    await button(page, 'Copy link').click();
    const link = await page.evaluate(() => navigator.clipboard.readText());

    await write(page, RIGHT);
    await heading(page, 'This run passes now');
    await button(page, 'Back to your cluster').click();
    await lab.until('the reader’s cut', (state) => hasCut(state) && state.links['A-C'] === 'none');
    await heading(page, 'Without faults');
    await button(page, 'Copy link').click();
    const linkWithCut = await page.evaluate(() => navigator.clipboard.readText());
    await attack(page);
    await verdict(page, /^Survived 200 runs/);
    assert.deepEqual(record.failed, []);

    for (const stage of ['replicate', 'serve']) {
      await page.goto(site.at(`repairs/raft-${stage}/`));
      await button(page, 'Take the starting script').click();
    }
    await button(page, 'Bring my script back').click();
    assert.equal(await source(page), RIGHT);
    assert.equal(await page.locator('[data-solved]').getAttribute('data-repair-id'), 'raft-elect');
    assert.deepEqual([record.errors, record.breaches], [[], []]);

    await t.test('a link has the reader’s own cut', async () => {
      await page.goto(linkWithCut);
      await button(page, 'Run the script').click();
      await heading(page, 'The run in the link');
      await lab.until('the cut', hasCut);
    });

    await t.test('its link asks before it runs, on a phone too', async () => {
      const other = await openRepair(
        browser,
        site,
        'raft-elect',
        { ...phone, colorScheme: 'dark' },
        new URL(link).hash,
      );
      t.after(() => other.context.close());
      assert.equal(await source(other.page), solutionOf('start'));
      await button(other.page, 'Run the script').click();
      await heading(other.page, 'What went wrong');
      const lineNumbers = (await other.page.locator('.line-numbers').textContent()).split('\n');
      assert.equal(Number(lineNumbers.at(-1)), (await source(other.page)).split('\n').length);
      assert.equal(await other.page.evaluate(overflow), 0);
      assert.deepEqual(await findings(other.page), []);
    });
  });
});
