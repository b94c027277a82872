// The settings for other web servers do what `cutset serve` does, and say the same about security.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { until } from '../browser/lib/browser.js';
import { files, freePort, serveBinary, start, unpack } from './packaged.js';

const ours = (file) => readFileSync(new URL(`../../public/hosting/${file}`, import.meta.url), 'utf8');

/** The text with `from` replaced by `to`: it must be there. */
function change(text, from, to) {
  assert.ok(text.includes(from), `the settings say nothing of \`${from}\``);
  return text.replace(from, to);
}

const security = ['content-security-policy', 'x-content-type-options', 'referrer-policy', 'permissions-policy'];

describe('nginx', () => {
  let folder, nginx, binary, names;
  before(async () => {
    folder = unpack();
    const port = await freePort();
    const listening = change(ours('nginx.conf'), 'listen 80;', `listen 127.0.0.1:${port};`);
    const site = change(listening, 'root /var/www/cutset;', `root ${folder.path}/cutset;`);
    writeFileSync(join(folder.path, 'site.conf'), site);
    const program = process.env.NGINX ?? '/usr/sbin/nginx';
    const systemConfig = /--conf-path=(\S+)/.exec(spawnSync(program, ['-V'], { encoding: 'utf8' }).stderr)?.[1] ?? '/usr/local/nginx/conf/nginx.conf';
    // What a system's own nginx.conf does around the settings of a site, without the system's folders.
    const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${folder.path}/${kind};`);
    writeFileSync(join(folder.path, 'nginx.conf'), `
      daemon off; master_process off; pid ${folder.path}/pid; error_log stderr notice; events {}
      http { include ${dirname(systemConfig)}/mime.types; default_type application/octet-stream; access_log off; ${temporary.join(' ')} include ${folder.path}/site.conf; }`);
    const args = ['-p', folder.path, '-c', join(folder.path, 'nginx.conf'), '-e', 'stderr'];
    [nginx, binary] = await Promise.all([
      start(program, args, (said) => /start worker|using the "/.test(said) && `http://127.0.0.1:${port}/`),
      serveBinary(['--no-room']),   // with a room, the file of that name is not what answers
    ]);
    names = files(join(folder.path, 'cutset')).filter((file) => !/\.(br|gz)$/.test(file));
  });
  after(async () => {
    await Promise.all([nginx?.stop(), binary?.stop()]);
    folder?.remove();
  });

  const ask = (host, path, headers = {}) => fetch(new URL(path, host.address), { headers, redirect: 'manual' });

  test('every file is kept as long, and guarded as well, as by cutset serve', async () => {
    for (const file of names) {
      const [theirs, own] = await Promise.all([nginx, binary].map((host) => ask(host, file)));
      assert.equal(theirs.status, 200, file);
      for (const name of ['cache-control', ...security]) assert.equal(theirs.headers.get(name), own.headers.get(name), `${name} of ${file}`);
      await Promise.all([theirs.arrayBuffer(), own.arrayBuffer()]);
    }
  });

  test('types that the labs need are right, and the compressed copies are sent', async () => {
    const types = { '.wasm': 'application/wasm', '.js': 'application/javascript; charset=utf-8', '.webmanifest': 'application/manifest+json', 'index.html': 'text/html; charset=utf-8' };
    for (const [end, type] of Object.entries(types)) {
      const file = names.find((name) => name.endsWith(end));
      const answer = await ask(nginx, file, { 'accept-encoding': 'gzip' });
      assert.deepEqual([answer.headers.get('content-type'), answer.headers.get('content-encoding')], [type, 'gzip'], file);
      await answer.arrayBuffer();
    }
  });

  test('what has not changed is not sent again, and what is not there is told with the site’s page', async () => {
    const page = await ask(nginx, '');
    const etag = page.headers.get('etag');
    await page.arrayBuffer();
    assert.equal((await ask(nginx, '', { 'if-none-match': etag })).status, 304);
    const gone = await ask(nginx, 'gone-0123456789abcdef.js');
    assert.deepEqual([gone.status, gone.headers.get('cache-control')], [404, 'no-cache']);
    assert.equal(await gone.text(), readFileSync(join(folder.path, 'cutset/404.html'), 'utf8'));
  });

  test('all settings have the same names kept for ever', () => {
    const lasting = /"~(\S+)"/.exec(ours('nginx.conf'))[1];
    assert.ok(ours('Caddyfile').includes(`path_regexp ${lasting}\n`));
    const uploaded = /--include '(\S+)'/.exec(ours('s3-cloudfront.yml'))[1].replaceAll('*', '.*').replaceAll('?', '.');
    for (const file of names) assert.equal(new RegExp(`^${uploaded}$`).test(file), new RegExp(lasting).test(file), file);
  });

  test('CloudFront finds a page by its folder, and leads to the folder from its name', () => {
    const code = /FunctionCode: \|\n((?: {8}.*\n)+)/.exec(ours('s3-cloudfront.yml'))[1];
    const handler = new Function(`${code}; return handler;`)();
    const asked = (uri) => handler({ request: { uri } });
    for (const [uri, file] of [['/', '/index.html'], ['/a/b/', '/a/b/index.html'], ['/a/x.css', '/a/x.css']]) assert.deepEqual(asked(uri), { uri: file });
    for (const uri of ['/a/b', '//other.example/x', '///other.example/x', '/a/javascript:x']) {
      const { statusCode, headers } = asked(uri);
      assert.deepEqual([statusCode, new URL(headers.location.value, `https://own.example${uri}`).href], [308, `https://own.example${uri}/`]);
    }
  });

  test('all settings that can name a security policy name the same', async () => {
    const frame = names.find((name) => name.startsWith('embed/')).replace(/index\.html$/, '');
    for (const [path, framedBy] of [['', "'self'"], [frame, undefined]]) {
      const [policy, theirs] = await Promise.all([binary, nginx].map(async (host) => (await ask(host, path)).headers.get('content-security-policy')));
      assert.equal(policy.split('; frame-ancestors ')[1], framedBy);
      assert.equal(theirs, policy);
      for (const file of ['nginx.conf', 'Caddyfile', 's3-cloudfront.yml']) assert.ok(ours(file).includes(`"${policy}"`), file);
    }
    assert.match(ours('Caddyfile'), /@frame path \/embed\/\*\n[^]*header @frame .*form-action 'none'"/);
    assert.match(ours('s3-cloudfront.yml'), /FrameHeaders:\n(?: {4}.*\n)+? +Content.*form-action 'none'"[^]*PathPattern: \/embed\/\*\n(?: {12}.*\n)+? +ResponseHeadersPolicyId: !Ref FrameHeaders/);
  });
});

test('the command for Windows sends scripts as scripts, whatever the system calls them', async (t) => {
  const [folder, port] = [unpack(), await freePort()];
  const command = change(/^ {4}py -c "(.*)"$/m.exec(ours('README.txt'))[1], "('', 8000)", `('127.0.0.1', ${port})`);
  const system = `import mimetypes, os; mimetypes.add_type('text/plain', '.js'); os.chdir('${folder.path}'); print('starting')`;
  const python = await start('python3', ['-u', '-c', `${system}; ${command}`], (said) => /starting/.test(said) && `http://127.0.0.1:${port}/`);
  t.after(async () => { await python.stop(); folder.remove(); });
  const type = () => fetch(`${python.address}cutset/sw.js`, { method: 'HEAD' }).then(({ headers }) => headers.get('content-type'), () => null);
  assert.equal(await until('Python to listen', type, Boolean), 'text/javascript');
});
