// A room in Firefox and WebKit, one behind a router, one in another lesson, and a site on a host that has none.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, until, visit, wide } from '../../lib/browser.js';
import { launchFirefox } from '../../lib/firefox.js';
import { mount } from '../../lib/plate.js';
import { answer, behindRouter, button, counted, follow, line, ownAddress, present, project, says, serveRoom } from '../../lib/room.js';
import { dist, pages } from '../../lib/site.js';
import { launchWebKit, missingWebKit } from '../../lib/webkit.js';

describe('a room elsewhere', () => {
  let browser;
  before(async () => { browser = await launch(); });
  after(() => browser?.close());

  for (const [scheme, asks] of [['https', 0], ['http', 1]]) {
    test(`the files alone, over ${scheme}: a lesson asks ${asks} times, and fetches nothing of a room`, async () => {
      const { page, context, record } = await visit(browser, 'about:blank');
      await context.route('**', (route) => route.fulfill({ path: `${dist}${new URL(route.request().url()).pathname.replace(/\/$/, '/index.html')}` }));
      await page.goto(`${scheme}://course.test/${pages.lesson}`);
      await mount(page, 'two-leaders');
      await page.waitForLoadState('networkidle');
      assert.deepEqual(record.requests.filter((url) => url.includes('/room')), Array(asks).fill(`${scheme}://course.test/room`));
      assert.deepEqual([await line(page).count(), record.errors], [0, []]);
      await context.close();
    });
  }

  test('behind one address a fifth page is told that it does not count, and what it did counts once all do', { skip: !ownAddress && 'no network' }, async (t) => {
    const server = await serveRoom();
    t.after(() => server.stop());
    const router = await behindRouter(server);
    const presenter = await present(browser, server);
    const desk = presenter.page;
    await project(presenter);
    const people = [presenter];
    t.after(() => Promise.all(people.map(({ context }) => context.close())));
    while (people.length <= 5) people.push(await follow(browser, router, pages.lesson));
    const { page } = people.at(-1);
    await says(line(page), 'The room can’t count this page.');

    await page.locator('#hold-two-leaders').dispatchEvent('reveal');
    const plate = await mount(page, 'hold-two-leaders');
    await plate.press('cut');
    await plate.keys('1', '3', '4', '5', '6');
    await plate.press('cut-sides');
    await plate.goTo(7000);
    await says(page.locator('.room-passed'), 'The room could not take this.');
    const poll = desk.locator('[data-ask="electing-a-leader/who-leads"]');
    await button(poll, 'Ask everyone').click();
    await button(page, 'Answer').click();
    await answer(page, 'b');
    await says(page.locator('.room-fate'), 'The room can’t count this page.');

    await button(desk, 'Count them all').click();
    await counted(poll, [0, 1, 0, 0]);
    await says(page.locator('.room-fate'), 'Your answer is in');
    await says(desk.locator('[data-done]:visible'), '1 of 5 have passed');
  });

  test('in a lesson with people: who gave no answer reads on, settings are at hand, and a run is told with their names', async (t) => {
    const server = await serveRoom();
    t.after(() => server.stop());
    const presenter = await present(browser, server);
    const desk = presenter.page;
    await desk.getByRole('navigation', { name: 'The notes of each lesson' }).getByRole('link', { name: '13 Quorums' }).click();
    const projector = await project(presenter, 'Quorums.*');
    const { page, context } = await follow(browser, server, 'consistency/quorums/');
    t.after(() => Promise.all([context.close(), presenter.context.close()]));

    await desk.getByRole('link', { name: /^Show at 520 ms/ }).click();
    await button(projector.locator('.is-filling'), 'Controls').click();
    await projector.getByRole('group', { name: 'Read repair' }).waitFor();

    const poll = desk.locator('[data-ask^="quorums/"]').first();
    await button(poll, 'Ask everyone').click();
    await page.locator('.room-ask').waitFor();
    await projector.getByRole('group', { name: 'Read repair' }).waitFor({ state: 'hidden' });
    await button(poll, 'Play to reveal the answer').click();
    await says(page.locator('.room-fate'), 'The answer is');
    await button(poll, 'Put the answers away').click();
    await page.locator(`.predict[id="${(await poll.getAttribute('data-ask')).split('/')[1]}"][data-state="skipped"]`).waitFor();

    const board = desk.locator('[data-done^="quorums/"]').first();
    const done = await board.getAttribute('data-done');
    const experiment = page.getByText('and let Mia cancel');
    await page.locator('[data-veil-of="how-long-for-two"] [data-lift]').click();
    await experiment.dispatchEvent('reveal');
    const plate = await mount(page, 'two-and-two');
    await experiment.click();
    await says(plate.root, 'had to wait for distant');
    const link = await (await plate.open('share')).locator('.share-url').inputValue();
    await context.request.post(server.at('room'), { data: { seat: '0'.repeat(16), done, faults: 1, run: /run=([\w-]+)/.exec(link)[1] } });
    await button(board, 'A run, 1 fault').click();
    await says(board.locator('.poll-solved'), /ask Mia to write/);
  });

  for (const [name, start, skip] of [['Firefox', launchFirefox, false], ['WebKit', launchWebKit, missingWebKit]]) {
    test(`${name} follows, answers and opens a run, and then leads`, { skip }, async (t) => {
      const [server, other] = await Promise.all([serveRoom(), start(wide)]);
      const presenter = await present(browser, server);
      t.after(() => Promise.all([other.close(), presenter.context.close()]).then(() => server.stop()));
      const desk = presenter.page;
      const projector = await project(presenter);
      const textOf = (selector) => other.run((selector) => document.querySelector(selector)?.textContent ?? '', selector).catch(() => '');
      const shows = (selector, words) => until(`${selector} to say “${words}”`, () => textOf(selector), (text) => text.includes(words), 60_000);
      const poll = '[data-ask="electing-a-leader/who-leads"]';

      await other.open(server.at('glossary/'));
      await shows('.room-line', 'The room is at');
      await other.press('.room-line .btn:last-child');
      await shows('h1', 'Electing a leader');
      await button(desk.locator(poll), 'Ask everyone').click();
      await shows('.room-ask', 'Question for everyone');
      await other.press('.room-ask [value="d"]');
      await counted(desk.locator(poll), [0, 0, 0, 1]);
      await desk.getByRole('link', { name: /^Show at 5500 ms/ }).click();
      await says(desk.locator('[data-leaving]'), 'A question is open.');
      await desk.getByRole('link', { name: /^Show at 5500 ms/ }).click();
      await says(desk.locator('[data-shows]'), 'at 5500 ms');
      await button(desk, 'Send this run to everyone').click();
      await until('the run', () => other.run(() => document.querySelector('#two-leaders [data-clock]').dataset.us), (us) => us === '5500000', 60_000);
      await shows('.room-line', 'Following the room at “Cut off the leader”');

      const { page, context } = await follow(browser, server, pages.lesson);
      await other.open(server.lead);
      await shows(`${poll} .poll-do`, 'Ask everyone');
      await other.press(`${poll} .poll-do .btn`);
      await answer(page, 'a');
      await shows(`${poll} .votes-count`, '1 answer');
      await says(projector.locator('.room-wall'), 'Question for everyone');
      await context.close();
    });
  }
});
