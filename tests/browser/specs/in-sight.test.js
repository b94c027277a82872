// The answer to a press is in sight, on a phone and on a laptop: menus, docked labs, "Why?", and curved strokes.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, phone, until, visit } from '../lib/browser.js';
import { mount, newestLeader } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';
import { pages, serve } from '../lib/site.js';
import { spots, trace } from '../lib/strokes.js';

const laptop = { viewport: { width: 1366, height: 768 } };

let site, browser;
before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
after(async () => { await browser?.close(); await site?.close(); });

async function open(t, options, path, lab) {
  const { page, context } = await visit(browser, site.at(path), { ...options, reducedMotion: 'reduce' });
  t.after(() => context.close());
  await readOn(page);
  return mount(page, lab);
}

/** In the page: whether each element is in the window from top to bottom, with nothing over it. */
const areSeen = (all) => all.map((one) => {
  const { left, top, width, bottom } = one.getBoundingClientRect();
  return [top + 3, bottom - 3].every((y) => one.contains(document.elementFromPoint(left + width / 2, y)));
});
const seen = (locator) => until(`${locator} to be in sight`, () => locator.evaluateAll(areSeen), (all) => all.length > 0 && all.every(Boolean), 5_000);
const showsResult = (plate) => seen(plate.root.locator('.stage > .stage-stack, .now, .play'));
const pictureHeight = async (plate) => (await plate.root.locator('.stage-stack').boundingBox()).height;
const scrollTo = (locator, y) => locator.evaluate((one, top) => scrollBy(0, one.getBoundingClientRect().top - top), y);
const gap = (a, b) => Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);

for (const [by, options, press] of [['touch', phone, 'tap'], ['mouse', laptop, 'click']]) {
  test(`a machine's menu opens at it and closes again, and a loop isolates the leader, by ${by}`, async (t) => {
    const plate = await open(t, options, pages.home, 'home');
    await plate.press('first-cut');
    const menu = plate.root.locator('.chosen');
    for (const [name, close] of Object.entries({
      A: async () => {
        const opened = Date.now();
        await until('a second tap not to be a double tap', Date.now, (now) => now > opened + 500);
        await plate.node('A')[press]();
      },
      E: () => plate.keys('Escape'),
      C: () => plate.button('dismiss')[press](),
      B: () => plate.button('crash')[press](),
    })) {
      await plate.node(name)[press]();
      await until(`the menu at ${name}`, async () => gap(await menu.boundingBox(), await plate.node(name).boundingBox()), (px) => px >= 0 && px < 12);
      await seen(menu.getByRole('button').or(plate.now()));
      await close();
      await menu.waitFor({ state: 'detached' });
      assert.equal(await plate.page.evaluate(() => document.activeElement.dataset.node), name);
    }
    await plate.press('heal');
    const leader = newestLeader(await plate.state());
    const { x, y } = (await spots(plate))[leader];
    await trace(plate.page, by, Array.from({ length: 22 }, (_, nth) => ({ x: x + 36 * Math.sin(nth * 0.3), y: y + 36 * Math.cos(nth * 0.3) })));
    await plate.until('the cut', ({ links }) => Object.entries(links).every(([ends, cut]) => ends.includes(leader) === (cut === 'both')));
  });
}

test('on a phone, "Why?", the dock and full screen leave the picture its size', async (t) => {
  const plate = await open(t, phone, pages.lesson, 'two-leaders');
  await plate.jumpTo(4_500);
  await scrollTo(plate.now(), 600);
  await plate.button('ask-why').tap();
  await seen(plate.root.locator('.why-note'));
  assert.ok(await pictureHeight(plate) >= 300);
  await plate.node('B').tap();
  const control = plate.page.locator('.text').getByRole('button', { name: 'leave D with two followers' });
  await scrollTo(control, 200);
  await control.tap();
  await showsResult(plate);
  await seen(control.or(plate.root.locator('.plate-title, .undock')));
  assert.equal(await plate.root.locator('.chosen').count(), 0);
  assert.ok(await pictureHeight(plate) >= 220);
  await until('its full scale', () => plate.root.locator('.stage-svg').evaluate((svg) => svg.getScreenCTM().a), (scale) => scale > 0.995);
  await plate.root.locator('.undock').tap();
  await plate.button('full-screen').tap();
  await plate.page.waitForFunction(() => document.fullscreenElement && document.querySelector('link[href*="filling"]')?.sheet);
  await showsResult(plate);
  assert.ok(await pictureHeight(plate) >= 300);
});

