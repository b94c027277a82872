// Two windows in step: the room sees a lesson, whoever presents it sees the notes, the time and the tools.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../../lib/axe.js';
import { launch, narrow, until, visit, wide } from '../../lib/browser.js';
import { bringToLife, mount } from '../../lib/plate.js';
import { pages, serve } from '../../lib/site.js';

describe('presenting', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve('/a/'), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const now = (presenter) => presenter.locator('li[aria-current="step"]').getAttribute('data-section');
  /** Where the top of a section stands in the room's window. */
  const top = (room, id) => room.evaluate((id) => document.getElementById(id).getBoundingClientRect().top, id);

  test('the two windows go through a lesson together, and its labs are shown and put back', async () => {
    const { page: room, context, record } = await visit(browser, site.at(pages.lesson));
    const opened = context.waitForEvent('page');
    await room.getByRole('link', { name: 'Presenter’s window' }).click();
    const presenter = await opened;
    await presenter.waitForLoadState();
    assert.equal(await presenter.evaluate(() => window.menubar.visible), false, 'a window of its own: a tab would hide the room’s');
    const press = (name) => presenter.getByRole('button', { name, exact: true }).click();
    const sections = await presenter.locator('#electing-a-leader [data-section]').evaluateAll((all) => all.map((one) => one.dataset.section));
    await until('the notes of the lesson alone', () => presenter.locator('.talk:visible').count(), (shown) => shown === 1);
    await until('the first section', () => now(presenter), (section) => section === sections[0]);

    // A clicker's keys lead the room from the presenter's window, to the last section too.
    for (const section of sections.slice(1)) {
      await presenter.keyboard.press('PageDown');
      await until(section, () => now(presenter), (seen) => seen === section);
      assert.ok(await top(room, section) < wide.height, `the room sees ${section}`);
    }
    await presenter.keyboard.press('PageUp');
    await until('the section before', () => now(presenter), (seen) => seen === sections.at(-2));
    // Scrolling in the room leads the notes.
    await room.evaluate((id) => document.getElementById(id).scrollIntoView(), sections[1]);
    await until('the notes to follow', () => now(presenter), (seen) => seen === sections[1]);

    // A plate opens at its moment, as often as it is asked for, and all labs are put back at once.
    const plate = await mount(room, 'two-leaders');
    const first = await plate.state();
    const show = presenter.locator('#electing-a-leader a[href*="#lab=two-leaders&"]').first();
    const ms = Number(/ms=(\d+)/.exec(await show.getAttribute('href'))[1]);
    for (let time = 0; time < 2; time += 1) {
      await plate.step();
      await show.click();
      await plate.until('the moment that is shown', (state) => Math.floor(state.us / 1000) === ms);
    }
    const other = await bringToLife(room, 'first-election');
    const before = await other.state();
    await other.step();
    await plate.step();
    await press('Reset the room');
    await presenter.getByText('Every lab of the page is as the lesson has it.').waitFor();
    assert.deepEqual([await plate.state(), await other.state()], [first, before]);

    await press('For a projector');
    await until('the room to be for a projector', () => room.locator('html.is-projector').count(), (count) => count === 1);
    assert.equal(await presenter.locator('html.is-projector').count(), 0, 'and this window as it was');
    await press('For a projector');

    // The next lesson in the room brings its notes.
    await room.locator('.turn .next').click();
    await until('the notes of the next lesson', () => presenter.locator('.talk:visible').getAttribute('id'), (id) => id === 'the-replicated-log');

    await press('Start timer');
    await until('a second to pass', () => presenter.getByRole('timer').innerText(), (time) => time !== '0:00');
    await presenter.reload();
    assert.notEqual(await presenter.getByRole('timer').innerText(), '0:00', 'the time outlives a reload');
    assert.deepEqual(record.errors, []);
    await context.close();
  });

  test('the notes read without a script, and lead to the lessons', async () => {
    const { page, context } = await visit(browser, site.at('presenter/'), { javaScriptEnabled: false });
    const lesson = page.getByRole('link', { name: /^\d+\. Electing a leader$/ });
    assert.equal(await lesson.evaluate(({ href }) => href), site.at(pages.lesson));
    assert.ok(await page.getByText('You have heard nothing from a colleague for a minute.').isVisible());
    await context.close();
  });

  for (const path of ['presenter/#electing-a-leader', 'workshops/']) {
    for (const [colorScheme, viewport] of [['light', wide], ['dark', narrow]]) {
      test(`${path}: axe finds nothing, and nothing runs over the edge, ${colorScheme} at ${viewport.width} px`, async () => {
        const { page, context } = await visit(browser, site.at(path), { colorScheme, viewport });
        assert.deepEqual(await findings(page), []);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
        await context.close();
      });
    }
  }
});
