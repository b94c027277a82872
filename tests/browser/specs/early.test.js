// The site that `cargo xtask serve` shows while the labs' code is still being built.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { binary, dist, fromRoot, labs, pages, serve } from '../lib/site.js';

describe('a lab whose code is not built yet', () => {
  let browser, folder;
  const tell = (doing) => writeFileSync(join(folder, 'early/building.txt'), doing);
  /** Has the server show another site from now on. */
  const show = (site) => {
    symlinkSync(site, join(folder, 'next'));
    renameSync(join(folder, 'next'), join(folder, 'shown'));
  };
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'cutset-early-'));
    execFileSync(binary(), ['prerender', '--quick', '--early', '.', '--out', join(folder, 'early')], { cwd: fromRoot('') });
    browser = await launch();
  });
  after(async () => { await browser?.close(); rmSync(folder, { recursive: true }); });

  async function open() {
    tell('step 1 of 3');
    show(join(folder, 'early'));
    const site = await serve('/', join(folder, 'shown'));
    const visited = await visit(browser, site.at(pages.lesson));
    const plate = visited.page.locator(`[data-plate="${labs[0]}"]`);
    const says = (words) => until(String(words), () => plate.locator('[data-waiting]').innerText(), (said) => words.test(said));
    return { site, plate, says, ...visited };
  }

  test('is a picture that says how far the build is, and comes to life by itself where the reader is', async (t) => {
    const { site, plate, says, page, record } = await open();
    t.after(site.close);
    await plate.scrollIntoViewIfNeeded();
    await says(/a picture until its code is built \(step 1 of 3\)/);
    assert.ok(await plate.locator('svg [data-node="A"]:visible').isVisible());
    tell('step 2 of 3');
    await says(/step 2 of 3/);
    assert.deepEqual([record.failed, record.errors, record.breaches], [[], [], []]);
    show(dist);
    await plate.and(page.locator('[data-mounted]')).waitFor();
    assert.equal(await page.locator('[data-waiting]').count(), 0);
  });

  test('says where to look when the build has stopped', async () => {
    const { site, says } = await open();
    await says(/step 1 of 3/).finally(site.close);
    await says(/The build has stopped.*terminal/);
  });
});
