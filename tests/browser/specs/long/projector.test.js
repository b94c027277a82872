// How a lab comes to fill a projector's screen and leaves it, and what its presenter can do meanwhile.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, phone, until, visit } from '../../lib/browser.js';
import { Plate, mount } from '../../lib/plate.js';
import { faults, fill, filling, fills, fitted, project, screens } from '../../lib/projector.js';
import { pages, serve } from '../../lib/site.js';
import { fits, pressable, themes } from '../../lib/sizes.js';

let site;
let browser;
before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
after(async () => { await browser?.close(); await site?.close(); });

const [{ viewport, least }] = screens;
const HISTORIES = 'consistency/what-consistent-means/';

/** A test on a lesson in projector mode. */
const onProjector = (name, check, { path = pages.lesson, ...options } = {}) => test(name, async () => {
  const { page, context, record } = await project(browser, site.at(path), { viewport, ...options });
  await check(page);
  assert.deepEqual([...record.errors, ...record.breaches], []);
  await context.close();
});
const tell = (page, name, detail) => page.evaluate(([type, value]) => document.dispatchEvent(new CustomEvent(type, { detail: value })), [name, detail]);
const filled = async (page, id = 'two-leaders') => new Plate(page, await fill(page, id));
const button = (plate, name) => plate.root.getByRole('button', { name, exact: true });
const whole = (page) => page.evaluate(() => document.fullscreenElement?.localName ?? null);
const addAside = async (root) => {
  await root.evaluate((plate) => plate.append(Object.assign(document.createElement('div'), { className: 'plate-aside' })));
  await fitted(root);
};

test('events that come before the script are heard in their order, and only on a projector', async () => {
  const { page, context } = await visit(browser, site.at(pages.lesson), { viewport });
  let letThrough;
  const held = new Promise((done) => { letThrough = done; });
  await page.route('**/projector-*/**', async (route) => { await held; await route.continue(); });
  await tell(page, 'projector', true);
  await tell(page, 'projector', true);
  await page.locator('#two-leaders').dispatchEvent('fill');
  await tell(page, 'unfill');
  await page.locator('#all-alike').dispatchEvent('fill');
  assert.equal(await filling(page), null);
  letThrough();
  await fills(page, 'all-alike');
  await tell(page, 'projector', false);
  await fills(page, null);
  await page.locator('#two-leaders').dispatchEvent('fill');
  await fitted(page.locator('#two-leaders'));
  assert.equal(await filling(page), null);
  await context.close();
});

onProjector('one lab takes the place of another, and the text behind them does not move', async (page) => {
  const plate = await mount(page, 'first-election');
  await page.locator('link[href$="drawings.css"]').waitFor({ state: 'attached' });
  await page.waitForLoadState('networkidle');
  const text = () => page.evaluate(() => [scrollY, ...[...document.querySelectorAll('main h2')].map((one) => one.getBoundingClientRect().top)]);
  const before = await text();
  await filled(page, 'first-election');
  assert.deepEqual(await text(), before);
  await page.mouse.wheel(0, 500);
  await filled(page, 'all-alike');
  assert.equal(await page.locator('.is-filling').count(), 1);
  assert.equal(await plate.root.locator('.clock, [data-unfill]').count(), 0);
  await tell(page, 'unfill');
  await fills(page, null);
  assert.deepEqual(await text(), before);
});

onProjector('a link in the text shows its moment on the whole screen, and the button leads back to that link', async (page) => {
  const plate = await mount(page, 'two-leaders');
  await page.getByRole('button', { name: 'Show the answer' }).first().click();
  // The answer plays up to the moment of the first link.
  const link = page.locator('.text [data-evidence="two-leaders"] [data-at-us]:visible').last();
  const moment = Number(await link.getAttribute('data-at-us'));
  assert.ok((await plate.state()).us < moment);
  await link.focus();
  await page.keyboard.press('Enter');
  await fills(page, 'two-leaders');
  await plate.until('its moment', ({ us }) => us === moment);
  await button(plate, 'Back to text').click();
  await fills(page, null);
  assert.ok(await link.evaluate((one) => one === document.activeElement));
});

onProjector('an address with a lab fills the screen, also after a reload, and one with a section leads out', async (page) => {
  await page.evaluate(() => { location.hash = 'lab=all-alike&ms=500'; });
  await fills(page, 'all-alike');
  await page.reload();
  await fills(page, 'all-alike');
  await page.evaluate(() => { location.hash = document.querySelector('main h2[id]').id; });
  await fills(page, null);
});

test('J turns the projector on and has its lab fill the screen; J again undoes both', async () => {
  const { page, context } = await visit(browser, site.at(pages.lesson), { viewport });
  const plate = await mount(page, 'two-leaders');
  await plate.keys('j');
  await fills(page, 'two-leaders');
  await plate.keys('j');
  await fills(page, null);
  assert.equal(await page.locator('html.is-projector').count(), 0);
  await context.close();
});

