import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit } from '../lib/browser.js';
import { pages, serve } from '../lib/site.js';
import { readOn } from '../lib/questions.js';
import { having, healthy, mount, newestLeader, settled, sides } from '../lib/plate.js';

describe('by keyboard only', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** Tabs through the page to one of the plate's stops. Labs on the way mount as they come near. */
  async function tabTo(page, plate, stop) {
    const target = plate.root.locator(stop);
    for (let tabs = 0; tabs < 250; tabs += 1) {
      await page.keyboard.press('Tab');
      if (await target.evaluateAll((all) => all.includes(document.activeElement))) return;
    }
    assert.fail(`250 tabs did not reach ${stop}`);
  }

  /** Opens a page, and tabs to one of a lab's stops. */
  async function at(lab, stop, address = pages.lesson) {
    const { page, context } = await visit(browser, site.at(address));
    // Playing pauses where a question is answered.
    await readOn(page);
    const plate = await mount(page, lab);
    await tabTo(page, plate, stop);
    return { page, plate, context };
  }

  /** Plays by key until the state is as wanted, then pauses by key. */
  async function playUntil(page, plate, what, good) {
    for (let presses = 0; presses < 8; presses += 1) await page.keyboard.press(']');
    await page.keyboard.press('Space');
    await plate.until(what, good);
    await page.keyboard.press('Space');
    return plate.state();
  }

  for (const lab of ['two-leaders', 'hold-two-leaders']) {
    test(`X, numbers and Enter split ${lab}; Space, H, Home, End and the arrows do the rest`, async () => {
      const { page, plate, context } = await at(lab, '[data-playhead]');

      await page.keyboard.press('Home');
      const start = await plate.state();
      assert.equal(start.us, 0, 'Home is the first moment');
      assert.ok(Object.values(start.nodes).every(({ role }) => role === 'follower'));
      await page.keyboard.press('End');
      const before = await playUntil(page, plate, 'a leader that all follow', healthy(lab));

      const { leader, small, large } = sides(before);
      await page.keyboard.press('x');
      for (const name of small) await page.keyboard.press(String(name.charCodeAt(0) - 64));
      await page.keyboard.press('Enter');
      const cut = (await plate.state()).links;
      for (const a of small) for (const b of large) assert.equal(cut[[a, b].sort().join('-')], 'both', `${a}-${b} is cut`);
      assert.equal(cut[small.join('-')], 'none', 'the small side holds together');

      const split = await playUntil(page, plate, 'two leaders', (state) => large.includes(newestLeader(state)));
      assert.equal(split.nodes[leader].role, 'leader', 'the old leader still believes');
      assert.ok(split.nodes[newestLeader(split)].term > split.nodes[leader].term);

      await page.keyboard.press('h');
      const healed = await playUntil(page, plate, 'the old leader to step down', (state) => settled(state) && state.nodes[leader].role === 'follower');

      await page.keyboard.press('ArrowLeft');
      const back = [await plate.state()];
      assert.ok(back[0].us < healed.us);
      for (let step = 0; step < 5; step += 1) {
        await page.keyboard.press('ArrowLeft');
        back.push(await plate.state());
      }
      for (const earlier of back.slice(0, -1).reverse()) {
        await page.keyboard.press('ArrowRight');
        assert.deepEqual(await plate.state(), earlier, 'the arrows retrace the same states');
      }

      await page.keyboard.press('Home');
      assert.deepEqual(await plate.state(), { ...start, us: 0 }, 'the beginning is as it was');
      await page.keyboard.press('End');
      const end = await plate.state();
      assert.ok(end.us >= healed.us - 1, 'End is as late as the run has been');
      await page.keyboard.press('Home');
      await page.keyboard.press('End');
      assert.deepEqual(await plate.state(), end, 'and is always the same');
      await context.close();
    });
  }

  test('on the stage the arrows walk over nodes and clients, K crashes the chosen one and R restarts it', async () => {
    const { page, plate, context } = await at('two-leaders', '[data-node]');
    const focused = () => page.evaluate(() => document.activeElement.dataset.node ?? document.activeElement.dataset.client);
    const first = await focused();
    const walked = [first];
    for (let step = 0; step < 7; step += 1) {
      await page.keyboard.press('ArrowRight');
      walked.push(await focused());
    }
    assert.equal(walked.at(-1), first, 'round the ring and back');
    assert.deepEqual([...new Set(walked)].sort(), ['A', 'B', 'C', 'D', 'E', 'c1', 'c2']);
    await page.keyboard.press('k');
    assert.equal((await plate.state()).nodes[first].role, 'down');
    assert.equal(await focused(), first, 'the focus stays where it was');
    await page.keyboard.press('r');
    assert.equal((await plate.state()).nodes[first].role, 'follower');
    await context.close();
  });

  test('K crashes the node that has the focus, though nothing was selected', async () => {
    const { page, context } = await visit(browser, site.at('consistency/replication-and-the-lost-write/'));
    const plate = await mount(page, 'wait-for-all');
    assert.match(await (await plate.open('machines')).innerText(), /Select a machine/);
    await plate.shut();
    await tabTo(page, plate, '[data-node="A"]');
    await page.keyboard.press('k');
    assert.equal((await plate.state()).nodes.A.role, 'down');
    await context.close();
  });

  test('with the focus on Play, X, numbers and Enter cut, and a number after the last node selects a client', async () => {
    const { page, plate, context } = await at('two-leaders', '[data-do="play"]');
    for (const key of ['Home', 'x', '1', '2', 'Enter']) await page.keyboard.press(key);
    const { us, links } = await plate.state();
    assert.deepEqual([us, links['A-B'], links['A-C'], links['B-E']], [0, 'none', 'both', 'both'], 'it is cut, and does not play');
    for (const key of ['7', 'w']) await page.keyboard.press(key);
    assert.match(await plate.now().innerText(), /ask c2 to write x/);
    await page.keyboard.press('1');
    assert.equal(await plate.now().innerText(), 'A is selected.');
    await context.close();
  });

  test('the flag keeps the focus when an act in the past begins another run', async () => {
    const { page, plate, context } = await at('first-election', '[data-playhead]');
    for (const key of ['Home', 'ArrowRight', '1', 'k']) await page.keyboard.press(key);
    assert.equal((await plate.state()).nodes.A.role, 'down');
    assert.ok(await plate.playhead().evaluate((flag) => flag === document.activeElement));
    await context.close();
  });

  test('X, then Space on the nodes of one side, then Enter cuts without a number', async () => {
    const { page, plate, context } = await at('hold-two-leaders', '[data-node]');
    const one = await page.evaluate(() => document.activeElement.dataset.node);
    await page.keyboard.press('x');
    await page.keyboard.press('Space');
    await page.keyboard.press('Enter');
    const { links } = await plate.state();
    for (const name of ['A', 'B', 'C', 'D', 'E'].filter((name) => name !== one)) assert.equal(links[[one, name].sort().join('-')], 'both');
    await context.close();
  });

  test('Shift X and a number sever the link to that node', async () => {
    const { page, plate, context } = await at('hold-two-leaders', '[data-node]');
    await page.keyboard.press('1');
    await page.keyboard.press('Shift+X');
    await page.keyboard.press('3');
    const { links } = await plate.state();
    assert.deepEqual(Object.keys(links).filter((name) => links[name] !== 'none'), ['A-C']);
    await context.close();
  });

  test('what has the focus stays where it is while the challenge above it grows', async () => {
    const { page, plate, context } = await at('hold-two-leaders', '[data-do="play"]');
    const top = () => plate.button('play').evaluate((button) => button.getBoundingClientRect().top);
    const before = await top();
    await page.locator('[data-challenge="hold-two-leaders"]').evaluate((section) => { section.style.paddingBlockEnd = '200px'; });
    assert.ok(Math.abs(await top() - before) < 2, 'the page has moved under the reader');
    await context.close();
  });

  test('each key says something: who is selected, what it takes, and what was done; Shift M opens the network', async () => {
    const { page, plate, context } = await at('first-election', '[data-do="play"]');
    const says = async (key) => { await page.keyboard.press(key); return plate.now().innerText(); };
    assert.equal(await says('k'), 'Click a machine first.');
    assert.equal(await says('2'), 'B is selected.');
    assert.match(await says('i'), /isolates? B|cuts? B/i, 'though the lesson does not name it');
    assert.deepEqual(Object.entries((await plate.state()).links).filter(([, cut]) => cut !== 'none').map(([link]) => link), ['A-B', 'B-C', 'B-D', 'B-E']);
    await page.keyboard.press('Shift+M');
    assert.equal(await plate.root.locator('.menu-title').innerText(), 'The network');
    await context.close();
  });

  test('A opens what there is to look into, ? the list of keys at its top, and Escape leads back to where one was', async () => {
    const { page, plate, context } = await at('first-election', '[data-do="play"]');
    await page.keyboard.press('a');
    await plate.closer().waitFor();
    assert.ok(await plate.closer().evaluate((closer) => closer.contains(document.activeElement)), 'the focus goes along');
    await page.keyboard.press('a');
    assert.equal(await plate.closer().isVisible(), false);
    await page.keyboard.press('?');
    await plate.sheet('keys').waitFor();
    const first = await plate.sheet('keys').locator('dt').first().boundingBox();
    assert.ok(first.y > 48 && first.y < 900, `the first key is at ${first.y} px`);
    await tabTo(page, plate, '[data-sheet="keys"] [data-projector]');
    await page.keyboard.press('Escape');
    assert.equal(await plate.closer().isVisible(), false);
    const back = await plate.button('play').evaluate((button) => [button === document.activeElement, button.getBoundingClientRect().top]);
    assert.ok(back[0], 'the focus is on Play again');
    assert.ok(back[1] > 48 && back[1] < 900, `which is at ${back[1]} px`);
    await context.close();
  });

  test('a challenge is solved by keys alone, and the plate says so while it plays on', async () => {
    const { page, context } = await visit(browser, site.at('what-breaks/there-is-no-now/'));
    const plate = await mount(page, 'lose-what-came-later');
    const said = (what) => until(String(what), () => plate.now().innerText(), (text) => what.test(text));
    await tabTo(page, plate, '[data-do="play"]');
    for (const key of ['2', 'm']) await page.keyboard.press(key);
    // The menu's code is fetched first. A Tab before that would move the focus that it gives back when it closes.
    await plate.root.locator('.menu:focus-within').waitFor();
    await tabTo(page, plate, '.menu form:has([data-act="step"]) input');
    await page.keyboard.type('-150');
    for (const key of ['Enter', ']', ']', ']', 'Space']) await page.keyboard.press(key);
    await said(/You broke a promise: “A write never loses/);
    // The moment is noted in the page: on a busy machine the run has gone on by the time this test asks.
    await plate.now().evaluate((line) => new MutationObserver(() => {
      if (line.textContent.startsWith('Solved.')) window.solvedAt ??= Number(line.closest('.plate').querySelector('[data-clock]').dataset.us);
    }).observe(line, { childList: true, subtree: true, characterData: true }));
    await page.keyboard.press('Space');
    await said(/^Solved\. \S/);
    assert.ok(await page.evaluate(() => window.solvedAt) < 6_000_000, 'before the run is over');
    await context.close();
  });

  test('keys do nothing to a lab that the focus is not in', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, 'two-leaders');
    const before = await plate.state();
    await page.evaluate(() => document.activeElement?.blur());
    for (const key of ['x', '1', '2', 'h', 'k', 'ArrowLeft']) await page.keyboard.press(key);
    assert.deepEqual(await plate.state(), before);
    assert.equal(having(before, 'down').length, 0);
    await context.close();
  });

  test('Escape leaves the cut tool without cutting', async () => {
    const { page, plate, context } = await at('hold-two-leaders', '[data-node]');
    const before = await plate.state();
    await page.keyboard.press('x');
    await page.keyboard.press('1');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Enter');
    assert.deepEqual((await plate.state()).links, before.links);
    await context.close();
  });
});
