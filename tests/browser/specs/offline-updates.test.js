// The service worker, on a small site whose server lets the browser cache nothing.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { fromRoot } from '../lib/site.js';

const WORKER = 'src/page/sw.js';
const STYLE = 'site-0123456789abcdef.css';
const NOTES = 'files/v-0123456789abcdef/notes.txt';

const isPage = (path) => path === '' || path.endsWith('/');
const html = (digest) => `<meta name="edition" content="${digest.repeat(16)}">`;
const FIRST = {
  '': html('1'),
  'lesson/': html('2'),
  [STYLE]: 'p {}',
  'font.woff2': 'font',
  'icon.png': 'icon',
  [NOTES]: 'a\nb',
  'search-0000000000000001/engine.js': 'engine',
};

async function openSite(t, rewrite = (content) => content) {
  let files = FIRST;
  let script;
  const requested = [];
  const server = createServer(({ url }, response) => {
    const path = url.slice(1);
    const type = path.endsWith('.js') ? 'text/javascript' : 'text/html';
    if (path in files) requested.push(path);
    response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' });
    response.end(path === 'sw.js' ? script : rewrite(files[path] ?? ''));
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const browser = await launch();
  t.after(() => browser.close().then(() => server.close()));
  const { page } = await visit(browser, `http://127.0.0.1:${server.address().port}/`, { serviceWorkers: 'allow' });

  let version = 0;
  /** Publishes a version, waits until the browser has only that one, and returns the files that it downloaded. */
  const publish = async (newFiles, worker = WORKER) => {
    const fingerprint = ([path, content]) =>
      isPage(path) && worker === WORKER
        ? [path, /\d{16}/.exec(content)[0]]
        : [path, createHash('sha256').update(content).digest('base64')];
    files = newFiles;
    version += 1;
    const manifest = { version, files: Object.fromEntries(Object.entries(files).map(fingerprint)) };
    script = `const kept = ${JSON.stringify(manifest)};\n${readFileSync(fromRoot(worker), 'utf8')}`;
    requested.length = 0;
    await page.evaluate(async () => {
      const known = await navigator.serviceWorker.getRegistration();
      const { installing } = await (known?.update() ?? navigator.serviceWorker.register('sw.js'));
      while (!/activated|redundant/.test(installing.state)) {
        if (installing.state === 'installed') installing.postMessage({ wanted: true }, [new MessageChannel().port1]);
        await new Promise((resolve) => installing.addEventListener('statechange', resolve, { once: true }));
      }
    });
    const cacheNames = () => page.evaluate(() => caches.keys());
    await until('the new version alone', cacheNames, (names) => names.join() === `cutset / ${version}`);
    return requested.toSorted();
  };
  const cached = (path) => page.evaluate(async (path) => (await caches.match(`/${path}`)).text(), path);
  return { page, publish, cached };
}

test('an update downloads only the files that have changed', async (t) => {
  const { publish, cached } = await openSite(t);
  assert.deepEqual(await publish(FIRST), Object.keys(FIRST).sort());
  const { 'search-0000000000000001/engine.js': engine, ...unmoved } = FIRST;
  const changed = { 'font.woff2': 'new font', 'icon.png': 'new icon', 'lesson/': html('3') };
  const second = { ...unmoved, ...changed, 'search-0000000000000002/engine.js': engine };
  assert.deepEqual(await publish(second), Object.keys(changed));
  for (const [path, content] of Object.entries(second)) assert.equal(await cached(path), content);
});

test('a damaged copy is downloaded again', async (t) => {
  const { page, publish, cached } = await openSite(t);
  await publish(FIRST);
  await page.evaluate(
    async (paths) => {
      const cache = await caches.open('cutset / 1');
      for (const path of paths) await cache.put(path, new Response('half', await cache.match(path)));
    },
    ['lesson/', STYLE],
  );
  assert.deepEqual(await publish(FIRST), ['lesson/', STYLE]);
  assert.equal(await cached(STYLE), FIRST[STYLE]);
});

test('an attachment whose line endings the host changes is downloaded once', async (t) => {
  const { publish } = await openSite(t, (content) => content.replace('\n', '\r\n'));
  await publish(FIRST);
  assert.deepEqual(await publish(FIRST), []);
});

test('the copies that an earlier worker made are reused too', async (t) => {
  const { publish } = await openSite(t);
  await publish(FIRST, 'tests/browser/earlier/sw.js');
  assert.deepEqual(await publish({ ...FIRST, 'lesson/': html('3') }), ['lesson/']);
});
