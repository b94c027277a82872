// The commands that replace a dead member run as they are printed, against three members of etcd.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { scratch } from '../processes.js';
import { freePorts, serve } from '../servers.js';
import { etcd, startCluster } from './etcd-cluster.js';
import { eventually } from './eventually.js';
import { shell, snippets } from './lessons.js';

const [check, remove, addLearner, status, promote] = snippets('replacing-a-server', 'sh');

/** Runs a script in a folder, and carries on after errors as a terminal would. */
const paste = (script, env, folder = scratch()) =>
  shell(`cd "$FOLDER"\nset +e\nexec 2>&1\n${script}`, { ETCDCTL_API: '3', FOLDER: folder, ...env }, 30);

/** Starts a cluster and stops a follower, because membership changes fail during an election. */
async function startWithDeadFollower(t) {
  const [first, second, third] = await startCluster(t);
  // Members accept no change until they have been connected for five seconds.
  await sleep(6000);
  const thirdLeads = (await third.run('etcdctl endpoint status')).split(', ')[4] === 'true';
  const [dead, survivor] = thirdLeads ? [second, third] : [third, second];
  await dead.stop();
  await sleep(1000);
  return { dead, live: [first, survivor] };
}

async function listMembers(member) {
  const lines = (await member.run('etcdctl member list')).trim().split('\n');
  return lines
    .map((line) => line.split(', '))
    .map(([id, , name, , , learner]) => ({ id, name, isLearner: learner === 'true' }));
}

/** Starts a member with the settings that `member add` printed. */
async function startNewMember(t, printed, { NEW_URL, PEER_URL }) {
  const settings = Object.fromEntries([...printed.matchAll(/^(ETCD_\w+)="(.*)"$/gm)].map((match) => match.slice(1)));
  const command = [
    etcd,
    `--data-dir=${scratch()}`,
    `--listen-client-urls=${NEW_URL}`,
    `--advertise-client-urls=${NEW_URL}`,
    `--listen-peer-urls=${PEER_URL}`,
  ];
  const askVersion = async () => (await fetch(`${NEW_URL}/version`, { signal: AbortSignal.timeout(5000) })).text();
  t.after((await serve(command, askVersion, { env: { PATH: process.env.PATH, ...settings } })).stop);
}

test('no command runs without its variables', async () => {
  for (const script of [check, remove, addLearner, status, promote]) {
    const printed = await paste(`etcdctl() { echo called; }\n${script}`, {});
    assert.match(printed, /LIVE: parameter/);
    assert.doesNotMatch(printed, /called/);
  }
});

test('no id is listed if the backup fails', async () => {
  const stub = 'etcdctl() { echo "$2"; [ "$2" != snapshot ]; }';
  assert.equal(await paste(`${stub}\n${check}`, { LIVE: 'unused' }), 'endpoint\nsnapshot\n');
});

test('a dead member is replaced', async (t) => {
  const { dead, live } = await startWithDeadFollower(t);
  const before = await listMembers(live[0]);
  const idOf = (member) => before.find(({ name }) => name === member.name).id;
  const [NEW_URL, PEER_URL] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const env = { LIVE: live.map(({ url }) => url).join(), DEAD_ID: idOf(dead), NEW_NAME: 'd', NEW_URL, PEER_URL };

  await t.test('etcd refuses to add first, even a learner', async () => {
    assert.match(await paste(addLearner.replace('--learner', ''), env), /unhealthy cluster/);
    assert.match(await paste(addLearner, env), /unhealthy cluster/);
  });

  await t.test('no id is listed if the health check fails', async () => {
    const printed = await paste(check, { ...env, LIVE: `${env.LIVE},${dead.url}` });
    assert.match(printed, /is unhealthy/);
    assert.doesNotMatch(printed, /, started, /);
  });

  await t.test('etcd refuses to remove one of the two survivors', async () => {
    assert.match(await paste(remove, { ...env, DEAD_ID: idOf(live[1]) }), /unhealthy cluster/);
    assert.deepEqual(await listMembers(live[0]), before);
  });

  await t.test('the removal follows a health check and a backup', async () => {
    const folder = scratch();
    const printed = await paste(check, { ...env, ETCDCTL_ENDPOINTS: live[0].url }, folder);
    assert.match(printed, /is healthy.*is healthy.*Snapshot saved/s);
    assert.match(printed, new RegExp(`${env.DEAD_ID}, started, .*${dead.url}`));
    assert.match(readdirSync(folder).join(), /^etcd-\d+\.db$/);
    assert.match(await paste(remove, env), /removed from cluster/);
  });

  await t.test('the learner is promoted only once it has caught up', async (t) => {
    const printed = await eventually(
      () => paste(addLearner, env),
      (reply) => reply.includes('added'),
    );
    const [, NEW_ID] = /Member +(\w+) added/.exec(printed);
    assert.match(await paste(promote, { ...env, NEW_ID }), /in sync with leader/);

    await startNewMember(t, printed, env);
    const appliedIndexes = async () => {
      const lines = (await paste(status, env)).split('\n').filter((line) => line.startsWith('|'));
      const [head, ...rows] = lines.map((line) => line.split('|').map((cell) => cell.trim()));
      return rows.map((row) => Number(row[head.indexOf('RAFT APPLIED INDEX')]));
    };
    await eventually(appliedIndexes, (all) => all.length === 3 && all.every((index) => index === all[0]));
    assert.match(await paste(promote, { ...env, NEW_ID }), /promoted/);
    const voters = async () =>
      (await listMembers(live[0])).filter(({ isLearner }) => !isLearner).map(({ name }) => name);
    await eventually(voters, (names) => names.sort().join() === `a,${live[1].name},d`);
  });
});
