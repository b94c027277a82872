// What single labs show and charge for is so: each test has the lab in which it once was not.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { serve } from '../lib/site.js';
import { mount } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';

describe('in a lab', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(lesson, lab, options = {}) {
    const visited = await visit(browser, site.at(lesson), options);
    const plate = await mount(visited.page, lab);
    await plate.root.locator('.stage-svg').evaluate((stage) => stage.scrollIntoView({ block: 'center', behavior: 'instant' }));
    return { ...visited, plate };
  }

  /** Where the nodes stand in the window. */
  const spots = (plate) => plate.root.locator('[data-node]').evaluateAll((all) => Object.fromEntries(all.map((one) => {
    const { x, y, width, height } = one.querySelector('circle').getBoundingClientRect();
    return [one.dataset.node, [x + width / 2, y + height / 2]];
  })));

  const toward = ([x, y], [to_x, to_y], part) => [x + (to_x - x) * part, y + (to_y - y) * part];
  async function stroke(page, from, to) {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move(...to, { steps: 8 });
    await page.mouse.up();
  }
  const severed = async (plate) => {
    const { links } = await plate.state();
    return Object.keys(links).filter((link) => links[link] !== 'none').sort();
  };

  test('that stands still, an act changes all that is said of the moment', async () => {
    const { plate, context } = await open('consistency/replication-and-the-lost-write/', 'two-histories');
    await plate.goTo(3_500);
    const able = () => plate.root.locator('.labels text', { hasText: /this (side|one)/ }).last().textContent();
    assert.match(await able(), /and so does this one/);
    const crashes = () => plate.root.locator('[data-mark^="crash"]').count();
    assert.equal(await crashes(), 0);
    await plate.to('B', 'crash');
    assert.match(await able(), /cannot commit/);
    assert.equal(await crashes(), 1, 'the timeline has it, too');
    await context.close();
  });

  test('a stroke that separates nobody does not use up the faults', async () => {
    const { page, plate, context } = await open('consistency/replication-and-the-lost-write/', 'lose-one');
    const used = () => page.locator('[data-challenge="lose-one"] [data-part="budget"]').textContent();
    const { A, B, C, M } = await spots(plate);
    // Through the links from A to B and to C, but not through that to M.
    await stroke(page, toward(toward(A, B, 0.5), C, -0.15), toward(toward(A, M, 0.5), C, 0.25));
    assert.deepEqual(await severed(plate), []);
    assert.doesNotMatch(await used(), /Used so far/);
    assert.match(await plate.root.locator('[data-part="now"]').innerText(), /separates nobody/);
    await plate.pressLink('A', 'B');
    assert.deepEqual(await severed(plate), ['A-B']);
    assert.match(await used(), /Used so far: 1/, 'a link that is pressed is meant');
    await context.close();
  });

  test('a stroke across one link leaves its neighbour whole', async () => {
    const { page, plate, context } = await open('agreement/raft-on-a-bad-network/', 'stand-still');
    const { A, C } = await spots(plate);
    // Near to A its links lie close together: the stroke ends just short of that to E.
    const [x, y] = toward(A, C, 0.3);
    const length = Math.hypot(C[0] - A[0], C[1] - A[1]);
    const across = [(A[1] - C[1]) / length, (C[0] - A[0]) / length];
    await stroke(page, toward([x, y], [x + across[0], y + across[1]], -48), toward([x, y], [x + across[0], y + across[1]], 18));
    assert.deepEqual(await severed(plate), ['A-C']);
    assert.match(await page.locator('[data-challenge="stand-still"] [data-part="budget"]').textContent(), /Used so far: 1/);
    await context.close();
  });

  test('a menu writes what was chosen in it, when it is told to', async () => {
    const { page, plate, context } = await open('consistency/partition/', 'fast-and-your-own');
    const menu = plate.root.locator('.menu');
    const last = () => plate.root.locator('[data-part="now"]').innerText();
    const before_ = await last();
    await plate.root.locator('[data-client="op"]').click();
    await plate.keys('w');
    await menu.waitFor();
    assert.equal(await last(), before_, 'in a shop one has to say what is written');
    await page.keyboard.press('Escape');
    await menu.waitFor({ state: 'detached' });
    // The key that opens the menu is held for a while.
    await plate.root.locator('[data-client="op"]').focus();
    await page.keyboard.down('Enter');
    await menu.waitFor();
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    assert.equal(await menu.count(), 1);
    assert.equal(await last(), before_);
    const profile = menu.locator('[data-setting="policy/profile"]');
    await profile.getByRole('combobox').selectOption('serve');
    assert.equal(await last(), before_);
    await profile.getByRole('button').press('Enter');
    await menu.waitFor({ state: 'detached' });
    assert.match(await last(), /op to have edits done locally/);
    await context.close();
  });

  for (const [lesson, lab, flag, sheet, from] of [
    ['what-breaks/slow-dead-or-lost/', 'twice', '[data-near-now]', 'diagram', 500],   // after the broken promise that it stops at
    ['what-breaks/there-is-no-now/', 'counting', '[data-near-now]', 'diagram'],
    ['consistency/replication-and-the-lost-write/', 'lose-one', '[data-playhead]'],
  ]) {
    test(`the flag stays in sight while ${lab} plays, past the last event, too`, async () => {
      const { page, plate, context } = await open(lesson, lab);
      // Playing pauses where a question is answered.
      await readOn(page);
      if (sheet) await plate.open(sheet);
      if (from) await plate.goTo(from);
      await plate.root.locator(flag).evaluate((one, which) => {
        window.away = [];
        const look = () => {
          const now = one.closest('.plate').querySelector(which).getBoundingClientRect();
          const room = one.closest('.plate').querySelector(which).closest('svg').getBoundingClientRect();
          if (now.right < room.left || now.left > room.right) window.away.push(now.left);
          requestAnimationFrame(look);
        };
        look();
      }, flag);
      await plate.speed(1);
      await plate.press('play');
      const { us } = await plate.state();
      // On a busy machine less than that may be left by now.
      const end = 1_000 * Number(await plate.root.locator('[data-playhead]').getAttribute('aria-valuemax'));
      await plate.until('a second and a half of the run', (state) => state.us > us + 1_500_000 || state.us === end);
      assert.deepEqual(await plate.page.evaluate(() => window.away), []);
      await context.close();
    });
  }

  test('policies for different operations stay pressed together, and pass the challenge', async () => {
    const { plate, context } = await open('consistency/partition/', 'thirty-seconds');
    const row = plate.root.locator('.row');
    for (const name of ['likes', 'edits', 'reads']) await row.getByRole('button', { name, exact: true }).click();
    await row.getByRole('button', { name: 'Run the partition' }).click();
    await plate.root.getByText('Challenge passed').first().waitFor();
    assert.deepEqual(await row.locator('[aria-pressed="true"]').allTextContents(), ['likes', 'edits', 'reads']);
    await row.getByRole('button', { name: 'purchases' }).click();
    await plate.root.getByText('Challenge passed').first().waitFor({ state: 'hidden' });
    await context.close();
  });

  test('a goal says one number against one target, and never more than all', async () => {
    const { page, plate, context } = await open('consistency/partition/', 'thirty-seconds');
    const challenge = page.locator('[data-challenge="thirty-seconds"]');
    await challenge.locator('[data-do="solution"]').click();
    await plate.press('play');
    await plate.goTo(30_000);
    const notes = await until('the verdict', () => challenge.locator('.goals output').allTextContents(), (all) => /\d/.test(all[0]));
    assert.match(notes[0], /^So far: \d+ %, needs 95 %$/);
    await context.close();
  });

  for (const [lesson, lab] of [['agreement/electing-a-leader/', 'first-election'], ['consistency/who-is-alive/', 'the-accuser']]) {
    test(`a new mark in the picture of ${lab} doesn't have the page restyled`, async () => {
      const { page, plate, context } = await open(lesson, lab);
      await plate.goTo(100);
      await browser.startTracing(page, { categories: ['devtools.timeline'] });
      await plate.root.locator('.stage-svg').evaluate((stage) => {
        getComputedStyle(stage).fill;
        console.timeStamp('before');
        getComputedStyle(stage.appendChild(document.createElementNS(stage.namespaceURI, 'g'))).fill;
        console.timeStamp('after');
      });
      const { traceEvents } = JSON.parse(await browser.stopTracing());
      const [from, to] = ['before', 'after'].map((message) => traceEvents.find(({ args }) => args?.data?.message === message).ts);
      const restyled = traceEvents.filter(({ name, ts }) => name === 'UpdateLayoutTree' && from <= ts && ts <= to);
      assert.deepEqual(restyled.map(({ args }) => args.elementCount), [1]);
      await context.close();
    });
  }
});
