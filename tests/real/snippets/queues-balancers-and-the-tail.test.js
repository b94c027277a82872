// The balancer's configuration does what the lesson says.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually } from './eventually.js';
import { snippet } from './lessons.js';
import { listenOn, startHaproxy } from './proxies.js';

const printed = snippet('queues-balancers-and-the-tail', 'ini');

/** Sends twelve requests to two servers that answer only after four have been shed. Returns how long those waited. */
async function shed(t, config) {
  const held = [[], []];
  const holdIn = (responses) => (request, response) => {
    if (request.url === '/hold') responses.push(response);
    else response.end();
  };
  await listenOn(t, 18081, holdIn(held[0]));
  await listenOn(t, 18082, holdIn(held[1]));
  const get = await startHaproxy(t, 18080, config);
  const start = performance.now();
  const waits = [];
  const send = async () => {
    const { status } = await get('/hold');
    if (status === 503 && waits.push(performance.now() - start) === 4)
      held.flat().forEach((response) => response.end());
    return status;
  };
  const statuses = await Promise.all(Array.from({ length: 12 }, send));
  assert.deepEqual(
    held.map((responses) => responses.length),
    [4, 4],
  );
  assert.deepEqual(statuses.sort(), [...Array(8).fill(200), ...Array(4).fill(503)]);
  return waits;
}

test('HAProxy gives each server four requests, and sheds the rest after half a second', async (t) => {
  const waits = await shed(t, printed);
  assert.ok(
    waits.every((ms) => ms > 490 && ms < 990),
    `${waits}`,
  );
});

test('HAProxy sheds after `timeout connect` if `timeout queue` is not set', async (t) => {
  const waits = await shed(t, printed.replace(/^ *timeout queue.*\n/m, ''));
  assert.ok(
    waits.every((ms) => ms > 990 && ms < 3_000),
    `${waits}`,
  );
});

test('HAProxy skips a server that fails fast', async (t) => {
  await listenOn(t, 18081, (request, response) => response.end());
  await listenOn(t, 18082, (request, response) => response.writeHead(500).end());
  const get = await startHaproxy(t, 18080, printed);
  const burst = () => Promise.all(Array.from({ length: 4 }, async () => (await get('/lamp')).status));
  await eventually(burst, (statuses) => !statuses.includes(500));
  assert.deepEqual(await burst(), [200, 200, 200, 200]);
});
