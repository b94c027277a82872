// Attack it: the hunt in a lab and in the playground.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { after, before, describe, test } from 'node:test';
import { button, verdict } from '../lib/attack.js';
import { findings } from '../lib/axe.js';
import { launch, phone, until, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';
import { binary, serve } from '../lib/site.js';

const LESSON = 'operating-it/finding-the-bug/';
const clock = async (root) => Number(await root.locator('[data-clock]').getAttribute('data-us'));

/** Opens what is folded away under the verdict. */
async function unfold(root) {
  if (!(await root.locator('.attack-more[open]').count())) await root.getByText('Runs and options').click();
}

/** Saves the lab's file, runs the command that the page offers, and returns its output. */
async function onCommandLine(page, root, lab) {
  await unfold(root);
  await root.getByText('The same runs on the command line').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(root, `Save ${lab}.toml`).click()]);
  const cwd = mkdtempSync(`${tmpdir()}/attack-`);
  await download.saveAs(`${cwd}/${lab}.toml`);
  const { stdout, stderr } = spawnSync(binary(), (await root.locator('.attack-command pre').innerText()).split(' ').slice(1), { cwd, encoding: 'utf8' });
  return stdout + stderr;
}

const HELD = /^(Nothing went wrong with the data|The promise held) in 200 runs/;

