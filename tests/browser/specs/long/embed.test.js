import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { findings } from '../../lib/axe.js';
import { launch, phone, places, until, visit } from '../../lib/browser.js';
import { edition, elsewhere, frameOf, framed, frames, iframe, misfits } from '../../lib/embed.js';
import { launchFirefox } from '../../lib/firefox.js';
import { Plate } from '../../lib/plate.js';
import { openPlayground } from '../../lib/playground.js';
import { binary, dist, fromRoot, pages, serve } from '../../lib/site.js';
import { launchWebKit, missingWebKit } from '../../lib/webkit.js';

const run = promisify(execFile);
const leaders = frameOf('electing-a-leader', 'two-leaders');
const PAPER = { light: 'rgb(253, 252, 249)', dark: 'rgb(18, 26, 35)' };
const paper = () => getComputedStyle(document.body).backgroundColor;
const focused = () => document.activeElement.localName;
const settled = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(done))));

describe('frames', () => {
  let site, other, browser;
  before(async () => { [site, other, browser] = await Promise.all([serve(), elsewhere(), launch()]); });
  after(async () => { await browser?.close(); await other?.close(); await site?.close(); });

  const open = async (path, options, scheme) => {
    const seen = await visit(browser, other.page(iframe(site.at(path)), scheme), options);
    return { ...seen, ...await framed(seen.page) };
  };

  test('every lab lives in its frame, and fits it from 320 to 1440 px without scrolling', async () => {
    const { page, context, record } = await visit(browser, 'about:blank');
    const wrong = [];
    assert.ok(frames().length > 100);
    for (const path of frames()) {
      await page.goto(site.at(path));
      await page.locator('[data-complete]').waitFor();
      for (const [width, height] of [[320, 640], [390, 640], [680, 640], [1024, 576], [1440, 640]]) {
        await page.setViewportSize({ width, height });
        await page.evaluate(settled);
        await until('it to fit', () => page.evaluate(misfits), (all) => all.length === 0, 1_000).catch((error) => wrong.push(`${path} at ${width}: ${error.message}`));
      }
    }
    assert.deepEqual([wrong, record.errors, record.breaches, record.failed], [[], [], [], []]);
    await context.close();
  });

  test('a run of the playground is embedded with its own machines, and the frame stores nothing', async () => {
    const play = await openPlayground(browser, site.at('playground/'));
    await play.choose('protocol', '[data-protocol="quorum"]');
    await play.page.locator('[data-code="quorum"][data-complete]').waitFor();
    await play.choose('nodes', 'button[value="7"]');
    await play.press('share');
    await play.sheet('share').getByRole('button', { name: 'Embed', exact: true }).click();
    const [path] = /embed\/[^"]+/.exec(await play.sheet('share').locator('textarea').inputValue());
    await play.context.close();

    const { frame, plate, context, record } = await open(path, { reducedMotion: 'reduce' });
    await plate.until('seven machines', ({ nodes }) => Object.keys(nodes).length === 7);
    await frame.locator('[data-word="nodes"]').click();
    await frame.locator('button[value="3"]').click();
    await plate.until('three machines', ({ nodes }) => Object.keys(nodes).length === 3);
    await frame.locator('[data-again]').click();
    await plate.until('the embedded run again', ({ nodes }) => Object.keys(nodes).length === 7);
    const stored = await frame.evaluate(() => { dispatchEvent(new Event('pagehide')); return sessionStorage.length + localStorage.length; });
    assert.deepEqual([stored, record.errors, record.breaches, record.failed], [0, [], [], []]);
    await context.close();
  });

  test('a frame has the colours of its address, or else those of the page around it', async () => {
    for (const [query, around, system, wanted] of [['', 'dark', 'light', 'dark'], ['', 'light', 'light', 'light'], ['?theme=light', 'dark', 'dark', 'light'], ['?theme=dark', 'light', 'light', 'dark'], ['?theme=<b>', 'light', 'light', 'light']]) {
      // Emulating a system's colours would force them on frames too.
      const { frame, context } = await open(leaders + query, { colorScheme: system === 'light' ? null : system }, around);
      assert.equal(await frame.evaluate(paper), PAPER[wanted], `${query} in a ${around} page`);
      await context.close();
    }
  });

  for (const [name, options] of places) {
    test(`${name}: axe finds nothing, with the details shut or open`, async () => {
      const { page, context } = await visit(browser, site.at(leaders), options);
      const plate = new Plate(page, page.locator('[data-complete]'));
      await plate.root.waitFor();
      assert.deepEqual(await findings(page), []);
      await (await plate.open('share')).getByRole('link', { name: /in the course/ }).waitFor();
      assert.deepEqual(await findings(page), []);
      await context.close();
    });
  }

  for (const [by, options] of [['click', {}], ['tap', phone]]) {
    test(`links are cut and healed by a ${by}, and the way back takes the run along`, async () => {
      const { page, context, frame, plate } = await open(leaders, options);
      const cuts = async () => Object.values((await plate.state()).links).filter((cut) => cut !== 'none').length;
      await plate.button('cut')[by]();
      await plate.root.locator('.sides .is-node').first()[by]();
      await plate.button('cut-sides')[by]();
      await until('a cut', cuts, (count) => count > 0);
      const state = await plate.state();
      const [lesson] = await Promise.all([context.waitForEvent('page'), frame.locator('.frame-from [data-back]')[by]()]);
      const there = new Plate(lesson, lesson.locator('#two-leaders[data-complete]'));
      assert.deepEqual(await there.state(), state);
      assert.ok(lesson.url().startsWith(site.at(pages.lesson)));
      await page.bringToFront();
      await plate.button('heal')[by]();
      await until('no cut', cuts, (count) => count === 0);
      await context.close();
    });
  }

  test('Escape first closes what is open; Page Up and Page Down always give the keys back, and move nothing', async () => {
    const { page, context, plate } = await open(leaders);
    const isBack = () => until('the page to have the keys', () => page.evaluate(focused), (name) => name === 'body');
    await plate.openMenu('[data-node="A"]', 'keys');
    await page.keyboard.press('Escape');
    await plate.root.locator('.menu').waitFor({ state: 'detached' });
    assert.equal(await page.evaluate(focused), 'iframe');
    await page.keyboard.press('Escape');
    await isBack();
    for (const [key, control] of [['PageDown', plate.button('speed')], ['PageUp', plate.root.locator('.row input[type="range"]')]]) {
      const value = await control.inputValue();
      await control.focus();
      await page.keyboard.press(key);
      await isBack();
      assert.equal(await control.inputValue(), value);
      await page.keyboard.press(key);
    }
    assert.deepEqual(await page.evaluate(() => window.keys), ['PageDown', 'PageUp']);
    await context.close();
  });

  test('a frame lives where storage throws, says why a run is damaged, and follows a new address', async () => {
    const { page, context, record } = await visit(browser, other.page(''));
    await context.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get() { throw new DOMException('denied', 'SecurityError'); } });
    });
    await page.goto(other.page(iframe(site.at(`${leaders}#lab=two-leaders&run=AgEF`))));
    const { frame, plate } = await framed(page);
    assert.match(await plate.root.locator('.link-note').textContent(), /could not be opened/);
    assert.equal(await page.evaluate(focused), 'body');
    await plate.step();
    const state = await plate.state();
    const back = frame.locator('.frame-from [data-back]');
    await back.focus();
    const [, code] = /run=([\w-]+)/.exec(await back.getAttribute('href'));
    await plate.step();
    await page.locator('iframe').evaluate((one, src) => { one.src = src; }, site.at(`${leaders}#run=${code}`));
    await plate.root.locator('.link-note').waitFor({ state: 'detached' });
    await plate.until('the new address’s moment', ({ us }) => us === state.us);
    assert.deepEqual(record.errors, []);
    await context.close();
  });

  test('in a sandbox that runs no module a frame is a picture with its link, and has no dead buttons', async () => {
    const { page, context } = await visit(browser, other.page(iframe(site.at(leaders), 'sandbox="allow-scripts"')));
    const inside = page.frameLocator('iframe');
    await inside.locator('.is-play').waitFor({ state: 'hidden' });
    assert.ok(await inside.locator('[data-node="A"]:visible').isVisible() && await inside.locator('[data-back]').isVisible());
    await context.close();
  });

  test('an earlier edition’s addresses play their golden runs on a site that has nothing else of it', async (t) => {
    const next = mkdtempSync(`${tmpdir()}/cutset-`);
    t.after(() => rmSync(next, { recursive: true }));
    mkdirSync(`${next}/embed/${Number(edition) + 1}`, { recursive: true });
    writeFileSync(`${next}/index.html`, '<!doctype html><title>The next edition</title>');
    await run('cargo', ['run', '--quiet', '--locked', '--package', 'release-zip', '--', '--keep', dist, next], { cwd: fromRoot('') });
    const later = await serve('/', next);
    t.after(later.close);

    const golden = Object.fromEntries(readFileSync(fromRoot('tests/wasm/edition.txt'), 'utf8').split('\n').map((line) => line.split(' ')));
    const protocolOf = (path) => /data-code="(\w+)"/.exec(readFileSync(`${dist}/${path}index.html`, 'utf8'))[1];
    const { page, context, record } = await visit(browser, later.at(leaders));
    for (const path of new Map(frames().map((one) => [protocolOf(one), one])).values()) {
      await page.goto(later.at(path));
      const plate = new Plate(page, page.locator('[data-complete]'));
      await plate.step();
      const { us } = await plate.state();
      const back = page.locator('.frame-from [data-back]');
      await back.focus();
      const link = await back.evaluate(({ href }) => href);
      // The address that a sheet would have made of it.
      await page.goto('about:blank');
      await page.goto(later.at(`${path}#${/run=.*/.exec(link)[0]}`));
      assert.equal((await plate.state()).us, us, path);
      await back.focus();
      const whole = await run(binary(), ['run', await back.evaluate(({ href }) => href), '--until', '100000s', '--json'], { maxBuffer: 1 << 30 });
      assert.equal(JSON.parse(whole.stdout).hash, golden[path.split('/').slice(2, 4).join('/')], path);
    }
    assert.deepEqual([record.errors, record.failed.filter((line) => !line.includes('ERR_ABORTED'))], [[], []]);
    await context.close();
  });

  for (const [name, start, skip] of [['Firefox', launchFirefox, false], ['WebKit', launchWebKit, missingWebKit]]) {
    test(`${name}: a frame lives and fits, and on another origin takes the keys by a click and gives them back`, { skip }, async (t) => {
      const window_ = await start({ width: 900, height: 800 });
      t.after(window_.close);
      const lives = () => until('the lab', () => window_.run(() => Boolean(document.querySelector('[data-complete]'))), Boolean, 60_000);
      await window_.open(site.at(`${leaders}?theme=dark`));
      await lives();
      assert.deepEqual([await window_.run(misfits), await window_.run(paper)], [[], PAPER.dark]);

      await window_.open(other.page(iframe(site.at(leaders))));
      await window_.click(300, 20);
      await until('the frame to have the keys', () => window_.run(focused), (one) => one === 'iframe');
      await window_.key('Escape');
      await until('the page to have the keys', () => window_.run(focused), (one) => one === 'body');
      await window_.key('Enter');
      assert.deepEqual(await window_.run(() => window.keys), ['Enter']);
    });
  }
});
