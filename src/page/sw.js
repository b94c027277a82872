// Caches the whole course for reading offline. The site generator writes the constant `kept` above this code.
//
// A version is cached completely or not used. Until the browser has every file, the previous worker keeps answering.

/**
 * @typedef {object} Manifest
 * @property {string} version
 * @property {Record<string, string>} files Each file's fingerprint, by its path: a page's own digest, or else a SHA-256.
 */

/** @type {Manifest} */
// @ts-expect-error The site generator defines it.
const { version, files } = kept;
const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

/** The course's root. Other courses on this origin have their own workers and caches. */
const base = new URL('./', location.href);
const cachePrefix = `cutset ${base.pathname} `;
const cacheName = cachePrefix + version;

/** How long a request waits for the network before it gets the cached copy. */
const NETWORK_TIMEOUT_MS = 3000;
/** Only a few, so that the open page loads first. */
const PARALLEL_DOWNLOADS = 3;
const PAGE_DIGEST_LENGTH = 16;
/** The header of a cached copy that holds its {@link identityOf}. */
const IDENTITY = 'cutset-identity';

/** @param {string} path */
const urlOf = (path) => new URL(path, base).href;

/** @param {string} path */
const hasHashedName = (path) => /[-_.][0-9a-f]{16}[./]/.test(path);

/**
 * Frames aren't part of the course: they belong to other people's pages, and have their own editions.
 * @param {string} url
 */
const isInCourse = (url) => url.startsWith(base.href) && !url.startsWith(`${base.href}embed/`);

/**
 * Proxies and development servers add to pages, so a page is recognised by the digest in its head.
 * @param {string} path
 */
const isPage = (path) => files[path].length === PAGE_DIGEST_LENGTH;

/**
 * Proxies recompress pictures, and Git and web hosts change the line endings and encodings of an author's files.
 * @param {string} path
 */
const mayBeRewritten = (path) => path.endsWith('.png') || path.startsWith('files/v-');

/**
 * Identifies a file across versions, even if its folder has a new hash. The name decides the content type.
 * @param {string} path
 */
const identityOf = (path) => `${files[path]} ${encodeURIComponent(path.slice(path.lastIndexOf('/') + 1))}`;

async function otherCacheNames() {
  return (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cacheName);
}

// ---- installing ----

/**
 * @param {string} path
 * @param {Blob} content
 */
async function matchesFingerprint(path, content) {
  if (isPage(path)) return (await content.text()).includes(files[path]);
  const hash = await crypto.subtle.digest('SHA-256', await content.arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(hash))) === files[path];
}

/**
 * Makes the response to cache. It is a new one, because browsers refuse a redirected response for a page.
 * @param {string} path
 * @param {Blob} content
 * @param {Headers} received
 */
function toCopy(path, content, received) {
  const headers = new Headers(received);
  for (const name of ['content-encoding', 'content-length', 'vary']) headers.delete(name);
  // Streaming compilation needs this type, and not every server knows it.
  if (path.endsWith('.wasm')) headers.set('content-type', 'application/wasm');
  headers.set(IDENTITY, identityOf(path));
  return new Response(content, { headers });
}

/**
 * Returns where other versions have cached each file, by its identity and by its URL.
 * @returns {Promise<Map<string, {cache: Cache, request: Request}[]>>}
 */
async function indexOtherVersions() {
  const index = new Map();
  for (const name of await otherCacheNames()) {
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      const identity = (await cache.match(request))?.headers.get(IDENTITY);
      for (const key of identity ? [identity, request.url] : [request.url]) {
        index.set(key, [...(index.get(key) ?? []), { cache, request }]);
      }
    }
  }
  return index;
}

/**
 * Returns a cached response as this version's copy, unless the file has changed or the response is damaged.
 * @param {string} path
 * @param {Response | undefined} cached
 */
async function reuse(path, cached) {
  const content = await cached?.blob().catch(() => undefined);
  if (!cached || !content) return undefined;
  const isSameDownload = mayBeRewritten(path) && cached.headers.get(IDENTITY) === identityOf(path);
  const isUnchanged = isSameDownload || (await matchesFingerprint(path, content));
  return isUnchanged ? toCopy(path, content, cached.headers) : undefined;
}

/**
 * Tells the open pages if a download failed because something between the host and the browser changes the file.
 * @param {string} path
 */
async function reportIfRewritten(path) {
  if (!hasHashedName(path) || !(await fetch(urlOf(path))).ok) return;
  for (const page of await worker.clients.matchAll({ includeUncontrolled: true })) page.postMessage({ changed: path });
}

