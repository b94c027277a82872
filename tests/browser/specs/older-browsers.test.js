// The oldest browsers that the course promises to run in: Chrome 108, Firefox 110, Safari 16.4.
//
// What they lack is taken out of the pages and their styles on the way to Chromium: a name that nobody knows is to Chromium
// what the name that stood there is to them. What is said of a page here holds of the page as it is, too.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, places, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { pages, serve } from '../lib/site.js';

const lab = 'hold-two-leaders';

/** Names in styles that one of these browsers does not know. */
const unknown = /light-dark(?=\()|(?<=:)(has(?=\()|popover-open|details-content)|(?<=columns:)subgrid|text-wrap|anchor-name|position-(anchor|area|try-fallbacks)|field-sizing|scripting|inline-(start|end)(?=[;}])/g;

/** Lets the page be as it is in a browser without all that. */
async function age(context) {
  await context.route(/\.css$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(unknown, 'none-such') });
  });
  await context.route((url) => /\/(index\.html)?$/.test(url.pathname), async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(/ popover(target)?(?=[ >=])/g, ' data-none-such$1') });
  });
}

/** In the page: the colours of each element, by what it is; `null` where it is not shown. */
const colours = (root) => [...root.querySelectorAll('*')].map((one) => {
  const { color, fill, stroke, backgroundColor, borderTopColor } = getComputedStyle(one);
  return one.checkVisibility() ? [one.localName, one.getAttribute('class'), color, fill, stroke, backgroundColor, borderTopColor].join(' ') : null;
});

/** The first elements that are shown in both pages, and in other colours. */
function differing([seen, wanted]) {
  assert.equal(seen.length, wanted.length);
  const shown = seen.map((one, nth) => [one, wanted[nth]]).filter(([one, other]) => one && other);
  assert.ok(shown.length > 300, `${shown.length} elements`);
  return shown.filter(([one, other]) => one !== other).slice(0, 5);
}

for (const [place, options] of places) {
  describe(`an old browser, ${place}`, () => {
    let site, browser, old, today;
    before(async () => {
      [site, browser] = await Promise.all([serve(), launch()]);
      const open = async (prepare) => {
        const { page, context, record } = await visit(browser, 'about:blank', options);
        await prepare(context);
        await page.goto(site.at(pages.lesson));
        // A lab that is near comes to life: both pages are looked at once it has.
        await mount(page, 'two-leaders');
        return { page, record };
      };
      old = await open(age);
      today = await open(() => {});
    });
    after(async () => { await browser?.close(); await site?.close(); });

    /** The same look at both pages. */
    const both = (action) => Promise.all([old, today].map(({ page }) => action(page)));

    test('the page has the colours and the measures that it has today', async () => {
      assert.deepEqual(differing(await both((page) => page.locator('main').evaluate(colours))), []);
      const [left, right] = await both((page) => page.locator('main > *').evaluateAll((all) => all.map((one) => {
        const { x, width } = one.getBoundingClientRect();
        return `${one.className || one.localName}: ${width === 0 ? 'none' : `${Math.round(x)} ${Math.round(width)}`}`;
      })));
      assert.deepEqual(left, right);
    });

    test('a term keeps its meaning to itself until it is asked', async () => {
      const term = old.page.locator('.term').first();
      const meaning = old.page.locator('.def').first();
      assert.equal(await meaning.isVisible(), false);
      if (options.hasTouch) await term.tap(); else await term.hover();
      await until('the meaning', () => meaning.isVisible(), Boolean);
      await old.page.keyboard.press('Escape');
      await until('the text alone', () => meaning.isVisible(), (shown) => !shown);
    });

    test('speaker notes are shown while their box is ticked', async () => {
      const notes = old.page.locator('.speaker').first();
      const box = old.page.locator('#notes');
      assert.equal(await notes.isVisible(), false);
      await old.page.getByText('Teaching this?').click();
      await box.check();
      assert.equal(await notes.isVisible(), true);
      await box.uncheck();
      assert.equal(await notes.isVisible(), false);
    });

    test('a lab that runs has today’s colours, too, and so has each sheet that it unfolds', async () => {
      const seen = await both(async (page) => {
        const plate = await mount(page, lab);
        await page.mouse.move(0, 0);
        const all = await plate.root.evaluate(colours);
        for (const sheet of await plate.sheets()) all.push(...await (await plate.open(sheet)).evaluate(colours));
        await plate.shut();
        return all;
      });
      assert.deepEqual(differing(seen), []);
      assert.deepEqual(old.record.errors, []);
    });
  });
}

test('an older one than that shows the text, and says what it lacks', async () => {
  const [site, browser] = await Promise.all([serve(), launch()]);
  try {
    const { page, context } = await visit(browser, 'about:blank');
    await age(context);
    await context.addInitScript(() => { delete window.CSSLayerBlockRule; });
    await context.route(/\.css$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll('@layer', '@none-such') });
    });
    await page.goto(site.at(pages.lesson));
    assert.match(await page.locator('main > .plate-note').innerText(), /Chrome 108, Firefox 110 or Safari 16\.4/);
    const { width } = await page.locator('.text > p:visible').nth(3).boundingBox();
    assert.ok(width < 700, `lines of ${width} px`);
    assert.equal(await page.locator('svg').filter({ visible: true }).count(), 0);
    assert.ok(await page.locator('.plate .caption').first().isVisible());
    assert.equal(await page.locator('.def').filter({ visible: true }).count(), 0);
  } finally {
    await browser.close();
    await site.close();
  }
});
