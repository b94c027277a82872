// Each state of a room, at a desk and on a phone, in both themes, by mouse, touch and keys.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings, restoreSticky } from '../../lib/axe.js';
import { launch, narrow, phone, until, wide } from '../../lib/browser.js';
import { mount } from '../../lib/plate.js';
import { button, counted, join, line, momentOf, present, project, says, serveRoom, showsMoment } from '../../lib/room.js';
import { pages } from '../../lib/site.js';

/** Reaches a control by Tab alone, and presses it. */
async function byKeys(control) {
  const page = control.page();
  await control.waitFor();
  const isRadio = await control.evaluate((one) => one.type === 'radio');
  const reached = () => control.evaluate((one) => one === document.activeElement || (one.type === 'radio' && one.name === document.activeElement.name));
  const isBehind = await control.evaluate((one) => one.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
  for (let tabs = 0; !await reached(); tabs += 1) {
    assert.ok(tabs < 400, `Tab does not reach ${control}`);
    await page.keyboard.press(isBehind ? 'Shift+Tab' : 'Tab');
  }
  while (isRadio && !await control.evaluate((one) => one === document.activeElement)) await page.keyboard.press('ArrowDown');
  await page.keyboard.press(isRadio ? 'Space' : 'Enter');
}

const hands = [
  ['mouse, 1440 px, light', { viewport: wide, colorScheme: 'light' }, (control) => control.click()],
  ['keys, 1440 px, dark', { viewport: wide, colorScheme: 'dark' }, byKeys],
  ['touch, 390 px, light', { ...phone, colorScheme: 'light' }, (control) => control.tap()],
  ['keys, 390 px, dark', { viewport: narrow, colorScheme: 'dark' }, byKeys],
];

/** Axe finds nothing, and nothing runs over the edge. */
async function isSound(state, ...windows) {
  for (const page of windows) {
    assert.deepEqual(await findings(page), [], state);
    await restoreSticky(page);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0, state);
  }
}

/** The smallest type in a part of the projector's page, in px, and whether all of it is on the screen. */
const legibility = (part) => part.evaluate((box) => ({
  px: Math.min(...[...box.querySelectorAll(':not(.vh, sub, code)')].filter((one) => one.textContent).map((one) => parseFloat(getComputedStyle(one).fontSize))),
  fits: box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1,
}));

