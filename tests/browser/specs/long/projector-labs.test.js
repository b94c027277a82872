// Every lab and history of the course on a projector: no label is small, cut off or under another, and Play is in sight.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch } from '../../lib/browser.js';
import { faults, fill, fills, fitted, moments, plates, project, revisit, screens } from '../../lib/projector.js';
import { lessons, serve } from '../../lib/site.js';

let site;
let browser;
before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
after(async () => { await browser?.close(); await site?.close(); });

for (const lesson of lessons()) {
  test(`the labs of ${lesson} can be read from the last row, at each moment that the text speaks of`, async () => {
    const { page, context, record } = await project(browser, site.at(lesson), { viewport: screens[0].viewport });
    const found = new Set();
    for (const id of await plates(page)) {
      const root = await fill(page, id);
      const look = async (when, { name, least }) => {
        await fitted(root);
        for (const fault of await root.evaluate(faults, least)) found.add(`${id} ${when}, ${name}: ${fault}`);
      };
      const lookOnAll = async (when) => {
        for (const screen of screens.toReversed()) {
          await page.setViewportSize(screen.viewport);
          await look(when, screen);
        }
      };
      await look('at first', screens[0]);
      for (const us of await moments(root)) {
        await revisit(root, us);
        await look(`at ${us / 1_000} ms`, screens[0]);
      }
      await lookOnAll('at last');
      const asked = await page.locator(`.predict[data-evidence="${id}"]`).evaluateAll((all) => all.map(({ dataset }) => Number(dataset.asks)));
      for (const us of asked) {
        const aside = await root.evaluateHandle((plate) => plate.appendChild(Object.assign(document.createElement('div'), { className: 'plate-aside' })));
        if (us) await revisit(root, us);
        await look('beside a room’s answers', screens[0]);
        await aside.evaluate((one) => one.remove());
      }

      await page.evaluate(() => document.dispatchEvent(new Event('unfill')));
      await fills(page, null);
      const below = await root.evaluate((plate) => {
        plate.parentElement.scrollIntoView({ behavior: 'instant' });
        return (plate.querySelector('.is-play')?.getBoundingClientRect().bottom ?? 0) - innerHeight;
      });
      if (below > 0) found.add(`${id} beside its text: Play is ${below} px below the window`);
    }
    assert.deepEqual([...found], []);
    assert.deepEqual(record.errors, []);
    await context.close();
  });
}
