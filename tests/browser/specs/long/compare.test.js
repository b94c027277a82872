import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, narrow, until, visit, wide } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { mount } from '../../lib/plate.js';

const lab = 'two-leaders';

describe('two runs side by side', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const tab = (plate) => plate.root.locator('[data-tab="dials"]');
  const by = { mouse: (control) => control.click(), keyboard: (control) => control.press('Enter') };

  /** What the second run's drawing shows: role and term of each server. The first run's is the lab's own. */
  const shown = (plate) => plate.root.locator('.compare-run[data-side="1"]').evaluate((run) => Object.fromEntries(
    [...run.querySelectorAll('[data-of][data-role]')].map((node) => [node.dataset.of, { role: node.dataset.role, term: Number(node.dataset.term) }]),
  ));

  for (const [how, viewport] of [['mouse', wide], ['keyboard', wide], ['mouse', narrow], ['keyboard', narrow]]) {
    test(`by ${how} at ${viewport.width} px two branches play on one clock, and where they part is marked`, async () => {
      const { page, context, record } = await visit(browser, site.at(pages.lesson), { viewport });
      const plate = await mount(page, lab);
      for (let back = 0; back < 12; back += 1) await plate.step('back');
      const forked = (await plate.state()).us;
      await plate.node('D').focus();
      await page.keyboard.press('4');
      await page.keyboard.press('k');
      for (let on = 0; on < 6; on += 1) await plate.step();

      await by[how](plate.root.locator('.to-closer'));
      await by[how](tab(plate));
      await by[how](plate.root.locator('[data-sheet="compare-with"] [data-do="beside"]').first());
      await plate.root.locator('.compare').waitFor();
      const now = await plate.state();
      const there = await shown(plate);
      assert.equal(now.nodes.D.role, 'down');
      assert.notEqual(there.D.role, 'down', 'in the second nothing was done to D');
      const go = plate.root.locator('.compare-first [data-at-us]');
      assert.equal(Number(await go.getAttribute('data-at-us')), forked);
      assert.match(await plate.root.locator('.compare-first').textContent(), /You crash D/);

      // Both go on with the one clock.
      if (viewport === wide) {
        for (let on = 0; on < 10; on += 1) await plate.step();
      } else {
        // The sheet covers the lab there.
        await by[how](plate.root.getByRole('button', { name: 'Play both' }));
        await plate.until('them to play', ({ us }) => us > now.us);
        await by[how](plate.root.getByRole('button', { name: 'Pause both' }));
      }
      const later = await plate.state();
      // The second is what that branch itself shows at this moment.
      const beside = await shown(plate);
      await by[how](go);
      assert.equal((await plate.state()).us, forked);
      // At the top, no control is half under the tabs.
      await plate.closer().evaluate((sheets) => sheets.scrollTo(0, 0));
      if (viewport === wide) assert.deepEqual(await findings(page), []);

      const boxes = await plate.root.locator('.compare-run').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
      assert.ok(boxes[0].bottom <= boxes[1].top, 'below each other');
      const { x } = await plate.root.locator('.stage').boundingBox();
      if (viewport === wide) assert.ok(boxes[1].right <= x, 'beside the lab’s own picture');
      const over = await plate.root.locator('.compare-run').evaluateAll((all) => all.flatMap((run) => {
        const drawings = [...run.querySelectorAll('svg')].filter((one) => one.checkVisibility() && !one.parentElement.closest('svg')).map((one) => one.getBoundingClientRect());
        return drawings.slice(1).filter(({ top }, i) => top < drawings[i].bottom - 1).map(({ top }, i) => [drawings[i].bottom, top]);
      }));
      assert.deepEqual(over, [], 'no drawing lies over another');
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(overflow <= 0, `nothing sticks out at the side: ${overflow}`);

      await by[how](plate.root.locator('.compare [data-do="compare"]'));
      await until('the comparison to end', () => plate.root.locator('.compare').count(), (count) => count === 0);
      await plate.root.focus();
      await page.keyboard.press('Shift+B');
      await plate.root.evaluate((root, detail) => root.dispatchEvent(new CustomEvent('seek', { detail })), later.us);
      assert.deepEqual((await plate.state()).nodes, beside);
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }

  test('while it plays the second run’s messages move', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, lab);
    await plate.open('compare-with');
    await plate.root.locator('[data-do="beside"]').filter({ hasText: 'The same with seed' }).click();
    const marks = () => plate.root.locator('.compare-run .msgs').evaluateAll((all) => all.map((g) => g.innerHTML));
    const before_ = await marks();
    await plate.press('play');
    await until('them to move', marks, ([now]) => now !== before_[0]);
    await context.close();
  });

  test('the same run with one rule switched', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, lab);
    await plate.open('compare-with');
    const switched = plate.root.locator('.compare-or + .compare-with [data-do="beside"]').first();
    const name = await switched.textContent();
    await switched.click();
    await plate.root.locator('.compare-run[data-side="1"] h4').filter({ hasText: name }).waitFor();
    assert.deepEqual(Object.keys(await shown(plate)), Object.keys((await plate.state()).nodes));
    await context.close();
  });
});
