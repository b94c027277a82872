// @ts-check
// A lesson's questions in the presenter's notes: asking everyone, the counts, and letting the run answer.
import { CLEAR, UNASKED, cue, decide, hasRoom, hasScreen, lead } from './lead.js';
import { all, button, drawer, make, one, put, sum, tally, wordsOf } from './marks.js';
import { talkOf } from './notes.js';

/** @param {HTMLElement} poll */
const attend = poll => {
  const { ask: id = '', plate = '', run: code } = poll.dataset;
  const page = talkOf(poll)?.dataset.page ?? '';
  const answer = Number(poll.dataset.answer);
  const source = one('ol', poll);
  const [question, options] = [wordsOf(one('[data-question]', poll)), all('li', source).map(wordsOf)];
  const setting = all('[data-setting]', poll).flatMap(wordsOf);
  const isAsked = () => hasRoom() && lead.desk.ask?.id === id;
  /** The server's counts, once it has heard of this round. */
  const heard = () => isAsked() && lead.view?.ask?.round === lead.desk.ask?.round && lead.view?.ask?.id === id ? lead.view : undefined;
  const counts = () => heard()?.answers ?? options.map(() => 0);

  /** An answer from an earlier asking must not count, so each round has a number of its own. @param {number} round */
  const ask = round => ({ id, round, choices: options.length, setting, question, options, again: isAsked() });
  const show = () => {
    const { said } = lead.desk;
    if (said) decide({ said: { ...said, answer }, run: code ? { sent: lead.desk.cue?.id ?? Date.now(), page, plate, code } : undefined });
  };
  const acts = {
    ask: button('Ask everyone', () => decide({ ...CLEAR, ask: ask(Math.floor(lead.desk.n / 1_000 + 1) % 1e9) })),
    reveal: button('Play to reveal the answer', () => {
      const said = { id, counts: counts(), before: lead.desk.before };
      cue({ act: 'reveal', page, question: id.split('/')[1] }, { said, invites: undefined });
      if (!hasScreen()) show();
    }, 'is-main'),
    again: button('Talk, then ask again', () => decide({ before: lead.desk.before ?? counts(), ask: ask((lead.desk.ask?.round ?? 0) + 1) })),
    skip: button('Show the answer now', show),
    stop: button('Stop asking', () => decide(UNASKED), 'is-quiet'),
  };
  const [progress, list] = [make('span', { role: 'status' }), make('div')];
  one('.poll-head', poll).append(progress);
  source.replaceWith(list, make('div', { class: 'poll-do' }, ...Object.values(acts)));

  return () => {
    const said = isAsked() ? lead.desk.said : undefined;
    const plays = Boolean(said) && said?.answer === undefined;
    if (plays && lead.desk.cue?.act === 'reveal' && lead.screen.did === lead.desk.cue.id) return show();
    const answered = heard()?.answered ?? 0;
    put(progress, plays ? 'The run is playing' : isAsked() && !said && `${answered} of ${Math.max(answered, sum(lead.view?.here ?? []))} have answered`);
    put(list, tally(options, said ?? { counts: counts(), before: isAsked() ? lead.desk.before : undefined }, nth => nth === answer ? 'the run shows this' : ''));
    poll.classList.toggle('is-open', isAsked());
    const focused = poll.contains(document.activeElement);
    acts.ask.hidden = isAsked() || !hasRoom();
    acts.reveal.hidden = acts.again.hidden = !isAsked() || Boolean(said);
    acts.skip.hidden = !plays;
    acts.stop.hidden = !isAsked();
    acts.stop.textContent = said ? 'Put the answers away' : 'Stop asking';
    if (focused && document.activeElement?.matches('[hidden], body')) one('.poll-head', poll).focus({ preventScroll: true });
  };
};

const drawPoll = drawer(attend);

/** Draws the questions of a lesson, and the one that is open. @param {HTMLElement | undefined} talk */
export const drawPolls = talk => {
  for (const poll of all('.poll[data-ask]')) {
    poll.hidden = !talk?.contains(poll) && !(hasRoom() && poll.dataset.ask === lead.desk.ask?.id);
    if (!poll.hidden) drawPoll(poll);
  }
};
