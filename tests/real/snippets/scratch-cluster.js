// Starts the etcd cluster that the lesson on elections prints, and that later lessons use.

import { scratch } from '../processes.js';
import { assertFree, serve } from '../servers.js';
import { askHealth, etcd } from './etcd-cluster.js';
import { snippets } from './lessons.js';

const numbers = [1, 2, 3];

/** Resolves with the three members, and stops them when the test ends. */
export async function startScratchCluster(t) {
  await Promise.all(numbers.flatMap((number) => [27410 + number, 27420 + number]).map(assertFree));
  const [printed] = snippets('electing-a-leader', 'sh');
  // etcd replaces the shell, so that stopping the process stops the member.
  const script = `etcd() { exec "$SERVER" "$@"; }\n${printed}`;
  const cwd = scratch();
  return Promise.all(
    numbers.map(async (number) => {
      const url = `http://127.0.0.1:${27410 + number}`;
      const env = { PATH: process.env.PATH, SERVER: etcd, N: String(number) };
      const { stop } = await serve(['sh', '-c', script], () => askHealth(url), { cwd, env });
      t.after(stop);
      return { url, stop };
    }),
  );
}
