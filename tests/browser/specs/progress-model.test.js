// Takes random steps through the course, and holds what the home page says after each against a simple model.
//
//   SEED  the only seed to try; otherwise CUTSET_SEEDS_PERCENT of 20

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, describe, test } from 'node:test';
import { launch, phone, visit } from '../lib/browser.js';
import { jumpTo, readTo } from '../lib/reading.js';
import { serve } from '../lib/site.js';

const STEP_COUNT = 16;
const ROUTE = '20-minutes';
const seedCount = Math.ceil((20 * Number(process.env.CUTSET_SEEDS_PERCENT ?? 10)) / 100);
const seeds = process.env.SEED ? [Number(process.env.SEED)] : Array.from({ length: seedCount }, (_, nth) => nth + 1);

/** What the reader has done, and so where they should continue. */
class Model {
  read = new Set();
  /** The section that each begun lesson was left in; empty for its top. */
  places = new Map();
  last;
  /** The index of the route's next stop. */
  stop;
  isRouteFinished = false;

  constructor({ lessons, stops }) {
    Object.assign(this, { lessons, stops });
  }

  goTo(lesson, section = this.places.get(lesson) ?? '') {
    this.places.set(lesson, section);
    this.last = lesson;
    this.stop = undefined;
  }

  finish(lesson) {
    this.read.add(lesson);
    this.places.delete(lesson);
    this.goTo(this.lessons[this.lessons.indexOf(lesson) + 1]);
  }

  passStop(index) {
    if (this.isRouteFinished) return;
    this.isRouteFinished = index === this.stops.length - 1;
    this.stop = this.isRouteFinished ? undefined : index + 1;
    if (this.isRouteFinished && !this.last) this.goTo(this.lessons[0]);
  }

  expected() {
    const ticks = this.lessons.filter((lesson) => this.read.has(lesson)).map(({ id }) => id);
    if (this.stop !== undefined) return { ticks, next: this.stops[this.stop].href };
    const isOpen = (lesson) => !this.read.has(lesson) || (lesson === this.last && this.places.get(lesson));
    const lesson = this.lessons.slice(Math.max(this.lessons.indexOf(this.last), 0)).find(isOpen);
    const section = this.places.get(lesson);
    return { ticks, next: lesson.href + (section ? `#${section}` : '') };
  }
}

const sectionsOf = (page) =>
  page.locator('main h2[id]:not([data-closing], #practice)').evaluateAll((all) => all.map(({ id }) => id));

/** Each step acts in the page as a reader would, and tells the model. */
const STEPS = {
  async 'reads a part of a lesson'({ page, model, lesson, pick }) {
    await page.goto(lesson.href);
    const section = pick((await sectionsOf(page)).slice(1, 3));
    await readTo(page, `#${section}`);
    model.goTo(lesson, section);
  },
  async 'reads a part, and visits the foot'(context) {
    await this['reads a part of a lesson'](context);
    await jumpTo(context.page, '.foot');
    await jumpTo(context.page, '.lesson-actions', 500);
  },
  async 'reads a whole lesson, and looks back'({ page, model, lesson }) {
    await page.goto(lesson.href);
    await readTo(page, '.turn');
    await jumpTo(page, `#${(await sectionsOf(page))[1]}`);
    model.finish(lesson);
  },
  async 'follows a search result'({ page, model, lesson, pick }) {
    if (!model.last) return;
    await page.goto(`${lesson.href}#further-reading`);
    await page.clock.runFor(1000);
    const section = pick((await sectionsOf(page)).filter((id) => id !== model.places.get(lesson)));
    await page.evaluate((id) => (location.hash = id), section);
    await jumpTo(page, `#${section}`, 60);
  },
  async 'changes a tick'({ page, model, lesson }) {
    await page.goto(`${lesson.href}#further-reading`);
    const box = page.locator('.lesson-actions').getByLabel('I have read this lesson');
    assert.equal(await box.isChecked(), model.read.has(lesson));
    await box.click();
    if (model.read.delete(lesson)) model.goTo(lesson);
    else model.finish(lesson);
  },
  async 'opens a stop'({ page, model, pick }) {
    const index = pick([0, 1, 2]);
    await page.goto(model.stops[index].href);
    await page.clock.runFor(1000);
    if (!model.isRouteFinished) model.stop = index;
  },
  async 'reads a stop'({ page, model, pick }) {
    const index = model.stop ?? pick([0, 1, 2]);
    await page.goto(model.stops[index].href);
    await readTo(page, '.text > .route-next.is-on', pick([70, 400]));
    model.passStop(index);
  },
  async 'moves to another browser'({ home, model }) {
    if (!model.last && model.stop === undefined) return;
    const press = (name) => home.locator(`[data-progress-do="${name}"]`).click();
    const [download] = await Promise.all([home.waitForEvent('download'), press('save')]);
    await home.evaluate(() => localStorage.clear());
    await home.reload();
    const buffer = await readFile(await download.path());
    await home.locator('[data-progress] [type="file"]').setInputFiles({ name: 'a.json', mimeType: '', buffer });
    await home.getByText('Loaded. What was here').waitFor();
  },
};

describe('progress after random steps', () => {
  let site, browser;
  before(async () => {
    [site, browser] = await Promise.all([serve('/a/'), launch()]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  for (const seed of seeds) {
    test(`is what the model says, with seed ${seed}`, async (t) => {
      const options = seed % 2 ? phone : { viewport: { width: 1366, height: 768 } };
      const { page, context, record } = await visit(browser, 'about:blank', options);
      t.after(() => context.close());
      // The labs would only take time.
      await context.route('**/boot*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
      await context.clock.install();
      const home = await context.newPage();
      await home.goto(site.at());
      const linksIn = (selector) =>
        home.locator(selector).evaluateAll((all) => all.map(({ href, dataset }) => ({ href, id: dataset.lesson })));
      const model = new Model({
        lessons: await linksIn('a.listed[data-lesson]'),
        stops: await linksIn(`#stops-${ROUTE} li a`),
      });

      let state = seed * 7919;
      const pick = (list) => list[(state = (state * 48_271) % 2_147_483_647) % list.length];
      const taken = [];
      for (let count = 0; count < STEP_COUNT; count += 1) {
        const [name, lesson] = [pick(Object.keys(STEPS)), pick(model.lessons.slice(0, 3))];
        taken.push(`${name} (${lesson.id})`);
        await STEPS[name]({ page, home, model, lesson, pick });
        await page.goto('about:blank');
        await home.reload();
        const ticks = (await linksIn('a.listed.is-done')).map(({ id }) => id);
        const [{ href: next }] = await linksIn('[data-begin]');
        const expected = model.expected();
        assert.deepEqual(
          { ticks, next },
          expected,
          `${taken.join('\n')}\n${JSON.stringify({ ticks, next, expected })}`,
        );
      }
      assert.deepEqual(record.errors, []);
    });
  }
});
