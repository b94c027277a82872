// Reading a lesson at a reader's pace. The page needs Playwright's clock, which passes the time at once.

/** Longer than the page waits before it records anything. */
const PAUSE_MS = 450;

/** Scrolls at once, and lets the page rest there. Returns whether it has moved. */
export async function scrollAndRest(page, distance) {
  const hasMoved = await page.evaluate(async (top) => {
    const before = scrollY;
    scrollBy({ top, behavior: 'instant' });
    if (scrollY === before) return false;
    await new Promise((scrolled) => addEventListener('scroll', scrolled, { once: true }));
    return true;
  }, distance);
  await page.clock.runFor(PAUSE_MS);
  return hasMoved;
}

const topOf = (page, selector) =>
  page.evaluate((it) => document.querySelector(it).getBoundingClientRect().top, selector);

/** Jumps until the top of an element is at this y in the window, and rests there. */
export const jumpTo = async (page, selector, y = 100) => scrollAndRest(page, (await topOf(page, selector)) - y);

/** Reads on, most of a window at a time, until the top of an element is at this y or the page ends. */
export async function readTo(page, selector, y = 100) {
  const step = page.viewportSize().height * 0.8;
  for (;;) {
    const distance = (await topOf(page, selector)) - y;
    if (distance < 1 || !(await scrollAndRest(page, Math.min(distance, step)))) return;
  }
}
