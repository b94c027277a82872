// How long a first visit waits, on a phone with a slow line, in Chromium: run by `cargo xtask bench --only visit`.
//
// The reader goes to the first lab as soon as the text is painted. Times count from the click, and are medians.
// Once that lab is complete, they tap *Details and settings*.

import { launch, visit } from '../lib/browser.js';
import { lessons, pages, serve } from '../lib/site.js';
import { isChosen } from './course.js';
import { DESKTOP, SLOWER, TASK_BUDGET_MS, at, speed } from './trace.js';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const line = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
const VISITS = Number(process.env.VISITS ?? 3);

/** The goals in ms. */
const GOALS = { painted: 1_800, lives: 3_000, complete: 4_000, task: 100, details: 1_000 };
const visited = [
  { what: 'home', path: pages.home, goals: GOALS },
  ...lessons().map((path) => ({ what: path.split('/')[1], path, goals: GOALS })),
].filter(({ path }) => isChosen(path));
const columns = { painted: 'text painted', lives: 'lab lives', complete: 'is complete', task: 'longest task', details: 'details open' };

/** Runs in the page: resolves `window.visited` once the first lab is complete. */
function watch() {
  const times = { task: 0 };
  new PerformanceObserver((list) => {
    // The first paint is the browser's work; what follows it is ours.
    for (const { startTime, duration } of list.getEntries()) if (startTime > times.painted) times.task = Math.max(times.task, duration);
  }).observe({ type: 'longtask' });
  new PerformanceObserver((list) => {
    const [paint] = list.getEntriesByName('first-contentful-paint');
    if (!paint) return;
    times.painted = paint.startTime;
    const go = () => {
      const plate = document.querySelector('[data-lab]');
      if (!plate) requestAnimationFrame(go);
      else if (!plate.closest('.home')) plate.scrollIntoView({ behavior: 'instant' });
    };
    go();
  }).observe({ type: 'paint' });
  window.visited = new Promise((done) => {
    new MutationObserver(() => {
      const plate = document.querySelector('[data-lab]');
      const { dataset } = plate;
      // It can move once its own drawing has replaced the poster.
      if ('mounted' in dataset && plate.querySelector('.stage-svg.is-live')) times.lives ??= performance.now();
      if (!('complete' in dataset)) return;
      times.complete ??= performance.now();
      setTimeout(done, 1_000, times);
    }).observe(document, { subtree: true, attributeFilter: ['data-mounted', 'data-complete'] });
  });
}

/** Runs in the page: resolves `window.opened` with the time from a tap to the frame that shows the details. */
function watchDetails() {
  let tapped;
  addEventListener('pointerdown', ({ timeStamp }) => { tapped = timeStamp; });
  window.opened = new Promise((done) => {
    const shown = () => requestAnimationFrame(() => setTimeout(() => done(performance.now() - tapped)));
    new MutationObserver(shown).observe(document, { subtree: true, attributeFilter: ['data-closer'] });
  });
}

async function measure(browser, address) {
  const rate = Math.max(1, SLOWER * await speed(browser) / DESKTOP);
  const { page, context, record } = await visit(browser, 'about:blank', phone);
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', line);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  await page.addInitScript(watch);
  await page.goto(address);
  const times = await page.evaluate(() => window.visited);
  await page.evaluate(watchDetails);
  // A lab holds back its controls until it is touched.
  await page.locator('[data-lab]').first().evaluate((plate) => plate.setAttribute('data-awake', ''));
  await page.locator('[data-lab] .to-closer').first().tap();
  times.details = await page.evaluate(() => window.opened);
  await context.close();
  if (record.errors.length > 0) throw new Error(record.errors.join('\n'));
  return times;
}

const [site, browser] = await Promise.all([serve(), launch()]);
/** Another build, which is visited in turn with this one. */
const other = process.env.AGAINST && await serve('/', process.env.AGAINST);
const missed = [];
try {
  const ms = (value) => (value > 0 ? `${value.toFixed(0)} ms` : `<= ${TASK_BUDGET_MS} ms`);
  const row = (name, cells) => console.log(`${name.padEnd(40)}${cells.map((cell) => cell.padStart(14)).join('')}`);
  console.log();
  row('a first visit', Object.values(columns));
  for (const { what, path, goals } of visited) {
    const [all, others] = [[], []];
    while (all.length < VISITS) {
      all.push(await measure(browser, site.at(path)));
      if (other) others.push(await measure(browser, other.at(path)));
    }
    const median = (name, visits = all) => at(visits.map((times) => times[name]).sort((a, b) => a - b), 0.5);
    row(what, Object.keys(columns).map((name) => ms(median(name))));
    if (other) row('  the other build', Object.keys(columns).map((name) => ms(median(name, others))));
    for (const [name, goal] of Object.entries(goals)) {
      if (median(name) > goal) missed.push(`${what}, ${columns[name]}: ${ms(median(name))}, and the goal is ${ms(goal)}`);
    }
  }
} finally {
  await browser.close();
  await Promise.all([site.close(), other?.close?.()]);
}
for (const line of missed) console.log(`misses its goal: ${line}`);
process.exitCode = missed.length > 0 ? 1 : 0;
