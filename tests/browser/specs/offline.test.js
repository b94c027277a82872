// After one visit the whole course is there without a network. A version is kept whole or not at all, and is never forced
// on who reads.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { copyFileSync, cpSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer as createSite } from 'node:http';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { dist, fromRoot, pages, releaseOnly, serve } from '../lib/site.js';

const foot = (page) => page.locator('.foot');
/** Waits until the page says that all is there. */
const whole = (page) => foot(page).getByText('The whole course is kept').waitFor({ timeout: 60_000 });
/** The line of the worker that lists what it keeps. */
const list = /^const kept = (.*);$/m;

const types = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.wasm': 'application/wasm', '.png': 'image/png', '.txt': 'text/plain' };
/** The site behind something that changes files on their way, by how their names end. */
const behind = async (changes) => {
  const server = createSite(async ({ url }, answer) => {
    const path = decodeURIComponent(new URL(url, 'http://here').pathname);
    const file = join(dist, path.endsWith('/') ? `${path}index.html` : path);
    const content = await readFile(file).catch(() => null);
    const type = extname(file);
    answer.writeHead(content ? 200 : 404, { 'content-type': types[type] ?? 'application/octet-stream' });
    answer.end(content && (changes[type]?.(content) ?? content));
  });
  await new Promise((listening) => { server.listen(0, '127.0.0.1', listening); });
  const { port } = server.address();
  return {
    at: (path) => `http://127.0.0.1:${port}/${path}`,
    close: () => new Promise((done) => { server.close(done); server.closeAllConnections(); }),
  };
};
/** A copy of the site that a test can change, without the compressed copies of its files. */
const copy = () => {
  const folder = mkdtempSync(`${tmpdir()}/cutset-`);
  cpSync(dist, folder, { recursive: true, filter: (path) => !/\.(br|gz)$/.test(path) });
  return folder;
};
/** Has the browser look for a new version, as it does by itself now and then; says what became of it. */
const look = (page) => page.evaluate(async () => {
  const registration = await navigator.serviceWorker.getRegistration();
  await registration.update();
  const worker = registration.installing;
  while (worker?.state === 'installing') await new Promise((done) => { worker.addEventListener('statechange', done, { once: true }); });
  return worker?.state;
});

