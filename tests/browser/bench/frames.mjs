// How long the script of a frame takes while a lab plays, in Chromium: run by `cargo xtask bench --only frames`.
//
// A frame's script time is what the trace says of it: the time within the animation frame's callback, and within
// every other piece of script (observers, events) until the next one begins. Layout and painting are not in it, nor
// is the time in which the thread had to wait for a processor.

import { launch, phone, until, visit } from '../lib/browser.js';
import { Plate, mount } from '../lib/plate.js';
import { forEachLab } from './course.js';
import { serveBench } from './page.js';
import { DESKTOP, SLOWER, TASK_BUDGET_MS, at, longestTask, ofPage, speed, took, traced } from './trace.js';

/**
 * What is measured, and how long a frame's script may take in one of twenty, and in the median. With `faster`: how many times faster than life it has to
 * play, with a frame for each of the screen's.
 */
const labs = [
  { name: 'steady', what: '5 nodes, steady traffic', budget_ms: 2, median_ms: 1 },
  { name: 'crowd', what: '100 nodes, 500 messages in flight', budget_ms: 6, median_ms: 2.5 },
  { name: 'load', what: '10 servers, 2,000 requests a second', budget_ms: 8, faster: 5, like: 'scaling/queues-balancers-and-the-tail/' },
];
/** How long each is played, in ms. */
const PLAYED_MS = 10_000;
/** The same for each lab of the course, and the median that leaves the slow phone half of a frame for layout and painting. */
const [LAB_PLAYED_MS, LAB_MEDIAN_MS] = [800, 2];

const script = new Set(['FireAnimationFrame', 'FunctionCall', 'EvaluateScript', 'EventDispatch', 'TimerFire', 'RunMicrotasks']);

/** The outermost pieces of script: what runs within another is in its time already. */
function pieces(events) {
  let end = 0;
  return ofPage(events).filter(({ ph, name, ts, dur }) => {
    if (ph !== 'X' || !script.has(name) || ts < end) return false;
    end = ts + dur;
    return true;
  });
}

/** The script time of each frame in ms, from one animation frame's callback to the next. */
function frames(events) {
  const times = [];
  for (const piece of pieces(events)) {
    if (piece.name === 'FireAnimationFrame') times.push(0);
    if (times.length > 0) times[times.length - 1] += took(piece);
  }
  return times;
}

async function measure(browser, bench, { name, faster }) {
  const { page, context, record } = await visit(browser, 'about:blank');
  await page.addInitScript(() => {
    window.shifts = [];
    const name = (node) => (node?.nodeType === 3 ? node.parentElement : node)?.outerHTML?.slice(0, 60) ?? 'what is gone';
    new PerformanceObserver((list) => {
      for (const { value, sources } of list.getEntries()) window.shifts.push({ value, what: sources.map(({ node }) => name(node)) });
    }).observe({ type: 'layout-shift', buffered: true });
  });
  const root = page.locator('figure.plate');
  const mounting = await traced(browser, async () => {
    await page.goto(bench.at(name));
    await root.and(page.locator('[data-mounted]')).waitFor();
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  });
  const plate = new Plate(page, root);
  // Among many, all that look the same are one path, in which each begins with an M. Elsewhere those that have ended are
  // kept, hidden, for others to come.
  const inFlight = () => root.locator('.msgs').first().evaluate((group) => [...group.querySelectorAll(':scope > :not([display])')]
    .reduce((sum, one) => sum + (one.getAttribute('d')?.match(/M/g).length ?? 1), 0));
  const messages = [await inFlight()];
  await root.evaluate((figure) => figure.setAttribute('data-awake', ''));
  if (faster) await root.locator('[data-do="speed"]').selectOption('0');
  // The first frames build what the later ones write to.
  await plate.press('play');
  const before = await plate.state();
  const begun = performance.now();
  await until('the lab to play', () => plate.state(), ({ us }) => us > before.us);
  const playing = await traced(browser, () => page.evaluate((played) => new Promise((done) => setTimeout(done, played)), PLAYED_MS));
  messages.push(await inFlight());
  const streams = await root.locator('.streams').first().evaluate((group) => group.childElementCount);
  const shifts = await page.evaluate(() => window.shifts);
  const after = await plate.state();
  const speed = (after.us - before.us) / 1_000 / (performance.now() - begun);
  await context.close();
  if (record.errors.length > 0 || record.breaches.length > 0) throw new Error([...record.errors, ...record.breaches].join('\n'));
  const sorted = frames(playing).sort((a, b) => a - b);
  if (sorted.length < 20 || after.us <= before.us) throw new Error(`only ${sorted.length} frames, from ${before.us} to ${after.us} µs`);
  return { frames: sorted.length, speed, messages, streams, shifts, shift: shifts.reduce((sum, { value }) => sum + value, 0), longest: longestTask(playing), mount: longestTask(mounting), median: at(sorted, 0.5), p95: at(sorted, 0.95), max: at(sorted, 1) };
}

