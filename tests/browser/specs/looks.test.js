// What plates look like in their main states, against pictures that are kept in `looks/`.

import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { alone, compare, folder, freeze, picture, still, updating } from '../lib/looks.js';
import { mount, newestLeader, sides } from '../lib/plate.js';
import { pages, serve } from '../lib/site.js';
import { sizes } from '../lib/sizes.js';

// ---- the steps to a state: nothing is played, so that each comes out the same ----

/** Presses keys within the plate. */
async function keys(plate, ...all) {
  await plate.root.focus();
  for (const key of all) await plate.page.keyboard.press(key);
}

/** Selects a node by its number, A by 1, and does what a key does to it. */
const to = (plate, name, key) => keys(plate, String(name.charCodeAt(0) - 64), key);

/** The middle of a link, in the window. */
const middleOf = (plate, a, b) => plate.link(a, b).evaluate((link) => {
  const line = link.querySelector('.link-hit');
  const { x, y } = line.getPointAtLength(line.getTotalLength() / 2).matrixTransform(line.getScreenCTM());
  return [x, y];
});

async function linkMenu(plate) {
  await plate.root.locator('.stage-svg').evaluate((stage) => stage.scrollIntoView({ block: 'start', behavior: 'instant' }));
  await plate.page.mouse.click(...await middleOf(plate, 'D', 'E'), { button: 'right' });
  await plate.root.locator('.menu').waitFor();
}

async function blade(plate) {
  const [[x1, y1], [x2, y2]] = [await middleOf(plate, 'A', 'B'), await middleOf(plate, 'C', 'E')];
  const [dx, dy] = [(x2 - x1) * 0.2, (y2 - y1) * 0.2];
  await plate.page.mouse.move(x1 - dx, y1 - dy);
  await plate.page.mouse.down();
  await plate.page.mouse.move(x2 + dx, y2 + dy, { steps: 6 });
  await until('the preview', () => plate.root.locator('[data-would]').count(), (count) => count > 0);
}

async function broken(plate) {
  await plate.jumpTo(1_700);
  await to(plate, 'C', 'k');
  await plate.jumpTo(1_760);
  await to(plate, 'E', 'p');
  await plate.jumpTo(1_820);
  await to(plate, 'B', 'i');
  await plate.jumpTo(1_900);
}

async function runs(plate) {
  for (const [ms, name] of [[1_500, 'A'], [1_100, 'B'], [1_800, 'E']]) {
    await plate.jumpTo(ms);
    await to(plate, name, 'k');
    await plate.jumpTo(ms + 600);
  }
  const machines = await plate.open('machines');
  await machines.locator('.runs li').nth(2).waitFor();
}

async function besides(plate) {
  await plate.jumpTo(1_500);
  await to(plate, 'A', 'k');
  await plate.jumpTo(2_000);
  const sheet = await plate.open('compare-with');
  await sheet.locator('[data-do="beside"]').first().click();
  await sheet.locator('.compare').waitFor();
}

async function promise(plate) {
  const sheet = await plate.open('dials');
  await sheet.locator('[data-key="raft.rules.quorum_of_half"] [role="switch"]').click();
  await plate.jumpTo(4_000);
  const promises = await plate.open('safety');
  await promises.getByRole('button', { name: 'Show me that moment' }).first().click();
  await promises.locator('.is-broken').first().waitFor();
}

async function warning(plate) {
  const sheet = await plate.open('dials');
  const heartbeat = sheet.locator('[data-key="raft.heartbeat"] input[type="text"]');
  await heartbeat.fill('140');
  await heartbeat.press('Enter');
  await sheet.locator('.dial-warnings p').first().waitFor();
}

async function docked(plate) {
  await plate.press('full-screen');
  await until('the whole screen', () => plate.page.evaluate(() => document.fullscreenElement?.matches('.is-filling')), Boolean);
  // A longer timeline has room for more figures.
  await plate.root.locator('.line .ruler text', { hasText: /^5500$/ }).waitFor();
}

async function passed(plate) {
  const { large } = sides(await plate.state());
  await keys(plate, 'w', 'x', ...large.map((name) => String(name.charCodeAt(0) - 64)), '6', 'Enter');
  await plate.jumpTo(7_000);
  await plate.page.locator('[data-challenge] [data-part="trace"]').filter({ hasText: 'enough' }).waitFor();
}

/** Just after the election, when the first heartbeats and the first entries are all on their way. */
async function dense(plate) {
  await plate.jumpTo(2_175);
  assert.equal(newestLeader(await plate.state()), 'D');
}

const opening = async () => {};
const desk = '1440-light';
const widths = [desk, '1024-light', '390-dark'];
const big = { page: pages.lesson, lab: 'two-leaders' };

/**
 * Each state, in each of its sizes, is a picture: of the plate, of its `part`, of what stands `outside` it, or of the
 * `window`. The steps begin at the lab's opening moment. Where the pointer is `held` it stays where the steps left it.
 */
