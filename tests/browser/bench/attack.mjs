// How long attacks take in the page, from the press to the verdict: `cargo xtask bench --only attack`.

import { button, openRepair, repairs, script, scriptsOf, solutionOf, stages, verdict, write } from '../lib/attack.js';
import { launch, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { openPlayground } from '../lib/playground.js';
import { forEachLab, isChosen } from './course.js';
import { serveBench } from './page.js';

const LAB_GOAL_MS = 2_000;
const VERDICT_GOAL_MS = 10_000;

const [bench, browser] = await Promise.all([serveBench([{ name: 'hunted' }]), launch()]);
const timed = async (press, ended) => {
  const started = performance.now();
  await press.click();
  await ended();
  return Math.round(performance.now() - started);
};
const missed = [];
const tell = (what, ms, goal) => {
  console.log(`${what}: ${ms} ms`);
  if (ms > goal) missed.push(`${what}: ${ms} ms, and the goal is ${goal} ms`);
};

const times = [];
for (let nth = 0; nth < 3; nth++) {
  const { page, context } = await visit(browser, bench.at('hunted'));
  const { root } = await mount(page, 'hunted');
  times.push(await timed(button(root, 'Attack it'), () => verdict(root, /in 200 runs\. That’s evidence/)));
  await context.close();
}
tell('200 ten-second runs of five servers, with the loading of their code', times.sort((a, b) => a - b)[1], LAB_GOAL_MS);

for (const [nodes, zones] of [[3, 0], [9, 3]]) {
  const play = await openPlayground(browser, bench.site.at('playground/'));
  await play.choose('nodes', `button[value="${nodes}"]`);
  if (zones > 0) await play.choose('nodes', `[data-zones="${zones}"]`);
  await play.page.keyboard.press('Escape');
  const ms = await timed(button(play.root, 'What stops it?').first(), () => play.root.locator('.cuts .attack-verdict', { hasText: 'Survives' }).waitFor());
  tell(`What stops it?, for ${nodes} servers in ${zones || 'no'} zones, with the loading of its code`, ms, LAB_GOAL_MS);
  await play.context.close();
}

const verdicts = [];
await forEachLab(browser, bench.site, ':has(.to-attack)', async (page, { id, name }) => {
  const plate = await mount(page, id);
  for (const words of ['Attack it', 'Attack the fix']) {
    const press = button(plate.root, words).first();
    if (!await press.isVisible()) continue;
    verdicts.push([`${name}, ${words}`, await timed(press, () => verdict(plate.root, words === 'Attack it' ? /./ : /^(?!.*by itself)/s))]);
  }
  await plate.shut();
});
verdicts.sort(([, a], [, b]) => b - a);
console.log(`${verdicts.length} attacks on the course's labs: a median of ${verdicts[verdicts.length >> 1]?.[1]} ms. The slowest:`);
for (const [what, ms] of verdicts.filter(([, ms], nth) => nth < 10 || ms > VERDICT_GOAL_MS)) tell(what, ms, VERDICT_GOAL_MS);

for (const id of repairs.filter((id) => isChosen(`repairs/${id}`))) {
  const { page, context } = await openRepair(browser, bench.site, id);
  let slowest = 0;
  for (const name of scriptsOf(id, 'wrong-')) {
    await write(page, script(id, name));
    slowest = Math.max(slowest, await timed(page.locator('[data-attack-go]'), () => verdict(page, /^Broken/)));
  }
  tell(`${id}, the slowest wrong fix to find and shrink`, slowest, VERDICT_GOAL_MS);
  await context.close();
}

for (const stage of stages.filter((stage) => isChosen(`repairs/raft-${stage}`))) {
  const { page, context } = await openRepair(browser, bench.site, `raft-${stage}`);
  await write(page, solutionOf(stage));
  const ms = await timed(page.locator('[data-attack-go]'), () => verdict(page, /^Survived/));
  tell(`raft-${stage}, the verdict on its solution`, ms, VERDICT_GOAL_MS);
  await context.close();
}

await Promise.all([browser.close(), bench.close()]);
for (const line of missed) console.log(`misses its goal: ${line}`);
process.exitCode = missed.length ? 1 : 0;
