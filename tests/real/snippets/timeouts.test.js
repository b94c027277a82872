// The pools, timeouts and retries of real systems have the defaults that the lessons name.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { startPostgres } from '../isolation/postgres.js';
import { scratch } from '../processes.js';
import { freePorts, serve } from '../servers.js';
import { eventually } from './eventually.js';
import { listen } from './proxies.js';

describe('in node-postgres', () => {
  let server, admin, config;
  before(async () => {
    server = await startPostgres();
    admin = await server.connect();
    config = { host: admin.host, port: admin.port, user: admin.user, database: admin.database };
    await admin.query('CREATE TABLE charges (amount int)');
  });
  after(() => server?.stop());

  test('by default a pool has ten connections, and the next request keeps waiting', async () => {
    const pool = new pg.Pool(config);
    const held = await Promise.all(Array.from({ length: 10 }, () => pool.connect()));
    const reader = pool.query('SELECT 1');
    const outcome = await Promise.race([reader, sleep(1_000, 'waiting')]);
    held.forEach((client) => client.release());
    await reader;
    await pool.end();
    assert.equal(outcome, 'waiting');
    assert.ok(!pool.options.connectionTimeoutMillis);
  });

  for (const [setting, error, charges] of [['query_timeout', /Query read timeout/, 1], ['statement_timeout', /statement timeout/, 0]]) {
    test(`after ${setting}, the write ${charges ? 'still commits' : 'is cancelled'}`, async (t) => {
      assert.ok(!pg.defaults[setting]);
      await admin.query('TRUNCATE charges');
      const client = new pg.Client({ ...config, [setting]: 200 });
      await client.connect();
      t.after(() => client.end());
      await admin.query('BEGIN; LOCK charges');
      await assert.rejects(client.query('INSERT INTO charges VALUES (30)'), error);
      const countWaiting = async () => (await admin.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount;
      if (charges) await eventually(countWaiting, (count) => count > 0);
      await admin.query('COMMIT');
      // This lock queues behind the insert, if that's still running.
      await admin.query('BEGIN; LOCK charges; COMMIT');
      assert.equal((await admin.query('SELECT FROM charges')).rowCount, charges);
    });
  }
});

test('by default nginx resends a PUT that timed out to the next server, but not a POST', async (t) => {
  const methods = [];
  const silent = await Promise.all([0, 1].map(() => listen(t, (request) => methods.push(request.method))));
  const [[port], folder] = [await freePorts(1), scratch()];
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`).join(' ');
  writeFileSync(`${folder}/nginx.conf`, `daemon off; master_process off; pid pid; events {} http {
    access_log off; ${temporary}
    upstream shop { ${silent.map((address) => `server ${address} max_fails=0;`).join(' ')} }
    server {
      listen 127.0.0.1:${port};
      location = /ready { return 200; }
      location / { proxy_pass http://shop; proxy_read_timeout 500ms; }
    }
  }`);
  const status = async (path, options) => (await fetch(`http://127.0.0.1:${port}${path}`, options)).status;
  const nginx = await serve([process.env.NGINX ?? 'nginx', '-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], () => status('/ready'));
  t.after(() => nginx.stop());
  for (const method of ['PUT', 'POST']) assert.equal(await status('/price', { method, body: '30' }), 504);
  assert.deepEqual(methods, ['PUT', 'PUT', 'POST']);
});
