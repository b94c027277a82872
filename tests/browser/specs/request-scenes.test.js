// Traces, queues and curves answer a pointer.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { serve } from '../lib/site.js';

const lessons = [
  'what-breaks/the-computer-you-didnt-know-existed/',
  'what-breaks/slow-dead-or-lost/',
  'what-breaks/there-is-no-now/',
  'scaling/one-big-box-first/',
  'scaling/queues-balancers-and-the-tail/',
  'operating-it/cascades-and-storms/',
];
/** The challenges that allow no faults. */
const faultless = ['two-thousand', 'one-slow-machine'];

let site, browser;
before(async () => {
  [site, browser] = await Promise.all([serve(), launch()]);
});
after(async () => {
  await browser?.close();
  await site?.close();
});

async function open(t, address) {
  const { page, context, record } = await visit(browser, address);
  t.after(async () => {
    await context.close();
    assert.deepEqual(record.errors, []);
  });
  return { page, record };
}

const isCut = ({ links }) => Object.values(links).includes('both');

for (const lesson of lessons) {
  test(`in each lab of ${lesson} a link can be cut and a machine pressed`, async (t) => {
    const { page } = await open(t, site.at(lesson));
    const labs = await page.locator('figure.plate:has(.has-scene)').evaluateAll((all) => all.map(({ id }) => id));
    assert.ok(labs.length >= 5);
    for (const lab of labs) {
      await t.test(lab, async () => {
        const plate = await mount(page, lab);
        const { links, nodes } = await plate.state();
        if (!faultless.includes(lab)) {
          await plate.pressLink(...Object.keys(links).find((link) => links[link] === 'none').split('-'));
          await plate.until('a cut', isCut);
        }
        await plate.node(Object.keys(nodes)[0]).click();
        await plate.root.locator('.chosen button').first().waitFor();
        await page.keyboard.press('Escape');
      });
    }
  });
}
