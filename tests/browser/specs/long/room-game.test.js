// A game on the projector: the experiments before it, its start, and the ways back. `viz` tests its rules natively.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until } from '../../lib/browser.js';
import {
  actOn,
  button,
  follow,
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
/** A second after the lesson heals its cut. */
const START_MS = 6_000;

describe('a game', () => {
  let server, browser, presenter, desk, projector, people, first, second;
  const press = (name) => button(desk, name).click();
  const hasFaultsLeft = (words) => says(projector.locator('.room-scissors'), `${words} left`);

  before(async () => {
    [server, browser] = await Promise.all([serveRoom(), launch()]);
    presenter = await present(browser, server);
    desk = presenter.page;
    projector = await project(presenter);
    people = [
      await follow(browser, server, pages.lesson, { ...phone, viewport: { width: 320, height: 520 } }),
      await follow(browser, server, pages.lesson, phone),
    ];
    [first, second] = people.map(({ page }) => page);
    await desk.locator('#electing-a-leader').getByRole('link', { name: 'When the network heals' }).click();
  });
  after(async () => {
    await browser?.close();
    await server?.stop();
  });

  test('an experiment shows its own run at the first press, though the questions before it are open', async () => {
    await press('cut the five into two, two and one');
    await showsMoment(projector, LAB, 7_500);
    await says(projector.locator(`#${LAB} .now-line`), 'No group has three machines');
  });

  test('it starts healthy after that experiment, and after an earlier handover', async () => {
    await press('To everyone');
    await says(turnLine(first), 'You have the scissors.');
    await actOn(first, 'E', 'crash');
    await showFaults([projector], LAB, 'E', true);
    await press('Start the game');
    await hasFaultsLeft('2 faults');
    await showFaults([projector, first, second], LAB, '');
  });

  test('the sentence is whole on a small phone', async () => {
    const [sentence, bar] = await Promise.all(
      ['.now-line', '.room-turn'].map((part) => first.locator(`.is-joint ${part}`).boundingBox()),
    );
    assert.ok(sentence.y + sentence.height <= bar.y + 1, JSON.stringify([sentence, bar]));
  });

  test('nothing goes back beyond its start, and a fault there counts', async () => {
    await press('Rewind');
    await press('Rewind');
    await showsMoment(projector, LAB, START_MS);
    await button(projector.locator('.is-filling'), 'Controls').click();
    await projector.locator('.is-filling [data-playhead]').press('Home');
    await projector.locator(`a[href^="#lab=${LAB}&"]`).first().dispatchEvent('click');
    await says(projector.locator(`#${LAB} .now-line`), 'The room has this run.');
    assert.equal(await momentOf(projector, LAB), START_MS);

    await press('Play');
    await says(turnLine(first), 'You have the scissors.');
    await actOn(first, 'E', 'crash');
    await hasFaultsLeft('1 fault');
  });

  test('a link in the projector’s address doesn’t take the run from the room', async () => {
    const landed = projector.evaluate(() => new Promise((done) => addEventListener('landed', () => done())));
    await projector.evaluate((lab) => (location.hash = `#lab=${lab}&ms=2600`), LAB);
    await landed;
    await until(
      'the room’s run',
      () => momentOf(projector, LAB),
      (ms) => ms >= START_MS,
    );
    await showFaults([projector, first], LAB, 'E');
    await projector.locator(`#${LAB} [data-do="reset"]`).click();
    await hasFaultsLeft('2 faults');
    await showsMoment(first, LAB, START_MS);
  });

  test('raised hands keep their numbers through a restart', async () => {
    await press('To one');
    for (const [nth, page] of [first, second].entries()) {
      await button(page, 'Raise your hand').click();
      await says(turnLine(page), `You are number ${nth + 1}.`);
    }
    await press('Number 2');
    await says(projector.locator('.room-scissors'), 'Number 2 has the scissors');
    await first.context().setOffline(true);
    await server.stop('SIGKILL');
    await server.start();
    await desk.goto(server.lead);
    await says(desk.locator('[data-here]'), '1 is here');
    await desk.locator('[data-hands] [aria-pressed="true"]', { hasText: 'Number 2' }).waitFor();
    await first.context().setOffline(false);
    await says(desk.locator('[data-here]'), '2 are here');
    await says(turnLine(first), 'You are number 1.');
  });

  test('a link to the run says that it ends with the server', async () => {
    await press('Take back');
    await button(second, 'Keep this run').click();
    await says(second.locator(`#${LAB} [data-share-note]`), 'It stops working when the host’s server stops.');
    assert.deepEqual(
      [presenter, ...people].flatMap(({ record }) => [...record.errors, ...record.breaches]),
      [],
    );
  });
});
