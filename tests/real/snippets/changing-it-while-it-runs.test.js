import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startPostgres } from '../isolation/postgres.js';
import { eventually } from './eventually.js';
import { snippets } from './lessons.js';
import { paste } from './psql.js';

const [expand, backfill, compare, moveConstraint, drop] = snippets('changing-it-while-it-runs', 'sql');
const contract = compare + moveConstraint + drop;

let server;
before(async () => {
  server = await startPostgres();
});
after(() => server?.stop());

const rowsOf = ({ lines }) => lines.filter((line) => /^\d/.test(line));

test('the rename keeps every name, and leaves a permanent table of the same name alone', async (t) => {
  await paste(server, "CREATE TABLE demo_orders AS SELECT 1 AS id, 'Eve' AS name;");
  t.after(() => paste(server, 'DROP TABLE demo_orders;'));
  const result = await paste(server, expand + backfill + contract);
  assert.deepEqual(result.errors, []);
  assert.deepEqual(rowsOf(result), ['0', '1|Ana', '2|Ben']);
  assert.deepEqual(rowsOf(await paste(server, 'TABLE demo_orders;')), ['1|Eve']);
});

test('the backfill repairs a row that an old instance updated during the deployment', async () => {
  const writesBoth = "INSERT INTO demo_orders VALUES (3, 'Sam', 'Sam');";
  const old = "UPDATE demo_orders SET name = 'Mia' WHERE id = 3;";
  assert.ok(rowsOf(await paste(server, expand + writesBoth + old + backfill + contract)).includes('3|Mia'));
});

test('the comparison catches a writer that sets only the old column, which the constraint allows', async () => {
  const adminTool = "UPDATE demo_orders SET name = 'Mia' WHERE id = 1;";
  const result = await paste(server, expand + backfill + compare + moveConstraint + adminTool + compare);
  assert.deepEqual(result.errors, []);
  assert.deepEqual(rowsOf(result), ['0', '1']);
});

test('once the constraint has moved, an order needs a buyer but no name', async () => {
  const inserts = "INSERT INTO demo_orders VALUES (3, NULL, 'Sam'); INSERT INTO demo_orders VALUES (4, 'Mia', NULL);";
  const result = await paste(server, `${expand}${backfill}${moveConstraint}${inserts}${backfill}TABLE demo_orders;`);
  assert.equal(result.errors.length, 1);
  assert.match(result.errors[0], /has_buyer/);
  assert.equal(result.lines.at(-1), '3||Sam');
});

test('a waiting ALTER TABLE holds up readers until its lock_timeout, but VALIDATE runs beside a writer', async () => {
  const [long, migration, reader] = [await server.connect(), await server.connect(), await server.connect()];
  const countWaiting = async () => (await long.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount;
  const waiting = (least) => eventually(countWaiting, (count) => count >= least);
  assert.deepEqual((await migration.query('SHOW lock_timeout')).rows, [{ lock_timeout: '0' }]);

  // Other sessions can't see a temporary table.
  const [create, addColumn] = expand.replace('TEMP ', '').split('\n\n');
  await migration.query(create);
  await long.query('BEGIN; SELECT FROM demo_orders');
  const givesUp = assert.rejects(migration.query(addColumn), { code: '55P03' });
  await waiting(1);
  const read = reader.query('SELECT FROM demo_orders');
  await waiting(2);
  await Promise.all([givesUp, read]);
  await long.query('COMMIT');

  const [setLockTimeout, addConstraint, validate] = moveConstraint.split(';');
  await migration.query(addColumn + backfill + addConstraint);
  assert.deepEqual((await migration.query('SHOW lock_timeout')).rows, [{ lock_timeout: '0' }]);
  await migration.query(setLockTimeout);
  await long.query("BEGIN; INSERT INTO demo_orders VALUES (3, 'Sam', 'Sam')");
  await migration.query(validate);
  await long.query('COMMIT; DROP TABLE demo_orders');
});
