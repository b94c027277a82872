import assert from 'node:assert/strict';
import { inflateSync } from 'node:zlib';
import { after, before, describe, test } from 'node:test';
import { launch, wide } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { mountAll } from '../../lib/plate.js';

const mm = (length) => (length * 96) / 25.4;

/** What the margins of an A4 sheet leave, in px. */
const sheet = { width: Math.floor(mm(210 - 2 * 16)), height: Math.floor(mm(297 - 18 - 20)) };

/** How much is written on each page of a PDF: Chromium writes a page's text as so many strings of glyphs. */
function written(pdf) {
  const text = pdf.toString('latin1');
  const object = (id) => text.slice(text.indexOf(`\n${id} 0 obj`), text.indexOf('endobj', text.indexOf(`\n${id} 0 obj`)));
  const content = (id) => {
    const start = text.indexOf('stream', text.indexOf(`\n${id} 0 obj`)) + 'stream'.length;
    const from = text[start] === '\r' ? start + 2 : start + 1;
    return inflateSync(pdf.subarray(from, text.indexOf('endstream', from))).toString('latin1');
  };
  const all = [...text.matchAll(/\n(\d+) 0 obj\s*<<\s*\/Type \/Page\s/g)].map(([, id]) => object(id));
  return all.map((page) => [...content(/\/Contents (\d+) 0 R/.exec(page)[1]).matchAll(/\bT[jJ]\b/g)].length);
}

describe('on paper', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** Opens a page. Once it is laid out for paper the labs don't learn of its new width, as they don't when one prints. */
  async function open(path, options) {
    const context = await browser.newContext({ viewport: wide, ...options });
    await context.addInitScript(() => {
      addEventListener('resize', (event) => { if (window.onPaper) event.stopImmediatePropagation(); });
    });
    const page = await context.newPage();
    page.setDefaultTimeout(20_000);
    await page.goto(site.at(path), { timeout: 60_000 });   // the whole course is a large page
    await page.evaluate(() => document.fonts.ready);
    return { page, context };
  }
  const layOut = async (page) => {
    await page.evaluate(() => { window.onPaper = true; });
    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize(sheet);
  };

  /** What reaches beyond the paper's edge, is cut off at the edge of a box, or can't stand on one sheet. */
  const misfits = (page) => page.evaluate(({ width, height }) => {
    const found = [];
    const name = (one) => `${one.closest('[data-plate]')?.dataset.plate ?? ''} ${one.localName}.${one.className?.baseVal ?? one.className}`;
    const whole = '.stage, .now, .play, .stakes-place, .challenge, .predict, .recall, table';
    for (const one of document.querySelectorAll('body *')) {
      if (one.closest('.vh, template') || one.parentElement.closest('svg') || !one.checkVisibility()) continue;
      const box = one.getBoundingClientRect();
      if (box.width <= 1 || box.height <= 1) continue;
      if (box.right > width + 1 || box.left < -1) found.push(`${name(one)} stands from ${Math.round(box.left)} to ${Math.round(box.right)} of ${width} px`);
      if (getComputedStyle(one).overflowX !== 'visible' && one.scrollWidth > one.clientWidth + 1) found.push(`${name(one)} shows ${one.clientWidth} of its ${one.scrollWidth} px`);
      if (one.matches(whole) && box.height > height) found.push(`${name(one)} is ${Math.round(box.height)} px high, a sheet ${height}`);
    }
    return found.slice(0, 12);
  }, sheet);

  test('a lesson fits the paper as posters, and prints what is ticked, without a script', async () => {
    const { page, context } = await open(pages.lesson, { javaScriptEnabled: false });
    const before = written(await page.pdf({ preferCSSPageSize: true }));
    assert.ok(before.length > 5 && before.every((strings) => strings > 0), `something stands on every sheet: ${before}`);
    const printed = () => page.evaluate(() => Object.fromEntries(Object.entries({
      answer: '.recall[data-predict] > p', old: '.recall.is-old > p', question: '.recall.is-old > summary', hint: '.hint p',
      words: '.alt-lines', note: '.speaker', boxes: '.paper', tools: '.plate .row',
    }).map(([what, selector]) => [what, document.querySelector(selector).checkVisibility({ contentVisibilityAuto: true })])));
    const all = { answer: true, old: true, question: true, hint: true, words: true, note: false, boxes: false, tools: false };

    await page.locator('.paper').getByLabel('Answers').uncheck();
    await page.locator('.paper').getByLabel('in words').uncheck();
    const after = written(await page.pdf({ preferCSSPageSize: true }));
    assert.ok(after.reduce((a, b) => a + b) < before.reduce((a, b) => a + b), 'less is printed');
    await layOut(page);
    assert.deepEqual(await printed(), { ...all, answer: false, old: false, hint: false, words: false });
    await page.evaluate(() => { for (const box of document.querySelectorAll('.paper input, #notes')) box.checked = true; });
    assert.deepEqual(await printed(), { ...all, note: true });
    assert.deepEqual(await misfits(page), []);
    await context.close();
  });

  test('a lesson fits the paper with its labs live and their sheets open', async () => {
    const { page, context } = await open(pages.lesson);
    const sheets = ['machines', 'logs', 'diagram', 'safety', 'dials', 'words'];
    for (const [nth, plate] of (await mountAll(page)).entries()) await plate.open(sheets[nth % sheets.length]);
    await page.evaluate(() => addEventListener('beforeprint', () => {
      window.sentences = [...document.querySelectorAll('.alt-lines')].map((words) => words.children.length);
    }));
    await page.pdf({ preferCSSPageSize: true });
    const sentences = await page.evaluate(() => window.sentences);
    assert.ok(sentences.length > 0 && sentences.every((count) => count > 0), `each plate stands there in words: ${sentences}`);
    await layOut(page);
    const shown = await page.locator('.alt-lines').evaluateAll((all) => all.map((words) => words.checkVisibility({ contentVisibilityAuto: true })));
    assert.ok(shown.every(Boolean), `and they can be read: ${shown}`);
    assert.deepEqual(await misfits(page), []);
    await context.close();
  });

  test('the whole course stands on one page, with its contents, and fits the paper', async () => {
    const { page, context } = await open('whole-course/', { javaScriptEnabled: false });
    const chapters = await page.locator('article h1').allInnerTexts();
    const contents = await page.locator('.whole-toc ol > li > a').allInnerTexts();
    assert.deepEqual(contents.map((title) => title.replace(/^\d+\s*/, '')), chapters.slice(0, -1));
    assert.equal(chapters.at(-1), 'Glossary');
    assert.equal(await page.locator('meta[name=robots]').getAttribute('content'), 'noindex');
    await layOut(page);
    assert.deepEqual(await misfits(page), []);
    await context.close();
  });
});
