import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually } from './eventually.js';
import { shell, snippets } from './lessons.js';
import { startScratchCluster } from './scratch-cluster.js';

/** Repeats the printed command until its table has this many members and one leader. Returns the leader's row. */
async function findLeader(memberCount) {
  const [, status] = snippets('electing-a-leader', 'sh');
  const readStatus = async () => {
    const printed = await shell(status, {}, 30);
    const lines = printed.split('\n').filter((line) => line.startsWith('|'));
    const [head, ...body] = lines.map((line) => line.split('|').map((cell) => cell.trim()));
    const rows = body.map((row) => Object.fromEntries(head.map((name, nth) => [name, row[nth]])));
    return { printed, count: rows.length, leaders: rows.filter((row) => row['IS LEADER'] === 'true') };
  };
  const settled = await eventually(readStatus, ({ count, leaders }) => count === memberCount && leaders.length === 1);
  return settled.leaders[0];
}

test('the status shows one leader, and another in a higher term once that one is stopped', async (t) => {
  const members = await startScratchCluster(t);
  const first = await findLeader(3);
  await members.find(({ url }) => url === first.ENDPOINT).stop();
  const second = await findLeader(2);
  assert.notEqual(second.ENDPOINT, first.ENDPOINT);
  assert.ok(Number(second['RAFT TERM']) > Number(first['RAFT TERM']));
});
