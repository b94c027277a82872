// Formulas and diagrams that are wider than the text.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { launch, until, visit } from '../browser/lib/browser.js';
import { startCourse } from './own-course.js';
import { packaged } from './packaged.js';

const LESSON = String.raw`# Alarms

The rule is $\forall r, s \in Replicas. (r.settled[k] \land s.settled[k] \implies r.value[k] = s.value[k])$; that is all.

~~~mermaid
flowchart TD
  Alarm --> ${Array.from({ length: 7 }, (_, index) => `N${index}[Remedy number ${index}]`).join(' & ')}
~~~
`;

test('on a phone, a long formula wraps with its punctuation, and a wide diagram opens on its root', async (t) => {
  const course = startCourse(t, join(packaged, 'cutset'));
  course.write('lessons/our-database.md', LESSON);
  const server = await course.serve('ours');
  const browser = await launch();
  t.after(() => browser.close());
  const { page } = await visit(browser, server.at('lessons/our-database/'), { viewport: { width: 390, height: 664 } });

  const hidden = (element) => element.scrollWidth - element.clientWidth;
  for (const piece of await page.locator('.formula').all()) assert.equal(await piece.evaluate(hidden), 0);
  assert.match(await page.locator('.unbroken:has(.formula)').textContent(), /\);$/);

  const frame = page.locator('.diagram > a');
  assert.ok((await frame.evaluate(hidden)) > 300);
  const middle = () => frame.evaluate((frame) => (frame.scrollLeft + frame.clientWidth / 2) / frame.scrollWidth);
  await until('the root in the middle', middle, (share) => Math.abs(share - 0.5) < 0.05);
});
