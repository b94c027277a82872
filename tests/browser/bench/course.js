// The lessons and labs that a benchmark goes through. `LESSONS=quorums,scaling` keeps the paths that have one of these words.

import { visit } from '../lib/browser.js';
import { lessons } from '../lib/site.js';
import { skipQuestions } from './playing.js';

const words = process.env.LESSONS?.split(',');

/** Whether a page is to be measured, given its path below the base. */
export const isChosen = (path) => !words || words.some((word) => (path || 'home').includes(word));

/** Opens each lesson, skips its questions, and calls `measure` with the page and with each lab that matches a selector. */
export async function forEachLab(browser, site, selector, measure, options = {}) {
  for (const path of lessons().filter(isChosen)) {
    const { page, context, record } = await visit(browser, site.at(path), options);
    await skipQuestions(page);
    const labs = await page.locator(`figure.plate[data-lab]${selector}`).evaluateAll((figures) =>
      figures.map((figure) => ({
        id: figure.dataset.plate,
        scene: figure.querySelector('[data-scene-chunk]')?.dataset.sceneChunk,
      })),
    );
    for (const lab of labs) await measure(page, { ...lab, name: `${path.split('/')[1]}#${lab.id}` });
    await context.close();
    if (record.errors.length > 0) throw new Error(record.errors.join('\n'));
  }
}
