// @ts-check
// What those who lead share: the presenter's windows, the presenter's phone and the projector's window.
//
// There are two records, the desk and the screen, and of each the newest holds. Windows of one browser pass them on
// directly, so they need no server. With the room's key they also go through the server, and what is public with them.
// A window that sees that the server is behind sends them again, and so the room comes back after a restart.
// The votes travel the same ways, but their copies are merged.
import { after, base, kept } from './state.js';
import { NO_VOTES, merge, nextMissing } from './votes.js';
import { request, watch } from './wire.js';

/** @typedef {import('./state.js').Desk} Desk */
/** @typedef {import('./state.js').Screen} Screen */
/** @typedef {import('./state.js').Room & import('./state.js').Counts} View */
/** @typedef {import('./votes.js').Votes} Votes */
/** @typedef {{ address: string, name: string, code: string[], lead: string[] }} Way */
/** @typedef {'none' | 'open' | 'quiet' | 'closed' | 'stopped' | 'refused'} Standing */

/** How long a window leaves it to the one that wrote a record to tell the server. */
const COURTESY_MS = 700;
/** Between two of its pages, the projector's window is away for a moment. */
const AWAY_MS = 2_500;

const stored = kept('sessionStorage', 'lead', {
  key: '',
  desk: /** @type {Desk} */ ({ n: 0 }),
  screen: /** @type {Screen} */ ({ n: 0 }),
});
const storedVotes = kept('sessionStorage', 'votes', NO_VOTES);
export const channel = new BroadcastChannel(`cutset ${base.pathname}`);

export const lead = {
  ...stored.get(),
  votes: storedVotes.get(),
  standing: /** @type {Standing} */ ('none'),
  view: /** @type {View | undefined} */ (undefined),
  /** The addresses under which the room reaches the server; not known at first. */
  ways: /** @type {Way[] | undefined} */ (undefined),
};

/** @type {(() => void)[]} */
const listeners = [];
/** @param {() => void} listener */
export const onChange = (listener) => {
  listeners.push(listener);
};
let leftAt = 0;
const changed = () => {
  leftAt = lead.screen.closed ? leftAt || Date.now() : 0;
  stored.set({ key: lead.key, desk: lead.desk, screen: lead.screen });
  for (const listener of listeners) listener();
};

/** Whether there is a room to lead, reachable or not. */
export const hasRoom = () => lead.standing === 'open' || lead.standing === 'quiet';
/** Whether the projector has a window. */
export const hasScreen = () => Boolean(lead.screen.id) && (!lead.screen.closed || Date.now() - leftAt < AWAY_MS);
/** The address that the room is given. */
export const way = () => lead.ways?.find(({ address }) => address === lead.desk.way) ?? lead.ways?.[0];

/** The joint run, for as long as the desk wants it. It stands still while the projector has no window. */
const jointRun = () => {
  const { joint, closed } = lead.screen;
  return joint && joint.id === lead.desk.handover?.id ? { ...joint, plays: joint.plays && !closed } : null;
};
const publicOf = {
  desk: () => ({
    desk: lead.desk,
    ask: lead.desk.ask ?? null,
    wording: lead.desk.wording ?? null,
    said: lead.desk.said ?? null,
    run: lead.desk.run ?? null,
    ...(!lead.desk.handover && { joint: null }),
  }),
  screen: () => ({
    screen: lead.screen,
    place: lead.screen.place ?? null,
    joint: jointRun(),
    turns: lead.screen.turns ?? null,
  }),
};
const RECORDS = /** @type {const} */ (['desk', 'screen']);
const sending = { desk: false, screen: false, votes: false };
/** The votes that the server is known to have. */
let serverVotes = NO_VOTES;

/** One request at a time for each record, so that they arrive in order. @param {'desk' | 'screen'} name */
const publish = async (name) => {
  if (!hasRoom() || sending[name]) return;
  sending[name] = true;
  for (let sent = 0; sent < lead[name].n;) {
    sent = lead[name].n;
    const { status } = await request('PUT', { key: lead.key, body: publicOf[name]() });
    // The server takes no run that is too long, or that it can't read.
    if (name === 'desk' && (status === 413 || status === 422) && lead.desk.run) decide({ run: undefined });
    else if (name === 'screen' && (status === 413 || status === 422) && lead.desk.handover)
      decide({ handover: undefined });
    else if (status === 0) setTimeout(catchUp, COURTESY_MS);
  }
  sending[name] = false;
};
const publishVotes = async () => {
  if (sending.votes) return;
  sending.votes = true;
  while (lead.standing === 'open') {
    const [votes, room] = [nextMissing(lead.votes, serverVotes), lead.view?.room];
    if (!votes) break;
    const { status } = await request('PUT', { key: lead.key, body: { votes } });
    if (status === 0) {
      setTimeout(catchUp, COURTESY_MS);
      break;
    }
    if (room === lead.view?.room) serverVotes = merge(serverVotes, votes);
  }
  sending.votes = false;
};
const catchUp = () => {
  publishVotes();
  for (const name of RECORDS) if (lead.standing === 'open' && (lead.view?.[name]?.n ?? 0) < lead[name].n) publish(name);
};

/** @param {Votes} votes */
const keepVotes = (votes) => storedVotes.set((lead.votes = votes));

