// A room's votes, from the phones to the CSV: none is lost or relabelled. `SEED=7` takes other random steps.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { findings } from '../../lib/axe.js';
import { launch, phone, until } from '../../lib/browser.js';
import { answer, button, counted, join, line, present, says, serveRoom, sleep } from '../../lib/room.js';

const QUESTIONS = ['who-leads', 'after-the-heal'];
const SEEDS = process.env.SEED ? [process.env.SEED] : [1, 2, 3];
const STEP_COUNT = 40;

/** Returns the presenter's page after an edit that moves each question's first choice to the end. */
const withChoicesRotated = (html) =>
  html
    .replaceAll(/(data-choices[^>]*>)(<li>.*?<\/li>)(.*?)<\/ol>/gs, '$1$3$2</ol>')
    .replaceAll(/data-answer="([1-9])"/g, (_, index) => `data-answer="${index - 1}"`);

/** Opens a room without a projector, with three phones. */
async function openWorkshop(t, browser) {
  const server = await serveRoom();
  const presenter = await present(browser, server);
  const desk = presenter.page;
  const people = await Promise.all([0, 1, 2].map(() => join(browser, server, 'glossary/', phone)));
  t.after(async () => {
    await Promise.all([presenter, ...people].map(({ context }) => context.close()));
    await server.stop();
    assert.deepEqual(
      [presenter, ...people].flatMap(({ record }) => [...record.errors, ...record.breaches]),
      [],
    );
  });
  const pollOf = (id) => desk.locator(`[data-ask="electing-a-leader/${id}"]`);
  const showLesson = async () => {
    await desk.locator('[data-here]').waitFor();
    await desk.evaluate(() => {
      history.replaceState(null, '', '#electing-a-leader');
      dispatchEvent(new Event('hashchange'));
    });
    await pollOf(QUESTIONS[0]).locator('.votes').waitFor();
  };
  let isEdited = false;
  await presenter.context.route(server.at('presenter/'), async (route) => {
    const response = await route.fetch();
    const html = await response.text();
    await route.fulfill({ response, body: isEdited ? withChoicesRotated(html) : html });
  });
  await showLesson();

  return {
    server,
    desk,
    phones: people.map(({ page }) => page),
    pollOf,
    showLesson,
    async vote(page, letter) {
      await until(
        'the question',
        async () => {
          await page.locator('.room-line .is-main:visible').dispatchEvent('click', {}, { timeout: 50 }).catch(Boolean);
          return page.locator('.room-ask .choices').isVisible();
        },
        Boolean,
      );
      await answer(page, letter);
      await says(page.locator('.room-fate'), 'Your answer is in');
    },
    async restart(signal) {
      await server.stop(signal);
      await server.start();
      await says(desk.locator('[data-trouble]'), /^The server/);
      await desk.goto(server.lead);
      await desk.locator('[data-trouble]:empty').waitFor({ state: 'attached' });
      await showLesson();
    },
    /** Edits the lesson, or takes the edit back. A preview then reloads the page. */
    async edit() {
      isEdited = !isEdited;
      await desk.reload();
      await showLesson();
    },
    /** Returns each row of the CSV that has votes, from the column "after discussion" on. */
    async savedRows() {
      const save = button(desk, 'Save the votes as CSV');
      if (!(await save.isVisible())) return [];
      const [file] = await Promise.all([desk.waitForEvent('download'), save.click()]);
      const rows = readFileSync(await file.path(), 'utf8').matchAll(/,((?:yes|no),"[a-z]\) .*,[1-9]\d*)\r\n/g);
      return [...rows].map(([, row]) => row);
    },
  };
}

describe('the votes of a room', () => {
  let browser;
  before(async () => {
    browser = await launch();
  });
  after(() => browser?.close());

  test('Ctrl-C keeps the votes on an open question, also those cast while the presenter was in the terminal', async (t) => {
    const { server, desk, phones, pollOf, vote, savedRows } = await openWorkshop(t, browser);
    await button(pollOf('who-leads'), 'Ask everyone').click();
    await sleep(desk, true);
    for (const page of phones) await vote(page, 'c');
    await server.stop('SIGINT');
    await sleep(desk, false);
    await says(desk.locator('[data-trouble]'), 'The server has stopped.');
    const rows = ['no,"c) Both A and one of C, D and E.",yes,3'];
    assert.deepEqual(await savedRows(), rows);
    await server.start();
    await says(desk.locator('[data-trouble]'), 'The server was started again.');
    assert.deepEqual(await savedRows(), rows);
  });

  test('a locked phone’s vote outlasts two restarts and the reveal, and a reloaded phone counts once', async (t) => {
    const { server, phones, pollOf, vote, restart } = await openWorkshop(t, browser);
    const [locked, reloaded, late] = phones;
    const poll = pollOf('who-leads');
    await button(poll, 'Ask everyone').click();
    for (const [nth, page] of phones.entries()) await vote(page, 'bca'[nth]);
    await counted(poll, [1, 1, 1, 0]);
    await sleep(locked, true);
    await restart('SIGKILL');
    await server.stop('SIGINT');
    await says(line(reloaded), /The server has stopped|gone quiet/);
    await restart();
    await reloaded.reload();
    await vote(reloaded, 'b');
    await counted(poll, [1, 2, 0, 0]);

    await late.context().setOffline(true);
    await answer(late, 'd');
    await button(poll, 'Play to reveal the answer').click();
    await says(reloaded.locator('.room-fate'), '0 of 3 said so.');
    await Promise.all([sleep(locked, false), late.context().setOffline(false)]);
    await says(late.locator('.room-fate'), 'your earlier answer counts');
    await says(late.locator('.room-ask .votes > li').first(), 'your answer');
    await says(locked.locator('.room-fate'), /0 of 3 said so\.$/);
    await says(locked.locator('.room-ask .votes > li').nth(1), 'your answer');
  });

  test('an open question stays as it was asked when its lesson is edited', async (t) => {
    const { desk, phones, pollOf, vote, edit } = await openWorkshop(t, browser);
    const poll = pollOf('who-leads');
    await button(poll, 'Ask everyone').click();
    await vote(phones[0], 'c');
    await edit();
    await poll.locator('[data-edited]').waitFor();
    await says(poll.locator('.votes > li').nth(2), /Both A.*the run shows this1 answer/);
    assert.deepEqual(await findings(desk), []);
    await button(poll, 'Play to reveal the answer').click();
    await says(phones[0].locator('.room-fate'), 'The answer is c. 1 of 1 said so.');
  });

  test('every way out of an open question takes two presses', async (t) => {
    const { desk, pollOf, showLesson } = await openWorkshop(t, browser);
    const ways = {
      Back: () => desk.locator('[data-desk="back"]').click(),
      'Page Up': () => desk.keyboard.press('PageUp'),
      'Page Down': () => desk.keyboard.press('PageDown'),
      'another question': () => button(pollOf('after-the-heal'), 'Ask everyone').click(),
      'a heading': () => desk.locator('#electing-a-leader').getByRole('link', { name: 'Your turn' }).click(),
      'a reset': () => button(desk, 'Reset the room').click(),
    };
    const [open, warning] = [pollOf('who-leads').and(desk.locator('.is-open')), desk.locator('.desk-alarm')];
    for (const [name, press] of Object.entries(ways)) {
      await showLesson();
      if (await desk.locator('.poll.is-open').count()) await button(desk, 'Stop asking').click();
      await button(pollOf('who-leads'), 'Ask everyone').click();
      await open.waitFor();
      await press();
      await says(warning, 'A question is open.');
      assert.equal(await open.count(), 1, name);
      await press();
      await open.waitFor({ state: 'detached' });
    }
  });

  for (const seed of SEEDS) {
    test(`random steps with seed ${seed} agree with a list of who voted for what`, async (t) => {
      const { desk, phones, pollOf, showLesson, vote, restart, edit, savedRows } = await openWorkshop(t, browser);
      let drawCount = 0;
      const pick = (list) => list[createHash('sha256').update(`${seed} ${drawCount++}`).digest()[0] % list.length];
      /** Each asking, with its choices as they were then, and each phone's letter. */
      let askings = [];
      let current;
      const locked = new Set();
      const isOpen = () => current && !current.isRevealed;
      const awake = () => phones.filter((page) => !locked.has(page));
      const press = (name) => button(pollOf(current.id), name).click();
      const begin = (asking) => askings.push((current = { ...asking, votes: new Map(), isRevealed: false }));
      const reachesPhones = (round) =>
        Promise.all(awake().map((page) => page.waitForResponse((reply) => reply.json().then(round, () => false))));
      const asksAnew = async (act) => {
        const askedAt = Date.now();
        await Promise.all([reachesPhones((view) => view.ask?.round >= askedAt), act()]);
      };

      const steps = {
        async ask() {
          if (current) await steps.stop();
          const id = pick(QUESTIONS);
          const choices = await pollOf(id).locator('[data-choices] li').allTextContents();
          begin({ id, choices, right: Number(await pollOf(id).getAttribute('data-answer')), again: false });
          await asksAnew(() => press('Ask everyone'));
        },
        async askAgain() {
          if (!isOpen()) return;
          begin({ ...current, again: true });
          await asksAnew(() => press('Talk, then ask again'));
        },
        async vote() {
          if (!isOpen()) await steps.ask();
          const [page, letter] = [pick(awake()), pick([...'abcd'])];
          if (!page) return;
          await vote(page, letter);
          current.votes.set(page, letter);
        },
        async lockOrUnlock() {
          const page = pick(phones);
          if (!locked.delete(page)) return sleep(page, Boolean(locked.add(page)));
          await Promise.all([page.waitForResponse(/room\?/), sleep(page, false)]);
        },
        async reveal() {
          if (!isOpen()) return;
          await press('Play to reveal the answer');
          current.isRevealed = true;
        },
        async stop() {
          if (current) await press(current.isRevealed ? 'Put the answers away' : 'Stop asking');
          current = undefined;
        },
        async back() {
          for (let count = isOpen() ? 2 : 1; count > 0; count -= 1) await desk.keyboard.press('PageUp');
          current = undefined;
          await showLesson();
        },
        async restart() {
          await restart(pick(['SIGINT', 'SIGKILL']));
          await says(desk.locator('[data-here]'), new RegExp(`^${awake().length} `));
        },
        edit,
        async reopen() {
          for (const name of ['Close the room', 'Yes, close it for everyone', 'Open the room'])
            await button(desk, name).click();
          await says(desk.locator('[data-here]'), new RegExp(`^${awake().length} `));
          current = undefined;
        },
        async clear() {
          if (askings.every(({ votes }) => votes.size === 0)) return;
          for (const name of ['Clear the votes', 'Yes, delete all votes']) await button(desk, name).click();
          [askings, current] = [[], undefined];
        },
      };
      const countsOf = ({ choices, votes }) =>
        choices.map((_, nth) => [...votes.values()].filter((letter) => letter === 'abcd'[nth]).length);
      const rowsOf = (asking) =>
        countsOf(asking).flatMap((count, nth) => {
          const [again, isRight] = [asking.again, nth === asking.right].map((isSo) => (isSo ? 'yes' : 'no'));
          return count > 0 ? [`${again},"${'abcd'[nth]}) ${asking.choices[nth]}",${isRight},${count}`] : [];
        });

      const names = [...Object.keys(steps), ...Array(6).fill('vote'), 'lockOrUnlock', 'restart'];
      const taken = [];
      while (taken.length < STEP_COUNT) {
        taken.push(pick(names));
        await steps[taken.at(-1)]();
        const rows = askings.flatMap(rowsOf);
        await until(`${rows} after ${taken}`, savedRows, (saved) => isDeepStrictEqual(saved, rows));
        if (current) await counted(pollOf(current.id), countsOf(current));
      }
    });
  }
});
