// @ts-check
// The line to `cutset serve`: requests that wait for a change, over a network that comes and goes.
import { base } from './state.js';

/** The server answers after 15 s at the latest. */
const PATIENCE_MS = 20_000;
const QUIET_MS = 5_000;

/** How long to wait after so many failures: 1, 2, 4, then 8 s, and never in step with the others. @param {number} failures */
export const backoff = failures => 1_000 * 2 ** Math.min(failures, 3) * (0.5 + Math.random());

/**
 * One request. Its status is 0 if no answer came, or one that is not the room's, such as a hotspot's login page.
 * @param {string} method
 * @param {{ query?: string, body?: unknown, key?: string, stop?: AbortController, keepalive?: boolean }} [parts]
 * @returns {Promise<{ status: number, body: any }>}
 */
export const request = async (method, { query, body, key, stop = new AbortController(), keepalive } = {}) => {
  const timer = setTimeout(() => stop.abort(), method === 'GET' ? PATIENCE_MS : QUIET_MS);
  try {
    const answer = await fetch(new URL(query ? `room?${query}` : 'room', base), {
      method, keepalive, signal: stop.signal, cache: 'no-store', body: JSON.stringify(body),
      headers: { 'x-requested-with': 'cutset', ...key && { authorization: `Bearer ${key}` }, ...body !== undefined && { 'content-type': 'application/json' } },
    });
    const text = await answer.text();
    return { status: answer.status, body: answer.status === 200 ? JSON.parse(text) : {} };
  } catch {
    return { status: 0, body: {} };
  } finally {
    clearTimeout(timer);
  }
};

/**
 * @template T
 * @typedef {object} Watcher
 * @property {() => { query?: string, key?: string } | undefined} asks With what to ask; nothing, to rest until woken.
 * @property {(room: T) => void} heard
 * @property {(why: 'quiet' | 'closed' | 'stopped' | 'refused', reply?: Partial<T>) => void} lost
 */

/**
 * Keeps asking for the room. Returns what has it ask again at once.
 * @template {{ room: string, at: number }} T
 * @param {Watcher<T>} watcher
 */
export const watch = ({ asks, heard, lost }) => {
  /** No room gets so far, so whoever says to have seen it is answered at once. */
  const LOST = 999_999_999;
  /** A page that was in a room says so, and is kept waiting by a server whose room is not open yet. */
  let room = '';
  let at = LOST;
  let failures = 0;
  let quiet = 0;
  let retry = 0;
  let current = new AbortController();

  const ask = async () => {
    clearTimeout(retry);
    current.abort();
    const stop = current = new AbortController();
    const asked = asks();
    if (!asked) { clearTimeout(quiet); quiet = 0; return; }
    const query = [room && `seen=${room}.${at}`, asked.query].filter(Boolean).join('&');
    const began = Date.now();
    const { status, body } = await request('GET', { query, key: asked.key, stop });
    if (stop !== current) return;
    at = body?.at ?? LOST;
    if (status === 200 && !body?.waits) room = body?.room ?? 'none';
    if (status === 200 && body?.waits) return ask();
    if (status !== 200 && status !== 401) {
      quiet ||= setTimeout(() => lost('quiet'), QUIET_MS - (Date.now() - began >= PATIENCE_MS ? QUIET_MS : 0));
      retry = setTimeout(ask, backoff(failures++));
      return;
    }
    clearTimeout(quiet);
    quiet = failures = 0;
    retry = setTimeout(ask, body?.room ? 0 : backoff(0));   // what is told may fail, and must not end the asking
    if (body?.room) heard(body); else lost(status === 401 ? 'refused' : body?.stopped ? 'stopped' : 'closed', body);
  };
  const wake = () => {
    at = LOST;
    ask();
  };
  // A request that was under way when the network changed or the phone slept is never answered.
  for (const event of ['online', 'offline']) addEventListener(event, wake);
  document.addEventListener('visibilitychange', wake);
  addEventListener('pageshow', ({ persisted }) => { if (persisted) wake(); });
  return wake;
};
