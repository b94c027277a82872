// Coordinates concurrent PostgreSQL sessions.

import { eventuallyEquals } from './eventually.js';

/** Resolves once `waiter` is waiting for a lock of `holder`, which must not be running a statement. */
export async function untilBlocked(waiter, holder) {
  const query = 'SELECT pg_backend_pid() = ANY (pg_blocking_pids($1)) AS blocked';
  await eventuallyEquals(async () => (await holder.query(query, [waiter.processID])).rows, [{ blocked: true }]);
}

/** Returns the values of all rows in one list. */
export async function values(session, text) {
  return (await session.query({ text, rowMode: 'array' })).rows.flat();
}

/** Returns a function whose calls resolve once it has been called `count` times. */
export function barrier(count) {
  let open;
  let arrived = 0;
  const opened = new Promise((resolve) => {
    open = resolve;
  });
  return () => {
    if (++arrived === count) open();
    return opened;
  };
}
