// Twenty-five browsers in one room, through a lesson: some lose the network, reload, sleep, stray or come late, and the
// server is killed.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import { actOn, answer, button, counted, cutBetween, follow, line, linkOf, momentOf, present, project, says, serveRoom, showFaults, showsMoment, sleep, turnLine } from '../../lib/room.js';
import { binary, pages } from '../../lib/site.js';

const frameSource = readFileSync(new URL('../../../../src/viz/src/live/frame.rs', import.meta.url), 'utf8');
const TIMER_STEP_MS = Number(frameSource.match(/const TIMER_STEP_MS: i32 = (\d+);/)[1]);

describe('a room of 25', () => {
  let server, browser, presenter, desk, projector, poll;
  const people = [];
  const everyone = (does, some = people) => Promise.all(some.map(({ page }, nth) => does(page, nth)));
  const join = async () => {
    const person = await follow(browser, server, pages.lesson, people.length % 2 ? phone : {});
    person.page.setDefaultTimeout(90_000);
    people.push(person);
    return person;
  };
  const isAt = (page, id) => until(`the page at ${id}`, () => page.evaluate((id) => document.getElementById(id).getBoundingClientRect().top, id), (top) => top > 0 && top < 200, 90_000);

  before(async () => {
    [server, browser] = await Promise.all([serveRoom(), launch()]);
    presenter = await present(browser, server);
    desk = presenter.page;
    desk.setDefaultTimeout(60_000);
    projector = await project(presenter);
    poll = desk.locator('[data-ask="electing-a-leader/after-the-heal"]');
  });
  after(async () => { await browser?.close(); await server?.stop(); });

  test('24 follow through two sections', async (t) => {
    while (people.length < 24) await join();
    await says(desk.locator('[data-who]'), '24 follow you.');
    for (const id of ['cut-the-leader-away', 'what-becomes-of-the-old-leader']) {
      const title = await projector.locator(`#${id}`).textContent();
      await everyone((page) => page.evaluate(() => {
        new MutationObserver(() => { window.toldAt = Date.now(); }).observe(document.querySelector('.room-line p'), { childList: true });
      }));
      const pressed = Date.now();
      await desk.keyboard.press('PageDown');
      await everyone((page) => says(line(page), `Following the room at “${title}”`));
      t.diagnostic(`“${title}” reached the last page after ${Math.max(...await everyone((page) => page.evaluate(() => window.toldAt))) - pressed} ms`);
      await everyone((page) => isAt(page, id));
      await everyone((page) => mount(page, 'two-leaders').then(() => page.evaluate((id) => document.getElementById(id).scrollIntoView(), id)), people.filter((_, nth) => nth % 2 === 0));
    }
  });

  test('one scrolls away and stays there; all others open the presenter’s run, and keep their own', async () => {
    const [{ page: stray }, , { page: owner }] = people;
    const own = await momentOf(owner, 'two-leaders');
    await stray.mouse.move(200, 400);
    await stray.mouse.wheel(0, -900);
    await says(line(stray), 'On your own.');
    await says(desk.locator('[data-who]'), '23 follow you, 1 is on their own.');
    await desk.getByRole('link', { name: /^Show at 2250 ms/ }).click();
    await says(desk.locator('[data-shows]'), 'Lab 18·1 at 2250 ms');
    const stood = await stray.evaluate(() => document.getElementById('cut-the-leader-away').getBoundingClientRect().top);
    await button(desk, 'Send this run to everyone').click();
    await everyone((page) => showsMoment(page, 'two-leaders', 2250), people.slice(1));

    assert.equal(await button(stray, 'Mine').getAttribute('aria-pressed'), 'true');
    assert.equal(await momentOf(stray, 'two-leaders'), own);
    assert.equal(await stray.evaluate(() => document.getElementById('cut-the-leader-away').getBoundingClientRect().top), stood);
    const theirs = button(stray, 'The presenter’s run');
    await theirs.click();
    await showsMoment(stray, 'two-leaders', 2250);
    await button(desk, 'Send this run to everyone').click();
    await says(stray.locator('.room-runs'), 'A new run has arrived');
    assert.equal(await theirs.getAttribute('aria-pressed'), 'false');
    await theirs.click();
    await says(stray.locator('.room-runs'), 'Change it, and it becomes yours.');
    await owner.reload();
    await showsMoment(owner, 'two-leaders', 2250);
    await button(owner, 'Mine').click();
    await showsMoment(owner, 'two-leaders', own);
    await button(owner, 'Follow').click();
  });

  test('25 answers make the counts, whoever is offline, reloads, sleeps or comes late', async () => {
    const [stray, offline, , reloads, sleeper] = people;
    await sleep(sleeper.page, true);
    const asked = sleeper.record.requests.length;
    await button(poll, 'Ask everyone').click();
    await button(stray.page, 'Answer').click();
    await offline.page.locator('.room-ask').waitFor();
    await offline.context.setOffline(true);
    await everyone((page, nth) => page === sleeper.page || answer(page, 'abcd'[nth % 4]));
    await counted(poll, [5, 5, 6, 6]);

    await says(line(offline.page), 'The room has gone quiet. Your page goes on by itself.');
    await says(offline.page.locator('.room-fate'), 'No connection.');
    await offline.context.setOffline(false);
    await says(offline.page.locator('.room-fate'), 'Your answer is in');

    assert.deepEqual(sleeper.record.requests.slice(asked).filter((url) => url.includes('/room?')), [], 'a hidden page does not ask');
    await sleep(sleeper.page, false);
    await answer(sleeper.page, 'a');

    await reloads.page.reload();
    await reloads.page.locator('.room-ask [value="d"]:checked').waitFor();
    await says(reloads.page.locator('.room-fate'), 'Your answer is in');
    await answer((await join()).page, 'a');
    await counted(poll, [7, 6, 6, 6]);
    await says(poll, '25 of 25 have answered');
  });

  test('the server is killed and started again: the counts are back once the new key is opened', async () => {
    await server.stop('SIGKILL');
    await says(line(people[5].page), 'The room has gone quiet.');
    await says(desk.locator('[data-trouble]'), 'The server doesn’t answer.');
    await answer(people[5].page, 'c');
    await server.start();
    await says(desk.locator('[data-trouble]'), 'The server was started again. Open the address that its terminal shows');
    const fresh = await presenter.context.newPage();
    await fresh.goto(server.lead);
    await says(desk.locator('[data-here]'), '25 are here');
    await counted(poll, [7, 5, 7, 6]);
    await counted(fresh.locator('.poll.is-open'), [7, 5, 7, 6]);
    await fresh.close();
    await desk.reload();
    await counted(poll, [7, 5, 7, 6]);
  });

  test('after a discussion the run answers, and a late answer is kept', async () => {
    await button(poll, 'Talk, then ask again').click();
    await counted(poll, [0, 0, 0, 0]);
    await everyone((page) => says(page.locator('.room-ask h1'), 'Talk to your neighbour'));
    const [late] = people.slice(-1);
    await late.context.route('**/room', (route) => route.request().method() === 'POST' ? until('the answer', () => projector.locator('.room-said').count(), Boolean, 60_000).then(() => route.continue()).catch(() => {}) : route.continue());
    await everyone((page, nth) => answer(page, nth < 20 ? 'b' : 'a'));
    await counted(poll, [4, 20, 0, 0]);
    await button(poll, 'Play to reveal the answer').click();
    await projector.locator('.room-said', { hasText: 'The answer is b. 20 of 24 said so.' }).waitFor({ timeout: 90_000 });
    assert.equal(await momentOf(projector, 'two-leaders'), 5500);
    assert.deepEqual(await projector.locator('.votes-before').allTextContents(), [7, 5, 7, 6].map((count) => `${count} before discussion`));
    await everyone((page) => says(page.locator('.room-fate'), 'The answer is b.'));
    await says(late.page.locator('.room-fate'), 'Your answer didn’t reach the room in time');
    assert.deepEqual([presenter, ...people].flatMap(({ record }) => [...record.errors, ...record.breaches]), []);
  });

  test('25 cut one cluster and end on one trace, whoever is offline, sleeps or reloads, and across a restart', async (t) => {
    const lab = 'two-leaders';
    const [stray, cutter, crasher, offline, reloads, sleeper, healer] = people;
    // Real phones have a processor each. Here they share one machine, so all but the one that cuts draw a frame a second.
    await everyone((page) => page.evaluate((stepMs) => {
      const later = setTimeout.bind(window);
      window.requestAnimationFrame = (draw) => later(() => draw(performance.now()), 1_000);
      // Between frames, a playing lab steps on a timer, and leaves what moves to the compositor.
      window.setTimeout = (step, ms, ...rest) => later(step, ms === stepMs ? 1_000 : ms, ...rest);
      const still = new CSSStyleSheet();
      still.replaceSync('.sprites, .playhead { display: none; }');
      document.adoptedStyleSheets.push(still);
    }, TIMER_STEP_MS), people.filter((person) => person !== cutter));
    await button(desk, 'To everyone').click();
    await button(stray.page, 'Join in').click();
    await everyone((page) => says(turnLine(page), 'You have the scissors.'));

    await sleep(sleeper.page, true);
    await offline.context.setOffline(true);
    await cutter.page.evaluate(() => addEventListener('pointerup', () => { window.strokeAt = Date.now(); }, true));
    await projector.evaluate((lab) => new MutationObserver(() => {
      if (document.querySelector(`#${lab} [data-cut="both"]`)) window.cutAt ??= Date.now();
    }).observe(document.getElementById(lab), { subtree: true, attributes: true, childList: true }), lab);
    await cutBetween(cutter.page, 'B', 'C');
    await showFaults([projector, cutter.page, crasher.page], lab, '', true);
    t.diagnostic(`a stroke reached the projector after ${await projector.evaluate(() => window.cutAt) - await cutter.page.evaluate(() => window.strokeAt)} ms`);

    // The server takes this turn, but its sender never learns so, and repeats it.
    await crasher.context.route('**/room', (route) => route.fetch().then(() => route.abort()).catch(() => {}), { times: 1 });
    await actOn(crasher.page, 'E', 'crash');
    await showFaults([projector], lab, 'E', true);
    await server.stop('SIGKILL');
    await says(turnLine(healer.page), 'No connection.');
    await server.start();
    const fresh = await presenter.context.newPage();
    await fresh.goto(server.lead);
    await says(turnLine(healer.page), 'You have the scissors.');
    await fresh.close();
    await reloads.page.reload();
    await actOn(healer.page, 'E', 'restart');
    await showFaults([projector], lab, '', true);

    await offline.context.setOffline(false);
    await sleep(sleeper.page, false);
    await button(desk, 'Pause').click();
    await says(desk.locator('[data-scissors]'), 'until you press Play');
    const moment = await momentOf(projector, lab);
    await everyone((page) => says(turnLine(page), 'Paused.').then(() => showsMoment(page, lab, moment)));
    const reports = [await linkOf(projector, lab), ...await everyone((page) => linkOf(page, lab))]
      .map((link) => execFileSync(binary(), ['run', link, '--until', `${moment}ms`], { encoding: 'utf8' }));
    assert.equal(reports.length, 26);
    assert.equal(new Set(reports.map((report) => /trace hash (\w+)/.exec(report)[1])).size, 1);
    assert.equal(reports[0].match(/You crash E/g).length, 1);
    const rolesOf = (page) => page.locator(`#${lab} .stage-stack [data-node]`).evaluateAll((all) => all.map(({ dataset }) => [dataset.node, dataset.role, dataset.term]).join());
    assert.deepEqual(new Set(await everyone(rolesOf)), new Set([await rolesOf(projector)]));
    assert.deepEqual([presenter, ...people].flatMap(({ record }) => [...record.errors, ...record.breaches]), []);
  });

  test('a room that is closed forgets everyone, and a new visitor sees nothing of it', async () => {
    await button(desk, 'Close the room').click();
    await button(desk, 'Yes, close it for everyone').click();
    await everyone((page) => says(line(page), 'The room has closed. What you did is still here.'));
    assert.deepEqual(new Set(await everyone((page) => page.evaluate(() => String(Object.keys(localStorage).sort())))), new Set(['cutset.bookmarks /a/,cutset.progress /a/']));
    const { page } = await visit(browser, server.at('glossary/'));
    await page.waitForLoadState('networkidle');
    assert.equal(await line(page).count(), 0);
  });
});
