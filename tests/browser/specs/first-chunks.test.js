// A lab moves with its first chunks alone: the main module, its protocol and its scene.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { bringToLife, mount } from '../lib/plate.js';
import { dist, lessons, releaseOnly, serve } from '../lib/site.js';
import { spots, stroke } from '../lib/strokes.js';

const firstLesson = 'what-breaks/the-computer-you-didnt-know-existed/';
/** The files that come after the first lab is mounted. */
const laterFiles = /\/part-(controls|later|common|drawings|\w+_queries)-/;

const hasScenes = (lesson) => readFileSync(`${dist}/${lesson}index.html`, 'utf8').includes(' has-scene');

/** In the page: the words of a lab's picture and of the figures under it. Labels may swap places. */
const wordsOf = (lab) =>
  [...lab.querySelectorAll('.stage-svg text, [data-part="figures"]')].map(({ textContent }) => textContent).sort();

describe('before the rest of its code has come', releaseOnly, () => {
  let site, browser;
  before(async () => {
    [site, browser] = await Promise.all([serve(), launch()]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  /** Opens a page, and holds back some files until `release` is called. */
  async function openWithout(t, path, files) {
    const { page, context, record } = await visit(browser, 'about:blank');
    t.after(() => context.close());
    let release;
    const held = new Promise((done) => {
      release = done;
    });
    await page.route(files, (route) => held.then(() => route.continue()));
    await page.goto(site.at(path));
    return { page, record, release };
  }

  for (const lesson of lessons().filter(hasScenes)) {
    test(`each scene of ${lesson} is drawn in full`, async (t) => {
      const { page, record, release } = await openWithout(t, lesson, laterFiles);
      // A challenge's picture may count only the period of its goals, and those come later.
      const scenes = page.locator('figure.plate[data-lab]:has(.has-scene):not(:has(.trial))');
      const early = [];
      for (const id of await scenes.evaluateAll((all) => all.map(({ dataset }) => dataset.plate))) {
        const plate = await bringToLife(page, id);
        await plate.playBriefly();
        const endMs = Number(await plate.playhead().getAttribute('aria-valuemax'));
        await plate.root.evaluate(
          (lab, us) => lab.dispatchEvent(new CustomEvent('seek', { detail: us })),
          Math.min(endMs / 2, 10_000) * 1_000,
        );
        early.push([id, await plate.root.evaluate(wordsOf)]);
      }
      assert.equal(await page.locator('[data-complete]').count(), 0);
      release();
      for (const [id, words] of early)
        assert.deepEqual(words, await (await mount(page, id)).root.evaluate(wordsOf), id);
      assert.deepEqual(record.errors, []);
    });
  }

  test('Play waits for the scene, and only for its own', async (t) => {
    const { page, record, release } = await openWithout(t, firstLesson, /\/part-scene_pool-/);
    const lab = page.locator('#one-server');
    await lab.evaluate((figure) => figure.setAttribute('data-awake', ''));
    const clock = async () => Number(await lab.locator('[data-clock]').getAttribute('data-us'));
    const posterUs = await clock();
    await lab.locator('[data-do="play"]').click();
    await lab.locator('[data-part="now"]').getByText('on its way').waitFor();
    const parts = record.requests.map((url) => /\/part-(\w+)-/.exec(url)?.[1]).filter(Boolean);
    assert.deepEqual(parts.sort(), ['app', 'scene_pool', 'scenes', 'simulator']);
    release();
    await until('playback', clock, (us) => us > posterUs);
  });

  test('a press on a machine opens its menu once that has come', async (t) => {
    const { page, release } = await openWithout(t, firstLesson, laterFiles);
    const plate = await bringToLife(page, 'one-server');
    await plate.root.locator('[data-node]').first().click();
    release();
    await plate.root.locator('.chosen button').first().waitFor();
  });

  test('a stroke cuts as soon as the lab moves, and its description follows', async (t) => {
    const { page, release } = await openWithout(t, 'agreement/electing-a-leader/', laterFiles);
    const plate = await bringToLife(page, 'two-leaders');
    const { A, B, C } = await spots(plate);
    const y = (B.y + C.y) / 2;
    await stroke(page, 'mouse', { x: B.x - 30, y }, { x: A.x + 160, y });
    await plate.until('a cut', ({ links }) => links['A-E'] === 'both');
    const sentence = plate.root.locator('[data-part="now"]');
    await sentence.getByText('Your change is in effect').waitFor();
    release();
    await sentence.getByText(/^You /).waitFor();
  });

  test('a lab is complete without the protocols of later ones', async (t) => {
    const { page, release } = await openWithout(t, 'operating-it/standing-still-safely/', /\/part-(backup|fleet)/);
    await mount(page, 'the-checker');
    release();
    await mount(page, 'your-year');
  });

  test('a slider in the text keeps its value', async (t) => {
    const { page, release } = await openWithout(t, 'agreement/electing-a-leader/', laterFiles);
    const slider = page.locator('.control[data-evidence] input[type="range"]').first();
    const lab = await slider.evaluate((input) => input.closest('.control').dataset.evidence);
    await bringToLife(page, lab);
    const value = (await slider.inputValue()) === '0' ? '1' : '0';
    await slider.evaluate((input, wanted) => {
      input.value = wanted;
      input.dispatchEvent(new Event('input', { bubbles: true }));
    }, value);
    release();
    await mount(page, lab);
    assert.equal(await slider.inputValue(), value);
  });

  const needed = ['app-opt', 'part-simulator', 'part-app', 'part-scenes', 'part-scene_pool'];
  for (const file of [
    ...needed,
    'part-controls',
    'part-later',
    'part-common',
    'part-scene_network',
    'part-app_queries',
  ]) {
    test(`a lab says that ${file} is blocked, and recovers`, async (t) => {
      const { page, context } = await visit(browser, 'about:blank');
      t.after(() => context.close());
      let isBlocked = true;
      await page.route(`**/${file}-*.wasm`, (route) => (isBlocked ? route.abort() : route.continue()));
      await page.goto(site.at(firstLesson));
      const lab = page.locator('#one-server');
      await lab.evaluate((figure) => figure.setAttribute('data-awake', ''));
      await lab.scrollIntoViewIfNeeded();
      const message = /could not be (started|fetched)/;
      await lab.locator('.plate-note, [data-part="now"]').filter({ hasText: message }).waitFor();
      isBlocked = false;
      await (
        needed.includes(file) ? lab.getByRole('button', { name: 'Try again' }) : lab.locator('.to-closer')
      ).click();
      await (await mount(page, 'one-server')).shut();
      await (await mount(page, 'one-server')).playBriefly();
      assert.equal(await lab.locator('.plate-note').count(), 0);
    });
  }
});
