// The draft that `cargo xtask serve` shows while it builds: first with pictures for labs, then with live ones.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, until, visit } from '../lib/browser.js';
import { binary, dist, fromRoot, labs, pages, releaseOnly, serve } from '../lib/site.js';

describe('a site that is still being built', releaseOnly, () => {
  let browser, folder;
  const tell = (draft, status) => {
    const whole = { step: '', labs: false, reader: false, failed: false, revision: null, ...status };
    writeFileSync(join(folder, draft, 'building.json'), JSON.stringify(whole));
  };
  /** Has the server show another site from now on. */
  const show = (site) => {
    symlinkSync(site, join(folder, 'next'));
    renameSync(join(folder, 'next'), join(folder, 'shown'));
  };
  const prerender = (draft, ...flags) => {
    tell(draft, {});
    execFileSync(binary(), ['prerender', '--quick', ...flags, '--out', join(folder, draft)], { cwd: fromRoot('') });
  };
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'cutset-draft-'));
    mkdirSync(join(folder, 'text'));
    prerender('text', '--early', '.');
    // The release's code stands in for a draft's, which would take minutes to compile.
    cpSync(dist, join(folder, 'live'), { recursive: true });
    const reader = readdirSync(dist).find((name) => name.startsWith('reader-'));
    renameSync(join(folder, 'live', reader), join(folder, 'live/code'));
    prerender('live');
    browser = await launch();
  });
  after(async () => { await browser?.close(); rmSync(folder, { recursive: true }); });

  async function open(t, draft, status, path = pages.lesson) {
    tell(draft, status);
    show(join(folder, draft));
    const site = await serve('/', join(folder, 'shown'));
    const visited = await visit(browser, site.at(path));
    let closed;
    const stop = () => closed ??= site.close();
    t.after(() => visited.context.close().then(stop));
    const plate = visited.page.locator(`[data-plate="${labs[0]}"]`);
    const says = (words) => until(String(words), () => plate.locator('[data-waiting]').innerText(), (said) => words.test(said));
    return { stop, plate, says, note: visited.page.locator('[data-draft]'), ...visited };
  }

  for (const [how, arrive] of [
    ['its code is built', () => { tell('live', { step: 'two', labs: true }); show(join(folder, 'live')); }],
    ['a finished site takes its place', () => show(dist)],
  ]) {
    test(`has pictures that say how far the build is, and come to life where the reader is when ${how}`, async (t) => {
      const { plate, says, page, record } = await open(t, 'text', { step: 'compiling' });
      await plate.scrollIntoViewIfNeeded();
      await says(/a picture until its code is built \(compiling\)/);
      assert.ok(await plate.locator('svg [data-node="A"]:visible').isVisible());
      tell('text', { step: 'compiling, 1 min so far' });
      await says(/1 min so far/);
      assert.deepEqual([record.failed, record.errors, record.breaches], [[], [], []]);
      arrive();
      await plate.and(page.locator('[data-mounted]')).waitFor();
      assert.equal(await page.locator('[data-waiting]').count(), 0);
    });
  }

  test('says where to look when the build has stopped', async (t) => {
    const { stop, says } = await open(t, 'text', { step: 'compiling' });
    await says(/compiling/).finally(stop);
    await says(/The build has stopped.*terminal/);
  });

  test('says that files have to wait, and opens them without a reload once it can', async (t) => {
    const { page, note, record } = await open(t, 'live', { step: 'compiling the reader', labs: true }, 'playground/');
    await note.getByText('This is a draft: the site is still being built (compiling the reader).').waitFor();
    assert.deepEqual(await findings(page, '[data-draft]'), []);
    await page.getByRole('button', { name: 'Try an example history' }).click();
    await page.getByText('The code that reads files isn’t built yet.').first().waitFor();
    await page.evaluate(() => { window.sameLoad = true; });
    tell('live', { labs: true, reader: true });
    await note.waitFor({ state: 'hidden' });
    await page.getByRole('button', { name: 'Back to the cluster' }).click();
    await page.getByRole('button', { name: 'Try an example history' }).click();
    await page.getByRole('heading', { name: 'example.jsonl is not linearizable' }).waitFor();
    assert.deepEqual([await page.evaluate(() => window.sameLoad), record.errors, record.breaches], [true, [], []]);
  });

  test('reloads after an edit, keeps a closed note closed, and still reports a failed build', async (t) => {
    const { page, note } = await open(t, 'live', { step: 'one', labs: true, revision: 1 });
    await note.getByRole('button', { name: 'Close' }).click();
    const reloaded = page.waitForEvent('load');
    tell('live', { step: 'two', labs: true, revision: 2 });
    await reloaded;
    await note.getByText('(two)').waitFor({ state: 'attached' });
    assert.ok(await note.isHidden());
    tell('live', { labs: true, revision: 2, failed: true });
    await note.getByText('The build failed. The terminal says why.').waitFor();
  });
});
