// @ts-check
// A reader's page while a room is open: one line under the bar says where the room is, and whether this page goes along.
import { following } from './following.js';
import { jointParticipant } from './joint-participant.js';
import { button, make, one, put, ring, styled } from './marks.js';
import { attendAll, offered, tell } from './passed.js';
import { question } from './question.js';
import { receive, restore } from './runs.js';
import { keep, leave, seat, seatingIn } from './seat.js';
import { kept, page } from './state.js';
import { watch } from './wire.js';

/** @typedef {import('./state.js').Room} Room */

/** For so long after a room has closed, its pages wait for the server to be started again. */
const LINGERS_MS = 10 * 60_000;

/** @type {Room | undefined} */
let room;
/** @type {'open' | 'quiet' | 'closed'} */
let standing = 'open';
let closedAt = 0;
let hasServerStopped = false;
/** The question that a reader who does not follow has opened. It stays open through a restart of the server. */
let opened = '';
let hasSeenOffer = false;
/** The run that a follower was last taken to, and where the room was then. */
const detour = kept('sessionStorage', 'detour', { sent: 0, from: '' });

const [mark, says] = [make('span'), make('p', { role: 'status' })];
const answer = button('Answer', () => { opened = room?.ask?.id ?? ''; draw(); }, 'is-main');
// On a phone the challenge's text is a screen away from its lab.
const share = button('Share your run', () => {
  offered()?.scrollIntoView({ block: 'center', behavior: 'instant' });
  offered()?.focus();
  hasSeenOffer = true;
  draw();
}, 'is-main');
const act = button('', () => {
  if (standing === 'closed') return show(false);
  if (follower.is()) return follower.stop();
  follower.start();
  wake();
  draw();
});
const line = make('div', { class: 'room-line', role: 'group', 'aria-label': 'The room' }, mark, says, answer, share, act);
const follower = following(() => { wake(); draw(); });
const asked = question(() => draw(), () => { opened = ''; follower.stop(); draw(); });

const joint = jointParticipant(() => follower.stop());

const peeks = () => opened === room?.ask?.id;

/** @param {boolean} shown */
const show = shown => {
  if (shown === line.isConnected) return;
  if (shown) one('.bar').append(line); else line.remove();
  document.documentElement.classList.toggle('has-room', shown);
  dispatchEvent(new Event('resize'));   // the labs see how much room they have
};

/** @returns {import('./marks.js').Child[]} */
const words = () => {
  const bold = (/** @type {string} */ text) => make('b', {}, text);
  if (standing === 'closed' && hasServerStopped) return [bold('The server has stopped.'), ' You rejoin if it restarts.'];
  if (standing === 'closed') return [bold('The room has closed.'), ' What you did is still here.'];
  if (standing === 'quiet') return [bold('The room has gone quiet.'), ' Your page goes on by itself.'];
  if (room?.ask && !follower.is() && !peeks()) return [bold(room.said ? 'The answers are in.' : 'Question for everyone')];
  if (room?.joint && !follower.is()) return [bold('The room is cutting one cluster.')];
  if (room?.run && !follower.is() && room.run.page !== page) return [bold('The presenter has sent a run.'), ' Follow to see it.'];
  if (room?.unseated) return [bold('The room can’t count this page.'), ' Tell the presenter.'];
  const where = room?.place && `“${room.place.title}”`;
  if (follower.is()) return [bold('Following the room'), where ? ` at ${where}` : '. It hasn’t started yet.'];
  if (!where) return [bold('You’re in the room.'), ' It hasn’t started yet.'];
  if (asked.late() && !room?.ask) return ['The room has moved on. Your answer is kept here.'];
  return [follower.has() && bold('On your own. '), `The room is at ${where}`];
};

/** A follower is where the room is; a run that was sent takes it to its lab, until the room moves. @param {Room} room */
const go = ({ place, run, ask, said, joint }) => {
  const from = place ? `${place.page}#${place.anchor}` : '';
  if (run && run.sent !== detour.get().sent) detour.set({ sent: run.sent, from });
  // A page that loads would take the question from under the reader's finger.
  if (ask && !said) return;
  if (joint) follower.go(joint.page, joint.plate);
  else if (run && detour.get().from === from) follower.go(run.page, run.plate);
  else if (place) follower.go(place.page, place.anchor);
};

const draw = () => {
  const open = standing !== 'closed' ? room : undefined;
  put(mark, ring(standing !== 'open' ? 'quiet' : follower.is() ? 'follows' : 'own'));
  put(says, ...words());
  answer.hidden = !open?.ask || follower.is() || peeks();
  answer.textContent = open?.said ? 'See them' : asked.answered() ? 'Change answer' : 'Answer';
  share.hidden = !open || Boolean(open.ask) || hasSeenOffer || !offered();
  act.textContent = standing === 'closed' ? 'Hide' : follower.is() ? 'Stop following' : open?.joint ? 'Join in' : 'Follow';
  act.classList.toggle('is-main', Boolean(open?.joint) && !follower.is());
  act.classList.toggle('is-quiet', standing === 'closed' || follower.is());
  asked.show(open, standing === 'quiet', follower.is() || peeks());
  if (open?.run) receive(open.run, follower.is());
  // The page first goes to the lab, so that it stays there afterwards.
  if (open?.joint) go(open);
  joint.show(open, standing === 'quiet', follower.is());
  if (open && !open.joint) go(open);
};

const hasLeft = () => window.name === 'cutset-room' || (standing === 'closed' && Date.now() - closedAt > LINGERS_MS);
const wake = watch({
  asks: () => document.hidden || hasLeft() ? undefined
    : { query: `seat=${seat().id}&follows=${Number(follower.is())}` },
  /** @param {Room} now */
  heard(now) {
    const first = !room;
    keep();
    [room, standing] = [now, 'open'];
    show(true);
    tell(seatingIn(now));
    if (first) { attendAll(draw); restore(); }
    draw();
  },
  lost(why) {
    if (standing === 'closed') return;
    standing = why === 'quiet' ? 'quiet' : 'closed';
    if (standing === 'closed') {
      [closedAt, hasServerStopped] = [room ? Date.now() : seat().heard, why === 'stopped'];
      leave();
      tell('');
    } else if (seat().heard) show(true);
    draw();
  },
});

// The projector's window is not one of the room.
addEventListener('presenting', () => {
  standing = 'closed';
  wake();
  draw();
  show(false);
});
await styled('room.css');
wake();