describe('an attack', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(lab, options = {}, lesson = LESSON) {
    const visited = await visit(browser, site.at(lesson), options);
    await readOn(visited.page);
    return { ...visited, root: (await mount(visited.page, lab)).root };
  }

  test('shrinks a failure, opens it with a link, keeps the reader’s run, and agrees with the command line', async () => {
    const { page, context, record, root } = await open('green-suite', { permissions: ['clipboard-read', 'clipboard-write'] });
    const own = await clock(root);
    assert.deepEqual(record.requests.filter((url) => /worker|attack|scripts/.test(url)), [], 'nothing of it is fetched before the press');
    await button(root, 'Attack it').click();
    const [, seed] = /^Broken in run (\d+) It had \d+ faults, but one is enough\.$/.exec(await verdict(root));
    assert.equal(await root.locator('.tiles').isVisible(), false, 'the runs are folded away');
    await unfold(root);
    assert.equal(await root.locator('.shrink-rows li:last-child').innerText(), '1 fault');
    const broken = await until('the failure in the lab', () => clock(root), (us) => us !== own);
    await root.locator('.shrink-rows').evaluate((rows) => Promise.all(rows.getAnimations({ subtree: true }).map((one) => one.finished)));
    assert.deepEqual(await findings(page, '[data-sheet="attack"]'), []);
    assert.deepEqual(record.requests.filter((url) => /part-(interpreter|ownraft|scripts)/.test(url)), [], 'a lab needs no interpreter');

    assert.match(await onCommandLine(page, root, 'green-suite'), new RegExp(`hunt-${seed}\\.toml`));

    await button(root, 'Copy link to this run').click();
    await root.getByText('Copied.').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await button(root, 'Back to your run').click();
    await until('the reader’s run', () => clock(root), (us) => us === own);
    const other = await visit(browser, link);
    await until('the linked failure', () => clock(other.page.locator('#green-suite')), (us) => Math.abs(us - broken) < 1_000);
    assert.deepEqual([record.errors, record.breaches], [[], []]);
    await Promise.all([context.close(), other.context.close()]);
  });

  test('can be stopped and resumed, opens a tile by keys, and never says “correct”', async () => {
    const { page, context, root } = await open('second-bug');
    await page.getByRole('button', { name: 'votes on disk' }).first().click();
    await root.locator('.attack-progress').filter({ hasText: /^[1-9].* of 2,000 runs$/ }).waitFor();
    await button(root, 'Stop').click();
    assert.match(await verdict(root), /^Stopped after [\d,]+ runs?\. None broke\.$/);
    await button(root, 'Keep hunting').click();
    assert.match(await verdict(root, /^Nothing went wrong/), /^Nothing went wrong with the data in 2,000 runs\. That’s evidence, not proof\. Meanwhile, writes stopped in at least [\d,]+ runs, for about \d+% of the time\. Linearizability wasn’t checked\.$/);
    await unfold(root);
    await root.locator('.tiles').press('Home');
    await root.locator('.tiles').press('ArrowRight');
    await root.locator('.tiles').press('Enter');
    await root.getByText('The lab shows run 2.', { exact: true }).waitFor();
    await context.close();
  });

  test('judges the clients’ history only when asked, on a phone too', async () => {
    const { context, root } = await open('two-judges', phone);
    await button(root, 'Attack it').tap();
    assert.match(await verdict(root), HELD);
    await unfold(root);
    await root.getByRole('checkbox', { name: /linearizable/ }).tap();
    await verdict(root, /^Broken/);
    assert.match(await root.locator('.attack-found').innerText(), /^“The clients.* is linearizable” is broken: .* read /);
    await button(root, 'See it in the lab').tap();
    await root.locator('.closer').waitFor({ state: 'hidden' });
    await context.close();
  });

  test('breaks the lab’s own promise and names it, and the fix survives until the reader acts', async () => {
    const { page, context, record, root } = await open('oversold', {}, 'consistency/partition/');
    const checked = () => root.locator('.attack-checked').innerText();
    await button(root, 'Attack it').click();
    assert.equal(await verdict(root), 'This lab breaks its promise by itself, so an attack has nothing to add.');
    assert.match(await root.locator('.attack-found').innerText(), /^“The shop never sells more lamps than it has” is broken: /);
    assert.equal(await root.locator('.tiles').count(), 0);
    assert.match(await onCommandLine(page, root, 'oversold'), /own run breaks .* never sells more lamps/);

    await root.locator('.control[data-key="regions.stock"] button').last().click();
    await verdict(root, /no longer shows the run/);
    await button(root, 'Attack again').click();
    assert.match(await verdict(root, HELD), /^The promise held in 200 runs\. That’s evidence, not proof\. Meanwhile, .+\.$/);
    assert.equal(await checked(), 'Checked: The shop never sells more lamps than it has.');

    await root.locator('.control:not([data-key="regions.stock"]) button[aria-pressed="false"]').first().click();
    await verdict(root, /no longer shows the run/);
    assert.equal(await page.locator('#one-edit .to-attack').count(), 0);
    assert.deepEqual(record.errors, []);
    await context.close();
  });

  test('offers to attack the fix of a lab that fails by itself, and leads back to the reader’s run', async () => {
    const { context, record, root } = await open('twice', {}, 'what-breaks/slow-dead-or-lost/');
    const deduplicates = () => root.locator('.row [data-key="app.idempotency_keys"] [data-value="true"]').getAttribute('aria-pressed');
    await button(root, 'Attack it').click();
    await verdict(root, /by itself/);
    assert.equal(await root.locator('.attack-fix').innerText(), 'The fix: Use idempotency keys.');
    await button(root, 'Attack the fix').press('Enter');
    assert.match(await verdict(root, HELD), HELD);
    assert.equal(await deduplicates(), 'true');
    assert.equal(await root.locator(':focus').innerText(), 'Attack again');
    await button(root, 'Back to your run').click();
    await until('the lesson’s settings', deduplicates, (pressed) => pressed === 'false');
    assert.deepEqual(record.errors, []);
    await context.close();
  });

  test('shares slow runs among workers, and can be stopped and continued', async () => {
    const { page, context, record, root } = await open('thirty-seconds', {}, 'consistency/partition/');
    await page.evaluate(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 }));
    await button(root, 'Attack it').click();
    await until('three workers', () => page.workers().length, (count) => count === 3);
    await root.locator('[data-attack-go]').click();
    await verdict(root, /^Stopped after/);
    await until('the workers to end', () => page.workers().length, (count) => count === 0);
    await root.locator('[data-attack-go]').click();
    assert.match(await verdict(root, HELD), HELD);
    assert.deepEqual(record.errors, []);
    await context.close();
  });

  test('passes no challenge for the reader', async () => {
    const { page, context, root } = await open('aim-one-fault');
    await button(root, 'Attack it').click();
    await verdict(root, /^Broken/);
    await root.getByText(/The lab shows run \d+, with only/).waitFor();
    assert.equal(await page.locator('[data-passed]').count(), 0);
    await context.close();
  });

  test('runs in the playground, and says so if its worker is blocked', async () => {
    const { page, context } = await visit(browser, site.at('playground/'));
    const { root } = await mount(page, 'playground');
    await context.route('**/attack-*/worker.js', (route) => route.abort());
    await button(root, 'Attack it').click();
    assert.match(await verdict(root), /could not be fetched/);
    await context.unroute('**/attack-*/worker.js');
    await button(root, 'Keep hunting').click();
    await verdict(root, HELD);
    assert.match(await root.locator('.attack-checked').innerText(), /^Checked: Election safety; /);
    await context.close();
  });
});