describe('without a network', releaseOnly, () => {
  let browser;
  before(async () => { browser = await launch(); });
  after(() => browser?.close());

  test('every page is read, a lab runs, words are found, and an address that leads nowhere says so', async () => {
    const site = await serve('/a/b/');
    const { page, context, record } = await visit(browser, 'about:blank', { serviceWorkers: 'allow' });
    await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
    await page.goto(site.at(pages.lesson));
    // Who saves data is asked first, and told what it costs.
    const ask = foot(page).getByRole('button', { name: /^Keep the whole course for reading offline: \d\.\d MB$/ });
    await ask.waitFor();
    assert.equal(await page.evaluate(async () => (await caches.keys()).length), 0);
    await ask.press('Enter');
    await whole(page);
    await site.close();

    const { files } = JSON.parse(list.exec(readFileSync(`${dist}/sw.js`, 'utf8'))[1]);
    const all = Object.keys(files).filter((path) => path === '' || path.endsWith('/'));
    assert.ok(all.length > 10, `${all.length} pages`);
    for (const path of all) {
      const response = await page.goto(site.at(path));
      assert.deepEqual([response.status(), response.fromServiceWorker()], [200, true], path);
      const paper = await page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue('--paper'));
      assert.notEqual(paper, '', `${path} has its styles`);
    }

    // A lab of another protocol than the page that was visited has.
    await page.goto(site.at('consistency/quorums/'));
    const plate = await mount(page, await page.locator('[data-lab]').first().getAttribute('data-plate'));
    const { us } = await plate.state();
    await plate.press('play');
    await plate.until('time to pass', (state) => state.us > us);

    const search = page.getByRole('dialog', { name: 'Search the course' });
    await page.getByRole('button', { name: 'Search' }).click();
    await search.getByRole('searchbox').fill('election timeout');
    await search.getByText(/^\d+ places found/).waitFor();

    for (const address of ['glossary/index.html', 'glossary', 'glossary?from=chat', 'glossary/#leader']) {
      await page.goto(site.at(address));
      assert.equal(await page.locator('h1').innerText(), 'Glossary', address);
      assert.equal(await page.locator('.wordmark').evaluate(({ href }) => href), site.at(''), address);
    }
    assert.equal((await page.goto(site.at('no/such/page/'))).status(), 404);
    await page.locator('main').getByRole('link').first().click();
    await page.waitForURL(site.at('contents/'));
    assert.deepEqual(record.errors, []);

    // Worse than no network: one that takes requests and never answers.
    const silent = createServer(() => {}).listen(new URL(site.origin).port, '127.0.0.1');
    await page.goto(site.at(pages.lesson), { waitUntil: 'domcontentloaded' });
    assert.equal(await page.locator('h1').innerText(), 'Electing a leader');
    await context.close();
    silent.close();
  });

  test('it is kept although a proxy or a development server adds to each page, and presses pictures anew', async () => {
    const added = '<script src="/added.js"></script><script>new WebSocket(`ws://${location.host}/reload`)</script></body>';
    const site = await behind({
      '.html': (page) => page.toString().replace('</body>', added),
      '.png': (picture) => Buffer.concat([picture, Buffer.from('smaller')]),
    });
    const { page, context } = await visit(browser, site.at(pages.lesson), { serviceWorkers: 'allow' });
    await whole(page);
    await site.close();
    await page.goto(site.at('glossary/'));
    assert.equal(await page.locator('h1').innerText(), 'Glossary');
    assert.match(await page.content(), /added\.js/, 'the page that came');
    await context.close();
  });

  test('where something changes scripts on their way, nothing is kept, and the page says who can mend it', async () => {
    const site = await behind({ '.js': (script) => `/* smaller */${script}` });
    const { page, context } = await visit(browser, site.at(pages.lesson), { serviceWorkers: 'allow' });
    await foot(page).getByText(/can’t be kept for reading offline, because something on its way here changes \S+\.js/).waitFor();
    await foot(page).getByRole('link', { name: 'What its host can do' }).click();
    await page.getByText('BEHIND CLOUDFLARE OR ANOTHER PROXY').waitFor();
    await context.close();
    await site.close();
  });

  test('who has the first version that was published gets this one', async () => {
    const folder = copy();
    const earlier = (name) => readFileSync(fromRoot(`tests/browser/earlier/${name}`), 'utf8');
    const { version, bytes, files: now } = JSON.parse(list.exec(readFileSync(`${folder}/sw.js`, 'utf8'))[1]);
    const script = readdirSync(folder).find((name) => /^offline-.*\.js$/.test(name));
    const before = 'offline-0000000000000001.js';
    writeFileSync(`${folder}/${before}`, earlier('offline.js'));
    // That version knew pages by their digests, too.
    const files = {};
    for (const path of Object.keys(now)) {
      const file = `${folder}/${path}${path === '' || path.endsWith('/') ? 'index.html' : ''}`;
      if (/\.html$/.test(file)) writeFileSync(file, readFileSync(file, 'utf8').replace(script, before));
      files[path] = createHash('sha256').update(readFileSync(file)).digest('base64');
    }
    writeFileSync(`${folder}/sw.js`, `const kept = ${JSON.stringify({ version: 'first', bytes, files })};\n${earlier('sw.js')}`);
    const site = await serve('/', folder);
    const { page, context } = await visit(browser, site.at(pages.lesson), { serviceWorkers: 'allow' });
    await whole(page);
    cpSync(dist, folder, { recursive: true });
    await look(page);
    await until('this version alone', () => page.evaluate(() => caches.keys()), (names) => names.length === 1 && names[0].endsWith(` ${version}`));
    await site.close();
    await page.goto(site.at('glossary/'));
    assert.equal(await page.locator('h1').innerText(), 'Glossary');
    await context.close();
    rmSync(folder, { recursive: true });
  });

  test('Safari’s readers are told how long it is kept, unless they read from the home screen', async () => {
    const site = await serve();
    const context = await browser.newContext();
    await context.addInitScript(() => { window.GestureEvent = class {}; navigator.standalone = location.hash === '#home-screen'; });
    const page = await context.newPage();
    await page.goto(site.at(pages.lesson));
    await whole(page);
    assert.match(await foot(page).innerText(), /until you have used this browser for seven days without a visit here: \d/);
    await page.goto(site.at('glossary/#home-screen'));
    await whole(page);
    assert.doesNotMatch(await foot(page).innerText(), /seven days/);
    await context.close();
    await site.close();
  });

  test('versions change whole, when the reader wants it, and a host can take all back', async (t) => {
    const folder = copy();
    const site = await serve('/', folder);
    t.after(() => site.close().then(() => rmSync(folder, { recursive: true })));
    const { page, context } = await visit(browser, site.at(pages.lesson), { serviceWorkers: 'allow' });

    let version = 0;
    /** Publishes a version in which a page has another title. */
    const publish = (path, title) => {
      version += 1;
      const edition = String(version).padStart(16, '0');
      const file = `${folder}/${path}index.html`;
      const html = readFileSync(file, 'utf8')
        .replace(/<h1>[^<]*/, `<h1>${title}`)
        .replace(/name="edition" content="[^"]*"/, `name="edition" content="${edition}"`);
      writeFileSync(file, html);
      const worker = readFileSync(`${folder}/sw.js`, 'utf8');
      const kept = JSON.parse(list.exec(worker)[1]);
      kept.files[path] = edition;
      writeFileSync(`${folder}/sw.js`, worker.replace(list, () => `const kept = ${JSON.stringify({ ...kept, version })};`));
    };
    const caches = () => page.evaluate(() => caches.keys());
    const title = () => page.locator('h1').innerText();
    const offer = foot(page).getByText('There is a new version of this page.');

    await whole(page);
    assert.equal((await caches()).length, 1);

    // Another page has changed: nobody is told, and the new version is there.
    publish('glossary/', 'Words');
    await look(page);
    await until('the new version alone', caches, (names) => names.length === 1 && names[0].endsWith(' 1'));
    assert.equal(await offer.count(), 0);

    // This page has changed: it stays as it is until the reader wants the new one.
    publish(pages.lesson, 'Who leads?');
    await look(page);
    await offer.waitFor();
    assert.equal(await title(), 'Electing a leader');
    await foot(page).getByRole('button', { name: 'Load it' }).press('Enter');
    await until('the new text', title, (text) => text === 'Who leads?');
    await until('the new version alone', caches, (names) => names.length === 1 && names[0].endsWith(' 2'));

    // A changed file is missing: the version before stays, whole, and the new one is tried again.
    publish('glossary/', 'Words, again');
    renameSync(`${folder}/glossary`, `${folder}/away`);
    assert.equal(await look(page), 'redundant');
    await context.setOffline(true);
    await page.goto(site.at('glossary/'));
    assert.equal(await title(), 'Words');
    await context.setOffline(false);
    renameSync(`${folder}/away`, `${folder}/glossary`);
    await page.goto(site.at(pages.lesson));
    await until('the new version alone', caches, (names) => names.length === 1 && names[0].endsWith(' 3'));

    // The host takes it back.
    copyFileSync(`${folder}/sw-off.js`, `${folder}/sw.js`);
    await page.reload();
    await until('nothing to be kept', () => page.evaluate(async () => [(await navigator.serviceWorker.getRegistrations()).length, (await caches.keys()).length]), ([workers, kept]) => workers + kept === 0);
    await page.reload();
    await page.waitForLoadState('networkidle');
    assert.equal(await foot(page).getByText('offline').count(), 0);
    await context.close();
  });
});
