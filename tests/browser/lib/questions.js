// The questions in a lesson's text, and the veils over their answers.

/** Shows every answer and solution without a guess. It scrolls nothing, and leaves the labs where they are. */
export async function readOn(page) {
  await page.evaluate(() => {
    for (const form of document.querySelectorAll('.predict')) {
      form.addEventListener('settled', () => form.removeAttribute('data-read-past'), { capture: true });
    }
    for (const button of document.querySelectorAll('[data-veiled] [data-lift]')) button.click();
    for (const veil of document.querySelectorAll('.veil-over')) veil.setAttribute('data-held', '');
    for (const plate of document.querySelectorAll('.plate')) plate.setAttribute('data-awake', '');
    document.activeElement.blur();
  });
}

/** Scrolls at once, and waits until the page has reacted. */
export const scrollBy = (page, top) =>
  page.evaluate(async (by) => {
    scrollBy({ top: by, behavior: 'instant' });
    for (let frames = 0; frames < 2; frames += 1) await new Promise((drawn) => requestAnimationFrame(drawn));
  }, top);

/** Scrolls until the top of an element is at this y in the window. */
export const scrollTo = async (locator, y) => scrollBy(locator.page(), (await locator.boundingBox()).y - y);

/** In the page: whether an element is in the window, with nothing over it. */
export function isInSight(element) {
  const { left, top, width, height } = element.getBoundingClientRect();
  return [top + 2, top + height - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}
