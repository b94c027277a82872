// The page and the command have one reader and one judge, compiled for two machines. The command's tests write their
// histories out (`src/cli/src/commands/check/tests/corpus.rs`).

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { launch } from '../../lib/browser.js';
import { choose, commandSays, pageSays, playground, shown } from '../../lib/dropped.js';
import { fromRoot, serve } from '../../lib/site.js';

/** A history of 20,000 writes, whose weaker levels take minutes in the command too. It is compared on linearizability. */
const SLOW = 'each_failure_of_a_long_history';

const within = (folder) => readdirSync(folder).map((name) => join(folder, name));

test('the page says what `cutset check` says of every history in the tests', { timeout: 1_800_000 }, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'cutset-corpus-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const tests = ['test', '--quiet', '--locked', '--package', 'cutset', '--bin', 'cutset', 'check::'];
  execFileSync(process.env.CARGO ?? 'cargo', tests, { cwd: fromRoot(''), env: { ...process.env, CUTSET_CORPUS: folder } });
  // The page cuts long names short, and a file is known here by its name.
  for (const name of readdirSync(folder)) renameSync(join(folder, name), join(folder, name.replace(/^(.{60}).*(-\d+)$/, '$1$2')));
  const [site, browser] = await Promise.all([serve(), launch()]);
  t.after(async () => { await browser.close(); await site.close(); });
  const { page, record } = await playground(browser, site, { reducedMotion: 'reduce' });

  const tally = { holds: 0, fails: 0, problem: 0 };
  for (const path of [...within(fromRoot('tests/histories')), ...within(folder)]) {
    const [name, { size }] = [basename(path), statSync(path)];
    const [command] = await Promise.all([commandSays(path, name.startsWith(SLOW) ? 'linearizable' : 'strongest'), choose(page, path)]);
    if (name.startsWith(SLOW)) await (await shown(page, 'partly')).getByRole('button', { name: 'Cancel' }).click();
    const said = await pageSays(page, name).catch((cause) => { throw new Error(`the page says nothing of ${name}`, { cause }); });
    if (size > 8 * 2 ** 20) {
      assert.match(said['too-long'], /up to 8 MiB/);
      continue;
    }
    delete said.levels?.['weaker-levels'];
    assert.deepEqual(said, command, name);
    tally[said.problem ? 'problem' : Object.values(said.levels)[0]] += 1;
  }
  t.diagnostic(JSON.stringify(tally));
  assert.ok(Object.values(tally).every((count) => count > 50), `${JSON.stringify(tally)} is no test`);
  assert.deepEqual([record.errors, record.breaches], [[], []]);
});