/** The processor time that the page's thread spends on a frame while the lab plays, in ms: script, style, layout and painting. */
async function threadTime(browser, page) {
  const events = ofPage(await traced(browser, () => page.waitForTimeout(PLAYED_MS / 2)));
  const tasks = events.filter(({ name }) => name === 'ThreadControllerImpl::RunTask');
  return tasks.reduce((sum, task) => sum + (took(task) || 0), 0) / events.filter(({ name }) => name === 'PrePaint').length;
}

/** At each of these speeds: the frames a second that the slow phone shows, and how long its page's thread works on one. */
async function frameRates(browser, address, speeds) {
  const slower = SLOWER * await speed(browser) / DESKTOP;
  const { page, context } = await visit(browser, address, phone);
  const plate = await mount(page, 'bench-seven');
  const devtools = await context.newCDPSession(page);
  await plate.press('play');
  const rates = [];
  for (const slowed of speeds) {
    await plate.speed(slowed);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    const busy = await threadTime(browser, page) * slower;
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: Math.max(1, slower) });
    rates.push([slowed, await frameRate(page), busy]);
  }
  await context.close();
  return rates;
}

const frameRate = (page) => page.evaluate(async (played) => {
  let frames = 0;
  for (const end = performance.now() + played; performance.now() < end; frames += 1) await new Promise(requestAnimationFrame);
  return frames * 1_000 / played;
}, PLAYED_MS);

/** Plays the lesson's lab of 100 gossiping nodes in real time, from the crash until everybody knows of it. */
async function gossipRate(browser, site) {
  const { page, context } = await visit(browser, site.at('consistency/who-is-alive/'));
  await page.locator('button[value=skip]').evaluateAll((buttons) => buttons.forEach((button) => button.click()));
  const plate = await mount(page, 'a-hundred-nodes');
  await plate.jumpTo(6_000);
  await plate.speed(1);
  await plate.press('play');
  const [before, begun] = [await plate.state(), performance.now()];
  const rate = await frameRate(page);
  const speed = ((await plate.state()).us - before.us) / 1_000 / (performance.now() - begun);
  await context.close();
  return { rate, speed };
}

/** In the page: plays a lab from where it opens, and returns the time of each animation frame's callback in ms. */
async function timeFrames(root, playedMs) {
  const [request, times] = [window.requestAnimationFrame, []];
  const wait = (ms) => new Promise((done) => setTimeout(done, ms));
  root.querySelector('[data-do="play"]').click();
  // The first frames compile the code.
  await wait(200);
  window.requestAnimationFrame = (callback) => request((at) => {
    const begun = performance.now();
    callback(at);
    times.push(performance.now() - begun);
  });
  await wait(playedMs);
  window.requestAnimationFrame = request;
  root.querySelector('[data-do="play"].is-on')?.click();
  return times.sort((a, b) => a - b);
}

/** Prints the costliest labs of the course, and the costliest of each scene. Returns the goals that they miss. */
async function measureCourse(browser, site) {
  const rows = [];
  await forEachLab(browser, site, '', async (page, { id, name, scene }) => {
    const times = await (await mount(page, id)).root.evaluate(timeFrames, LAB_PLAYED_MS);
    if (times.length > 0) rows.push({ name, scene, median: at(times, 0.5), p95: at(times, 0.95) });
  });
  rows.sort((a, b) => b.median - a.median);
  const index = await speed(browser);
  console.log(`\n${`${rows.length} labs on a machine of ${index.toFixed(0)}, the costliest`.padEnd(80)}median    p95`);
  for (const { name, scene, median, p95 } of rows.filter((row, nth) => nth < 10 || row === rows.find((other) => other.scene === row.scene))) {
    console.log(`${name.padEnd(62)}${String(scene).padEnd(18)}${median.toFixed(1).padStart(6)}${p95.toFixed(1).padStart(7)}`);
  }
  const slow = rows.filter(({ median }) => median * index / DESKTOP > LAB_MEDIAN_MS);
  return slow.map(({ name, median }) => `${name}: a median of ${(median * index / DESKTOP).toFixed(1)} ms, and ${LAB_MEDIAN_MS} ms may be`);
}

