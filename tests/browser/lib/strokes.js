// Strokes across a lab's picture.

/** Where the middle of each server and client is in the window, by name. */
export const spots = (plate) => plate.root.locator('.stage-svg').evaluate((stage) => {
  stage.scrollIntoView({ block: 'center', behavior: 'instant' });
  return Object.fromEntries([...stage.querySelectorAll('[data-node], [data-client]')].map((one) => {
    const { x, y, width, height } = one.querySelector('circle, rect').getBoundingClientRect();
    return [one.dataset.node ?? one.dataset.client, { x: x + width / 2, y: y + height / 2 }];
  }));
});

/** Draws a straight stroke. */
export const stroke = (page, by, from, to) => trace(page, by, Array.from({ length: 13 }, (_, nth) => ({ x: from.x + (to.x - from.x) * nth / 12, y: from.y + (to.y - from.y) * nth / 12 })));

/** Draws a stroke through these points. */
export async function trace(page, by, points) {
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, touchPoints) => devtools.send('Input.dispatchTouchEvent', { type, touchPoints });
  for (const [nth, point] of points.entries()) {
    if (by === 'touch') await touch(nth === 0 ? 'touchStart' : 'touchMove', [point]);
    else await page.mouse.move(point.x, point.y);
    if (by === 'mouse' && nth === 0) await page.mouse.down();
  }
  await (by === 'touch' ? touch('touchEnd', []) : page.mouse.up());
}
