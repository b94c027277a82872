// What `cargo xtask package` gives to a host, and the servers that hosts put it on.
//
//   CUTSET_PACKAGED  the folder with `cutset`, `cutset-site.zip`, `licences.txt` and `SHA256SUMS`

import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';

export const packaged = process.env.CUTSET_PACKAGED ?? missing();

function missing() {
  throw new Error('CUTSET_PACKAGED names no folder: `cargo xtask test --only hosting` packs one and runs these tests');
}

/** An empty folder, and a way to remove it. */
export function scratch() {
  const path = mkdtempSync(join(tmpdir(), 'cutset-'));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}

/** Unpacks the site as a host does, and returns the folder that holds `cutset/`. */
export function unpack() {
  const folder = scratch();
  execFileSync('python3', ['-m', 'zipfile', '-e', join(packaged, 'cutset-site.zip'), folder.path]);
  return folder;
}

/** The files of an unpacked site, as paths with slashes. */
export function files(site) {
  const all = readdirSync(site, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return all.map((entry) => relative(site, join(entry.parentPath ?? entry.path, entry.name)).split(sep).join('/')).sort();
}

/** A port that was free a moment ago, for servers that can't take one themselves. */
export async function freePort() {
  const probe = createServer().listen(0, '127.0.0.1');
  await new Promise((ready) => probe.once('listening', ready));
  const { port } = probe.address();
  await new Promise((closed) => probe.close(closed));
  return port;
}

/** Starts a server and resolves once `answers(said)` gives its address, to that and a way to stop it. */
export async function start(command, args, answers, options = {}) {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options });
  let said = '';
  const address = await new Promise((resolve, reject) => {
    const listen = (chunk) => {
      said += chunk;
      const found = answers(said);
      if (found) resolve(found);
    };
    child.stdout.on('data', listen);
    child.stderr.on('data', listen);
    child.on('error', reject);
    child.on('exit', (code) => reject(new Error(`${command} ended with ${code}: ${said}`)));
  });
  return {
    address,
    said: () => said,
    stop: () => new Promise((done) => {
      if (child.exitCode !== null || child.signalCode !== null) return done();
      child.removeAllListeners('exit');
      child.once('exit', done);
      child.kill('SIGTERM');
    }),
  };
}

/** `cutset serve` as a host starts it who has nothing else: in an empty folder. */
export async function serveBinary(more = []) {
  const empty = scratch();
  const server = await start(join(packaged, 'cutset'), ['serve', '--port', '0', ...more], (said) => /http:\S+/.exec(said)?.[0], { cwd: empty.path });
  return { ...server, stop: async () => { await server.stop(); empty.remove(); } };
}