/** @param {string} path */
async function download(path) {
  const isExact = !isPage(path) && !mayBeRewritten(path);
  const response = await fetch(urlOf(path), {
    integrity: isExact ? `sha256-${files[path]}` : '',
    cache: hasHashedName(path) ? 'default' : 'no-cache',
    priority: 'low',
  }).catch(async (error) => {
    if (isExact) await reportIfRewritten(path);
    throw error;
  });
  // Some servers send the error page with its status even when it is requested by name.
  if (!response.ok && path !== '404.html') throw new Error(`${response.url}: ${response.status}`);
  const content = await response.blob();
  if (isPage(path) && !(await matchesFingerprint(path, content))) {
    throw new Error(`${response.url} belongs to another version`);
  }
  return toCopy(path, content, response.headers);
}

/** Caches the files that are still missing, so that a retry resumes. */
async function install() {
  const { connection } = /** @type {{connection?: {saveData: boolean}}} */ (navigator);
  if (worker.registration.active && connection?.saveData) throw new Error('no updates in data-saver mode');
  const cache = await caches.open(cacheName);
  const cachedUrls = new Set((await cache.keys()).map(({ url }) => url));
  const missing = Object.keys(files).filter((path) => !cachedUrls.has(urlOf(path)));
  const otherVersions = await indexOtherVersions();

  /** @param {string} path */
  const obtain = async (path) => {
    for (const other of [identityOf(path), urlOf(path)].flatMap((key) => otherVersions.get(key) ?? [])) {
      const copy = await reuse(path, await other.cache.match(other.request));
      if (copy) return copy;
    }
    return download(path);
  };
  const drain = async () => {
    for (let path = missing.shift(); path !== undefined; path = missing.shift()) {
      await cache.put(urlOf(path), await obtain(path));
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, drain));
  if (!(await caches.has(cacheName))) throw new Error('another version took over, and removed this cache');
}

async function activate() {
  await Promise.all((await otherCacheNames()).map((name) => caches.delete(name)));
  await worker.clients.claim();
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));

// ---- answering ----

/** @param {string} path */
async function cachedFile(path) {
  return Object.hasOwn(files, path) ? (await caches.open(cacheName)).match(urlOf(path)) : undefined;
}

/**
 * Finds a page by any of the URLs that servers accept for it.
 * @param {URL} url
 */
async function cachedPage({ pathname, search }) {
  const path = pathname.slice(base.pathname.length).replace(/(^|\/)index\.html$/, '$1');
  // Without the final slash, the page's relative URLs would break.
  return Object.hasOwn(files, `${path}/`) ? Response.redirect(urlOf(`${path}/${search}`)) : cachedFile(path);
}

/** The error page's URLs start with the path that the site was built for, which may not be where it is served. */
async function notFoundPage() {
  const text = (await (await cachedFile('404.html'))?.text()) ?? '';
  const builtFor = /name="base" content="([^"]*)"/.exec(text)?.[1];
  const html = builtFor ? text.replaceAll(`="${builtFor}`, `="${base.pathname}`) : 'Not found';
  return new Response(html, { status: 404, headers: { 'content-type': 'text/html; charset=utf-8' } });
}

/**
 * Falls back on the cache if the network fails, is too slow, or answers with a server error.
 * @param {Request} request
 * @param {() => Promise<Response | undefined>} findCached
 */
async function networkFirst(request, findCached) {
  const fetching = fetch(request);
  /** @type {Promise<undefined>} */
  const timeout = new Promise((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS));
  const response = await Promise.race([fetching, timeout]).catch(() => undefined);
  if (response && response.status < 500) return response;
  return (await findCached()) ?? fetching;
}

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || !isInCourse(url.href)) return;
  const path = url.pathname.slice(base.pathname.length);
  if (request.mode === 'navigate') {
    event.respondWith(networkFirst(request, () => cachedPage(url)).catch(notFoundPage));
  } else if (Object.hasOwn(files, path)) {
    event.respondWith(
      hasHashedName(path)
        ? cachedFile(path).then((copy) => copy ?? fetch(request))
        : networkFirst(request, () => cachedFile(path)),
    );
  }
});

// ---- taking over ----

/**
 * Tells a page whether this version has the same text for it, and takes over if so, or if the reader asks.
 * It never does while another window shows the course, because that one may need the files of its own version.
 * @param {ExtendableMessageEvent} event
 */
async function answerPage({ data: { edition, wanted }, source, ports }) {
  const { url } = /** @type {Client} */ (source);
  const copy = (await cachedPage(new URL(url))) ?? (await cachedFile('404.html'));
  const same = ((await copy?.text()) ?? '').includes(edition);
  const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const alone = windows.filter(({ url }) => isInCourse(url)).length < 2;
  ports[0].postMessage({ same, alone });
  if (alone && (same || wanted)) await worker.skipWaiting();
}

worker.addEventListener('message', (event) => event.waitUntil(answerPage(event)));
