// @ts-check
// The room's question on a reader's page. It stands alone, so that no lab gives it away; a tap is an answer.
import { all, button, counted, explanation, letter, make, outcome, put, settingOf, tally, written } from './marks.js';
import { keep, messenger, seat, seatingIn } from './seat.js';

/** @typedef {import('./state.js').Room} Room */
/** @typedef {import('./state.js').Ask} Ask */

const FATES = {
  waits: 'Sending your answer…',
  in: 'Your answer is in, without your name. You can change it until the room moves on.',
  late: 'The room has moved on. Your answer is kept here.',
  refused: 'The room can’t count this page. Your answer is kept here.',
};

const NOT_COUNTED = 'Your answer didn’t reach the room in time, so it isn’t in these counts.';
const CHANGE_NOT_COUNTED = 'Your change didn’t reach the room in time, so your earlier answer counts.';

/** Returns the words of a choice. @param {Element} input */
const wordsOf = (input) => input.parentElement?.querySelector('span')?.textContent ?? '';

/** What was answered in the room is also the guess of the lesson's own question, which the run then settles. */
export const guess = () => {
  const { answers } = seat();
  for (const form of all('.predict[id]:not([data-state])')) {
    const answer = answers[`${document.body.dataset.lesson}/${form.id}`];
    if (!answer) continue;
    // The lesson may have been edited since, so the words count before the letter.
    const inputs = all('input', form);
    const chosen =
      inputs.find((input) => wordsOf(input) === answer.words) ??
      inputs.find((input) => input.dataset.letter === answer.letters[0]);
    if (!chosen?.matches(':checked')) chosen?.click();
    if (answer.shown) form.setAttribute('data-met', 'room');
  }
};

