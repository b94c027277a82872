// What all lessons share. `lessons-on-a-laptop` and `lessons-on-a-phone` visit each one.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, phone, visit, wide } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { lessons, pages, serve } from '../lib/site.js';

describe('the lessons', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test('are there', () => assert.ok(lessons().length >= 3, lessons().join(' ')));

  test('the course\'s menu leaves the name of the site and of the section their room', async () => {
    for (const width of [1024, 1262, 1440]) {
      const { page, context } = await visit(browser, site.at('one-truth/two-systems-one-change/'), { viewport: { width, height: 800 } });
      const [start, course] = await Promise.all(['.bar-start', '.bar .course'].map((part) => page.locator(part).boundingBox()));
      assert.ok(start.width >= 150 && start.x + start.width <= course.x, `at ${width} px: ${JSON.stringify([start, course])}`);
      await context.close();
    }
  });

  async function open(t, path, options) {
    const { page, context } = await visit(browser, site.at(path), options);
    t.after(() => context.close());
    return page;
  }

  test('the course’s menu names every lesson, and leads to it', async (t) => {
    const page = await open(t, pages.lesson);
    await page.locator('.course summary').press('Enter');
    assert.equal(await page.locator('.course a:visible').count(), lessons().length);
    assert.deepEqual(await findings(page, '.bar'), []);
    await page.locator('.course').getByRole('link', { name: 'Quorums' }).click();
    await page.waitForURL(site.at('consistency/quorums/'));
  });

  const first = 'what-breaks/the-computer-you-didnt-know-existed/';
  const laptop = { viewport: { width: 1366, height: 768 } };
  for (const [path, options] of [[first, laptop], [first, { viewport: wide }], [first, phone], [pages.lesson, laptop]]) {
    test(`${path} opens with its title and a whole, live picture at ${options.viewport.width} px`, async (t) => {
      const page = await open(t, path, options);
      await page.locator('.plate[data-mounted]').first().waitFor();
      for (const part of ['h1', options.isMobile ? '.stage-stack' : '.plate']) {
        const { y, height } = await page.locator(part).first().boundingBox();
        assert.ok(y >= 0 && y + height <= options.viewport.height, `${part} is from ${y} to ${y + height} px`);
      }
      assert.deepEqual(await findings(page, '.lesson-head'), []);
    });
  }

  test('a challenge’s lab repeats the goal only where the list of goals isn’t beside it', async (t) => {
    for (const [options, line] of [[laptop, /^1 fault left\s*Challenge\s+0 of 2 goals reached, no rule broken$/], [phone, /Keep two leaders/]]) {
      const plate = await mount(await open(t, pages.lesson, options), 'hold-two-leaders');
      await plate.root.locator('.trial-left').waitFor();
      assert.match(await plate.root.locator('.trial').innerText(), line);
    }
  });

  test('no text shows above, below or beside an open sheet', async (t) => {
    const page = await open(t, pages.lesson, laptop);
    await page.getByRole('button', { name: 'Show the answer' }).first().click();
    const plate = await mount(page, 'two-leaders');
    await plate.open('words');
    const isCovered = await plate.closer().evaluate((sheet) => {
      const { left, top, bottom } = sheet.getBoundingClientRect();
      const around = [[left + 99, top - 10], [left + 99, bottom + 10], [left - 20, top + 99]];
      return around.map(([x, y]) => document.elementFromPoint(x, y) === sheet.closest('.plate'));
    });
    assert.deepEqual(isCovered, [true, true, true]);
  });
});
