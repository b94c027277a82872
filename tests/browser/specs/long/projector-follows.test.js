// The projector's window does what the presenter asks, also while it is slow and on another lesson.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until } from '../../lib/browser.js';
import { button, follow, momentOf, present, project, says, serveRoom, sleep } from '../../lib/room.js';

describe('a presenter', () => {
  let server, browser, page, projector, context;
  before(async () => {
    [server, browser] = await Promise.all([serveRoom(), launch()]);
    ({ page, context } = await present(browser, server));
    projector = await project({ page, context });
  });
  after(async () => { await browser?.close(); await server?.stop(); });

  test('asks a question with its setting, and has the reason for its answer', async () => {
    const guest = await follow(browser, server, '', phone);
    await button(page, 'Ask everyone').first().click();
    for (const window of [projector, guest.page]) await says(window.locator('.room-setting'), 'the network splits');
    await says(page.locator('.poll.is-open .poll-because'), 'three of five');
    await button(page, 'Stop asking').click();
    await guest.context.close();
  });

  test('takes the projector to a lesson of the list, and then to its first section', async () => {
    await button(page, 'All lessons').click();
    await page.locator('.talks-list a').first().click();
    await projector.waitForURL(/the-computer-you-didnt-know-existed/);
    await says(page.locator('[data-shows]'), 'The projector shows');
    await until('the first section to be next', () => page.locator('[data-next-section]').innerText(), (next) => /^(A service and a database|Before)/.test(next));
  });

  test('shows a moment of another lesson on a slow projector, and previews no other picture', async () => {
    const devtools = await context.newCDPSession(projector);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    for (const lesson of ['the-replicated-log', 'cascades-and-storms', 'electing-a-leader', 'more-machines-more-failures']) {
      const link = page.locator(`#${lesson} a[href*="&ms="]`).nth(1);
      const [, lab, ms] = /lab=([\w-]+).*&ms=(\d+)/.exec(await link.getAttribute('href'));
      await link.dispatchEvent('click');
      await projector.waitForURL(new RegExp(`${lesson}/#lab=`));
      await projector.locator(`#${lab}.is-filling[data-complete]:focus-within`).waitFor({ timeout: 60_000 });
      assert.equal(await momentOf(projector, lab), Number(ms), lesson);
    }
    await page.locator('.desk-thumbnail .illustration text', { hasText: 'Service' }).first().waitFor();
    assert.equal(await page.locator('.desk-thumbnail .stage-svg:not(.is-illustrated)').count(), 0);
  });

  test('previews a lab that is drawn as lanes', async () => {
    await page.locator('#transactions-and-isolation a[href*="lab=the-card"]').first().dispatchEvent('click');
    await projector.locator('#the-card.is-filling[data-complete]').waitFor({ timeout: 60_000 });
    await page.locator('.desk-thumbnail .illustration text', { hasText: 'BEGIN' }).first().waitFor();
  });

  test('previews the whole of a lab that is drawn as queues', async () => {
    await page.locator('#queues-balancers-and-the-tail a[href*="lab=sinkhole"]').first().dispatchEvent('click');
    await projector.locator('#sinkhole.is-filling[data-complete]').waitFor({ timeout: 60_000 });
    const names = (root) => root.locator('[data-node]').evaluateAll((rows) => rows.map((row) => row.dataset.node).join());
    const shown = await until('rows on the projector', () => names(projector.locator('#sinkhole .stage-svg')), Boolean);
    const preview = page.locator('.desk-thumbnail');
    await until('the same rows in the preview', () => names(preview), (previewed) => previewed === shown);
    const [frame, rows] = [await preview.boundingBox(), await preview.locator('.illustration').boundingBox()];
    assert.ok(rows.height > frame.height / 3, 'the rows are large enough to recognise');
    for (const [start, size] of [['x', 'width'], ['y', 'height']]) {
      assert.ok(rows[start] >= frame[start] - 1 && rows[start] + rows[size] <= frame[start] + frame[size] + 1, `the rows fit in ${size}`);
    }
  });

  test('holds no connection in a hidden tab', async () => {
    const waiting = new Set();
    page.on('request', (request) => request.url().includes('/room?seen') && waiting.add(request));
    for (const event of ['requestfinished', 'requestfailed']) page.on(event, (request) => waiting.delete(request));
    await sleep(page, false);
    await until('a request that waits', () => waiting.size, (size) => size === 1);
    await sleep(page, true);
    await until('no request', () => waiting.size, (size) => size === 0, 5_000);
  });
});
