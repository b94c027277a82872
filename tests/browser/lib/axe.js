// axe-core, run inside the page. Its source goes in over the debugging protocol, so the page's policy stays in force.

import { createRequire } from 'node:module';
import { readFileSync } from 'node:fs';

const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

const sticky = '.bar, .beside > .place, .closer-head, .desk-next';

/**
 * What axe finds wrong with the page as it stands, or with a part of it: one line for each rule, with the first elements
 * that break it.
 */
export async function findings(page, part = 'html') {
  await page.evaluate(source);
  // These parts stay in sight while the rest scrolls: what happens to lie half under them now is no fault of the page.
  await page.evaluate((selector) => { for (const one of document.querySelectorAll(selector)) one.style.setProperty('position', 'relative'); }, sticky);
  const { violations } = await page.evaluate(([selector, values]) => window.axe.run(selector, {
    runOnly: { type: 'tag', values },
    resultTypes: ['violations'],
  }), [part, tags]);
  return violations.map(({ id, help, nodes }) => {
    const why = [nodes[0].any, nodes[0].all, nodes[0].none].flat()[0]?.message ?? '';
    const where = nodes.slice(0, 3).map(({ target }) => target.join(' ')).join(' | ');
    return `${id}, ${nodes.length} times: ${help}. ${why} ${where}`;
  });
}

/** Makes those parts sticky again after `findings`. */
export const restoreSticky = (page) => page.locator(sticky).evaluateAll((all) => { for (const one of all) one.style.removeProperty('position'); });
