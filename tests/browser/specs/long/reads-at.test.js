import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { mount } from '../../lib/plate.js';

// How readers set their screens, as Playwright's options. A page at 200 % has half as many pixels to the same screen.
const settings = [
  ['at 200 % zoom', { viewport: { width: 720, height: 450 }, deviceScaleFactor: 2 }],
  ['320 px wide', { viewport: { width: 320, height: 640 } }],
  ['in forced colours', { forcedColors: 'active' }],
  ['with text half as large again', { fontSize: 24 }],
  ['with text half as large again, on a phone', { fontSize: 24, viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true }],
  ['with reduced motion', { reducedMotion: 'reduce' }],
];

/** Pages, each with labs of different kinds that are brought to life. */
const places = [
  ['home', pages.home, ['home']],
  ['a lesson with plates of a cluster', pages.lesson, ['first-election', 'two-leaders']],
  ['a lesson with charts', 'scaling/queues-balancers-and-the-tail/', []],
  ['a lesson with histories', 'consistency/what-consistent-means/', []],
  ['the glossary', 'glossary/', []],
];

/** What can't be read: text beyond the page's side, cut off at the edge of a box, or under other text. */
const unreadable = () => {
  const found = [];
  const width = document.documentElement.clientWidth;
  if (document.documentElement.scrollWidth > width) found.push(`the page scrolls sideways, by ${document.documentElement.scrollWidth - width} px`);
  const name = (one) => `${one.closest('[data-plate]')?.dataset.plate ?? ''} ${one.localName}.${one.className} “${one.textContent.trim().slice(0, 30)}”`;
  const scrolls = (one) => one && one !== document.body && (/auto|scroll/.test(getComputedStyle(one).overflowX + getComputedStyle(one).overflowY) || scrolls(one.parentElement));
  const texts = [];
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT, (text) => (text.data.trim() ? NodeFilter.FILTER_ACCEPT : NodeFilter.FILTER_REJECT));
  while (walk.nextNode()) {
    const one = walk.currentNode.parentElement;
    // Drawings have layouts of their own; the bar and what sticks to an edge lie over the page by design.
    if (one.closest('svg, .vh, template, .bar, .skip, .cut-b, .logs .who, .logs .com') || !one.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(walk.currentNode);
    const scrolled = scrolls(one);
    for (const { left, right, top, bottom } of range.getClientRects()) {
      if (right - left < 2 || scrolled) continue;
      if (left < -1 || right > width + 1) found.push(`${name(one)} stands from ${Math.round(left)} to ${Math.round(right)} of ${width} px`);
      // A line's box is higher than its letters.
      const air = (bottom - top) * 0.3;
      // Veiled words are transparent, so the veil's hint may wrap onto them.
      if (getComputedStyle(one).color === 'rgba(0, 0, 0, 0)' && one.closest('[data-veiled]')) continue;
      texts.push({ one, left: left + 1, right: right - 1, top: top + air, bottom: bottom - air });
    }
    const clip = one.closest('*');
    const style = getComputedStyle(clip);
    if (/hidden|clip/.test(style.overflowX) && style.textOverflow !== 'ellipsis' && clip.scrollWidth > clip.clientWidth + 2) found.push(`${name(one)} is cut off`);
  }
  texts.sort((a, b) => a.top - b.top);
  texts.forEach((a, i) => {
    for (let j = i + 1; j < texts.length && texts[j].top < a.bottom; j += 1) {
      const b = texts[j];
      if (a.one !== b.one && a.left < b.right && b.left < a.right && !a.one.contains(b.one) && !b.one.contains(a.one)) found.push(`${name(a.one)} lies over ${name(b.one)}`);
    }
  });
  return found.slice(0, 8);
};

describe('every page reads', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  for (const [how, { fontSize, ...options }] of settings) {
    test(how, async () => {
      const context = await browser.newContext(options);
      const page = await context.newPage();
      page.setDefaultTimeout(20_000);
      if (fontSize) await (await context.newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: fontSize, fixed: fontSize } });
      const found = {};
      for (const [name, path, labs] of places) {
        await page.goto(site.at(path));
        await page.evaluate(() => document.fonts.ready);
        for (const lab of labs) await mount(page, lab);
        const wrong = await page.evaluate(unreadable);
        if (wrong.length > 0) found[name] = wrong;
      }
      assert.deepEqual(found, {});
      await context.close();
    });
  }

  test('in forced colours the focus can be seen, in the text and in a plate', async () => {
    const context = await browser.newContext({ forcedColors: 'active' });
    const page = await context.newPage();
    await page.goto(site.at(pages.lesson));
    const { root } = await mount(page, 'first-election');
    const outlined = () => page.evaluate(() => {
      const now = document.activeElement;
      const ring = now.querySelector('.focus-ring');
      const { outlineStyle, outlineWidth } = getComputedStyle(now);
      return (outlineStyle !== 'none' && parseFloat(outlineWidth) >= 1.5) || (ring !== null && getComputedStyle(ring).stroke !== 'none');
    });
    for (const one of [page.locator('.wordmark'), page.locator('.lesson p a').first(), root.locator('[data-do="play"]'), root.locator('[data-node="A"]'), root.locator('.to-closer')]) {
      await one.focus();
      await page.keyboard.press('Shift');   // the focus came by keyboard
      assert.ok(await outlined(), `${await one.evaluate((now) => now.outerHTML.slice(0, 80))} shows its focus`);
    }
    await context.close();
  });

  test('keys of the browser and of screen readers are left to them, in a plate too', async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(site.at(pages.lesson));
    const plate = await mount(page, 'two-leaders');
    await page.evaluate(() => {
      window.taken = [];
      addEventListener('keydown', (event) => {
        if (event.defaultPrevented) window.taken.push([event.ctrlKey && 'Control', event.altKey && 'Alt', event.metaKey && 'Meta', event.key].filter(Boolean).join('+'));
        event.preventDefault();   // nothing is to happen here but the question who took it
      });
    });
    const browsers = ['Control+f', 'Control+c', 'Control+a', 'Control+p', 'Control+r', 'Control+l', 'Control+w', 'Control+k', 'Control+h', 'Control+-', 'Control+=', 'Control+0', 'Alt+ArrowLeft', 'Alt+ArrowRight', 'Meta+k', 'F5', 'F6', 'F7', 'Tab', 'Shift+Tab', 'PageDown'];
    const screenReaders = ['Control+Alt+ArrowRight', 'Control+Alt+ArrowDown', 'Control+Alt+Space', 'Insert', 'CapsLock'];
    // With the focus outside of plates, single letters are theirs as well: H goes to the next heading. Only / is the page's.
    const single = ['h', 'k', 'b', 'x', '1', 'Space', 'ArrowDown', 'Home'];
    await page.locator('.wordmark').focus();
    for (const key of [...browsers, ...screenReaders, ...single]) await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate(() => window.taken), [], 'in the text');
    await plate.node('A').focus();
    for (const key of [...browsers, ...screenReaders]) await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate(() => window.taken), [], 'in a plate');
    await page.keyboard.press('Escape');
    await page.locator('.wordmark').focus();
    await page.keyboard.press('/');
    await page.getByRole('dialog', { name: 'Search the course' }).waitFor();
    await page.evaluate(() => { window.taken = []; });
    for (const key of [...browsers.filter((key) => !key.endsWith('Tab')), ...screenReaders]) await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate(() => window.taken), [], 'in the search');
    await context.close();
  });
});
