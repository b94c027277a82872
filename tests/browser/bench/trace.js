// What Chromium's trace says of a page's thread, and how fast the machine is that it runs on.

import { pageFunctions } from 'lighthouse/core/lib/page-functions.js';
import { visit } from '../lib/browser.js';

/**
 * How fast a machine is that the budgets are for, in Lighthouse's benchmark: where fast desktops begin. On another, what is
 * measured is converted to that before it is compared.
 */
export const DESKTOP = 1_500;

/** How many times slower the slow phone is. */
export const SLOWER = 4;

/** Browsers report only tasks that are longer than this. */
export const TASK_BUDGET_MS = 50;

const categories = ['devtools.timeline', 'disabled-by-default-devtools.timeline', 'disabled-by-default-devtools.timeline.frame', 'toplevel', 'v8'];

/** Records a trace while `work` is done; gives its events. */
export async function traced(browser, work) {
  const session = await browser.newBrowserCDPSession();
  const events = [];
  session.on('Tracing.dataCollected', ({ value }) => value.forEach((event) => events.push(event)));
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: categories } });
  await work();
  const complete = new Promise((done) => session.once('Tracing.tracingComplete', done));
  await session.send('Tracing.end');
  await complete;
  await session.detach();
  return events;
}

/** The events of the thread that fires the page's animation frames, in order. */
export function ofPage(events) {
  const frame = events.find(({ name }) => name === 'FireAnimationFrame') ?? events.find(({ name }) => name === 'EvaluateScript');
  if (!frame) throw new Error('the trace has no script of the page');
  return events.filter(({ pid, tid }) => pid === frame.pid && tid === frame.tid).sort((a, b) => a.ts - b.ts);
}

/** The value below which a share of the sorted ones lies. */
export const at = (sorted, share) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];

/** Lighthouse's benchmark of this machine, as it is now. */
export async function speed(browser) {
  const { page, context } = await visit(browser, 'about:blank');
  const index = await page.evaluate(pageFunctions.computeBenchmarkIndex);
  await context.close();
  return index;
}
