// A cut leaves no client with links to both sides, however it is made.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit, wide } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { pages, serve } from '../lib/site.js';
import { spots, stroke } from '../lib/strokes.js';

describe('the clients of the home page', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(t, options) {
    const { page, context } = await visit(browser, site.at(pages.home), { ...options, reducedMotion: 'reduce' });
    t.after(() => context.close());
    const plate = await mount(page, 'home');
    for (const name of ['first-cut', 'heal']) await plate.press(name);
    return { page, plate };
  }

  /** Waits until the lab's account names these sides for the reader's cut, in any order. */
  const cuts = (plate, ...sides) => until(`a cut between ${sides.join(' and ')}`, async () => {
    const told = (await plate.root.locator('[role="log"]').textContent()).split('You cut ')[1]?.split(';')[0] ?? '';
    return told.split(' from ').map((side) => side.match(/\b([A-E]|c\d)\b/g)?.sort().join(' ')).sort().join(' | ');
  }, (seen) => seen === sides.map((side) => [...side].sort().join(' ')).sort().join(' | '));

  for (const [by, options] of [['mouse', { viewport: wide }], ['touch', phone]]) {
    test(`are on the side of a stroke where they stand, by ${by}`, async (t) => {
      const { page, plate } = await open(t, options);
      const at = await spots(plate);
      const { x, width } = await plate.root.locator('.stage-svg').boundingBox();
      // Sideways, as a finger can, and above the two lowest servers.
      const rows = [...'ABCDE'].sort((a, b) => at[b].y - at[a].y);
      const y = (at[rows[1]].y + at[rows[2]].y) / 2;
      await stroke(page, by, { x: x + 2, y }, { x: x + width - 2, y });
      await cuts(plate, ...[true, false].map((below) => Object.keys(at).filter((name) => at[name].y > y === below)));
    });
  }

  test('are cut off by a stroke through their link alone', async (t) => {
    const { page, plate } = await open(t, { viewport: wide });
    const { c2 } = await spots(plate);
    await stroke(page, 'mouse', { x: c2.x + 26, y: c2.y - 90 }, { x: c2.x + 26, y: c2.y + 30 });
    await cuts(plate, ['c2'], [...'ABCDE', 'c1']);
  });

  test('are named in the list of sides, and can be put on another by keys', async (t) => {
    const { plate } = await open(t, { viewport: wide });
    const listed = (wanted) => until(wanted, () => plate.root.locator('.sides-list').textContent(), (text) => text.replace(/\s+/g, ' ').trim() === wanted);
    await plate.keys('x', '1', '2');
    await listed('Side 1 A B The rest C D E c1 c2');
    await plate.keys('6', '7');
    await listed('Side 1 A B c1 c2 The rest C D E');
    await plate.keys('Enter');
    await cuts(plate, ['A', 'B', 'c1', 'c2'], [...'CDE']);
  });
});
