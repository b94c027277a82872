// A room's main path. `long/room*.test.js` have the crowd, the losses, and each state at each size.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, visit } from '../lib/browser.js';
import { actOn, answer, button, counted, follow, isOn, line, present, project, says, serveRoom, showFaults, showsMoment, turnLine } from '../lib/room.js';
import { pages } from '../lib/site.js';

describe('a room', () => {
  let server, browser;
  before(async () => { [server, browser] = await Promise.all([serveRoom(), launch()]); });
  after(async () => { await browser?.close(); await server?.stop(); });

  test('until it is opened, a page asks once, and fetches and keeps nothing of it', async () => {
    const { page, context, record } = await visit(browser, server.at('glossary/'));
    await page.waitForLoadState('networkidle');
    assert.deepEqual(record.requests.filter((url) => url.includes('/room')), [server.at('room')]);
    assert.deepEqual(await page.evaluate(() => [document.querySelector('.room-line'), localStorage.length, sessionStorage.length]), [null, 0, 0]);
    await context.close();
  });

  test('a phone follows, answers, sees what the run shows, crashes a machine for everyone, and keeps its guess when the room closes', async () => {
    const presenter = await present(browser, server);
    const desk = presenter.page;
    assert.equal(desk.url(), server.at('presenter/'), 'the key has left the address bar');
    const projector = await project(presenter);
    const { page, record } = await follow(browser, server, '', phone);
    await page.waitForURL(server.at(pages.lesson));
    await says(desk.locator('[data-who]'), '1 follows you.');

    const poll = desk.locator('[data-ask="electing-a-leader/who-leads"]');
    const moments = await desk.locator('#electing-a-leader a[href*="lab=two-leaders"]').allTextContents();
    assert.deepEqual(moments.slice(0, 2).map((words) => words.split(':')[0]), ['Show at 2250 ms', 'Show at 3000 ms (answer)']);
    assert.equal(await desk.locator('.show a:first-of-type', { hasText: '(answer)' }).count(), 0, 'each lab can be shown before its answer');
    await button(poll, 'Ask everyone').click();
    await answer(page, 'b');
    await says(page.locator('.room-fate'), 'Your answer is in');
    await counted(poll, [0, 1, 0, 0]);
    await says(projector.locator('.room-wall'), '1 of 1 have answered');
    assert.equal(await projector.locator('.votes').count() + await page.locator('.votes').count(), 0, 'only the presenter sees the counts');
    assert.doesNotMatch(await (await fetch(server.at('room'))).text(), /three of five/, 'the explanation waits for the answer');
    assert.ok(await desk.locator('[data-here]').evaluate((count) => count.getBoundingClientRect().bottom < 300), 'the head count needs no scrolling');

    await button(poll, 'Play to reveal the answer').click();
    await projector.locator('#two-leaders.is-filling[data-complete] .is-play.is-on').waitFor();
    await projector.locator('#two-leaders [data-do="speed"]').evaluate((speed) => { speed.value = '1'; speed.dispatchEvent(new Event('change', { bubbles: true })); });
    await says(projector.locator('.room-said'), 'The answer is c. 0 of 1 said so.');
    await showsMoment(projector, 'two-leaders', 3000);
    await says(page.locator('.room-fate'), 'The answer is c.');
    for (const window of [projector, page]) await says(window.locator('.room-why'), 'three of five');
    await button(poll, 'Put the answers away').click();
    await showsMoment(page, 'two-leaders', 3000);

    // Whoever changes the presenter's run owns it, and can go back and forth without losing it.
    const network = (state) => button(page.locator('#two-leaders .row-control'), state);
    await page.locator('#two-leaders[data-complete]').waitFor();
    await network('whole').click();
    await isOn(button(page, 'Mine'));
    await button(page, 'The presenter’s run').click();
    await says(page.locator('.room-runs'), 'Only “Mine” keeps your changes.');
    await isOn(network('cut'));
    await button(page, 'Mine').click();
    await isOn(network('whole'));

    await button(desk, 'To everyone').click();
    await button(page, 'Join in').click();
    await says(turnLine(page), 'You have the scissors.');
    await actOn(page, 'E', 'crash');
    await showFaults([projector, page], 'two-leaders', 'E', true);

    await server.stop();
    await says(line(page), 'The server has stopped.');
    const stored = await page.evaluate(() => ({ ...localStorage }));
    assert.deepEqual(Object.keys(stored).filter((key) => key !== 'cutset.bookmarks /a/'), ['cutset.progress /a/'], 'the seat is erased');
    assert.deepEqual(JSON.parse(stored['cutset.progress /a/']).predicted, { 'electing-a-leader/who-leads': 'b' });
    assert.equal(await desk.evaluate(() => localStorage.getItem('cutset.progress /a/')), null, 'the projector has left no trace');
    assert.deepEqual([record.errors, record.breaches, presenter.record.errors, presenter.record.breaches], [[], [], [], []]);
  });
});