const bench = await serveBench([...labs, { name: 'seven' }]);
const browser = await launch();
const over = [];
try {
  const ms = (value) => `${value.toFixed(2)} ms`.padStart(10);
  const head = ['median', 'p95', 'max', 'budget', 'long task', 'at mount', 'shift'];
  console.log(`\n${'script time of a frame'.padEnd(36)}${head.map((name) => name.padStart(11)).join('')}`);
  for (const lab of labs) {
    const before = await speed(browser);
    const found = await measure(browser, bench, lab);
    const index = (before + await speed(browser)) / 2;
    const there = (value) => value * index / DESKTOP;
    const numbers = [ms(found.median), ms(found.p95), ms(found.max), ms(lab.budget_ms), ms(found.longest), ms(found.mount), found.shift.toFixed(4).padStart(10)];
    console.log(`${lab.what.padEnd(36)} ${numbers.join(' ')}`);
    console.log(`${`  on a machine of ${DESKTOP}, not ${index.toFixed(0)}`.padEnd(36)} ${[found.median, found.p95, found.max].map((value) => ms(there(value))).join(' ')} ${' '.repeat(10)} ${ms(there(found.longest))} ${ms(there(found.mount))}`);
    console.log(`  ${found.frames} frames, ${found.messages.join(' to ')} messages in flight, ${found.streams} streams, ${found.speed.toFixed(2)} times as fast as life`);
    if (lab.faster && found.speed < lab.faster * 0.95) over.push(`${lab.what}: ${found.speed.toFixed(2)} times as fast as life, and it should be ${lab.faster} times`);
    if (there(found.median) > lab.median_ms) over.push(`${lab.what}: a median of ${ms(there(found.median)).trim()}, and ${lab.median_ms} ms may be`);
    if (there(found.p95) > lab.budget_ms) over.push(`${lab.what}: p95 ${ms(there(found.p95)).trim()}, and ${lab.budget_ms} ms may be`);
    if (there(found.longest) > TASK_BUDGET_MS) over.push(`${lab.what}: a task of ${ms(there(found.longest)).trim()} while it plays, and ${TASK_BUDGET_MS} ms may be`);
    // To three decimals, as browsers' tools tell it: a clock that gets one more digit moves the "ms" after it.
    if (Number(found.shift.toFixed(3)) > 0) over.push(`${lab.what}: the layout shifts by ${found.shift}: ${[...new Set(found.shifts.flatMap(({ what }) => what))].slice(0, 5).join(', ')}`);
  }
  for (const [slowed, rate, busy] of await frameRates(browser, bench.at('seven'), [20, 5, 1])) {
    const line = `7 nodes on the slow phone, ${slowed === 1 ? 'in real time' : `${slowed}× slower`}: ${rate.toFixed(1)} frames a second`;
    console.log(`${line}; the page's thread takes ${busy.toFixed(1)} of a frame's 16.7 ms`);
    if (Math.round(rate) < 60) over.push(`${line}, and it should be 60`);
  }
  over.push(...await measureCourse(browser, bench.site));
  const gossip = await gossipRate(browser, bench.site);
  const line = `100 gossiping nodes: ${gossip.rate.toFixed(1)} frames a second, ${gossip.speed.toFixed(2)} times as fast as life`;
  console.log(line);
  if (Math.round(gossip.rate) < 60 || gossip.speed < 0.95) over.push(`${line}, and it should be 60 in real time`);
} finally {
  await browser.close();
  await bench.close();
}
for (const line of over) console.log(`misses its goal: ${line}`);
process.exitCode = over.length > 0 ? 1 : 0;
