// Runs the lessons' proxy configurations in front of local web servers.
// They use the ports that the lessons print, so run one test file at a time, as `npm test` does.

import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import process from 'node:process';
import { scratch } from '../processes.js';
import { assertFree, bind, serve } from '../servers.js';

/** Starts an HTTP server that lasts until `stop()` or the end of the test. Fails if the port is taken. */
export async function listenOn(t, port, handle) {
  const server = await bind(createServer(handle), port);
  const stop = () => server.close().closeAllConnections();
  t.after(stop);
  return { address: `127.0.0.1:${server.address().port}`, stop };
}

/** Starts an HTTP server on any free port, and returns its host and port. */
export async function listen(t, handle) {
  return (await listenOn(t, 0, handle)).address;
}

/** Runs a proxy for the length of the test. Returns a function that fetches a path's status and body. */
export async function startProxy(t, port, command) {
  // Check the port first: HAProxy can share one, and requests mustn't reach somebody else's server.
  await assertFree(port);
  const get = async (path) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`);
    return { status: response.status, body: await response.text() };
  };
  const proxy = await serve(command, () => get('/'));
  t.after(() => proxy.stop());
  return get;
}

/** Like `startProxy`, for an HAProxy configuration that binds this port. */
export function startHaproxy(t, port, config) {
  const file = `${scratch()}/demo.cfg`;
  writeFileSync(file, config);
  return startProxy(t, port, [process.env.HAPROXY ?? 'haproxy', '-f', file]);
}
