// Waits for a state that a server reaches by itself.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

const patienceMs = 60_000;
const longestPauseMs = 200;

/** Repeats `ask` until its result passes `accept`, and returns that result. */
export async function eventually(ask, accept) {
  const deadline = Date.now() + patienceMs;
  for (let pauseMs = 5; ; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
    const result = await ask();
    if (accept(result)) return result;
    assert.ok(Date.now() < deadline, `still ${JSON.stringify(result)}`);
    await sleep(pauseMs);
  }
}

/** Repeats `ask` until it returns `expected`. */
export async function eventuallyEquals(ask, expected) {
  await eventually(ask, (result) => isDeepStrictEqual(result, expected));
}
