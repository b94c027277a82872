// A joint run: the presenter hands the projected lab to the room. `room-crowd` has the crowd and the restart.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { findings, restoreSticky } from '../../lib/axe.js';
import { launch, phone, until, visit } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import {
  actOn,
  answer,
  button,
  counted,
  cutBetween,
  faultsOf,
  follow,
  join,
  line,
  linkOf,
  momentOf,
  present,
  project,
  says,
  serveRoom,
  showFaults,
  showsMoment,
  turnLine,
} from '../../lib/room.js';
import { pages } from '../../lib/site.js';

const LAB = 'two-leaders';

describe('a joint run', () => {
  let server, browser, presenter, desk, projector, people, first, second, everyone, ownLink;
  const press = (name) => button(desk.locator('.desk'), name).click();
  const isOpen = (page) => says(turnLine(page), 'You have the scissors.');

  before(async () => {
    [server, browser] = await Promise.all([serveRoom(), launch()]);
    presenter = await present(browser, server);
    desk = presenter.page;
    projector = await project(presenter);
    people = [
      await follow(browser, server, '', phone),
      await join(browser, server, pages.lesson, { colorScheme: 'dark' }),
    ];
    [first, second] = people.map(({ page }) => page);
    everyone = [projector, first, second];
  });
  after(async () => {
    await browser?.close();
    await server?.stop();
  });

  test('a follower gets the cluster, and a reader with a run of their own joins by a press', async () => {
    const own = await mount(second, LAB);
    await own.root.locator('[data-node="B"] circle').first().click({ force: true });
    await own.root.locator('.chosen [data-do="crash"]').click();
    ownLink = await linkOf(second, LAB);
    await desk.keyboard.press('PageDown');
    await says(desk.locator('[data-next-section]'), 'When the network heals');
    await desk.keyboard.press('PageDown');
    await button(desk.locator('[aria-current]'), 'Start the game').click();
    await says(line(second), 'The room is cutting one cluster.');
    assert.equal((await faultsOf(second, LAB)).down, 'B');
    await button(second, 'Join in').click();
    for (const page of [first, second]) {
      await isOpen(page);
      assert.deepEqual(await findings(page), []);
      await restoreSticky(page);
      assert.ok(
        await page.locator('.is-joint').evaluate((lab) => lab.scrollHeight <= lab.clientHeight + 1),
        'all of it is on the screen',
      );
    }
    await says(projector.locator('.is-filling .room-scissors'), 'Everyone has the scissors · 2 faults left');
    for (const page of everyone) await says(page.locator('.room-goal'), 'Stop the writes');
    assert.deepEqual(await findings(desk), []);
    await showFaults(everyone, LAB, '');
  });

  test('a stroke and a crash take turns on every screen, and a repeated request does nothing', async () => {
    const posted = first.waitForRequest((request) => request.method() === 'POST');
    await second.locator('.is-joint [data-node="E"] circle').first().click({ force: true });
    await second.locator('.is-joint .chosen [data-do="crash"]').waitFor();
    await actOn(first, 'E', 'crash');
    await showFaults(everyone, LAB, 'E');
    await second.locator('.is-joint .chosen').waitFor({ state: 'detached' });
    await says(turnLine(first), 'That was your turn.');
    await actOn(second, 'E', 'restart');
    await showFaults(everyone, LAB, '');
    const again = await fetch(server.at('room'), {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: (await posted).postData(),
    });
    assert.equal(again.status, 204);

    await cutBetween(first, 'B', 'C');
    await showFaults(everyone, LAB, '', true);
    for (const page of everyone) await says(page.locator(`#${LAB} .now-line`), /\b(we|our)\b/i);
    await actOn(second, 'D', 'crash');
    await says(turnLine(second), 'No faults were left for your turn.');
    await says(line(first), 'Following the room');
  });

  test('participants can’t move time, and can’t act during a pause', async () => {
    await press('Pause');
    await says(turnLine(second), 'Paused.');
    const moment = await momentOf(projector, LAB);
    await showsMoment(second, LAB, moment);
    const link = await linkOf(second, LAB);
    await second.locator('.is-joint').focus();
    for (const key of ['Space', 'Home', 'ArrowRight', 'w', 'h']) await second.keyboard.press(key);
    await button(first, 'Heal links').waitFor({ state: 'hidden' });
    assert.equal(await linkOf(second, LAB), link);
    assert.equal(await second.locator('.is-joint .is-play.is-on').count(), 0);
  });

  test('the presenter rewinds and undoes, and a reloaded projector carries on', async () => {
    const moment = await momentOf(projector, LAB);
    await press('Rewind');
    await showsMoment(
      first,
      LAB,
      await until(
        'an earlier moment',
        () => momentOf(projector, LAB),
        (ms) => ms < moment,
      ),
    );
    await press('Undo the last action');
    await says(desk.locator('[data-scissors]'), '1 fault left. Nobody can act until you press Play.');
    await showFaults(everyone, LAB, '');
    await press('Undo the last action');
    await showFaults(everyone, LAB, 'E');

    await projector.reload();
    await says(projector.locator('.is-filling .room-scissors'), '1 fault left');
    await showFaults(everyone, LAB, 'E');
    await press('Start again');
    await says(desk.locator('[data-scissors]'), '2 faults left.');
    await showFaults(everyone, LAB, '');
    await press('Play');
    await isOpen(first);
  });

  test('one participant gets the scissors by a raised hand', async () => {
    await press('To one');
    for (const [nth, page] of [first, second].entries()) {
      await button(page, 'Raise your hand').click();
      await says(turnLine(page), `You are number ${nth + 1}.`);
    }
    await press('Number 2');
    await says(turnLine(first), 'Someone else has the scissors.');
    await says(projector.locator('.room-scissors'), 'Number 2 has the scissors');
    await isOpen(second);
    await cutBetween(first, 'B', 'C');
    await actOn(second, 'C', 'crash');
    await showFaults(everyone, LAB, 'C');
  });

  test('afterwards it is an ordinary run with a link, and a reader’s own run is still there', async () => {
    await press('Take back');
    await button(first, 'Keep this run').click();
    const link = await first.locator(`#${LAB} [data-sheet="share"] input`).first().inputValue();
    const { page, context } = await visit(browser, link);
    await page.locator(`#${LAB}[data-complete]`).waitFor();
    await showFaults([page], LAB, 'C');
    await context.close();

    await press('Finish');
    await second.locator('.is-joint').waitFor({ state: 'detached' });
    await showFaults([second], LAB, 'C');
    await button(second, 'Mine').click();
    await until(
      'the reader’s own run',
      () => linkOf(second, LAB),
      (seen) => seen === ownLink,
    );
    assert.deepEqual(
      [presenter, ...people].flatMap(({ record }) => [...record.errors, ...record.breaches]),
      [],
    );
  });

  test('the votes of each round can be saved, also after the room has closed', async () => {
    await press('Back');
    const poll = desk.locator('[data-ask="electing-a-leader/who-leads"]');
    await button(poll, 'Ask everyone').click();
    await button(first, 'Answer').click();
    await answer(first, 'a');
    await counted(poll, [1, 0, 0, 0]);
    await button(poll, 'Talk, then ask again').click();
    await says(first.locator('.room-ask h1'), 'Talk to your neighbour');
    // The presenter hears of this vote only after the reveal.
    let hear;
    const heard = new Promise((resolve) => (hear = resolve));
    await presenter.context.route('**/room?*', (route) => heard.then(() => route.continue()).catch(() => {}));
    for (const page of [desk, projector]) await page.evaluate(() => dispatchEvent(new Event('online')));
    await answer(first, 'c');
    await says(first.locator('.room-fate'), 'Your answer is in');
    await button(poll, 'Play to reveal the answer').click();
    await counted(first.locator('.room-ask'), [0, 0, 0, 0]);
    hear();
    await counted(first.locator('.room-ask'), [0, 0, 1, 0]);
    for (const name of ['Close the room', 'Yes, close it for everyone']) await press(name);
    await button(desk, 'Open the room').waitFor();
    const [saved] = await Promise.all([desk.waitForEvent('download'), press('Save the votes as CSV')]);
    const rows = readFileSync(await saved.path(), 'utf8')
      .trim()
      .split('\r\n');
    const question = '"Electing a leader","One second later, which machines think they’re the leader?"';
    assert.equal(rows.length, 9);
    assert.deepEqual(
      rows.filter((row) => row.endsWith(',1')).map((row) => row.replace(/^[\d:TZ.-]+,/, '')),
      [
        `${question},no,"a) Only A, and none of C, D and E.",no,1`,
        `${question},yes,"c) Both A and one of C, D and E.",yes,1`,
      ],
    );
  });
});
