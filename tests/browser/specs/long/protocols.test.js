// What a lab offers and says where its protocol differs from Raft, and what stops a run.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import { serve } from '../../lib/site.js';

describe('labs of different protocols', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(lesson, lab) {
    const seen = await visit(browser, site.at(lesson));
    return { ...seen, plate: await mount(seen.page, lab) };
  }

  const client = (plate, name) => plate.root.locator(`.stage-svg:visible [data-client="${name}"]`);
  const menu = (plate) => plate.root.locator('.menu');
  const goals = (plate) => plate.page.locator(`[data-challenge="${plate.lab}"] .goals > li`).evaluateAll((all) => all.map((one) => one.className));

  for (const [lesson, lab, ways, appends] of [['agreement/electing-a-leader/', 'two-leaders', 1, true], ['consistency/quorums/', 'two-and-two', 0, false]]) {
    test(`the menu of a client of ${lab} offers what its protocol does, and nothing else`, async () => {
      const { plate, context } = await open(lesson, lab);
      await client(plate, 'c1').click({ button: 'right' });
      await menu(plate).waitFor();
      assert.equal(await menu(plate).locator('[name="how"]:visible').count(), ways);
      assert.equal(await menu(plate).locator('[data-act="append"]').isVisible(), appends);
      await context.close();
    });
  }

  test('where clients have settings, a key opens the menu in which they are chosen', async () => {
    const { plate, context } = await open('operating-it/cascades-and-storms/', 'a-cold-cache');
    await plate.keys('w');
    await menu(plate).waitFor();
    assert.equal(await menu(plate).locator('input:visible').count(), 0, 'nothing is typed');
    const rate = menu(plate).locator('[data-setting="rate"]');
    assert.equal(await rate.getByRole('combobox').inputValue(), '800', 'as the run has it');
    await rate.getByRole('combobox').selectOption('140');
    await rate.getByRole('button').click();
    await plate.now().filter({ hasText: 'You ask the client to send 140 requests a second.' }).waitFor();
    assert.match(await plate.root.locator('[data-part="heard"]').textContent(), /he client hears that rate = 140 is written/);
    await context.close();
  });

  test('the verdict names a value that is a word', async () => {
    const { plate, context } = await open('consistency/replication-and-the-lost-write/', 'two-histories');
    await plate.open('clients');
    await plate.goTo(5_200);
    await plate.root.locator('.clients-verdict').filter({ hasText: 'write of "shoes" had returned' }).waitFor();
    await context.close();
  });

  test('a client that may ask every server is cut off with the one that it stands beside', async () => {
    const { plate, context } = await open('consistency/replication-and-the-lost-write/', 'lose-one');
    plate.lab = 'lose-one';
    await plate.keys('x');
    await plate.node('A').click();
    await plate.press('cut-sides');
    await plate.now().filter({ hasText: 'You cut A off.' }).waitFor();
    await (await plate.open('words')).getByText('You cut A and Ana from B, C and M').first().waitFor();
    await plate.goTo(3_000);
    await until('the loss, by a cut, which the challenge forbids', () => goals(plate), (all) => all.join() === 'is-reached,is-lost');
    await context.close();
  });

  test('a challenge is judged at the very event that stops the run', async () => {
    const { plate, context } = await open('agreement/the-replicated-log/', 'overwrite-it');
    plate.lab = 'overwrite-it';
    await plate.to('A', 'crash');
    await plate.to('E', 'restart');
    await plate.open('dials');
    await plate.press('elect');
    await plate.speed(20);
    await plate.press('play');
    await plate.now().filter({ hasText: /new leader E/ }).waitFor();
    await until('the first goal', () => goals(plate), (all) => all.join() === 'is-reached,');
    await context.close();
  });
});