onProjector('the browser’s full screen looks the same, and is left when the presenter moves on', async (page) => {
  const plate = await mount(page, 'two-leaders');
  for (const moveOn of [() => tell(page, 'unfill'), () => page.locator('#all-alike').dispatchEvent('fill')]) {
    await plate.press('full-screen');
    await fills(page, 'two-leaders');
    await fitted(plate.root);
    assert.equal(await whole(page), 'figure');
    assert.deepEqual(await plate.root.evaluate(faults, least), []);
    await moveOn();
    await until('the window', () => whole(page), (element) => element === null);
    assert.notEqual(await filling(page), 'two-leaders');
  }
  await fitted(plate.root);
  assert.equal(await filling(page), 'all-alike');
});

onProjector('a page that is in full screen as a whole stays so', async (page) => {
  const plate = await mount(page, 'two-leaders');
  await page.evaluate(() => document.documentElement.requestFullscreen());
  await plate.press('full-screen');
  await fills(page, 'two-leaders');
  await tell(page, 'unfill');
  await fills(page, null);
  assert.equal(await whole(page), 'html');
});

test('at a desk the full screen enlarges the labels, and keeps the controls at hand', async () => {
  const { page, context } = await visit(browser, site.at(pages.lesson), { viewport: screens[1].viewport });
  const plate = await mount(page, 'two-leaders');
  await plate.press('full-screen');
  await fills(page, 'two-leaders');
  await until('readable labels', () => plate.root.evaluate(faults, 22), (found) => found.length === 0);
  assert.ok(await plate.root.locator('.row').isVisible());
  await button(plate, 'Back to text').click();
  await until('the window', () => whole(page), (element) => element === null);
  await fills(page, null);
  await context.close();
});

onProjector('by mouse: a cut by a drag, a crash from the menu, a place on the timeline, and the details', async (page) => {
  const plate = await filled(page);
  const middle = async (name) => { const { x, y, width, height } = await plate.node(name).boundingBox(); return { x: x + width / 2, y: y + height / 2 }; };
  const [b, c] = [await middle('B'), await middle('C')];
  await page.mouse.move(b.x - 90, (b.y + c.y) / 2);
  await page.mouse.down();
  await page.mouse.move(c.x + 200, (b.y + c.y) / 2, { steps: 8 });
  await page.mouse.up();
  const { links } = await plate.until('a cut', (state) => state.links['B-C'] === 'both');
  assert.deepEqual([links['A-B'], links['A-E'], links['C-D']], ['none', 'both', 'none']);

  await plate.node('C').click({ button: 'right' });
  const menu = await plate.root.locator('.menu').boundingBox();
  assert.ok(menu.y >= 0 && menu.y + menu.height <= viewport.height && menu.x > c.x, JSON.stringify(menu));
  assert.equal(await plate.root.locator('.menu-title:visible').textContent(), 'Node C');
  await plate.root.locator('.menu [data-act="crash"]').click();
  await plate.until('a crash', ({ nodes }) => nodes.C.role === 'down');

  await button(plate, 'Controls').click();
  const tick = await plate.root.locator('.line .ruler text', { hasText: /^4000$/ }).boundingBox();
  await page.mouse.click(tick.x + tick.width / 2, tick.y - 20);
  await plate.until('the moment under the pointer', ({ us }) => Math.abs(us - 4_000_000) < 50_000);
  await plate.open('logs');
  await fitted(plate.root);
  const [sheet, stage] = [await plate.closer().boundingBox(), await plate.root.locator('.stage').boundingBox()];
  assert.ok(sheet.x + sheet.width <= stage.x, 'the details stand beside the drawing');
  await plate.shut();
  await plate.press('play');
  await plate.root.locator('.row').waitFor({ state: 'hidden' });
});

onProjector('by keys: the lab’s keys work, Tab stays in it, and Escape closes one thing at a time', async (page) => {
  const plate = await filled(page);
  await plate.keys('x', '1', '2', 'Enter');
  await plate.until('a cut', ({ links }) => links['B-C'] === 'both');
  await plate.keys('h', '3', 'k');
  await plate.until('a heal and a crash', ({ links, nodes }) => links['B-C'] === 'none' && nodes.C.role === 'down');
  for (let stops = 0; stops < 12; stops += 1) {
    await page.keyboard.press('Tab');
    assert.ok(await plate.root.evaluate((root) => root.contains(document.activeElement) || document.activeElement === document.body));
  }
  await button(plate, 'Controls').press('Enter');
  await plate.keys('a');
  for (const open of ['.closer', '.chosen', '.row']) {
    if (open === '.chosen') await plate.keys('3');
    await plate.root.locator(open).waitFor();
    await plate.keys('Escape');
    await plate.root.locator(open).waitFor({ state: 'hidden' });
    assert.equal(await filling(page), 'two-leaders');
  }
  await plate.keys('Escape');
  await fills(page, null);
});

