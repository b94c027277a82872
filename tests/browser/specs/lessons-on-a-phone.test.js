// One visit to each lesson on a phone.

import assert from 'node:assert/strict';
import { phone } from '../lib/browser.js';
import { visitEachLesson } from '../lib/each-lesson.js';

/** In the page: whether each element holds its content. */
const holdTheirContent = (all) => all.map((one) => one.clientWidth > 0 && one.scrollWidth <= one.clientWidth);

/** A challenge's first switch. Other labs' controls may be below the window, so their title stands in. */
const firstSwitch = '.has-challenge .row > *, .plate:not(.has-challenge) > .plate-head';

visitEachLesson('a phone', {
  options: phone,
  windows: [[390, 844], [390, 664, ['.plate-head', '.stage', '.now', '.play', firstSwitch]]],
  leastLabelPx: 11,
  checkMore: (t, page) => t.test('it names real systems, and their box and its code fit', async () => {
    const fits = await page.locator('.real, .code pre').evaluateAll(holdTheirContent);
    assert.ok(fits.length >= 2 && fits.every(Boolean), String(fits));
  }),
});