/** @param {() => void} changed @param {() => void} dismissed */
export const question = (changed, dismissed) => {
  const [body, status] = [make('div'), make('p', { class: 'room-fate', role: 'status' })];
  const title = make('h1', { tabindex: '-1' });
  const second = button(
    'Two at this screen? Add the other answer',
    () => {
      pair = !pair;
      choose();
      draw();
    },
    'is-quiet',
  );
  const more = button(
    '',
    () => all('.choices', body)[0]?.scrollIntoView({ block: 'end', behavior: 'instant' }),
    'room-more',
  );
  const sheet = make(
    'main',
    { class: 'room-ask', hidden: '' },
    make(
      'div',
      {},
      title,
      body,
      status,
      make('div', { class: 'room-do' }, second, button('Back to the page', dismissed, 'is-quiet')),
    ),
    more,
  );
  sheet.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') dismissed();
  });
  document.body.append(sheet);
  /** Says how many choices are below the screen's edge, or under the button that says so. */
  const pointBelow = () => {
    const bottoms = all('li', all('.choices', body)[0] ?? make('ul')).map(
      (choice) => choice.getBoundingClientRect().bottom,
    );
    more.hidden = bottoms.every((bottom) => bottom <= sheet.getBoundingClientRect().bottom + 1);
    const hidden = bottoms.filter((bottom) => bottom > more.getBoundingClientRect().top + more.offsetHeight / 4);
    more.textContent = `${counted(hidden.length, 'more choice', 'more choices')} below`;
  };
  sheet.addEventListener('scroll', pointBelow, { passive: true });
  const sizes = new ResizeObserver(pointBelow);
  for (const part of [sheet, body]) sizes.observe(part);
  const post = messenger(changed);
  /** @type {Room | undefined} */
  let room;
  let quiet = false;
  let pair = false;
  let drawn = '';
  /** @type {Element | null} */
  let focused = null;

  const mine = () => {
    const answer = room?.ask && seat().answers[room.ask.id];
    return answer && answer.round === room?.ask?.round ? answer.letters : '';
  };
  const send = () => {
    if (!room?.ask || room.said || !mine()) return;
    post.tell({ ask: room.ask.id, round: room.ask.round, answers: mine() }, `${seatingIn(room)}.${room.at}`);
  };
  const choose = () => {
    const ask = room?.ask;
    const checked = all('input:checked', body).slice(0, pair ? 2 : 1);
    const letters = checked.map((input) => input.getAttribute('value')).join('');
    if (!ask || !letters) return;
    keep(({ answers }) => {
      answers[ask.id] = { round: ask.round, letters, words: wordsOf(checked[0]) };
    });
    guess();
    send();
    changed();
  };
  body.addEventListener('change', choose);

  /** @param {Ask} ask @param {number} person */
  const choices = (ask, person) =>
    make(
      'fieldset',
      { class: 'predict' },
      make('legend', {}, person ? make('b', {}, 'The other answer') : make('span', {}, ...written(ask.question))),
      make(
        'ul',
        { class: 'choices' },
        ...ask.options.map((option, nth) =>
          make(
            'li',
            {},
            make(
              'label',
              { class: 'choice' },
              make('input', {
                type: 'radio',
                name: `room-${person}`,
                value: letter(nth),
                ...(mine()[person] === letter(nth) && { checked: '' }),
              }),
              make('i', {}, letter(nth)),
              make('span', {}, ...written(option)),
            ),
          ),
        ),
      ),
    );

  const draw = () => {
    const { ask, said, voted = '' } = room ?? {};
    if (!ask) return;
    const state = JSON.stringify([ask.id, ask.round, said, said && voted, pair]);
    const had = body.contains(document.activeElement);
    title.textContent = said
      ? 'What the room answered'
      : ask.again
        ? 'Talk to your neighbour, then answer again'
        : 'Question for everyone';
    second.hidden = Boolean(said);
    second.textContent = pair ? 'Remove the other answer' : 'Two at this screen? Add the other answer';
    if (state !== drawn) {
      const yours = (/** @type {number} */ nth) => (voted.includes(letter(nth)) ? 'your answer' : '');
      body.replaceChildren(
        ...(said
          ? [
              make('p', { class: 'room-question' }, ...written(ask.question)),
              tally(ask.options, said, yours),
              explanation(said) || '',
            ]
          : [settingOf(ask), choices(ask, 0), ...(pair ? [choices(ask, 1)] : [])]),
      );
      if (said) body.before(status);
      else body.after(status);
      status.classList.toggle('is-said', Boolean(said));
      drawn = state;
      if (!pair) sheet.scrollTop = 0;
      pointBelow();
      if (had) title.focus();
    }
    const fate =
      post.fate() === 'waits' && quiet
        ? 'No connection. Your answer is kept, and sent when the room is back.'
        : FATES[post.fate()];
    const isCounted = !mine() || [...mine()].sort().join('') === voted;
    if (said) put(status, ...outcome(said), !isCounted && ` ${voted ? CHANGE_NOT_COUNTED : NOT_COUNTED}`);
    else put(status, mine() ? fate : 'Tap an answer. Only totals are shown, and nothing is scored.');
  };

  return {
    /** Whether this reader has answered what is asked now. */
    answered: () => mine() !== '',
    /** Whether the last answer came when the room had moved on. */
    late: () => post.fate() === 'late',
    /** @param {Room | undefined} now @param {boolean} isQuiet @param {boolean} shown */
    show(now, isQuiet, shown) {
      if (now?.ask?.id !== room?.ask?.id && now?.ask) post.drop();
      [room, quiet] = [now, isQuiet];
      const { ask, said } = room ?? {};
      if (mine()) pair ||= mine().length > 1 && drawn === '';
      // Whoever has seen the answer reads on, with a guess or without.
      if (ask && said?.answer !== undefined && (mine() || shown))
        keep(({ answers }) => {
          (answers[ask.id] ??= { round: ask.round, letters: '' }).shown = true;
        });
      guess();
      send();
      draw();
      const open = shown && Boolean(ask);
      if (open === !sheet.hidden) return;
      const had = sheet.contains(document.activeElement);
      if (open) focused = document.activeElement;
      sheet.hidden = !open;
      document.documentElement.classList.toggle('is-asked', open);
      if (open) title.focus();
      else if (had && focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    },
  };
};
