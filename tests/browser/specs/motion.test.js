// While a lab plays, the browser moves its sprites by itself: true to the clock, and without touching the picture.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit, wide } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { sleep } from '../lib/room.js';
import { pages, serve } from '../lib/site.js';

/** In this lab nothing happens until a timer fires at 159 ms. Its vote requests are then on their way for a while. */
const ELECTION = { path: pages.lesson, id: 'first-election' };
const [QUIET_MS, IN_FLIGHT_MS] = [20, 160];
/** The least time between two changes of the clock's digits. */
const DIGITS_PAUSE_MS = 200;

/**
 * In the page: the places of the marks that move, in one frame of a playing lab, and then with the lab paused there.
 * A bar or an arrow counts by its tip, because as a sprite the rest of it is behind a window.
 */
async function placesWhilePlayingAndPaused(root) {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const boxes = (selector) =>
    [...root.querySelectorAll(selector)].map((mark) => mark.getBoundingClientRect()).filter(({ width }) => width > 0);
  const places = () => ({
    playhead: boxes('[data-now], .cursor-tag .flag-hit').map(({ left }) => left),
    bars: boxes('.timer-bar').map(({ right }) => right),
    messages: boxes('.stage-stack .msgs .hit').flatMap(({ left, top, width, height }) => [
      left + width / 2,
      top + height / 2,
    ]),
    arrow: boxes('.stage-stack path.solid.t1')
      .slice(-1)
      .map(({ bottom }) => bottom),
  });
  // This has the lab take a step in the next frame, so that its clock is the animations' own.
  document.dispatchEvent(new Event('visibilitychange'));
  await nextFrame();
  const playing = places();
  const hasSprites = root.querySelector('.stage-stack .sprite') !== null;
  root.querySelector('[data-do="play"]').click();
  await nextFrame();
  return { playing, hasSprites, paused: places() };
}

