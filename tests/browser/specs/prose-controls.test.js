// Controls in a lesson's sentences: what the text asks for, its words do.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';
import { pages, serve } from '../lib/site.js';

const network = 'agreement/raft-on-a-bad-network/';
const loss = 'consistency/replication-and-the-lost-write/';

/** The control of a lab that turns this setting, or does this. */
const control = (page, lab, does) => page.locator(`.text [data-evidence="${lab}"]${does.includes('.') ? `[data-key="${does}"] > *` : ` [data-do="${does}"]`}`).first();

/** Whether a lab's sheet of settings has this switch on. */
async function switched(plate, key) {
  const sheet = await plate.open('dials');
  const on = await sheet.locator(`[data-key="${key}"] [role="switch"]`).getAttribute('aria-checked');
  await plate.shut();
  return on === 'true';
}

describe('a control in a sentence', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  /** Opens a lesson with all of its text. */
  async function open(path, options) {
    const { page } = await visit(browser, site.at(path), options);
    if (options?.javaScriptEnabled !== false) await readOn(page);
    return page;
  }

  test('turns a setting, and turns it back', async () => {
    const page = await open(network);
    const plate = await mount(page, 'no-rest');
    const word = control(page, 'no-rest', 'raft.pre_vote');
    await word.click();
    await until('the word pressed', () => word.getAttribute('aria-pressed'), (on) => on === 'true');
    assert.equal(await switched(plate, 'raft.pre_vote'), true);
    await word.focus();
    await page.keyboard.press('Enter');
    await until('the word as it was', () => word.getAttribute('aria-pressed'), (on) => on === 'false');
    assert.equal(await switched(plate, 'raft.pre_vote'), false);
  });

  for (const [where, options] of [['beside the text', {}], ['under the bar of a phone', phone]]) {
    test(`brings its lab to life and into sight, ${where}`, async () => {
      const page = await open(network, options);
      const plate = page.locator('figure.plate[data-plate="no-rest"]');
      const word = control(page, 'no-rest', 'play-from');
      // The text stands at the upper edge; on a phone its lab is above it.
      await word.evaluate((element) => window.scrollTo({ top: element.getBoundingClientRect().top + window.scrollY - 300, behavior: 'instant' }));
      await word.click();
      await until('the run under way', () => plate.locator('[data-clock]').getAttribute('data-us'), (us) => Number(us) > 0);
      await plate.locator('[data-do="play"].is-on').waitFor();
      const inSight = await plate.locator('.stage').evaluate((stage) => {
        const { top, bottom } = stage.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight;
      });
      assert.ok(inSight, 'the whole picture is in sight');
      assert.ok(await word.evaluate((element) => element.contains(document.elementFromPoint(...(({ x, y, width, height }) => [x + width / 2, y + height / 2])(element.getBoundingClientRect())))), 'and the words as well');
    });
  }

  test('offers some words, one of which holds', async () => {
    const page = await open(loss);
    await mount(page, 'lose-one');
    const words = page.locator('[data-evidence="lose-one"][data-key="backup.ack"] button');
    const pressed = () => words.evaluateAll((all) => all.filter((one) => one.getAttribute('aria-pressed') === 'true').map((one) => one.textContent));
    assert.deepEqual(await pressed(), ['nobody']);
    await words.nth(2).click();
    await until('another choice', pressed, ([word, ...more]) => word === 'all' && more.length === 0);
  });

  test('slides, and says where it stands', async () => {
    const page = await open(pages.lesson);
    const plate = await mount(page, 'all-alike');
    const slider = control(page, 'all-alike', 'raft.election_timeout');
    const beside = page.locator('.text .control[data-evidence="all-alike"] output').first();
    assert.equal(await beside.textContent(), '150 ms');
    await slider.focus();
    await page.keyboard.press('End');
    await until('the last stop', () => beside.textContent(), (said) => said === '150 ms to 300 ms');
    assert.equal(await slider.getAttribute('aria-valuetext'), '150 ms to 300 ms');
    await control(page, 'all-alike', 'play-from').click();
    await plate.until('a leader, at last', ({ nodes }) => Object.values(nodes).some(({ role }) => role === 'leader'));
    await plate.press('reset');
    await until('the slider as the lesson has it', () => beside.textContent(), (said) => said === '150 ms');
  });

  test('is a word like any other without a script, and on paper', async () => {
    const still = await open(network, { javaScriptEnabled: false });
    const paper = await open(network);
    await paper.emulateMedia({ media: 'print' });
    for (const page of [still, paper]) {
      const [word, text] = await control(page, 'no-rest', 'raft.pre_vote').evaluate((button) => [button, button.closest('p')].map((one) => {
        const { fontFamily, fontSize, borderTopWidth } = getComputedStyle(one);
        return [fontFamily, fontSize, borderTopWidth];
      }));
      assert.deepEqual(word, text);
    }
  });
});
