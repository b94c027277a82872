// The site under test: the optimised build or a draft, served by the project's own `cutset serve`.
//
//   CUTSET_DIST  the built site; `dist/` of the project unless set
//   CUTSET   the `cutset` command; the newest of target/{release,debug,native/debug}/cutset unless set

import { spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** A path in the project, from its root. */
export const fromRoot = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** The folder that holds the built site. */
export const dist = process.env.CUTSET_DIST ?? fromRoot('dist');

/** The options of a test that needs the optimised site: a draft isn't split, compressed, or kept for reading offline. */
export const releaseOnly = { skip: existsSync(`${dist}/code/app.js`) && 'needs the optimised site: add --release' };

/** Pages by name, as paths below the base. */
export const pages = { home: '', lesson: 'agreement/electing-a-leader/' };

/** The lesson's labs, in the order of the page. */
export const labs = ['two-leaders', 'first-election', 'all-alike', 'hold-two-leaders'];

/** The lessons that are written, as paths below the base. */
export const lessons = () => readdirSync(dist, { withFileTypes: true })
  .filter((part) => part.isDirectory())
  .flatMap((part) => readdirSync(`${dist}/${part.name}`, { withFileTypes: true })
    .filter((lesson) => lesson.isDirectory())
    .map((lesson) => `${part.name}/${lesson.name}/`))
  .filter((path) => { try { return readFileSync(`${dist}/${path}index.html`, 'utf8').includes('data-lesson'); } catch { return false; } });

/** The protocols that labs run, sorted. Only repairs use `scripts` and `ownraft`. */
export const labProtocols = () => readdirSync(fromRoot('src/protocols'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !['scripts', 'ownraft'].includes(entry.name))
  .map((entry) => entry.name)
  .sort();

/** The `cutset` command to serve with. */
export function binary() {
  if (process.env.CUTSET) return process.env.CUTSET;
  const target = process.env.CARGO_TARGET_DIR ?? fromRoot('target');
  const built = [`${target}/release/cutset`, `${target}/debug/cutset`, `${target}/native/debug/cutset`].filter(existsSync);
  if (built.length === 0) throw new Error('no `cutset` binary: run `cargo build -p cutset`, or set CUTSET');
  return built.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)[0];
}

/**
 * Serves the site below `base` on a free port, or another one that lies in a folder.
 * Resolves once the server has said where it listens, to its address and a way to stop it.
 */
export async function serve(base = '/', folder = dist) {
  if (!existsSync(`${folder}/index.html`)) throw new Error(`no built site in ${folder}: run \`cargo xtask build\`, or set CUTSET_DIST`);
  const child = spawn(binary(), ['serve', folder, '--port', '0', '--base', base], { stdio: ['ignore', 'pipe', 'pipe'] });
  let said = '';
  const url = await new Promise((resolve, reject) => {
    const listen = (chunk) => {
      said += chunk;
      const address = /http:\/\/\S+?:\d+\/\S*/.exec(said);
      if (address) resolve(new URL(address[0]));
    };
    child.stdout.on('data', listen);
    child.stderr.on('data', listen);
    child.on('error', reject);
    child.on('exit', (code) => reject(new Error(`cutset serve ended with ${code}: ${said}`)));
  });
  url.pathname = base;
  return {
    /** The address of a page, such as `pages.lesson`. */
    at: (path = '') => new URL(path, url).href,
    origin: url.origin,
    close: () => new Promise((done) => {
      child.removeAllListeners('exit');
      child.once('exit', done);
      child.kill('SIGTERM');
    }),
  };
}