describe('a playing lab', () => {
  let site, browser;
  before(async () => {
    // Dense pixels decide what Chromium can composite, and an emulated density doesn't count.
    [site, browser] = await Promise.all([serve(), launch(['--force-device-scale-factor=2'])]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  async function playFrom(t, { path, id }, ms, options = {}) {
    const { page, context, record } = await visit(browser, site.at(path), { deviceScaleFactor: 2, ...options });
    t.after(async () => {
      await context.close();
      assert.deepEqual([record.errors, record.breaches], [[], []]);
    });
    const plate = await mount(page, id);
    await plate.jumpTo(ms);
    await plate.speed(100);
    await plate.press('play');
    await plate.until('time to pass', ({ us }) => us > ms * 1_000);
    return { page, plate };
  }

  async function assertTrueToClock(plate, kinds) {
    const { playing, hasSprites, paused } = await plate.root.evaluate(placesWhilePlayingAndPaused);
    assert.ok(hasSprites);
    for (const kind of kinds) {
      const [moving, still] = [playing[kind], paused[kind]].map((all) => all.toSorted((a, b) => a - b));
      const isAlike = moving.length === still.length && moving.every((px, nth) => Math.abs(px - still[nth]) < 2);
      assert.ok(still.length > 0 && isAlike, `${kind}: ${moving} while playing, ${still} when paused`);
    }
  }

  test('leaves its picture alone between events, and changes its digits at a pace for reading', async (t) => {
    const { page, plate } = await playFrom(t, ELECTION, QUIET_MS);
    await plate.root.evaluate((root) => {
      window.changes = [];
      const everything = { subtree: true, childList: true, attributes: true, characterData: true };
      const note = (all) => window.changes.push(...all.map((it) => it.attributeName ?? it.type));
      new MutationObserver(note).observe(root.querySelector('.stage-svg'), everything);
    });
    const clock = async () => Number(await plate.root.locator('[data-clock]').getAttribute('data-us'));
    const [begun, from] = [performance.now(), await clock()];
    await browser.startTracing(page, { categories: ['devtools.timeline', 'blink.animations'] });
    await until('two seconds of playing', clock, (us) => us > from + 20_000);
    const { traceEvents } = JSON.parse(await browser.stopTracing());
    const digitChangesMax = (performance.now() - begun) / DIGITS_PAUSE_MS + 1;

    // Its accessible name has the time in it.
    assert.deepEqual(await page.evaluate(() => window.changes.filter((name) => name !== 'aria-label')), []);
    const layouts = traceEvents.filter(({ name }) => name === 'Layout').length;
    assert.ok(
      layouts > 0 && layouts <= digitChangesMax,
      `${layouts} layouts, for ${digitChangesMax} changes of digits`,
    );
  });

  test('has the compositor play all of its animations', async (t) => {
    const { page, plate } = await playFrom(t, ELECTION, IN_FLIGHT_MS);
    await plate.press('play');
    await browser.startTracing(page, { categories: ['blink.animations'] });
    await plate.playBriefly();
    const animations = JSON.parse(await browser.stopTracing()).traceEvents.filter(({ name }) => name === 'Animation');
    assert.ok(animations.length > 10);
    // This reason means that an animation shows nothing, like half an arc behind its window.
    const NO_VISIBLE_CHANGE = 1 << 17;
    const reasons = animations.map(({ args }) => (args?.data?.compositeFailed ?? 0) & ~NO_VISIBLE_CHANGE);
    assert.deepEqual(reasons.filter(Boolean), []);
  });

  for (const [place, options] of [
    ['on a desk', { viewport: wide }],
    ['on a phone', phone],
  ]) {
    test(`has its marks where a paused one has them, ${place}`, async (t) => {
      const { page, plate } = await playFrom(t, ELECTION, IN_FLIGHT_MS, options);
      const { scrollWidth, clientWidth } = await page.evaluate(() => {
        const { scrollWidth, clientWidth } = document.documentElement;
        return { scrollWidth, clientWidth };
      });
      assert.equal(scrollWidth, clientWidth);
      await assertTrueToClock(plate, ['playhead', 'bars']);
      await plate.jumpTo(IN_FLIGHT_MS);
      await plate.root.evaluate((root) => root.querySelector('[data-do="play"]').click());
      await assertTrueToClock(plate, ['messages']);
      assert.deepEqual(
        await page.evaluate(() => document.getAnimations().map(({ effect }) => effect.target.className)),
        [],
      );
      assert.equal(await plate.root.locator('.sprites').count(), 0);
    });
  }

  test('stays true to the clock after a change of speed, a seek, a hidden tab and a resize', async (t) => {
    const { page, plate } = await playFrom(t, ELECTION, QUIET_MS);
    const playOn = async () => {
      const { us } = await plate.state();
      await plate.until('time to pass', (state) => state.us > us + 2_000);
    };
    const disturbances = {
      speed: async () => {
        await plate.speed(20);
        await playOn();
        await plate.speed(100);
      },
      seek: async () => {
        await plate.jumpTo(QUIET_MS);
        await plate.root.evaluate((root) => root.querySelector('[data-do="play"]:not(.is-on)')?.click());
      },
      hidden: async () => {
        await sleep(page, true);
        await page.evaluate(async () => {
          for (let frames = 0; frames < 30; frames += 1) await new Promise(requestAnimationFrame);
        });
        await sleep(page, false);
      },
      resize: () => page.setViewportSize({ width: 1100, height: 700 }),
    };
    for (const disturb of Object.values(disturbances)) {
      await disturb();
      await playOn();
      await assertTrueToClock(plate, ['playhead', 'bars']);
      await plate.jumpTo(QUIET_MS);
      await plate.press('play');
    }
  });

  test('lets the arrows of a trace grow', async (t) => {
    const { plate } = await playFrom(t, { path: 'what-breaks/slow-dead-or-lost/', id: 'twice' }, 105);
    await assertTrueToClock(plate, ['arrow']);
  });

  for (const [by, options] of [
    ['mouse', {}],
    ['touch', phone],
  ]) {
    test(`stops at a message that is pressed by ${by}`, async (t) => {
      const { page, plate } = await playFrom(t, ELECTION, IN_FLIGHT_MS, options);
      await plate.root.locator('.stage-stack').scrollIntoViewIfNeeded();
      // The message waits for the press, however long the test takes to aim.
      await sleep(page, true);
      await plate.state();
      const { x, y, width, height } = await plate.root.locator('.sprite [data-message] > .hit').last().boundingBox();
      await (by === 'touch'
        ? page.touchscreen.tap(x + width / 2, y + height / 2)
        : page.mouse.click(x + width / 2, y + height / 2));
      await plate.root.locator('.stage-svg [data-message] > .select').waitFor({ state: 'attached' });
      assert.equal(await plate.button('play').getAttribute('aria-label'), 'Play');
    });
  }

  test('has no sprites with reduced motion', async (t) => {
    const { page, plate } = await playFrom(t, ELECTION, QUIET_MS, { reducedMotion: 'reduce' });
    await plate.root.locator('.stage-svg .msgs [data-message]').first().waitFor({ state: 'attached' });
    assert.equal(await plate.root.locator('.sprites').count(), 0);
    assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  });

  test('is paused for printing, with all of its marks', async (t) => {
    const { page, plate } = await playFrom(t, ELECTION, QUIET_MS);
    const timers = await plate.root.evaluate((root) => {
      dispatchEvent(new Event('beforeprint'));
      return root.querySelectorAll('.stage-svg .timer').length;
    });
    await page.evaluate(() => dispatchEvent(new Event('afterprint')));
    assert.equal(timers, 5);
  });
});
