// A cut in every protocol, by mouse, touch and keys: no link between its sides stays whole, a client's included.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit, wide } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import { onCommandLine, openPlayground } from '../../lib/playground.js';
import { serve } from '../../lib/site.js';
import { spots, stroke } from '../../lib/strokes.js';

const PROTOCOLS = readdirSync(new URL('../../../../src/protocols', import.meta.url)).filter((name) => name !== 'README.md');

describe('cuts', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** A level line from one edge of the stage to the other, through the widest gap between two rows of machines. */
  async function across(plate) {
    const rows = Object.values(await spots(plate)).map(({ y }) => y).sort((a, b) => a - b);
    const [[y]] = rows.slice(1).map((below, nth) => [(below + rows[nth]) / 2, below - rows[nth]]).sort((a, b) => b[1] - a[1]);
    const { x, width } = await plate.root.locator('.stage-svg').boundingBox();
    return [{ x: x + 2, y }, { x: x + width - 2, y }];
  }

  for (const [by, options] of [['mouse', { viewport: wide }], ['touch', phone], ['keys', { viewport: wide }]]) {
    test(`by ${by}, in every protocol`, async (t) => {
      const play = await openPlayground(browser, site.at('playground/'), options);
      t.after(() => play.context.close());
      const parted = [];
      for (const protocol of PROTOCOLS) {
        await play.choose('protocol', `[data-protocol="${protocol}"]`);
        await play.page.locator(`[data-plate][data-code="${protocol}"][data-complete]`).waitFor();
        if (await play.root.locator('[data-do="cut"]').count() === 0) continue;
        if (by === 'keys') await play.keys('x', '1', 'Enter');
        else await stroke(play.page, by, ...await across(play));
        const { us } = await play.until(`a cut in ${protocol}`, ({ links }) => Object.values(links).some((cut) => cut && cut !== 'no'));
        const { view } = onCommandLine((await play.shared()).link, us);
        const sides = view.cuts.length === 1 ? view.cuts[0].sides : [];
        if (sides.flat().length <= 2) continue;
        parted.push(protocol);
        const sideOf = (id) => sides.findIndex((side) => side.includes(id));
        for (const { id, name } of view.clients) assert.notEqual(sideOf(id), -1, `${name} is on a side in ${protocol}`);
        for (const { a, b, ab_cut, ba_cut } of view.links) {
          assert.deepEqual([ab_cut, ba_cut], Array(2).fill(sideOf(a) !== sideOf(b)), `the link ${a}-${b} in ${protocol}`);
        }
      }
      assert.ok(parted.length >= 6, `only ${parted} were parted`);
    });
  }

  async function onPhone(t, path, lab) {
    const { page, context } = await visit(browser, site.at(path), { ...phone, reducedMotion: 'reduce' });
    t.after(() => context.close());
    return mount(page, lab);
  }

  test('a swipe along a level link cuts it, even if it begins at a machine', async (t) => {
    const plate = await onPhone(t, 'scaling/sharding-and-hot-keys/', 'the-stampede');
    await plate.goTo(100);
    const { Cache, DB } = await spots(plate);
    await stroke(plate.page, 'touch', { x: Cache.x + 10, y: Cache.y }, { x: DB.x - 50, y: DB.y });
    await until('the cut', () => plate.now().innerText(), (text) => /You cut the link between Cache and DB/.test(text));
  });

  test('a swipe in a lab without cuts says so', async (t) => {
    const plate = await onPhone(t, 'agreement/locks-leases-and-fencing/', 'one-pause');
    await stroke(plate.page, 'touch', ...await across(plate));
    await until('a word', () => plate.now().innerText(), (text) => /doesn’t cut links in this lab/.test(text));
  });
});
