// A host with only the zip, or only the binary, has the whole course.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from '../browser/lib/browser.js';
import { mountAll } from '../browser/lib/plate.js';
import { files, packaged, serveBinary, start, unpack } from './packaged.js';

/** The commands that the guide in the zip names, on a port of their own. */
const hosts = {
  'python3 -m http.server, the site in a sub-folder': async (folder) => {
    const args = ['-u', '-m', 'http.server', '0', '--bind', '127.0.0.1'];
    const server = await start('python3', args, (said) => /http:[^)\s]+/.exec(said)?.[0], { cwd: folder });
    return { ...server, address: new URL('cutset/', server.address).href };
  },
  'the binary, in an empty folder': () => serveBinary(),
};

const types = { css: 'text/css', html: 'text/html', js: 'text/javascript', svg: 'image/svg+xml', wasm: 'application/wasm', woff2: 'font/woff2' };

/** Leaves a page. That cuts off what it is still fetching, such as a font that a playing lab has just needed. */
async function leave(page, record) {
  const earlier = record.failed.length;
  await page.goto('about:blank');
  record.failed.push(...record.failed.splice(earlier).filter((line) => !line.endsWith('net::ERR_ABORTED')));
}

describe('a host', { concurrency: true }, () => {
  for (const [name, serve] of Object.entries(hosts)) {
    describe(name, { concurrency: 1 }, () => {
      let folder, host, browser;
      before(async () => {
        folder = unpack();
        [host, browser] = await Promise.all([serve(folder.path), launch()]);
      });
      after(async () => {
        await browser?.close();
        await host?.stop();
        folder?.remove();
      });

      test('every file of the site is there, whole and of its type', async () => {
        const site = join(folder.path, 'cutset');
        const named = files(site).filter((file) => !/\.(br|gz)$/.test(file));
        assert.ok(named.includes('index.html') && named.some((file) => file.endsWith('.wasm')), named.join(' '));
        for (const file of named) {
          const answer = await fetch(new URL(file, host.address));
          assert.equal(answer.status, 200, file);
          assert.ok(readFileSync(join(site, file)).equals(Buffer.from(await answer.arrayBuffer())), `${file} has other bytes`);
          const type = types[file.split('.').pop()];
          if (type) assert.equal(answer.headers.get('content-type').split(';')[0], type, file);
        }
      });

      test('every page opens, and every lab on it comes to life', async () => {
        const { page, record, context } = await visit(browser, host.address);
        const seen = new Set();
        const due = [host.address];
        let labs = 0;
        for (let address; (address = due.shift());) {
          if (seen.has(address)) continue;
          seen.add(address);
          if (page.url() !== address) await page.goto(address);
          const isRepair = (await page.locator('textarea[data-source]').count()) > 0;
          // A Raft stage mounts its own lab.
          const mounted = isRepair ? [] : await mountAll(page);
          labs += mounted.length;
          // A repair's worker fetches its code late, and has it once a run is drawn.
          if (isRepair) await page.locator('.sequence-row, .plate[data-complete]').first().waitFor({ state: 'attached' });
          // A page asks for its icon and for a room once it has loaded. Leaving it at once would cut those requests off.
          if (mounted.length === 0) await page.waitForLoadState('networkidle');
          const links = await page.locator('a[href]').evaluateAll((all) => all.map((one) => one.href.split('#')[0]));
          due.push(...links.filter((link) => link.startsWith(host.address) && link.endsWith('/')));
          await leave(page, record);
        }
        assert.ok(seen.size > 10 && labs > seen.size, `${seen.size} pages, ${labs} labs`);
        assert.deepEqual([record.failed, record.errors, record.breaches], [[], [], []]);
        await context.close();
      });
    });
  }
});

describe('what a host is given', () => {
  test('has the digests that stand beside it', () => {
    execFileSync('sha256sum', ['--check', '--strict', 'SHA256SUMS'], { cwd: packaged });
    const sums = readFileSync(join(packaged, 'SHA256SUMS'), 'utf8');
    assert.match(sums, /  cutset\n.*  cutset-site\.zip\n.*  licences\.txt\n$/s);
  });

  test('has a program that needs no library of the system', () => {
    const { stdout, stderr } = spawnSync('ldd', [join(packaged, 'cutset')], { encoding: 'utf8' });
    // The second wording is for a program that isn't position-independent, as on ARM.
    assert.match(stdout + stderr, /^\s*(statically linked|not a dynamic executable)\s*$/);
  });

  test('has the same licence notices in the program, beside it, and in the site', (t) => {
    const folder = unpack();
    t.after(folder.remove);
    const printed = execFileSync(join(packaged, 'cutset'), ['licences'], { encoding: 'utf8' });
    for (const place of [packaged, join(folder.path, 'cutset')]) {
      assert.ok(readFileSync(join(place, 'licences.txt'), 'utf8').trim() === printed.trim(), place);
    }
  });

  test('has a guide, and the settings that it names', () => {
    const folder = unpack();
    const guide = readFileSync(join(folder.path, 'README.txt'), 'utf8');
    const named = [...guide.matchAll(/^ {4}(\w\S*(?:\.\w+|file)) {2,}/gm)].map((match) => match[1]);
    assert.ok(named.length >= 5, named.join(' '));
    for (const file of named) assert.ok(existsSync(join(folder.path, 'cutset/hosting', file)), file);
    folder.remove();
  });
});
