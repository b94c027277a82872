// A scratch cluster of etcd, on free ports.

import assert from 'node:assert/strict';
import { scratch } from '../processes.js';
import { freePorts, serve } from '../servers.js';
import { shell } from './lessons.js';

export const etcd = process.env.ETCD ?? 'etcd';
/** Longer than etcdctl's own timeout, so that a command that gets no response fails by itself. */
const scriptLimitSeconds = 30;

/** Fails until the member is healthy. */
export async function askHealth(url) {
  const { health } = await (await fetch(`${url}/health`, { signal: AbortSignal.timeout(5000) })).json();
  assert.equal(health, 'true');
  return health;
}

/** Starts three members on loopback, and stops them when the test ends. */
export async function startCluster(t) {
  const urls = (await freePorts(6)).map((port) => `http://127.0.0.1:${port}`);
  const plans = ['a', 'b', 'c'].map((name, nth) => ({ name, url: urls[nth], peers: urls[nth + 3] }));
  return Promise.all(
    plans.map(async ({ name, url, peers }) => {
      const command = [
        etcd,
        `--name=${name}`,
        `--data-dir=${scratch()}`,
        `--listen-client-urls=${url}`,
        `--advertise-client-urls=${url}`,
        `--listen-peer-urls=${peers}`,
        `--initial-advertise-peer-urls=${peers}`,
        `--initial-cluster=${plans.map((plan) => `${plan.name}=${plan.peers}`).join()}`,
      ];
      const { stop } = await serve(command, () => askHealth(url));
      t.after(stop);
      const run = (script) =>
        shell(script, { ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: url, ETCD: url }, scriptLimitSeconds);
      return { name, url, stop, run };
    }),
  );
}