onProjector('a challenge’s solution plays on the whole screen, up to its verdict', async (page) => {
  const plate = await mount(page, 'hold-two-leaders');
  await page.locator('[data-challenge="hold-two-leaders"] [data-do="solution"]').click();
  await fills(page, 'hold-two-leaders');
  await plate.root.locator('.trial', { hasText: 'Every goal is reached' }).waitFor({ timeout: 60_000 });
  await fitted(plate.root);
  assert.deepEqual(await plate.root.evaluate(faults, least), []);
});

onProjector('a history fills the screen by its button, and a bar follows the pointer', async (page) => {
  const root = page.locator('#while-it-writes');
  await root.getByRole('button', { name: 'Enlarge' }).click();
  await fills(page, 'while-it-writes');
  await root.and(page.locator('[data-mounted]')).waitFor();
  await fitted(root);
  const bar = () => root.locator('.hop-box:visible').last().boundingBox();
  const { x, y, width, height } = await bar();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 200, y + height / 2, { steps: 5 });
  await page.mouse.up();
  await until('the bar to follow', bar, (moved) => Math.abs(moved.x - x - 200) < 15);
}, { path: HISTORIES });

onProjector('the copy that replaces a lab which has stopped fills the screen, and has a way back', async (page) => {
  const plate = await filled(page);
  await plate.root.evaluate((root) => root.replaceWith(root.cloneNode(true)));
  await fitted(plate.root);
  assert.equal(await filling(page), 'two-leaders');
  await button(plate, 'Back to text').click();
  await fills(page, null);
  assert.ok(await page.locator('.bar').isVisible());
});

onProjector('the playground fills the screen, and Escape closes a word’s list first', async (page) => {
  const plate = await filled(page, await page.locator('.plate.playground').getAttribute('id'));
  assert.deepEqual(await plate.root.evaluate(faults, least), []);
  await plate.root.locator('[data-word="protocol"]').click();
  await plate.root.locator('.says-list').waitFor();
  await page.keyboard.press('Escape');
  await plate.root.locator('.says-list').waitFor({ state: 'hidden' });
  assert.notEqual(await filling(page), null);
  await plate.root.locator('[data-word="protocol"]').click();
  await plate.root.locator('[data-protocol="backup"]').click();
  await plate.node('M').waitFor();
  await plate.root.locator('.clock', { hasText: /\d/ }).waitFor();
}, { path: 'playground/', reducedMotion: 'reduce' });

onProjector('a question takes the right third, and the corner beside the title is free', async (page) => {
  const { root } = await filled(page);
  const right = async (part) => { const { x, width } = await root.locator(part).boundingBox(); return x + width; };
  assert.ok(await right('.plate-acts') <= viewport.width * 0.78 + 1);
  await addAside(root);
  const aside = await root.locator('.plate-aside').boundingBox();
  assert.deepEqual([aside.x, aside.y, aside.width, aside.height].map(Math.round), [845, 0, 435, 720]);
  assert.ok(await right('.stage') <= aside.x);
  assert.deepEqual(await root.evaluate(faults, 19), []);
  await root.locator('.plate-aside').evaluate((one) => one.remove());
  await until('the whole width', () => right('.stage'), (edge) => edge > 1_200);
});

onProjector('on a phone it fits and can be touched, with a question below it', async (page) => {
  const plate = await filled(page);
  await button(plate, 'Controls').tap();
  await fitted(plate.root);
  await fits(plate.root);
  await pressable(plate.root.locator('.plate-head'), true);
  await button(plate, 'Controls').tap();
  await addAside(plate.root);
  const [play, aside] = [await plate.button('play').boundingBox(), await plate.root.locator('.plate-aside').boundingBox()];
  assert.ok(play.y + play.height <= aside.y && aside.width === phone.viewport.width);
  await button(plate, 'Back to text').tap();
  await fills(page, null);
}, phone);

for (const colorScheme of themes) {
  for (const [path, id] of [[pages.lesson, 'hold-two-leaders'], ['agreement/the-replicated-log/', 'on-a-majority'], [HISTORIES, 'four-operations']]) {
    onProjector(`axe finds nothing in ${id}, ${colorScheme}, with its controls folded and unfolded`, async (page) => {
      const plate = await filled(page, id);
      assert.deepEqual(await findings(page), []);
      await button(plate, 'Controls').click();
      await fitted(plate.root);
      assert.deepEqual(await findings(page), []);
    }, { path, colorScheme });
  }
}
