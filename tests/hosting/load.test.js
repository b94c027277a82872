// A whole room, eight times over, opens the course in the same moment, each browser with six connections as they have.
//
//   CUTSET_LOAD=whole  each reader loads every file of the course; otherwise an equal part of them, and all of them together all

import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { files, serveBinary, unpack } from './packaged.js';

const readers = 200;
const parts = process.env.CUTSET_LOAD === 'whole' ? 1 : 4;

/** How many bytes arrive of a file as browsers ask for it over plain HTTP, and after how long. */
function load(address, agent) {
  const asked = performance.now();
  return new Promise((resolve, reject) => {
    get(address, { agent, headers: { 'accept-encoding': 'gzip, deflate' } }, (answer) => {
      let bytes = 0;
      answer.on('data', (chunk) => { bytes += chunk.length; });
      answer.on('end', () => (answer.statusCode === 200 ? resolve({ bytes, ms: performance.now() - asked }) : reject(new Error(`${address}: ${answer.statusCode}`))));
      answer.on('error', reject);
    }).on('error', reject);
  });
}

test(`${readers} readers load the course at once without an error`, async (t) => {
  const folder = unpack();
  const site = join(folder.path, 'cutset');
  const all = files(site).filter((file) => !file.startsWith('embed'));   // no reader of the course fetches frames
  const sizes = new Map(all.filter((file) => !/\.(br|gz)$/.test(file)).map((file) => [file, statSync(join(site, all.includes(`${file}.gz`) ? `${file}.gz` : file)).size]));
  folder.remove();
  const names = [...sizes.keys()];
  const host = await serveBinary();
  t.after(host.stop);
  const started = performance.now();
  const loaded = await Promise.all(Array.from({ length: readers }, async (_, reader) => {
    const agent = new Agent({ keepAlive: true, maxSockets: 6 });
    const wanted = names.filter((_, nth) => nth % parts === reader % parts);
    const answers = await Promise.all(wanted.map(async (file) => {
      const answer = await load(new URL(file, host.address), agent);
      assert.equal(answer.bytes, sizes.get(file), file);
      return answer;
    }));
    agent.destroy();
    return answers;
  }));
  const seconds = (performance.now() - started) / 1000;
  const answers = loaded.flat();
  const times = answers.map(({ ms }) => ms).sort((a, b) => a - b);
  const megabytes = answers.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6;
  const within = (part) => `${(times[Math.floor((times.length - 1) * part)] / 1000).toFixed(1)} s`;
  console.log(`measured: ${readers} readers at once: ${answers.length} answers, ${megabytes.toFixed(0)} MB in ${seconds.toFixed(1)} s, `
    + `no error; half of them within ${within(0.5)}, all within ${within(1)} of being asked for`);
});
