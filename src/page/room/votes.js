// @ts-check
// A copy of the room's votes. The windows that lead a room each keep one, so that the votes outlive the server.
// Copies can be merged in any order, because each ballot has the time at which it was cast.

/** @typedef {{ n: number, answers: string }} Ballot The letters that a seat has chosen, at the time `n`. */
/** @typedef {{ lesson: string, question: string, again: boolean, choices: string[], answer: number }} Wording A question as it was asked. */
/** @typedef {{ id: string, round: number, wording: Wording | null, ballots: Record<string, Ballot> }} Poll One asking. Its `round` is the time at which it began. */
/** @typedef {{ since: number, polls: Poll[] }} Votes The presenter has cleared all rounds before `since`. */

/** @type {Votes} */
export const NO_VOTES = { since: 0, polls: [] };

/** @param {Votes} votes @param {Poll} poll */
const copyIn = ({ polls }, { id, round }) => polls.find((other) => other.id === id && other.round === round);

/** Returns the ballots of a poll that are later than those of its copy. @param {Poll} poll @param {Poll} [copy] */
const laterBallots = ({ ballots }, copy) =>
  Object.entries(ballots).filter(([id, { n }]) => n > (copy?.ballots[id]?.n ?? 0));

/** Returns all that two copies know. @param {Votes} first @param {Votes} second */
export const merge = (first, second) => {
  const since = Math.max(first.since, second.since);
  const updated = first.polls.map((poll) => {
    const copy = copyIn(second, poll);
    return copy ? { ...poll, ballots: { ...poll.ballots, ...Object.fromEntries(laterBallots(copy, poll)) } } : poll;
  });
  const polls = [...updated, ...second.polls.filter((poll) => !copyIn(first, poll))];
  return { since, polls: polls.filter(({ round }) => round >= since).sort((a, b) => a.round - b.round) };
};

/**
 * Returns the next part of our votes that another copy lacks, if there is one. A part has at most one poll, so that it
 * fits in a request, and the latest poll comes first.
 * @param {Votes} ours @param {Votes} theirs @returns {Votes | undefined}
 */
export const nextMissing = (ours, theirs) => {
  const poll = ours.polls.findLast(
    (poll) => poll.round >= theirs.since && laterBallots(poll, copyIn(theirs, poll)).length > 0,
  );
  return poll || ours.since > theirs.since ? { since: ours.since, polls: poll ? [poll] : [] } : undefined;
};

/** Returns each poll that has votes, with the count of each choice. @param {Votes} votes */
export const tallies = ({ polls }) =>
  polls.flatMap(({ round, wording, ballots }) => {
    const letters = Object.values(ballots).flatMap(({ answers }) => [...answers]);
    if (!wording || letters.length === 0) return [];
    const countOf = (/** @type {number} */ nth) => letters.filter((letter) => letter.charCodeAt(0) - 97 === nth).length;
    return [{ round, wording, counts: wording.choices.map((_, nth) => countOf(nth)) }];
  });
