// Checks, in any browser, that the text size and the window's width don't move the reader.
// A browser is what `lib/main-path.js` describes, and can also `resize` its page.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { serve } from './site.js';

const UPRIGHT = { width: 390, height: 664 };
const SIDEWAYS = { width: 664, height: 390 };
const LAPTOP = { width: 1366, height: 768 };
const QUESTION = '.beside:not(.is-opening) > .text:not(.is-after) > .predict';

/** In the page: scrolls an element to this y if one is given, and returns where it is once the page is at rest. */
async function measure(selector, y) {
  const element = document.querySelector(selector);
  await document.fonts.ready;
  if (y) scrollBy({ top: element.getBoundingClientRect().top - y, behavior: 'instant' });
  for (let frames = 0; frames < 4; frames += 1) await new Promise((drawn) => requestAnimationFrame(drawn));
  const question = element.closest('.beside').querySelector('.predict');
  return { top: element.getBoundingClientRect().top, isOpen: !question.dataset.state };
}

export function keepsThePlace(name, launch) {
  describe(`the reader's place, in ${name}`, () => {
    let site, browser;
    before(async () => {
      [site, browser] = await Promise.all([serve(), launch(LAPTOP)]);
    });
    after(async () => {
      await browser?.close();
      await site?.close();
    });

    async function open(size, selector, y) {
      await browser.open('about:blank');
      await browser.resize(size);
      await browser.open(site.at('consistency/quorums/'));
      await browser.run(measure, selector, y);
    }
    async function assertNear(selector, y, tolerance) {
      const { top, isOpen } = await browser.run(measure, selector);
      assert.ok(Math.abs(top - y) <= tolerance, `it has moved from ${y} to ${top}`);
      assert.ok(isOpen, 'the question is still open');
    }

    for (const size of [LAPTOP, UPRIGHT]) {
      test(`stays through every text size, ${size.width} px wide`, async () => {
        await open(size, QUESTION, 120);
        // The paragraph above it grows, and may gain a line. The fourth press is back at the normal size.
        for (const tolerance of [60, 60, 60, 2]) {
          await browser.on('[data-size-toggle]', (button) => button.click());
          await assertNear(QUESTION, 120, tolerance);
        }
      });
    }

    for (const [what, selector] of [
      ['a question', QUESTION],
      ['its lab', `.beside:has(> .text:not(.is-after) > .predict):not(.is-opening) .plate`],
    ]) {
      test(`stays at ${what} when a phone is turned, and turned back`, async () => {
        await open(UPRIGHT, selector, 60);
        await browser.resize(SIDEWAYS);
        await assertNear(selector, 60, 20);
        await browser.resize(UPRIGHT);
        await assertNear(selector, 60, 2);
      });

      test(`is at the question when a tablet that shows ${what} is turned to two columns`, async () => {
        await open({ width: 768, height: 1024 }, selector, 40);
        await browser.resize({ width: 1024, height: 768 });
        await assertNear(QUESTION, 60, 30);
      });
    }
  });
}
