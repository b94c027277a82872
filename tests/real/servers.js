// What it takes to start a server: free ports, and patience.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from './processes.js';

/**
 * @typedef {object} Server
 * @property {number} port  For clients, on 127.0.0.1.
 * @property {string} version
 * @property {string[]} client  The command that starts a client of it: see client.js.
 * @property {() => Promise<void>} stop
 */

const patienceMs = 60_000;
const pollMs = 200;

/**
 * Starts a server, and waits until it serves.
 * @param {(string | number)[]} command
 * @param {() => Promise<string>} askVersion  Fails as long as the server does not serve.
 * @param {import('node:child_process').SpawnOptions} [options]
 */
export async function serve(command, askVersion, options) {
  const program = launch(command, options);
  const deadline = Date.now() + patienceMs;
  const notYet = (error) => (Date.now() < deadline ? undefined : Promise.reject(error));
  try {
    let version;
    while (version === undefined) version = await program.whileAlive(sleep(pollMs).then(askVersion).catch(notYet), 'start');
    return { version, stop: program.stop };
  } catch (error) {
    await program.stop();
    throw error;
  }
}

/** @param {number} count */
export async function freePorts(count) {
  const holders = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(holders.map((holder) => once(holder, 'listening')));
  const ports = holders.map((holder) => holder.address().port);
  await Promise.all(holders.map((holder) => once(holder.close(), 'close')));
  return ports;
}

/** Has a server listen on a port of 127.0.0.1, and returns it. Fails if the port is taken. */
export async function bind(server, port) {
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
    return server;
  } catch (cause) {
    throw new Error(`this test needs port ${port} to be free: ${cause.message}`, { cause });
  }
}

/** Fails if a fixed port is taken, which keeps a test from talking to a server that it didn't start. */
export async function assertFree(port) {
  const probe = await bind(createServer(), port);
  await once(probe.close(), 'close');
}