const states = [
  { name: 'two-leaders', ...big, steps: opening, at: [desk, '1440-dark', '1024-light', '390-light', '390-dark'] },
  { name: 'link-menu', ...big, steps: linkMenu, part: '.stage', held: true, at: [desk] },
  { name: 'link-menu', ...big, steps: linkMenu, window: true, at: ['390-dark'] },
  { name: 'blade', page: pages.lesson, lab: 'hold-two-leaders', steps: blade, part: '.stage', held: true, at: [desk] },
  { name: 'crashed-paused-isolated', ...big, steps: broken, part: '.stage', at: [desk, '1440-dark'] },
  { name: 'dense', ...big, steps: dense, part: '.stage', at: [desk] },
  { name: 'runs', ...big, steps: runs, part: '[data-sheet="machines"]', at: [desk] },
  { name: 'side-by-side', ...big, steps: besides, part: '.closer', at: [desk, '390-light'] },
  { name: 'broken-promise', ...big, steps: promise, at: [desk] },
  { name: 'full-screen', ...big, steps: docked, window: true, at: ['1440-dark'] },
  { name: 'passed', page: pages.lesson, lab: 'hold-two-leaders', steps: passed, outside: '[data-challenge]', at: [desk, '390-light'] },
  { name: 'dials-warning', ...big, steps: warning, part: '.closer', at: [desk] },
  { name: 'home', page: pages.home, lab: 'home', steps: opening, at: [desk, '390-dark'] },
  { name: 'caches', page: 'what-breaks/the-computer-you-didnt-know-existed/', lab: 'three-clocks', steps: (plate) => plate.jumpTo(12_100), at: widths },
  { name: 'ledger', page: 'what-breaks/slow-dead-or-lost/', lab: 'twice', steps: (plate) => plate.jumpTo(300), at: widths },
  { name: 'curves', page: 'scaling/one-big-box-first/', lab: 'sixteen-workers', steps: (plate) => plate.jumpTo(5_000), at: widths },
  { name: 'shelves', page: 'consistency/partition/', lab: 'oversold', steps: (plate) => plate.jumpTo(1_450), at: widths },
  { name: 'load', page: 'operating-it/cascades-and-storms/', lab: 'a-short-stall', steps: (plate) => plate.jumpTo(25_000), at: widths },
  { name: 'traffic', page: 'scaling/queues-balancers-and-the-tail/', lab: 'sinkhole', steps: (plate) => plate.jumpTo(12_000), at: [desk, '390-dark'] },
  { name: 'logs', page: 'agreement/the-replicated-log/', lab: 'on-a-majority', steps: (plate) => plate.jumpTo(1_200), at: widths },
  { name: 'copies', page: 'consistency/quorums/', lab: 'now-you-see-it', steps: (plate) => plate.jumpTo(520), at: [desk, '390-dark'] },
  { name: 'first-election', page: pages.lesson, lab: 'first-election', steps: opening, at: [desk, '390-light'] },
];

describe('plates look as they did', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** The lab in that state, standing still. */
  async function shown({ page: path, lab, steps, outside, window }, { options }) {
    const visited = await visit(browser, site.at(path), { ...options, deviceScaleFactor: 1, reducedMotion: 'reduce' });
    await freeze(visited.page);
    const plate = await mount(visited.page, lab);
    if (!outside && !window) await alone(visited.page, plate.root);
    await steps(plate);
    return { ...visited, plate };
  }

  /** Its picture. */
  function taken({ part, outside, window, held }, { page, plate }) {
    if (window) return still(page);
    const root = outside ? page.locator(outside) : plate.root;
    const piece = part ? plate.root.locator(part) : root;
    return held ? still(page, piece) : picture(page, root, piece);
  }

  const cases = states.flatMap((state) => sizes.filter(({ name }) => state.at.includes(name)).map((size) => ({ state, size, name: `${state.name}-${size.name}` })));

  for (const { state, size, name } of cases) {
    test(name, async (t) => {
      const there = await shown(state, size);
      const { share } = compare(name, await taken(state, there));
      t.diagnostic(updating ? 'kept' : `${(share * 100).toFixed(3)} % of the pixels differ`);
      assert.deepEqual(there.record.errors, []);
      await there.context.close();
    });
  }

  test('a picture without its state is not kept', () => {
    const kept = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.png')) : [];
    assert.deepEqual(kept.filter((file) => !cases.some(({ name }) => file === `${name}.png`)), []);
  });

  test('a node that is gone, and a picture that is missing, are noticed', { skip: updating && 'pictures are being kept' }, async () => {
    const [{ state, size, name }] = cases;
    const there = await shown(state, size);
    await there.page.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('[data-node="A"] { visibility: hidden; }');
      document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    });
    const without = await taken(state, there);
    assert.throws(() => compare(name, without), /does not look as before: .*\.actual\.png\ndifference .*\.diff\.png/s);
    assert.throws(() => compare('no-such-state', without), /UPDATE_LOOKS=1/);
    await there.context.close();
  });
});
