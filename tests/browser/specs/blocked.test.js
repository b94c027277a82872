// An ad blocker may keep any script from a page. Here each is kept from it in turn, and everything is pressed that acts
// when all are there: it still acts, or something beside it says what is missing, or it is not there.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from '../lib/browser.js';
import { releaseOnly, serve } from '../lib/site.js';

/** Pages that have every kind of control between them, and the plate that is brought to life there. */
const places = [
  ['contents/'],   // with the reader's progress
  ['presenter/'],
  ['what-breaks/the-computer-you-didnt-know-existed/', '[data-lab]'],
  ['consistency/what-consistent-means/', '[data-board]'],   // which adds but its own script to the lab's
];

/** Words that lists of ad blockers look for in addresses. */
const suspicious = /(^|[^a-z])(ads?|adv|advert\w*|analytics|banner|beacon|pixel|share|sharing|social|sponsor\w*|stats|track\w*)([^a-z]|$)/i;
/** A file's path without the digest of its content, in which any letters can come together. */
const nameOf = (url) => new URL(url).pathname.replace(/[0-9a-f]{16}|[0-9a-f]{7,}(?=\.pf_)/g, '');

/**
 * In the page: presses one control of each kind that is in sight, those first that came with the last press, and tells of
 * each whether it did or said something. With `known`, only kinds that are named there. Of the plates only those of the
 * kind that is `shown` are tried.
 */
const pressAll = async ([shown, known]) => {
  let changes = 0;
  const change = () => { changes += 1; };
  new MutationObserver(change).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  // What leads out of the page, or to the browser's own windows.
  const { click } = HTMLElement.prototype;
  for (const [of, name] of [[window, 'print'], [window, 'open'], [HTMLAnchorElement.prototype, 'click'], [HTMLInputElement.prototype, 'click']]) of[name] = change;
  /** Whether something changes within so many frames. */
  const changed = async (frames, since = changes) => {
    for (let n = 0; n < frames && changes === since; n += 1) await new Promise((drawn) => { requestAnimationFrame(drawn); });
    return changes > since;
  };
  const rests = async () => {
    for (let n = 0; n < 20; n += 1) if (!(await changed(known ? 2 : 8))) return true;
    return false;
  };
  const kind = ({ type, id, dataset, textContent }) => {
    const { do: act, tab, share, desk, progressDo } = dataset;
    return `${type} ${tab ?? act ?? share ?? desk ?? progressDo ?? (Object.keys(dataset).join(' ') || id || textContent.trim())}`;
  };
  // Boxes with an id are for styles.
  const inSight = () => [...document.querySelectorAll('button:not([popovertarget]), input:is([type="checkbox"]:not([id]), [type="search"])')]
    .filter((one) => !one.matches(':disabled') && one.checkVisibility({ visibilityProperty: true }))
    .filter((one) => one.closest('.plate')?.matches(shown) !== false);
  const press = (one) => {
    click.call(one);
    if (one.type !== 'search') return;
    one.value = 'leader';
    one.dispatchEvent(new Event('input', { bubbles: true }));
  };
  const says = (one) => [...(one.closest('.plate, dialog') ?? document.body).querySelectorAll('[role="alert"], [role="status"], .plate-note')]
    .some((note) => note.checkVisibility() && /ad blocker/.test(note.textContent));

  const pressed = {};
  let before = [];
  await rests();
  for (;;) {
    const isDue = (one) => !(kind(one) in pressed) && (!known || known.includes(kind(one)));
    const due = inSight().filter(isDue);
    const next = due.find((one) => !before.includes(one)) ?? due.find((one) => !one.dataset.tab) ?? due[0];
    if (!next) {
      // What unfolds beside a lab may have closed before all of it was seen.
      const tab = [...document.querySelectorAll(`${shown} [data-tab]`)].find(isDue);
      if (!tab || tab.checkVisibility()) return pressed;
      click.call(tab.closest('.plate').querySelector('.to-closer'));
      await rests();
      if (!tab.checkVisibility()) return pressed;
      continue;
    }
    before = inSight();
    const since = changes;
    press(next);
    pressed[kind(next)] = await changed(known ? 60 : 20, since) || says(next);
    // What plays is stopped again.
    if (!(await rests())) press(next);
    await rests();
  }
};

describe('with a script blocked', releaseOnly, () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** Opens a page without one of its scripts, with its first plate as live as it can get. */
  const open = async (place, shown, blocked) => {
    const { page, context, record } = await visit(browser, site.at('no/such/page'));
    const progress = { version: 1, read: { 'electing-a-leader': true }, predicted: {}, passed: {} };
    await page.evaluate((text) => localStorage.setItem('cutset.progress', text), JSON.stringify(progress));
    if (blocked) await page.route(blocked, (route) => route.abort('blockedbyclient'));
    record.requests.length = 0;
    await page.goto(site.at(place));
    if (shown) {
      const plate = page.locator(shown).first();
      await plate.scrollIntoViewIfNeeded();
      const lively = plate.and(page.locator('[data-complete], [data-board][data-mounted]'));
      // Without a chunk, another plate may fail while this one is still on its way.
      const note = (blocked?.includes('/part-') ? plate : page).getByText('ad blocker');
      await lively.or(note).first().waitFor();
    }
    return { page, context, record };
  };

  /** The scripts that a page begins with; and all code that it names, or asks for when everything on it is used. */
  const scriptsOf = async ({ page, record }) => {
    const [first, named] = await page.evaluate(() => [
      [...document.scripts].map(({ src }) => src),
      [...document.querySelectorAll('meta[name]')].flatMap(({ content }) => content.split(' '))
        .filter((address) => /\.(js|wasm)$/.test(address)).map((address) => new URL(address, document.baseURI).href),
    ]);
    return { first, all: [...new Set([...first, ...named, ...record.requests.filter((url) => /\.(js|wasm)$|pagefind/.test(url))])] };
  };

  const tried = new Set();
  for (const [place, shown] of places) {
    test(`${place}: each button acts, says what is missing, or is not there`, async (t) => {
      const whole = await open(place, shown);
      const pressed = await whole.page.evaluate(pressAll, [shown]);
      const acts = Object.keys(pressed).filter((kind) => pressed[kind]);
      const { first, all } = await scriptsOf(whole);
      await whole.context.close();
      assert.ok(acts.length >= 5, `what acts: ${acts.join(', ')}`);
      t.diagnostic(`${acts.length} kinds of controls act: ${acts.join(', ')}`);
      assert.deepEqual(all.filter((url) => suspicious.test(nameOf(url))), [], 'names that ad blockers may take for others');
      // What is fetched on demand does the same on each page.
      for (const script of all.filter((url) => (first.includes(url) && shown !== '[data-board]') || !tried.has(url))) {
        tried.add(script);
        const { page, context } = await open(place, shown, script);
        const without = await page.evaluate(pressAll, [shown, acts]);
        if (Object.keys(without).length === 0) assert.ok(await page.getByText('ad blocker').isVisible(), 'a page without any buttons says why');
        await context.close();
        const { pathname } = new URL(script);
        t.diagnostic(`without ${pathname}: ${Object.keys(without).length} kinds`);
        assert.deepEqual(Object.keys(without).filter((kind) => !without[kind]), [], `dead without ${pathname}`);
      }
    });
  }
});
