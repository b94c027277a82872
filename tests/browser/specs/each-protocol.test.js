// One lab of each protocol plays, and takes a fault.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { dist, labProtocols, lessons, serve } from '../lib/site.js';

const hasLabOf = (lesson, protocol) => readFileSync(`${dist}/${lesson}index.html`, 'utf8').includes(`data-code="${protocol}"`);

describe('the first lab of a protocol plays, and a machine in it can be crashed', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const protocol of labProtocols()) {
    test(protocol, async (t) => {
      const lesson = lessons().find((one) => hasLabOf(one, protocol));
      assert.ok(lesson, 'a lesson uses it');
      const { page, record, context } = await visit(browser, site.at(lesson));
      t.after(() => context.close());
      const plate = await mount(page, await page.locator(`figure[data-code="${protocol}"]`).first().getAttribute('data-plate'));
      await plate.playBriefly();
      const [name] = Object.entries((await plate.state()).nodes).find(([, { role }]) => role !== 'down');
      const menu = await plate.openMenu(`[data-node="${name}"]`, 'keys');
      await menu.locator('[data-act="crash"]').click();
      await plate.until(`${name} to be down`, ({ nodes }) => nodes[name].role === 'down');
      assert.equal(await plate.root.locator('.plate-note').count(), 0);
      assert.deepEqual([record.errors, record.breaches, record.failed], [[], [], []]);
    });
  }
});
