import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { findings } from '../../lib/axe.js';
import { launch, places, until, visit } from '../../lib/browser.js';
import { frameOf } from '../../lib/embed.js';
import { mount, Plate } from '../../lib/plate.js';
import { binary, pages, serve } from '../../lib/site.js';

const run = promisify(execFile);
const leaders = frameOf('electing-a-leader', 'two-leaders');
const WORKSHEET = 'operating-it/standing-still-safely/';

describe('the forms of the share sheet', () => {
  let site, browser;
  // A name for this machine that browsers don't take for their own: plain http, as in a room.
  before(async () => { [site, browser] = await Promise.all([serve('/course/'), launch(['--host-resolver-rules=MAP room.test 127.0.0.1'])]); });
  after(async () => { await browser?.close(); await site?.close(); });
  const inRoom = (path) => site.at(path).replace('127.0.0.1', 'room.test');

  /** The open sheet of a lab. `prepare` comes before it opens. */
  const open = async ({ address = site.at(pages.lesson), lab = 'two-leaders', options, prepare } = {}) => {
    const seen = await visit(browser, address, { permissions: ['clipboard-read', 'clipboard-write'], ...options });
    const plate = await mount(seen.page, lab);
    await prepare?.(seen);
    const sheet = await plate.open('share');
    const button = (name) => sheet.getByRole('button', { name, exact: true });
    await button('Lesson block').waitFor();
    const copied = async (name) => {
      await button(name).click();
      await sheet.getByText(/ copied\./).waitFor();
      return seen.page.evaluate(() => navigator.clipboard.readText());
    };
    return { ...seen, plate, sheet, button, copied, link: () => sheet.locator('.share-url').inputValue(), note: () => sheet.locator('[data-share-note]').textContent() };
  };

  for (const [name, options] of places) {
    test(`${name}: each form is reached by keys, stays within the sheet, and axe finds nothing`, async () => {
      const { page, context, sheet, button, record } = await open({ options });
      for (const form of ['Embed', 'Lesson block', 'Link']) {
        await button(form).press('Enter');
        assert.equal(await button(form).getAttribute('aria-pressed'), 'true');
        assert.ok(await sheet.evaluate((one) => one.scrollWidth <= one.clientWidth));
        assert.deepEqual(await findings(page, '#two-leaders .share-sheet'), [], form);
      }
      assert.deepEqual([record.errors, record.breaches], [[], []]);
      await context.close();
    });
  }

  test('a frame has the colours that are chosen, the public address if there is one, and follows the run', async () => {
    const local = await open();
    await local.button('Embed').click();
    assert.match(await local.note(), /this machine only/);
    await local.context.close();

    const prepare = ({ page }) => page.evaluate((path) => { document.head.prepend(Object.assign(document.createElement('link'), { rel: 'canonical', href: `https://example.org/a/${path}` })); }, pages.lesson);
    const { context, plate, sheet, button, copied, note } = await open({ prepare });
    await button('Embed').click();
    await button('Dark').click();
    await plate.step();
    const ms = Math.round((await plate.state()).us / 1000);
    const address = await copied('Copy the address alone');
    const [start, moment] = address.split(/#run=[\w-]+&ms=/);
    assert.equal(start, `https://example.org/a/${leaders}?theme=dark`);
    assert.ok(Math.abs(moment - ms) <= 1);
    assert.doesNotMatch(await note(), /only/);
    await button('Dark').click();
    const snippet = await copied('Copy');
    assert.equal(snippet, await sheet.getByLabel('Embed code').inputValue());
    assert.equal(snippet, `<iframe src="${address.replace('&', '&amp;')}" title="Five machines and a cut: a live cluster" loading="lazy" allow="fullscreen" style="width:100%;height:640px;border:0"></iframe>`);
    await context.close();
  });

  test('the home page’s lab has a frame, too', async () => {
    const { context, button, copied } = await open({ address: site.at(), lab: 'home' });
    await button('Embed').click();
    const address = await copied('Copy the address alone');
    assert.ok(address.startsWith(site.at(`${frameOf('home', 'home')}#run=`)) && (await fetch(address)).ok, address);
    await context.close();
  });

  test('a lesson block stands in its fence, and has the hash of the link', async (t) => {
    const { context, button, copied, link } = await open();
    const address = await link();
    await button('Lesson block').click();
    const [, toml] = /^```lab\n(id = "two-leaders"\n[^`]+)```\n$/.exec(await copied('Copy'));
    const folder = mkdtempSync(`${tmpdir()}/cutset-`);
    t.after(() => rmSync(folder, { recursive: true }));
    writeFileSync(`${folder}/lab.toml`, toml);
    const hash = async (what) => JSON.parse((await run(binary(), ['run', what, '--until', '6s', '--json'])).stdout).hash;
    assert.equal(await hash(`${folder}/lab.toml`), await hash(address));
    await context.close();
  });

  test('a run opens in the playground, whose links keep its map', async () => {
    const { page, context, plate, sheet } = await open();
    const state = await plate.state();
    await sheet.getByRole('link', { name: 'Open it in the playground' }).click();
    await page.waitForURL(/\/course\/playground\//);
    const there = new Plate(page, page.locator('[data-plate="playground"][data-complete]'));
    assert.deepEqual((await there.until('the same moment', ({ us }) => us === state.us)).nodes, state.nodes);
    await context.close();

    const own = await open({ address: site.at('playground/'), lab: 'playground' });
    assert.deepEqual([await own.sheet.getByRole('link').count(), await own.button('Embed').count()], [0, 1]);
    await own.plate.node('A').press('Alt+ArrowLeft');
    const map = await until('the map', () => own.plate.root.getAttribute('data-places'), Boolean);
    await until('the map in the link', own.link, (link) => new RegExp(`#lab=playground&run=[\\w-]+&places=${map}&ms=\\d+$`).test(link));
    await own.context.close();
  });

  test('on the host’s machine the addresses are the room’s, asked for when the sheet opens', async () => {
    const prepare = async ({ page, record }) => {
      assert.deepEqual(record.requests.filter((url) => url.includes('room?address')), []);
      await page.route(site.at('room?address'), (route) => route.fulfill({ json: { address: inRoom('') } }));
    };
    const { context, button, copied, link, note } = await open({ prepare });
    await until('the room’s address', link, (address) => address.startsWith(`${inRoom(pages.lesson)}#lab=two-leaders&run=`));
    assert.equal(await copied('Copy'), await link());
    await button('Embed').click();
    assert.match(await note(), /^This address works on this network only\./);
    assert.ok((await copied('Copy the address alone')).startsWith(inRoom(leaders)));
    await context.close();
  });

  test('over plain http a link, a frame’s address and a worksheet’s link are copied', async () => {
    const { page, context, sheet, button, link, record } = await open({ address: inRoom(pages.lesson) });
    assert.equal(await page.evaluate(() => navigator.clipboard), undefined);
    const pasted = async () => {
      const field = await context.newPage();
      await field.setContent('<textarea></textarea>');
      await field.locator('textarea').press('ControlOrMeta+v');
      return field.locator('textarea').inputValue().finally(() => field.close());
    };
    await button('Copy').click();
    await sheet.getByText('Link copied').waitFor();
    assert.equal(await pasted(), await link());
    await button('Embed').click();
    await button('Copy the address alone').click();
    await sheet.getByText('Address copied').waitFor();
    assert.ok((await pasted()).startsWith(`${inRoom(leaders)}#run=`));
    assert.match(await sheet.getByLabel('Embed code').inputValue(), /^<iframe/);
    assert.deepEqual(record.requests.filter((url) => url.includes('room?address')), []);

    await page.goto(inRoom(WORKSHEET));
    await page.getByRole('button', { name: 'Copy its link' }).click();
    await page.getByText('Link copied').waitFor();
    assert.ok((await pasted()).startsWith(`${inRoom(WORKSHEET)}#sheet=`));
    await context.close();
  });
});
