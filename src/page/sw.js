// Keeps the whole course for reading without a network. `cutset prerender` writes one line before this file: `kept`, with
// the name of this version, what it weighs, and the address of each of its files with what it is known by.
//
// A version is kept whole or not at all. The browser lets this worker answer only when every file has come and is the
// one that was built; until then the worker before it goes on, with the files of its own version.

/** Where the site is mounted, whatever that is. Other sites of this origin have their own workers and caches. */
const base = new URL('./', location.href);
const cacheName = `cutset ${base.pathname} ${kept.version}`;

/** How long a page waits for the network before it is taken from what is kept. */
const PATIENCE_MS = 3000;
/** How many files are fetched at once: few, so that the page that is being read comes first. */
const LINES = 3;

/** Names of files and folders that carry a digest of their content. What they mean never changes, whatever version asks for them. */
const isLasting = path => /[-_.][0-9a-f]{16}[./]/.test(path);

/** Whether an address is a page or file of the course. Frames are none: they belong to other people's pages, and to editions of their own. */
const isOurs = url => url.startsWith(base.href) && !url.startsWith(`${base.href}embed/`);

// ---- keeping ----

/** Tells the pages that something on the way here changes the course's code, if that is why a file could not be had. */
const tell = async path => {
  if (!isLasting(path) || !(await fetch(new URL(path, base))).ok) return;
  for (const page of await clients.matchAll({ includeUncontrolled: true })) page.postMessage({ changed: path });
};

/** A file of this version, as it can be given to any page: without what only held on its way here. */
const fetched = async path => {
  const proof = kept.files[path];
  // Proxies and development servers add to pages, so a page says itself which it is. Some press pictures anew.
  // Git and web hosts also change the line endings and encodings of an author's files, whose names carry a digest anyway.
  const isPage = proof.length === 16;
  const isSealed = !isPage && !path.endsWith('.png') && !path.startsWith('files/v-');
  const answer = await fetch(new URL(path, base), {
    integrity: isSealed ? `sha256-${proof}` : '',
    cache: isLasting(path) ? 'default' : 'no-cache',
    priority: 'low',
  }).catch(async error => {
    if (isSealed) await tell(path);
    throw error;
  });
  // Some servers answer so even when they are asked for the page of what is not found.
  if (!answer.ok && path !== '404.html') throw new Error(`${answer.url}: ${answer.status}`);
  const body = isPage ? await answer.text() : answer.body;
  if (isPage && !body.includes(proof)) throw new Error(`${answer.url} is of another version`);
  const headers = new Headers(answer.headers);
  for (const name of ['content-encoding', 'content-length', 'vary']) headers.delete(name);
  // Without its type a module is not compiled while it comes, and not every server knows it.
  if (path.endsWith('.wasm')) headers.set('content-type', 'application/wasm');
  // A new answer: one that was redirected is refused to a page.
  return new Response(body, { headers });
};

/** Fetches what is not here yet. What came before something failed stays for the next time. */
const keep = async () => {
  if (registration.active && navigator.connection?.saveData) throw new Error('the reader saves data: the version before stays');
  const cache = await caches.open(cacheName);
  const here = new Set((await cache.keys()).map(({ url }) => url));
  const due = Object.keys(kept.files).filter(path => !here.has(new URL(path, base).href));
  const line = async () => {
    while (due.length > 0) {
      const path = due.shift();
      await cache.put(new URL(path, base), await fetched(path));
    }
  };
  await Promise.all(Array.from({ length: LINES }, line));
};

addEventListener('install', event => event.waitUntil(keep()));

addEventListener('activate', event => event.waitUntil((async () => {
  const ours = (await caches.keys()).filter(name => name.startsWith(`cutset ${base.pathname} `));
  await Promise.all(ours.filter(name => name !== cacheName).map(name => caches.delete(name)));
  await clients.claim();
})()));

// ---- answering ----

/** A file as it is kept, if it is. */
const held = async path => Object.hasOwn(kept.files, path)
  ? (await caches.open(cacheName)).match(new URL(path, base))
  : undefined;

/** What the network has; or what is kept, if the network has no answer, a broken one, or none in time. */
const fresh = async (request, copy) => {
  const asked = fetch(request);
  const late = new Promise(done => { setTimeout(done, PATIENCE_MS); });
  const answer = await Promise.race([asked, late]).catch(() => undefined);
  if (answer && answer.status < 500) return answer;
  return await copy() ?? asked;
};

/** A page as it is kept, by any of the addresses that servers know it by. */
const page = async ({ pathname, search }) => {
  const path = pathname.slice(base.pathname.length).replace(/(^|\/)index\.html$/, '$1');
  // Without its last slash, the page's relative addresses would miss.
  if (Object.hasOwn(kept.files, `${path}/`)) return Response.redirect(new URL(`${path}/${search}`, base));
  return held(path);
};

/** The page for what is not found. Its addresses begin at the root, with the path that the site was built for. */
const missing = async () => {
  const text = await (await held('404.html'))?.text();
  const [, builtFor] = /name="base" content="([^"]*)"/.exec(text) ?? [];
  const html = builtFor ? text.replaceAll(`="${builtFor}`, `="${base.pathname}`) : 'Not found';
  return new Response(html, { status: 404, headers: { 'content-type': 'text/html; charset=utf-8' } });
};

addEventListener('fetch', event => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || !isOurs(url.href)) return;
  const path = url.pathname.slice(base.pathname.length);
  if (request.mode === 'navigate') {
    event.respondWith(fresh(request, () => page(url)).catch(missing));
  } else if (Object.hasOwn(kept.files, path)) {
    event.respondWith(isLasting(path)
      ? held(path).then(copy => copy ?? fetch(request))
      : fresh(request, () => held(path)));
  }
});

// ---- changing versions ----

/**
 * A page asks the version that waits whether it has another text for that page. This version takes over at once if not,
 * or if the reader wants it; but never while another window shows the course, which may need files of its own version.
 */
addEventListener('message', event => event.waitUntil((async () => {
  const { edition, wanted } = event.data;
  const copy = await page(new URL(event.source.url)) ?? await held('404.html');
  const same = (await copy?.text() ?? '').includes(edition);
  const windows = await clients.matchAll({ type: 'window', includeUncontrolled: true });
  const alone = windows.filter(({ url }) => isOurs(url)).length < 2;
  event.ports[0].postMessage({ same, alone });
  if (alone && (same || wanted)) await skipWaiting();
})()));