describe('the states of a room', () => {
  let browser;
  before(async () => { browser = await launch(); });
  after(() => browser?.close());

  for (const [name, options, press] of hands) {
    test(name, async (t) => {
      const server = await serveRoom();
      t.after(() => server.stop());
      const laptop = await present(browser, server, { colorScheme: options.colorScheme });
      const projector = await project(laptop);
      const isLegible = async (state, part) => {
        assert.ok(await projector.locator(`${part} p`).last().isVisible(), state);
        const { px, fits } = await legibility(projector.locator(part));
        assert.ok(px >= 20 && fits, `${state}: ${px} px, ${fits ? 'all' : 'not all'} on the screen`);
      };
      // The remote shares nothing with the laptop but the server.
      const remote = await present(browser, server, options);
      const desk = remote.page;
      const person = await join(browser, server, pages.lesson, options);
      const { page } = person;
      t.after(() => Promise.all([laptop, remote, person].map(({ context }) => context.close())));

      await press(desk.getByText('Wi-Fi name and password'));
      await desk.getByLabel('Wi-Fi name').fill('<b>Hall</b>');
      await press(button(desk, 'Show the address'));
      await says(projector.locator('.room-invite'), '1 is here');
      if (await desk.locator('[data-remote]').isVisible()) await says(projector.locator('.room-invite'), 'Join the Wi-Fi <b>Hall</b> ');
      await isLegible('the address', '.room-wall');
      await isSound('the address', projector, desk, page);

      await press(button(page, 'Follow'));
      await press(button(desk, 'Next section'));
      await says(line(page), 'Following the room at “Cut off the leader”');
      await projector.locator('.room-wall').waitFor({ state: 'hidden' });

      // The remote drives the projector's lab, and the question stands over that.
      await press(desk.getByRole('link', { name: /^Show at 2250 ms/ }));
      await projector.locator('#two-leaders.is-filling').waitFor();
      await says(desk.locator('[data-shows]'), 'at 2250 ms');
      await press(button(desk, 'Play'));
      await until('the lab to play', () => momentOf(projector, 'two-leaders'), (ms) => ms > 2250);
      await press(button(desk, 'Pause'));
      await button(desk, 'Play').waitFor();

      const poll = desk.locator('[data-ask="electing-a-leader/who-leads"]');
      await press(button(poll, 'Ask everyone'));
      const choice = (person, letter) => page.locator(`.room-ask [name="room-${person}"][value="${letter}"]`);
      await press(choice(0, 'c'));
      assert.equal(await page.locator('#two-leaders').isVisible(), false, 'no lab gives it away');
      await press(button(page, 'Two at this screen? Add the other answer'));
      await press(choice(1, 'a'));
      await counted(poll, [1, 0, 1, 0]);
      await press(button(desk, 'Next section'));
      await says(desk.locator('[data-doubt]'), 'A question is open.');
      await isLegible('the question', '.room-wall');
      await isSound('the question', projector, desk, page);

      await press(button(poll, 'Talk, then ask again'));
      await says(page.locator('.room-ask h1'), 'Talk to your neighbour');
      await press(choice(0, 'c'));
      await counted(poll, [0, 0, 1, 0]);
      await press(button(poll, 'Play to reveal the answer'));
      await page.locator('.room-fate', { hasText: 'The answer is c. 1 of 1 said so.' }).waitFor({ timeout: 60_000 });
      await isLegible('the answers', '.room-said');
      await isSound('the answers', projector, desk, page);

      await press(button(poll, 'Put the answers away'));
      await showsMoment(page, 'two-leaders', 3000);
      await says(page.locator('.room-runs'), 'A copy that doesn’t follow the projector.');
      await isSound('the presenter’s run', page);
      await press(button(page, 'Mine'));
      await showsMoment(page, 'two-leaders', 1900);
      await says(line(page), 'On your own.');
      await isSound('one’s own lab', page);

      await laptop.page.locator('#electing-a-leader').getByRole('link', { name: 'Your turn' }).click();
      await page.locator('#hold-two-leaders').dispatchEvent('reveal');
      const plate = await mount(page, 'hold-two-leaders');
      await plate.press('cut');
      await plate.keys('1', '3', '4', '5', '6');
      await plate.press('cut-sides');
      await plate.goTo(7000);
      const board = desk.locator('[data-done]:visible');
      await says(board, '1 of 1 have passed');
      await counted(board, [1, 0]);
      assert.equal(await board.locator('.votes button').count(), 0, 'the run stays with its author');
      await press(button(page, 'Share your run'));
      await page.getByLabel('Your name, if you like').fill('<i>Ada');
      await press(button(page, 'Let the room see it'));
      await press(button(board, '<i>Ada, 1 fault'));
      await says(board, /At 1000 ms, cut A, C, D, E and c1 from B\./);
      assert.equal(await projector.getByText('Ada').count(), 0, 'nothing is shown before the presenter shows it');
      await isSound('the board', desk, page);
      await press(button(board, 'Show it to the room'));
      await says(projector.locator('.room-said'), '<i>Ada’s run, with 1 fault');
      await projector.locator('.is-filling .trial', { hasText: '0 faults left' }).waitFor();
      await showsMoment(projector, 'hold-two-leaders', 1_000);
      await says(projector.locator('.is-filling .now-line'), /\b(they|their)\b/i);
      await isSound('a run from the room', projector);
      await projector.locator('.is-filling').getByRole('button', { name: 'Controls' }).click();
      // It can be watched to its pass, and again.
      await projector.locator('.is-filling [data-playhead]').press('End');
      await says(projector.locator('.is-filling .trial'), 'Challenge passed');
      await projector.locator('.is-filling [data-do="reset"]').click();
      await showsMoment(projector, 'hold-two-leaders', 1_000);
      await says(projector.locator('.is-filling .trial'), '0 faults left');
      await projector.locator('.is-filling .to-closer').click();
      await projector.locator('.room-said').waitFor({ state: 'detached' });

      // Opening somebody's solution is no pass.
      const link = await (await plate.open('share')).locator('.share-url').evaluate((field) => new URL(field.value).hash);
      await plate.shut();
      const other = await join(browser, server, `${pages.lesson}${link}`);
      await says(other.page.locator('.room-passed'), 'This run came by a link, so the room doesn’t count it.');
      await says(board, '1 of 2 have passed');
      assert.equal(await board.locator('.is-not').evaluate((cell) => getComputedStyle(cell).backgroundColor), 'rgba(0, 0, 0, 0)', 'only a run is solid');
      await other.context.close();
      await press(button(page, 'Take it back'));
      await until('the run to be gone', () => board.locator('.votes button').count(), (count) => count === 0);
      await press(button(page, 'Let the room see it'));
      await press(board.locator('.votes button'));
      await board.locator('.votes [aria-pressed="true"]').waitFor();

      // Stopped by hand and started again, the room goes on with who has passed.
      await server.stop();
      await says(line(page), 'The server has stopped.');
      await isSound('the end', desk, page);
      const warning = desk.locator('.desk > .desk-alarm:not(:empty)').first();
      assert.ok(await warning.evaluate((one) => {
        for (const box of [one.parentElement, document.scrollingElement]) box.scrollTop = box.scrollHeight;
        const { top, bottom } = one.getBoundingClientRect();
        return top >= 0 && bottom > top && bottom <= innerHeight;
      }), 'the warning is in sight at the end of the page');
      await server.start();
      await laptop.page.goto(server.lead);
      await laptop.page.locator('[data-done]:visible', { hasText: '1 of 1 have passed' }).waitFor({ timeout: 60_000 });
      // Runs are numbered anew, so the one that was chosen may be another by now.
      await desk.goto(server.lead);
      await board.locator('.votes button').waitFor({ timeout: 60_000 });
      assert.equal(await board.locator('.votes [aria-pressed="true"]').count(), 0, 'no run is chosen after a restart');
      assert.deepEqual([laptop, remote, person].flatMap(({ record }) => [...record.errors, ...record.breaches]), []);
    });
  }
});
