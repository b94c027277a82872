// The program brings the course with it, whether it is packaged or installed from git as docs/hosting.md describes.
//
//   CUTSET_INSTALL_TARGET  where cargo compiles what it installs. The next run finds the dependencies there, but nothing of
//                          another revision may be left

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { after, before, test } from 'node:test';
import { launch, visit } from '../browser/lib/browser.js';
import { mountAll } from '../browser/lib/plate.js';
import { startCourse, teach } from './own-course.js';
import { scratch, serveBinary, start } from './packaged.js';

const project = fileURLToPath(new URL('../..', import.meta.url));

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

/** Opens the first page, and brings its lab to life. */
async function openLab(host) {
  const { page, record, context } = await visit(browser, host.address);
  assert.ok((await mountAll(page)).length > 0, 'the first page has no lab');
  assert.deepEqual([record.failed, record.errors, record.breaches], [[], [], []]);
  await context.close();
}

/** A folder for cargo that shares what is downloaded with the user's, and keeps sources from git to itself. */
function cargoHome(folder) {
  const usual = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(usual)) {
    if (name !== 'git' && !name.startsWith('.crates')) symlinkSync(join(usual, name), join(folder, name));
  }
  return folder;
}

test('the program that hosts get opens a lab', async (t) => {
  const host = await serveBinary();
  t.after(host.stop);
  await openLab(host);
});

test('the program that cargo installs builds the course once, opens a lab from anywhere, and serves a course of one’s own', async (t) => {
  const folder = scratch();
  t.after(folder.remove);
  const at = (name) => join(folder.path, name);
  const target = process.env.CUTSET_INSTALL_TARGET ?? at('target');
  // Dependencies are compiled anew if they lie elsewhere than the last time.
  const env = { ...process.env, CARGO_HOME: cargoHome(join(target, 'home')), XDG_CACHE_HOME: at('cache') };
  execFileSync('git', ['clone', '--quiet', '--bare', `file://${project}`, at('cutset')]);
  const revision = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: at('cutset'), encoding: 'utf8' });
  const install = ['install', '--debug', '--locked', '--git', `file://${at('cutset')}`, '--root', at('root'), 'cutset'];
  const installed = spawnSync('cargo', install, { cwd: folder.path, env: { ...env, CARGO_TARGET_DIR: target }, encoding: 'utf8' });
  assert.equal(installed.status, 0, installed.stderr);
  const program = at('root/bin/cutset');
  mkdirSync(at('elsewhere'));
  const options = { cwd: at('elsewhere'), env };
  const serve = (...args) => start(program, ['serve', '--port', '0', ...args], (said) => /Serving .* at (http:\S+)\n/.exec(said)?.[1], options);

  const without = spawnSync(program, ['serve', '--port', '0'], { ...options, encoding: 'utf8' });
  assert.equal(without.status, 1);
  assert.match(without.stderr, /^There is no course to serve yet\.\n`cutset serve --build` .*\n$/);

  const first = await serve('--build');
  await openLab(first).finally(first.stop);
  const kept = readdirSync(at('cache/cutset')).filter((name) => !name.endsWith('.lock'));
  assert.equal(kept.length, 1, `only the course is kept: ${kept}`);
  assert.ok(revision.startsWith(kept[0].split('-').at(-1)), `${kept} is not of ${revision}`);
  const site = readdirSync(at(`cache/cutset/${kept}`));
  assert.ok(site.includes('index.html') && site.includes('licences.txt'), site.join(' '));
  assert.ok(site.some((name) => /^part-.*\.wasm$/.test(name)), `the code is not split: ${first.said()}`);

  const second = await serve();
  await openLab(second).finally(second.stop);

  await teach(startCourse(t, program, { XDG_CACHE_HOME: at('cache') }), browser);
});
