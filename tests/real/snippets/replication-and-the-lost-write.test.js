// The SQL, settings and defaults in the lesson on replication. Kafka and MySQL are not run.

import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { chownSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import pg from 'pg';
import { startPostgres } from '../isolation/postgres.js';
import { scratch } from '../processes.js';
import { freePorts, serve } from '../servers.js';
import { eventuallyEquals } from './eventually.js';
import { shell, snippet } from './lessons.js';
import { paste } from './psql.js';

const rows = async (client, text) => (await client.query({ text, rowMode: 'array' })).rows;
const value = async (client, text) => (await rows(client, text))[0][0];

/** Starts a standby of the server that `primary` is connected to. It listens only on a socket in a folder of its own. */
async function startStandby(primary, name) {
  const { host, port, user } = primary;
  const bin = await value(primary, "SELECT setting FROM pg_config WHERE name = 'BINDIR'");
  const { uid, gid } = statSync(host);
  const folder = scratch();
  chownSync(folder, uid, gid);
  const options = { uid, gid, cwd: folder, killSignal: 'SIGQUIT' };
  const source = `host=${host} port=${port} user=${user} application_name=${name}`;
  execFileSync(join(bin, 'pg_basebackup'), ['-d', source, '-D', 'data', '-R', '-c', 'fast', '--no-sync'], {
    ...options,
    stdio: 'pipe',
  });
  const askVersion = async () => {
    const client = new pg.Client({ host: folder, port, user, database: 'postgres', ssl: false });
    await client.connect();
    return value(client, 'SHOW server_version').finally(() => client.end());
  };
  return serve(
    [join(bin, 'postgres'), '-D', 'data', '-k', folder, '-p', port, '-c', 'listen_addresses='],
    askVersion,
    options,
  );
}

test('a PostgreSQL commit waits for no standby by default, and for either of two with ANY 1', async (t) => {
  const server = await startPostgres();
  t.after(() => server.stop());
  const [admin, shop] = [await server.connect(), await server.connect()];
  assert.equal(await value(admin, 'SHOW synchronous_standby_names'), '');
  await shop.query('CREATE TABLE orders (item text)');
  const order = () => shop.query("INSERT INTO orders VALUES ('shoes')");
  const start = async (name) => {
    const standby = await startStandby(admin, name);
    t.after(() => standby.stop());
    return standby;
  };
  const [b, c] = [await start('b'), await start('c')];

  await admin.query('CREATE ROLE watcher LOGIN IN ROLE pg_monitor');
  const env = { ...server.env, PGUSER: 'watcher', PGOPTIONS: '-c default_transaction_read_only=on' };
  const report = async () => {
    const { lines, errors } = await paste({ env }, snippet('replication-and-the-lost-write', 'sql'));
    assert.deepEqual(errors, []);
    return lines.sort();
  };
  await eventuallyEquals(report, ['b|async|0', 'c|async|0', 'on']);

  const either = 'ANY 1 (b, c)';
  await admin.query(`ALTER SYSTEM SET synchronous_standby_names = '${either}'`);
  await admin.query('SELECT pg_reload_conf()');
  await eventuallyEquals(report, [either, 'b|quorum|0', 'c|quorum|0', 'on']);

  await b.stop();
  await order();
  await eventuallyEquals(report, [either, 'c|quorum|0', 'on']);

  await c.stop();
  await eventuallyEquals(report, [either, 'on']);
  await shop.query("BEGIN; SET LOCAL synchronous_commit = local; INSERT INTO orders VALUES ('hat'); COMMIT");
  const blocked = order();
  await eventuallyEquals(
    () => value(admin, "SELECT count(*)::int FROM pg_stat_activity WHERE wait_event = 'SyncRep'"),
    1,
  );
  assert.equal(await Promise.race([blocked, sleep(1_000, 'still waiting')]), 'still waiting');

  const countOrders = () => value(admin, 'SELECT count(*)::int FROM orders');
  assert.equal(await countOrders(), 2);
  await admin.query('SELECT pg_cancel_backend($1)', [shop.processID]);
  await blocked;
  assert.equal(await countOrders(), 3, 'cancelling the wait leaves the order committed');

  await Promise.all([order(), start('b')]);
});

test('Redis acknowledges a write that no replica has, and WAIT counts the copies without undoing it', async (t) => {
  const [primary, replica] = await freePorts(2);
  const start = async (port, ...flags) => {
    const ping = async () => (await promisify(execFile)('redis-cli', ['-h', '127.0.0.1', '-p', port, 'PING'])).stdout;
    const server = await serve(
      ['redis-server', '--bind', '127.0.0.1', '--port', port, '--dir', scratch(), '--save', '', ...flags],
      ping,
    );
    t.after(() => server.stop());
    return server;
  };
  // WAIT is about the writes of its own connection, so all commands share one.
  const send = (...commands) => shell(`printf '${commands.join('\\n')}\\n' | redis-cli -h 127.0.0.1 -p ${primary}`);
  await start(primary, '--repl-diskless-sync-delay', 0);
  const backup = await start(replica, '--replicaof', '127.0.0.1', primary);
  await eventuallyEquals(() => send('SET order shoes', 'WAIT 1 500'), 'OK\n1\n');
  await backup.stop();
  assert.equal(await send('SET order boots', 'WAIT 1 100', 'GET order'), 'OK\n0\nboots\n');
});
