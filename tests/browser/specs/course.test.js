// What all lessons share. `lessons-on-a-laptop` and `lessons-on-a-phone` visit each one.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, visit } from '../lib/browser.js';
import { lessons, serve } from '../lib/site.js';

describe('the lessons', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test('are there', () => assert.ok(lessons().length >= 3, lessons().join(' ')));

  test('the course\'s ruler leaves the name of the site and of the section their room', async () => {
    for (const width of [1024, 1262, 1440]) {
      const { page, context } = await visit(browser, site.at('one-truth/two-systems-one-change/'), { viewport: { width, height: 800 } });
      const [start, course] = await Promise.all(['.bar-start', '.bar .course'].map((part) => page.locator(part).boundingBox()));
      assert.ok(start.width >= 150 && start.x + start.width <= course.x, `at ${width} px: ${JSON.stringify([start, course])}`);
      await context.close();
    }
  });
});