/** Adds votes from the server, and passes them on to this browser's other windows. @param {Votes} [votes] */
const hearVotes = (votes) => {
  if (!votes) return;
  serverVotes = merge(votes, serverVotes);
  if (votes.polls.length === 0 && votes.since <= lead.votes.since) return;
  keepVotes(merge(votes, lead.votes));
  channel.postMessage({ votes });
};

/** @param {{ desk?: Desk, screen?: Screen }} others */
const adopt = ({ desk, screen }) => {
  if (desk && desk.n > lead.desk.n) lead.desk = desk;
  if (screen && screen.n > lead.screen.n) lead.screen = screen;
};

/** @param {'desk' | 'screen'} name */
const spread = (name) => {
  channel.postMessage({ [name]: lead[name] });
  publish(name);
  changed();
};

/** Changes the desk. @param {Partial<Desk>} change */
export const decide = (change) => {
  lead.desk = { ...lead.desk, ...change, n: after(lead.desk.n) };
  spread('desk');
};

/** Has the projector's window do something, if there is one. @param {import('./state.js').Order} order @param {Partial<Desk>} [change] */
export const cue = (order, change) =>
  decide({ ...change, cue: { ...order, id: after(lead.desk.n), to: lead.screen.id ?? '' } });

/** Says what the projector shows. @param {Omit<Screen, 'n'>} screen @param {boolean} [leaves] This page is going away. */
export const report = (screen, leaves) => {
  lead.screen = { ...screen, n: after(lead.screen.n) };
  // Firefox ignores `keepalive` before version 133. The presenter's window then notices that its pings go unanswered.
  if (leaves && hasRoom()) request('PUT', { key: lead.key, body: publicOf.screen(), keepalive: true });
  spread('screen');
};

/** A desk without a question. */
export const UNASKED = { ask: undefined, wording: undefined, because: undefined, before: undefined, said: undefined };

/** Ends the question, and removes all votes so far from every copy. */
export const clearVotes = () => {
  decide(UNASKED);
  keepVotes({ since: Math.max(lead.desk.n, (lead.votes.polls.at(-1)?.round ?? 0) + 1, lead.votes.since), polls: [] });
  channel.postMessage({ votes: lead.votes });
  publishVotes();
  changed();
};

/** A request with the key. @param {string} method @param {{ query?: string, body?: unknown }} [parts] */
export const asLeader = (method, parts) => request(method, { ...parts, key: lead.key });

export const findWays = async () => {
  lead.ways = (await asLeader('GET', { query: 'ways' })).body.ways ?? lead.ways;
  changed();
};

/**
 * A browser has six connections to a server, and hidden tabs would hold them all. But the projector may be hidden and
 * still be seen, and votes arrive while the presenter is in another window.
 */
const isListening = () => !document.hidden || window.name === 'cutset-room' || Boolean(lead.desk.ask);

const wake = watch({
  asks: () => (lead.key && lead.standing !== 'refused' && isListening() ? { key: lead.key } : undefined),
  /** @param {View} view */
  heard(view) {
    const isNew = view.room !== lead.view?.room;
    Object.assign(lead, { view, standing: 'open' });
    if (isNew) serverVotes = NO_VOTES;
    hearVotes(view.votes);
    adopt(view);
    if (isNew) {
      findWays();
      catchUp();
    } else setTimeout(catchUp, COURTESY_MS);
    changed();
  },
  lost(why, reply) {
    hearVotes(reply?.votes);
    // Pages go on asking a server that has stopped, and so learn of the next one.
    if (why !== 'quiet' || !['closed', 'stopped'].includes(lead.standing)) lead.standing = why;
    changed();
  },
});

/** @param {string} key */
const useKey = (key) => {
  Object.assign(lead, { key, standing: 'none' });
  changed();
  wake();
};

/** Opens the room, or joins its leaders if it is open. Says whether the server has answered. @param {string} key */
export const open = async (key = lead.key) => {
  const { status } = await request('PUT', { key, body: { open: true } });
  // An address from an earlier start must not cost this browser the key that it has.
  if ((status === 401 && hasRoom()) || (status === 0 && key === lead.key)) return status !== 0;
  useKey(key);
  if (status !== 401) channel.postMessage({ key, isNew: true });
  return status !== 0;
};

/** Closes the room, and clears the desk for the next one. The votes are kept. Says whether the server has done so. */
export const close = async () => {
  decide({ ...UNASKED, run: undefined, handover: undefined, invites: undefined, time: undefined });
  // The server forgets the votes, so this window first ends the voting and fetches the last ones.
  if ((await asLeader('PUT', { body: { ask: null } })).status === 0) return false;
  const { status, body } = await asLeader('GET');
  hearVotes(body.votes);
  return status !== 0 && (await asLeader('DELETE')).status === 204;
};

channel.addEventListener('message', ({ data }) => {
  if (data.hello)
    channel.postMessage({
      key: lead.standing === 'refused' ? '' : lead.key,
      desk: lead.desk,
      screen: lead.screen,
      votes: lead.votes,
    });
  if (data.key && data.key !== lead.key && (data.isNew || !lead.key || lead.standing === 'refused')) useKey(data.key);
  if (!data.desk && !data.screen && !data.votes) return;
  if (data.votes) {
    keepVotes(merge(lead.votes, data.votes));
    setTimeout(catchUp, COURTESY_MS);
  }
  adopt(data);
  changed();
});
channel.postMessage({ hello: true });
wake();
