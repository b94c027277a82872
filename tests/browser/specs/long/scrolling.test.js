// A reader who only scrolls gets all of every lesson: its prose, and a picture of each answer.
//
//   CUTSET_LESSON  the id of the only lesson to visit

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, visit } from '../../lib/browser.js';
import { lessons, serve } from '../../lib/site.js';

const only = process.env.CUTSET_LESSON;

/**
 * In the page: scrolls to the end in small steps, and returns what it has missed on the way.
 * It waits for the labs in sight, as a reader would.
 */
async function scrollThrough(isLaptop) {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const frame = () => new Promise((drawn) => requestAnimationFrame(drawn));
  const box = (element) => element.getBoundingClientRect();
  const bar = box(document.querySelector('.bar')).bottom;
  /** The share of an element's height that is in the window. */
  const shareInSight = (element) => {
    const { top, bottom, height } = box(element);
    return height && (Math.min(bottom, innerHeight) - Math.max(top, bar)) / height;
  };
  const isReadable = (element) =>
    shareInSight(element) > 0 &&
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    getComputedStyle(element).color !== 'rgba(0, 0, 0, 0)';
  const labOf = (form) => document.getElementById(form.dataset.evidence);
  const pictureOf = (form) => labOf(form).querySelector('.stage-stack, .board-picture');
  const isAtAnswer = (form) => labOf(form).querySelector('[data-clock]').dataset.us === form.dataset.asks;
  const isPictured = (form) => {
    const still = document.querySelector(`[data-veil-of="${form.id}"]:not([data-veiled]) .still`);
    return (isAtAnswer(form) && shareInSight(pictureOf(form)) > 0.8) || (still && shareInSight(still) > 0.8);
  };
  const isWhole = (form) => [form, pictureOf(form)].every((part) => shareInSight(part) > 0.97);

  // Hints and the answers to review questions are folded, and only presenters see their notes.
  let unread = all('main :is(h2, h3, p, li, td, pre)').filter(
    (one) =>
      !one.closest('.plate, .speaker, details, nav, .challenge, .route-next, .veil-hint, .worksheet') &&
      one.textContent.trim(),
  );
  const textCount = unread.length;
  let unpictured = all('.predict[data-asks]');
  let apart = isLaptop ? all('.predict') : [];
  const spoilt = new Set();
  // A history unfolds its verdicts.
  const heights = () =>
    all('.beside > .text > *, .plate:not(.board)').reduce((sum, part) => sum + part.offsetHeight, 0);
  const height = heights();

  for (let last = -1; last < scrollY; scrollBy({ top: 48, behavior: 'instant' })) {
    last = scrollY;
    await frame();
    await frame();
    const due = () =>
      unpictured.filter(
        (form) => shareInSight(pictureOf(form)) > 0.8 && form.hasAttribute('data-read-past') && !isAtAnswer(form),
      );
    for (const deadline = performance.now() + 20_000; due().length > 0 && performance.now() < deadline;) await frame();
    unread = unread.filter((one) => !isReadable(one));
    unpictured = unpictured.filter((form) => !isPictured(form));
    apart = apart.filter((form) => !isWhole(form));
    for (const form of all('.predict[data-state]')) {
      const isLabBelow = !isLaptop && box(labOf(form)).top > box(form).top;
      const parts = [form.querySelector('.choices'), ...(isLabBelow ? [pictureOf(form)] : [])];
      if (parts.some((part) => shareInSight(part) > 0)) spoilt.add(form.id);
    }
  }
  return {
    hasText: textCount > 30,
    unread: unread.map((one) => one.textContent.slice(0, 40)),
    unpictured: unpictured.map(({ id }) => id),
    apartFromPicture: apart.map(({ id }) => id),
    answeredInSight: [...spoilt],
    growth: heights() - height,
    guesses: JSON.parse(localStorage.getItem('cutset.progress')).predicted,
  };
}

for (const [screen, options] of [
  ['a laptop', { viewport: { width: 1366, height: 768 } }],
  ['a phone', phone],
]) {
  describe(`scrolling without a press, on ${screen}`, { concurrency: 3 }, () => {
    let site, browser;
    before(async () => {
      [site, browser] = await Promise.all([serve(), launch()]);
    });
    after(async () => {
      await browser?.close();
      await site?.close();
    });

    for (const lesson of lessons().filter((path) => !only || path.endsWith(`/${only}/`))) {
      test(lesson, async (t) => {
        const { page, context, record } = await visit(browser, site.at(lesson), options);
        t.after(() => context.close());
        await page.evaluate(() => document.fonts.ready);
        assert.deepEqual(await page.evaluate(scrollThrough, options !== phone), {
          hasText: true,
          unread: [],
          unpictured: [],
          apartFromPicture: [],
          answeredInSight: [],
          growth: 0,
          guesses: {},
        });
        assert.deepEqual(record.errors, []);
      });
    }
  });
}
