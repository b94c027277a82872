// The canvas measures text without a browser. `text-widths.svg` has samples with the widths that it found.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { launch, visit } from '../lib/browser.js';
import { fromRoot, serve } from '../lib/site.js';

let site, browser;
before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
after(async () => { await browser?.close(); await site?.close(); });

/** In the page: draws the samples in a lab, and returns each with its measured and its real width. */
async function measure(markup) {
  const lab = document.querySelector('figure.plate');
  lab.insertAdjacentHTML('beforeend', markup);
  const texts = [...lab.lastElementChild.querySelectorAll('text')];
  await Promise.all([...document.fonts].filter(({ family }) => family.includes('Cutset')).map((font) => font.load()));
  return texts.map((text) => ({ text: text.outerHTML, measured: Number(text.parentNode.dataset.width), real: text.getComputedTextLength() }));
}

test('in every font, a measured width is within half a per cent of the real one', async () => {
  const { page } = await visit(browser, site.at(''));
  const samples = await page.evaluate(measure, readFileSync(fromRoot('tests/browser/text-widths.svg'), 'utf8'));
  assert.ok(samples.length >= 30);
  assert.deepEqual(samples.filter(({ measured, real }) => Math.abs(measured - real) > 0.005 * real), []);
});
