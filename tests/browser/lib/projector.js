// A lab on a projector, and what the last row can read of it.

import { until, visit } from './browser.js';

/** The screens, each with the size that a label has at least, in px. */
export const screens = [
  { name: '1280 × 720', viewport: { width: 1280, height: 720 }, least: 20 },
  { name: '1920 × 1080', viewport: { width: 1920, height: 1080 }, least: 28 },
  { name: '1024 × 768', viewport: { width: 1024, height: 768 }, least: 16 },
];

/** Opens a page in projector mode. */
export async function project(browser, address, options) {
  const seen = await visit(browser, address, options);
  await seen.page.evaluate(() => document.dispatchEvent(new CustomEvent('projector', { detail: true })));
  return seen;
}

/** When the lab has fitted itself to what has just changed. */
export const fitted = (root) => root.evaluate(async () => {
  await document.fonts.ready;
  for (let frames = 0; frames < 3; frames += 1) await new Promise(requestAnimationFrame);
});

/** Has a lab or a history fill the screen, and waits until it lives. */
export async function fill(page, id) {
  const root = page.locator(`figure.plate[id="${id}"]`);
  await root.dispatchEvent('fill');
  await root.and(page.locator('.is-filling:is([data-complete], .board[data-mounted])')).waitFor();
  await fitted(root);
  return root;
}

/**
 * In the page: what is wrong with the labels of a lab that fills the screen, one line each. A label is every text that is
 * seen, measured as it is drawn. Those on messages are left out of collisions, since they travel.
 */
export function faults(root, least) {
  const found = [];
  const labels = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode());) {
    const element = node.parentElement;
    const text = node.data.trim();
    if (!text || element.closest('.vh, title, option, [display="none"], .closer, .menu, .plate-aside')) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const style = getComputedStyle(element);
    const boxes = [...range.getClientRects()].filter(({ width, height }) => width > 1 && height > 1);
    if (boxes.length === 0 || !element.checkVisibility({ visibilityProperty: true })) continue;
    const drawn = element.closest('text, foreignObject');
    const px = parseFloat(style.fontSize) * (drawn?.getScreenCTM().a ?? 1);
    const name = `“${text.slice(0, 40)}” in ${element.closest('[class]').getAttribute('class')}`;
    if (px < least - 0.05) found.push(`small: ${name}, ${px.toFixed(1)} px`);
    for (const { left, right, top, bottom } of boxes) {
      // Letters take the middle of their line's box.
      const middle = (top + bottom) / 2;
      const ink = { left: left + 1, right: right - 1, top: middle - 0.36 * px, bottom: middle + 0.4 * px };
      for (let around = element; around !== root.parentElement; around = around.parentElement) {
        if (getComputedStyle(around).overflow === 'visible') continue;
        const room = around.getBoundingClientRect();
        if (ink.left < room.left || ink.right > room.right + 1 || ink.top < room.top || ink.bottom > room.bottom) found.push(`cut off: ${name}`);
      }
      if (!element.closest('.msg, .losses')) labels.push({ ...ink, name, whole: drawn ?? node });
    }
  }
  for (const [nth, one] of labels.entries()) {
    for (const other of labels.slice(nth + 1)) {
      const meet = one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
      if (meet && one.whole !== other.whole) found.push(`collide: ${one.name} and ${other.name}`);
    }
  }
  const play = root.querySelector('.is-play')?.getBoundingClientRect();
  if (play && !document.elementFromPoint(play.x + play.width / 2, play.bottom - 2)?.closest('.is-play')) found.push('Play is hidden');
  return [...new Set(found)];
}

/** The ids of a page's labs and histories. */
export const plates = (page) => page.locator('figure.plate[id]').evaluateAll((all) => all.map(({ id }) => id));

/** The id of the lab that fills the screen, or null. */
export const filling = (page) => page.evaluate(() => document.querySelector('.is-filling')?.id ?? null);

/** Waits until this lab fills the screen, or with null until none does. */
export const fills = (page, id) => until(`${id ?? 'no lab'} to fill the screen`, () => filling(page), (seen) => seen === id);

/** The moments of a lab that its lesson speaks of, in µs. */
export const moments = (root) => root.evaluate(({ id }) => {
  const all = (selector, read) => [...document.querySelectorAll(selector)].map(read);
  return [...new Set([
    ...all(`[data-evidence="${id}"] [data-at-us]`, ({ dataset }) => Number(dataset.atUs)),
    ...all(`[data-evidence="${id}"][data-asks]`, ({ dataset }) => Number(dataset.asks)),
    ...all(`a[href*="#lab=${id}&ms="]`, ({ hash }) => 1_000 * Number(/ms=(\d+)/.exec(hash)[1])),
  ])].sort((a, b) => a - b);
});

/** Takes a lab to a moment of the lesson's run, as a link in the text does. */
export async function revisit(root, us) {
  await root.evaluate((plate, atUs) => {
    const link = plate.appendChild(document.createElement('button'));
    Object.assign(link.dataset, { atUs, lessonsOwn: '' });
    link.click();
    link.remove();
  }, us);
  await fitted(root);
}
