import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, narrow, until, visit, wide } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { having, mount } from '../../lib/plate.js';

const lab = 'two-leaders';

describe('luck and settings', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** The lab at a moment at which one server leads and the lesson has not interfered yet. */
  async function led(options) {
    const seen = await visit(browser, site.at(pages.lesson), options);
    const plate = await mount(seen.page, lab);
    await plate.goTo(500);
    const state = await plate.state();
    assert.equal(having(state, 'leader').length, 1);
    return { ...seen, plate, state, leader: having(state, 'leader')[0] };
  }

  /** Presses a control as this reader does. */
  const by = { mouse: (control) => control.click(), keyboard: (control) => control.press('Enter') };
  /** Opens the sheet of settings as this reader does. */
  async function openBy(plate, how) {
    await by[how](plate.root.locator('.to-closer'));
    await by[how](plate.root.locator('[data-tab="dials"]'));
    await plate.sheet('dials').waitFor();
    return plate.sheet('dials');
  }

  test('the settings open where the reader sees them, and give the focus back', async () => {
    const { page, context, plate } = await led({ viewport: wide });
    await openBy(plate, 'keyboard');
    const top = await plate.sheet('dials').evaluate((one) => one.getBoundingClientRect().top);
    assert.ok(top > 0 && top < wide.height, `their top is at ${top} px of the window`);
    await page.keyboard.press('Escape');
    assert.ok(await plate.root.locator('.to-closer').evaluate((one) => one === document.activeElement));
    await context.close();
  });

  for (const [how, viewport] of [['mouse', wide], ['keyboard', wide], ['mouse', narrow], ['keyboard', narrow]]) {
    test(`by ${how} at ${viewport.width} px the server of one's choice asks at once, and a leader is left alone`, async () => {
      const { page, context, plate, leader, record } = await led({ viewport });
      const press = by[how];
      const other = leader === 'E' ? 'D' : 'E';
      await plate.node(leader).focus();
      await page.keyboard.press(String(leader.charCodeAt(0) - 64));
      await openBy(plate, how);
      await plate.sheet('dials').getByText('It leads already.').waitFor();
      assert.ok(await plate.button('elect').isDisabled());

      await plate.node(other).focus();
      await page.keyboard.press(String(other.charCodeAt(0) - 64));
      const before_ = (await plate.state()).nodes[other].term;
      await press(plate.button('elect'));
      const { nodes } = await plate.state();
      assert.equal(nodes[other].role, 'candidate');
      assert.equal(nodes[other].term, before_ + 1);
      await plate.now().filter({ hasText: `${other}'s timer runs out now.` }).waitFor();
      if (how === 'mouse' && viewport === wide) assert.deepEqual(await findings(page), []);
      await page.keyboard.press('Escape');
      await plate.sheet('dials').waitFor({ state: 'hidden' });
      await page.keyboard.press('Home');
      assert.equal((await plate.state()).us, 0, 'the keys stay with the plate');
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });

    test(`by ${how} at ${viewport.width} px a split vote makes candidates of all who follow`, async () => {
      const { context, plate, state, leader } = await led({ viewport });
      await openBy(plate, how);
      await by[how](plate.button('split-vote'));
      const { nodes } = await plate.state();
      const followed = Object.keys(state.nodes).filter((name) => name !== leader);
      assert.deepEqual(followed.filter((name) => nodes[name].role !== 'candidate'), []);
      await plate.now().filter({ hasText: /^4 timers run out at once\./ }).waitFor();
      await context.close();
    });
  }

  test('a new seed is another run at the same moment; the old one comes back, and can be compared with', async () => {
    const { page, context, plate } = await led();
    const first = await plate.state();
    const sheet = await openBy(plate, 'mouse');
    const seed = sheet.locator('[data-on="seed"]');
    const own = BigInt(await seed.inputValue());
    await plate.press('new-seed');
    assert.equal(await seed.inputValue(), String(own + 1n));
    const second = await plate.state();
    assert.equal(second.us, first.us);
    await seed.fill('not a number');
    await seed.press('Enter');
    await sheet.locator('[data-said]').filter({ hasText: 'whole number' }).waitFor();
    assert.equal(await seed.inputValue(), String(own + 1n), 'the field shows what is');
    await seed.fill(String(own + 7n));
    await seed.press('Enter');
    assert.equal((await plate.state()).us, first.us);
    await sheet.getByText('Compare with the run before').click();
    await plate.root.locator('.compare-run[data-side="1"]').getByText(`seed ${own + 1n}`).waitFor();
    assert.equal(await plate.root.locator('.compare').evaluate((el) => el === document.activeElement), true);
    await plate.open('dials');
    await plate.press('own-seed');
    assert.deepEqual(await plate.state(), first, 'the same seed is the same run');
    assert.deepEqual(await findings(page), []);
    await context.close();
  });

  for (const [how, viewport] of [['mouse', wide], ['keyboard', narrow]]) {
    test(`by ${how} at ${viewport.width} px every kind of dial turns, keeps the acts and the moment, and turns back`, async () => {
      const { page, context, plate, record } = await led({ viewport });
      await plate.node('A').focus();
      await page.keyboard.press('1');
      await page.keyboard.press('k');
      for (let on = 0; on < 5; on += 1) await plate.step();
      const first = await plate.state();
      const dials = await openBy(plate, how);
      await dials.locator('.dial').first().waitFor();
      const changed = () => dials.locator('.dial.is-changed').evaluateAll((all) => all.map((one) => one.dataset.key));
      assert.deepEqual(await changed(), []);
      if (how === 'mouse') assert.deepEqual(await findings(page), []);

      const turn = dials.locator('[role="switch"]').first();
      const was = await turn.getAttribute('aria-checked');
      await by[how](turn);
      assert.notEqual(await turn.getAttribute('aria-checked'), was);
      assert.equal((await changed()).length, 1);
      assert.equal((await plate.state()).us, first.us, 'the same moment');
      assert.equal((await plate.state()).nodes.A.role, 'down', 'the same acts');

      const heartbeat = dials.locator('[data-key="raft.heartbeat"] input[type="text"]');
      await heartbeat.fill('140');
      await heartbeat.press('Enter');
      await dials.locator('.dial-warnings p').first().waitFor();
      assert.equal(await heartbeat.inputValue(), '140 ms');
      await heartbeat.fill('soon');
      await heartbeat.press('Enter');
      await dials.locator('[data-said]').filter({ hasText: /./ }).waitFor();
      assert.equal(await heartbeat.inputValue(), '140 ms', 'a refused value is taken back');

      const often = dials.locator('[data-key$=".write_every"]').first().locator('input[type="range"]');
      const usual = await often.getAttribute('aria-valuetext');
      if (how === 'mouse') {
        await often.scrollIntoViewIfNeeded();
        const { x, y, width, height } = await often.boundingBox();
        await page.mouse.click(x + width * 0.95, y + height / 2);
      } else await often.press('End');
      await until('another value', () => often.getAttribute('aria-valuetext'), (now) => now !== usual);
      assert.equal(await dials.locator('[data-key$=".write_every"]').first().locator('input[type="text"]').inputValue(), await often.getAttribute('aria-valuetext'));
      assert.equal((await changed()).length, 3);
      if (how === 'mouse') assert.deepEqual(await findings(page), []);

      await by[how](plate.button('dials-own'));
      assert.deepEqual(await changed(), []);
      assert.deepEqual(await plate.state(), first, 'as it was');
      assert.equal(await dials.locator('.dial-warnings p').count(), 0);
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }
});
