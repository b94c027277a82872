// @ts-check
// A reader's place in a room: a random name for all tabs of a browser, and what it has told the room.
// It is told again whenever the server may not know it, and only the open tabs keep it once the room closes.
import { kept, token } from './state.js';
import { backoff, request } from './wire.js';

/** @typedef {{ faults: number, run?: string, name?: string }} Pass */
/** @typedef {{ round: number, letters: string, words?: string, shown?: boolean }} Answer `words` are those of its first choice. */
/** @typedef {{ id: string, heard: number, answers: Record<string, Answer>, passed: Record<string, Pass> }} Seat */
/** @typedef {'waits' | 'in' | 'late' | 'refused'} Fate */

/** A seat that has heard nothing for so long was in another workshop. */
const STALE_MS = 6 * 3_600_000;

const stored = kept('localStorage', 'seat', /** @type {Seat | null} */ (null));

/** The seat after its room has ended. The tab takes it again if the server comes back, so its votes count only once. */
const vacated = kept('sessionStorage', 'vacated', /** @type {Seat | null} */ (null));
const newId = token();

/** @param {Seat | null} seat */
const isUsable = (seat) => seat?.answers && seat.passed && Date.now() - seat.heard < STALE_MS;

/** @returns {Seat} */
export const seat = () =>
  [stored.get(), vacated.get()].find(isUsable) ?? { id: newId, heard: 0, answers: {}, passed: {} };

/** @param {(seat: Seat) => void} [change] */
export const keep = (change) => {
  const now = { ...seat(), heard: Date.now() };
  change?.(now);
  stored.set(now);
  vacated.set();
  return now;
};

export const leave = () => {
  if (seat().heard) vacated.set(seat());
  stored.set();
};

/** Changes when the server may lack what this seat has told it: in another room, or once it has a seat. @param {import('./state.js').Room} room */
export const seatingIn = ({ room, unseated }) => `${room}${unseated ? ' unseated' : ''}`;

/**
 * Tells the room one thing, until it has arrived or something newer takes its place.
 * @param {() => void} told Called when its fate has changed.
 */
export const messenger = (told) => {
  /** @type {Fate} */
  let fate = 'waits';
  let last = '';
  let busy = false;
  /** @type {object | undefined} */
  let next;
  let hurry = () => {};

  const send = async () => {
    busy = true;
    for (let failures = 0; next;) {
      const message = next;
      const { status } = await request('POST', { body: { seat: seat().id, ...message } });
      if (message !== next) continue;
      if (status === 0 || status === 429 || status >= 500) {
        await new Promise((again) => {
          hurry = () => again(0);
          setTimeout(again, backoff(failures++));
        });
        continue;
      }
      next = undefined;
      fate = status < 300 ? 'in' : status === 409 ? 'late' : 'refused';
      told();
    }
    busy = false;
  };
  return {
    fate: () => fate,
    /** @param {object} message @param {string} state The server's state: under another, the same message is sent again. */
    tell(message, state) {
      const [text, before] = [JSON.stringify(message), last];
      hurry();
      last = `${text}\n${state}`;
      if (last === before) return;
      if (!before.startsWith(`${text}\n`)) fate = 'waits';
      next = message;
      if (!busy) send();
    },
    drop() {
      next = undefined;
      last = '';
    },
  };
};
