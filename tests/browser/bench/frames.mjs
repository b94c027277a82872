// What a playing lab costs the browser: run by `cargo xtask bench --only frames`.
//
//   BESIDE   the address of another page, which plays by itself at the `slowdown` in its query
//   AGAINST  the folder of another build of the site
//   CASES    words, one of which a case's name has to have; `course` is the round through every lab

import { launch, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { dist } from '../lib/site.js';
import { costOf, frameRates } from './cost.js';
import { forEachLab } from './course.js';
import { serveBench } from './page.js';
import { cases, labFiles, phone, play } from './playing.js';
import { DESKTOP, SLOWER, at, speed } from './trace.js';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
/** A page plays for the first before it is measured, which compiles its code, and then for the second. In ms. */
const [WARM_UP_MS, PLAYED_MS] = [700, 3_000];
/** The same for each lab of the course. */
const [LAB_WARM_UP_MS, LAB_PLAYED_MS] = [250, 1_000];
/** The goals: a share of what the page beside ours costs its thread, and frames a second on the slow phone. */
const [SHARE_GOAL, FRAMES_GOAL] = [1 / 3, 58];

const isWanted = (what) => process.env.CASES?.split(',').some((word) => what.includes(word)) ?? true;
const median = (values) =>
  at(
    values.toSorted((a, b) => a - b),
    0.5,
  );
const row = (name, cells) =>
  console.log(name.padEnd(64) + cells.map((cell) => String(cell?.toFixed?.(0) ?? cell ?? '').padStart(9)).join(''));

async function openBeside(browser, slowdown) {
  const address = new URL(process.env.BESIDE);
  address.searchParams.set('slowdown', slowdown);
  const { page, context, record } = await visit(browser, address.href, phone);
  return { page, record, close: () => context.close() };
}

/** Opens a page and measures it once. With `slower`, it also counts its frames on the slow phone. */
async function measure(browser, open, slower) {
  const { page, record, close } = await open();
  await page.waitForTimeout(WARM_UP_MS);
  const cost = await costOf(browser, page, PLAYED_MS);
  const rates = slower && (await frameRates(browser, page, PLAYED_MS, slower));
  await close();
  if (record.errors.length > 0) throw new Error(record.errors.join('\n'));
  return { ...cost, ...rates };
}

/** Measures a case on each site and beside them, in turn. Returns the goals that it misses. */
async function compare(browser, benches, { what, open, beside, hasFrameGoal }, slower) {
  const sides = benches.map(({ name, bench }) => ({ name, open: () => open(browser, bench), rounds: [] }));
  const other = process.env.BESIDE && beside && { name: 'beside', open: () => openBeside(browser, beside), rounds: [] };
  if (other) sides.push(other);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const side of sides) side.rounds.push(await measure(browser, side.open, hasFrameGoal && slower));
  }
  const of = (side, figure) => median(side.rounds.map((round) => round[figure]));
  for (const side of sides) {
    const figures = ['main', 'script', 'others', 'shown', 'drawn'].map((figure) => of(side, figure));
    row([what, side.name].filter(Boolean).join(': '), figures);
  }
  const [ours, missed] = [sides[0], []];
  const share = other ? of(ours, 'main') / of(other, 'main') : 0;
  if (share > SHARE_GOAL) missed.push(`${what}: ${share.toFixed(2)} of the page beside it, and the goal is a third`);
  if (of(ours, 'shown') < FRAMES_GOAL) missed.push(`${what}: ${of(ours, 'shown').toFixed(0)} frames a second, not 60`);
  return missed;
}

/** Prints the median of the course's labs, the costliest of them, and the median of each scene. */
async function measureCourse(browser, { name: siteName, bench }) {
  const labs = [];
  const measureLab = async (page, { id, name, scene }) => {
    const plate = await mount(page, id);
    await play(plate);
    await page.waitForTimeout(LAB_WARM_UP_MS);
    const cost = await costOf(browser, page, LAB_PLAYED_MS);
    const playing = plate.root.locator('[data-do="play"].is-on');
    // A lab that has stopped meanwhile would look cheap.
    if ((await playing.count()) > 0) labs.push({ name, scene, ...cost });
    await playing.evaluateAll(([button]) => button?.click());
  };
  await forEachLab(browser, bench.site, '', measureLab, phone);
  const summarise = (what, some) =>
    row(
      `${what}, the median of ${some.length}`,
      ['main', 'script', 'others'].map((figure) => median(some.map((lab) => lab[figure]))),
    );
  console.log();
  summarise(['all labs', siteName].filter(Boolean).join(': '), labs);
  labs.sort((a, b) => b.main - a.main);
  for (const [scene, some] of Map.groupBy(labs, (lab) => lab.scene)) summarise(scene, some);
  for (const { name, main, script, others } of labs.slice(0, 8)) row(name, [main, script, others]);
}

const sites = [{ name: '', folder: dist }];
if (process.env.AGAINST) sites.push({ name: 'other build', folder: process.env.AGAINST });
const benches = await Promise.all(
  sites.map(async ({ name, folder }) => ({ name, bench: await serveBench(labFiles, folder) })),
);
const browser = await launch();
const missed = [];
try {
  const index = await speed(browser);
  console.log(`\nThis machine scores ${index.toFixed(0)}. Times are ms a second; frames are the slow phone's.`);
  row('', ['main', 'script', 'others', 'shown', 'drawn']);
  for (const one of cases.filter(({ what }) => isWanted(what))) {
    missed.push(...(await compare(browser, benches, one, (SLOWER * index) / DESKTOP)));
  }
  for (const site of isWanted('course') ? benches : []) await measureCourse(browser, site);
} finally {
  await browser.close();
  await Promise.all(benches.map(({ bench }) => bench.close()));
}
for (const line of missed) console.log(`misses its goal: ${line}`);
process.exitCode = missed.length > 0 ? 1 : 0;
