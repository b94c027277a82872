import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, places, until, visit } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { mount } from '../../lib/plate.js';
import { readOn } from '../../lib/questions.js';

const promises = ['Election safety', 'Leader append-only', 'Log matching', 'Leader completeness', 'State machine safety', 'One vote', 'Commit monotonic', 'Exactly once', 'Fresh reads'];
/** Where half is enough, the lesson's own cut breaks this one first, soon after the moment at which the lab opens. */
const broken_us = 2_257_645;

describe('the promises', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** The lab of two leaders soon after the cut, with the sheet of its promises open. */
  async function open(options = {}) {
    const visited = await visit(browser, site.at(pages.lesson), options);
    await readOn(visited.page);   // a lab does not stop on its way to a question's answer
    const plate = await mount(visited.page, 'two-leaders');
    await plate.goTo(2_250);
    await plate.open('safety');
    const hand = (one) => (options.hasTouch ? one.tap() : one.click());
    return { ...visited, plate, hand, panel: plate.root.locator('[data-part="safety"]') };
  }

  /** Turns the dial "Half is enough". */
  async function turnHalf(plate, hand) {
    await plate.open('dials');
    await hand(plate.root.locator('[data-key="raft.rules.quorum_of_half"] [role="switch"]'));
    await plate.open('safety');
  }

  /** Turns that dial on, and listens to what is spoken from then on. */
  async function halfIsEnough(options = {}) {
    const opened = await open(options);
    const { page, plate, hand } = opened;
    await turnHalf(plate, hand);
    await page.evaluate(() => {
      // A region that appears with its text, or whose text changes, is spoken.
      window.spoken = [];
      const speak = (element) => {
        const region = element.closest?.('[role="alert"], [aria-live="assertive"]') ?? element.querySelector?.('[role="alert"]');
        const text = region?.textContent.trim();
        if (text && region.spoken !== text) window.spoken.push(region.spoken = text);
      };
      new MutationObserver((all) => {
        for (const { target, addedNodes } of all) {
          for (const one of [target, ...addedNodes]) speak(one.nodeType === Node.ELEMENT_NODE ? one : one.parentElement ?? target);
        }
      }).observe(document.querySelector('[data-plate="two-leaders"]'), { subtree: true, childList: true, characterData: true });
    });
    return opened;
  }

  /** Plays from where it stands until it stops by itself. */
  async function playToStop(plate, by = 'button') {
    await plate.playhead().focus();
    for (let presses = 0; presses < 3; presses += 1) await plate.page.keyboard.press(']');
    if (by === 'button') await plate.press('play'); else await plate.page.keyboard.press('Space');
    await plate.root.locator('.breach').first().waitFor();
    await until('it to stop', () => plate.button('play').getAttribute('aria-label'), (label) => label === 'Play', 5_000);
  }

  const standing = (panel) => panel.locator('.safety > li[data-promise]').evaluateAll((all) => Object.fromEntries(all.map((li) => {
    const [use, word] = [li.querySelector('use')?.getAttribute('href'), li.querySelector('summary .vh')?.textContent ?? ''];
    return [li.querySelector('summary').textContent.replace(word, '').trim(), { is: li.dataset.promise, mark: use, word }];
  })));

  for (const [where, options] of places) {
    test(`before anything happens they are not yet known, and while kept each has a quiet mark; what it says opens by key: ${where}`, async () => {
      const { page, plate, panel, context, record } = await open(options);
      const kept = await standing(panel);
      assert.deepEqual(Object.keys(kept), promises);
      for (const name of promises) assert.deepEqual(kept[name], { is: 'kept', mark: '#i-ok', word: '' });
      assert.equal(await panel.locator('.safety').getAttribute('aria-label'), 'Promises, all kept');
      const first = panel.locator('details').first();
      await first.locator('summary').focus();
      await page.keyboard.press('Enter');
      assert.equal(await first.locator('p').innerText(), 'At most one leader is elected in a term.');
      await plate.playhead().focus();
      await page.keyboard.press('Home');
      const unknown = await standing(panel);
      assert.ok(Object.values(unknown).every(({ is, mark }) => is === 'unknown' && mark === undefined));
      assert.match(await panel.innerText(), /not yet known/);
      assert.equal(await panel.locator('.breach').count(), 0);
      assert.deepEqual(record.errors, []);
      await context.close();
    });

    test(`a broken one has a cross and a word, names itself and the two facts, and is red; the others stay quiet: ${where}`, async () => {
      const { plate, panel, context, record } = await halfIsEnough(options);
      await playToStop(plate);
      const { 'Leader completeness': broken, ...others } = await standing(panel);
      assert.deepEqual(broken, { is: 'broken', mark: '#i-crash', word: 'broken: ' });
      assert.ok(Object.values(others).every(({ is }) => is === 'kept'));
      assert.equal(await panel.locator('.safety').getAttribute('aria-label'), 'Promises, 1 broken');
      const told = await panel.locator('.breach').innerText();
      assert.match(told, /“No committed write is lost or replaced” broke at 2257 ms:/);
      assert.match(told, /E leads term 3 without entry 9 \(term 2\), which B committed in term 2\./, 'the two facts');
      assert.match(told, /The promise: A committed entry is in the log of every leader of a later term\./, 'the rule');
      const [red, label, quiet] = await panel.evaluate((root) => {
        const probe = root.appendChild(document.createElement('i'));
        probe.className = 'probe';
        const sheet = new CSSStyleSheet();
        sheet.replaceSync('.probe.probe { color: var(--fault) }');
        document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
        const colour = (element) => getComputedStyle(element).color;
        const label = getComputedStyle(root.querySelector('.is-broken summary'));
        const found = [colour(probe), [label.backgroundColor, label.color], colour(root.querySelector('[data-promise="kept"] summary'))];
        probe.remove();
        return found;
      });
      assert.ok(label.includes(red), `${label} has ${red}`);
      assert.notEqual(quiet, red);
      assert.deepEqual(record.errors, []);
      await context.close();
    });

    test(`“Show me that moment” and “Why?” lead to it, by hand and by key: ${where}`, async () => {
      const { plate, panel, hand, context } = await halfIsEnough(options);
      await playToStop(plate, 'key');
      // At the end of the run more may be broken: how far it went before it was stopped hangs on the machine.
      const show = panel.getByRole('button', { name: 'Show me that moment' }).first();
      const why = panel.getByRole('button', { name: 'Why?' }).first();
      await plate.playhead().focus();
      await plate.page.keyboard.press('ArrowRight');
      await hand(show);
      assert.equal((await plate.state()).us, broken_us);
      await plate.playhead().focus();
      await plate.page.keyboard.press('Home');
      await plate.open('machines');
      await hand(plate.button('next-violation'));
      assert.equal((await plate.state()).us, broken_us, 'the timeline leads there, too');
      assert.deepEqual((await plate.state()).nodes.E, { role: 'leader', term: 3 }, 'there E leads');
      await plate.open('safety');
      await hand(why);
      assert.equal(await why.getAttribute('aria-pressed'), 'true');
      const answer = panel.locator('[data-why]');
      assert.equal(await answer.getAttribute('data-why'), await why.getAttribute('data-event'));
      assert.match(await answer.innerText(), /Why\? The promise “No committed write is lost or replaced” is broken[^]*The lesson cuts A, B and c1 from C, D, E and c2/, 'back to the cut');
      await plate.playhead().focus();
      await plate.page.keyboard.press('End');
      await show.press('Enter');
      assert.equal((await plate.state()).us, broken_us);
      await why.press('Enter');
      assert.equal(await answer.count(), 1);
      await context.close();
    });
  }

  for (const [how, slowed] of [['as fast as life', 1], ['a hundred times slower', 100]]) {
    test(`a run that plays ${how} stops at the very moment of the violation, once, and can be played on`, async () => {
      const { plate, context } = await halfIsEnough();
      await plate.speed(slowed);
      await plate.press('play');
      await plate.root.locator('.breach').first().waitFor();
      await until('it to stop', () => plate.button('play').getAttribute('aria-label'), (label) => label === 'Play', 5_000);
      assert.equal((await plate.state()).us, broken_us);
      await plate.press('play');
      await plate.until('it to play on', ({ us }) => us > broken_us + 1_000);
      await context.close();
    });
  }

  test('it is spoken assertively, once: not again on the way back and forth', async () => {
    const { plate, context } = await halfIsEnough();
    await playToStop(plate);
    const spoken = () => plate.page.evaluate(() => window.spoken.filter((text) => text.includes('is broken')));
    await until('it to be spoken', spoken, (all) => all.length > 0);
    assert.deepEqual(await spoken(), ['The promise “No committed write is lost or replaced” is broken: E leads term 3 without entry 9 (term 2), which B committed in term 2.']);
    for (const way of ['back', 'back', 'back', 'on', 'on', 'on']) await plate.step(way);
    await plate.start();
    await plate.end();
    assert.equal((await spoken()).length, 1, JSON.stringify(await spoken()));
    await context.close();
  });

  test('with the rule kept the same run breaks nothing', async () => {
    const { plate, panel, hand, context } = await halfIsEnough();
    await turnHalf(plate, hand);
    await plate.speed(1);
    await plate.press('play');
    await plate.until('300 ms more', ({ us }) => us > 2_550_000);
    assert.equal(await panel.locator('.breach').count(), 0);
    assert.equal(await panel.locator('.safety').getAttribute('aria-label'), 'Promises, all kept');
    await context.close();
  });

  for (const [where, options] of places) {
    test(`axe finds nothing while one is broken and asked about: ${where}`, async () => {
      const { page, plate, panel, hand, context } = await halfIsEnough(options);
      await playToStop(plate);
      await hand(panel.getByRole('button', { name: 'Why?' }));
      const boxes = () => Promise.all([panel.locator('[data-why]').boundingBox(), plate.closer().boundingBox()]);
      await until('the answer to be in sight', boxes, ([answer, sheet]) => answer.y + 200 < sheet.y + sheet.height);
      assert.deepEqual(await findings(page), []);
      await context.close();
    });
  }
});