test('on a phone, "See it in the lab" shows the lab', async (t) => {
  const plate = await open(t, phone, 'operating-it/finding-the-bug/', 'green-suite');
  await scrollTo(plate.root.locator('.to-attack'), 200);
  await plate.root.locator('.to-attack').tap();
  await plate.root.getByRole('button', { name: 'See it in the lab' }).tap();
  await showsResult(plate);
});

test('on a phone, the playground shows the network, Crash and Play together', async (t) => {
  const plate = await open(t, phone, 'playground/', 'playground');
  await plate.page.evaluate(() => scroll(0, 0));
  await showsResult(plate);
  await plate.node('A').tap();
  await seen(plate.root.locator('[data-do="crash"], .play'));
  await plate.button('crash').tap();
  await showsResult(plate);
});

test('a lab that is called from afar takes the place of the one beside the text', async (t) => {
  const plate = await open(t, laptop, 'scaling/queues-balancers-and-the-tail/', 'one-slow-call');
  const control = plate.page.getByRole('button', { name: 'hedge its calls after 50 ms' });
  await control.click();
  await seen(control.or(plate.root.locator('.plate-title, .undock, .play')));
  assert.equal((await plate.page.locator('.is-play').evaluateAll(areSeen)).filter(Boolean).length, 1);
});

test('on a phone, a sheet shows all its tabs and what was asked for, and gives way to another lab', async (t) => {
  const plate = await open(t, phone, 'agreement/locks-leases-and-fencing/', 'the-sleeper');
  await plate.node('A').tap();
  await plate.button('inspect').tap();
  await seen(plate.root.locator('.inspector tr').first().or(plate.root.locator('.tab')));
  const control = plate.page.getByRole('button', { name: 'a little earlier' });
  await scrollTo(control, 120);
  await control.tap();
  await plate.root.locator('.closer').waitFor({ state: 'hidden' });
});

test('on a phone, "The whole story" shows the causes', async (t) => {
  const plate = await open(t, phone, pages.lesson, 'two-leaders');
  await plate.jumpTo(4_500);
  await plate.button('ask-why').tap();
  await plate.button('whole-story').tap();
  await seen(plate.root.locator('.inspector .why > h3, .inspector .why > ol > :first-child'));
});

test('charts without data say so', async (t) => {
  const plate = await open(t, phone, 'scaling/queues-balancers-and-the-tail/', 'one-slow-call');
  await plate.root.locator('.to-closer').tap();
  await seen(plate.root.getByText('Nothing has been measured yet'));
});

test('on a phone, full screen shows the controls, and an attack its verdict and its fix', async (t) => {
  const plate = await open(t, phone, 'consistency/partition/', 'oversold');
  await plate.button('full-screen').tap();
  await plate.page.waitForFunction(() => document.fullscreenElement);
  await seen(plate.root.locator('.plate-title, .row button'));
  await plate.root.locator('.to-attack').tap();
  await plate.root.locator('.attack-found').waitFor();
  await seen(plate.root.locator('.attack-verdict, .attack-found, .attack-fix, .attack-see'));
});

test('both menus reconnect a machine that is cut off, and only that one', async (t) => {
  const plate = await open(t, phone, pages.home, 'home');
  for (const name of ['first-cut', 'heal']) await plate.press(name);
  for (const [name, command] of [['A', 'isolate'], ['B', 'isolate'], ['A', 'reconnect'], ['B', 'menu']]) {
    await plate.node(name).tap();
    await plate.button(command).tap();
  }
  await plate.until('B alone', ({ links }) => Object.entries(links).every(([ends, cut]) => ends.includes('B') === (cut === 'both')));
  await plate.root.locator('.menu').getByRole('button', { name: 'Reconnect' }).tap();
  await plate.until('no cut', ({ links }) => Object.values(links).every((cut) => cut === 'none'));
});

test("the playground's hints are drawn for the live map", async (t) => {
  const plate = await open(t, laptop, 'playground/', 'playground');
  const sizes = () => plate.root.locator('.stage-svg:visible, [data-hints] svg').evaluateAll((all) => all.map((svg) => svg.getAttribute('viewBox')));
  await until('one size', sizes, (all) => all.length > 1 && new Set(all).size === 1);
});
