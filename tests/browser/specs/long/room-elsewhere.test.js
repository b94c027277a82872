// A room in Firefox and WebKit, one behind a router, and a site on a host that has none.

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
    await plate.node('B').click();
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
      await says(desk.locator('[data-shows]'), 'at 5500 ms');
      await button(desk, 'Send this run to everyone').click();
      await until('the run', () => other.run(() => document.querySelector('#two-leaders [data-clock]').dataset.us), (us) => us === '5500000', 60_000);
      await shows('.room-line', 'Following the room at 16.1');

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
