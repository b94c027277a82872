// What a page costs while it plays: the processor time of its thread, that of the rest of the browser, and its frames.

import { ofPage, traced } from './trace.js';

const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

/**
 * Returns ms of processor time for each second. `main` is the page's thread, with style, layout and paint, and `script`
 * is a part of it. `others` is every other thread of the browser, mostly the compositor and rasterising.
 */
export async function costOf(browser, page, ms) {
  const [ofBrowser, devtools] = await Promise.all([browser.newBrowserCDPSession(), page.context().newCDPSession(page)]);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () => {
    const [{ metrics }, { processInfo }] = await Promise.all([
      devtools.send('Performance.getMetrics'),
      ofBrowser.send('SystemInfo.getProcessInfo'),
    ]);
    const metric = (wanted) => metrics.find(({ name }) => name === wanted).value;
    const all = processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
    return { at: performance.now(), main: metric('ThreadTime'), script: metric('ScriptDuration'), all };
  };
  const before = await read();
  await sleep(ms);
  const after = await read();
  await Promise.all([ofBrowser.detach(), devtools.detach()]);
  const rate = (name) => ((after[name] - before[name]) * 1e6) / (after.at - before.at);
  return { main: rate('main'), script: rate('script'), others: Math.max(0, rate('all') - rate('main')) };
}

/**
 * Returns frames a second while the page's thread is `slower` times slower: those that the compositor has `shown`, and
 * those that the page has `drawn` itself. Counting with `requestAnimationFrame` would make the page draw them all.
 */
export async function frameRates(browser, page, ms, slower) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: Math.max(1, slower) });
  const events = await traced(browser, () => sleep(ms));
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await devtools.detach();
  const own = ofPage(events);
  const tasks = own.filter(({ ph }) => ph === 'X');
  const seconds = (tasks.at(-1).ts - tasks[0].ts) / 1e6;
  const rate = (all, wanted) => all.filter(({ name, pid }) => name === wanted && pid === own[0].pid).length / seconds;
  return { shown: rate(events, 'DrawFrame'), drawn: rate(own, 'Commit') };
}
