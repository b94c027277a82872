// @ts-check
// Stands in for boot.js while `cargo xtask serve` still builds the labs' code. Each lab says how far that is, and when the
// finished site has taken this one's place, the page is loaded again where the reader is.
document.documentElement.dataset.boot = '';   // page.js says what is wrong if this never runs

/** What the build is doing, in a clause. Only this site has the file. */
const progress = new URL('building.txt', import.meta.url);
const PAUSE_MS = 1_000;
/** How many times in a row nobody may answer: the server is started again for the finished site. */
const PATIENCE = 5;

const notes = [...document.querySelectorAll('[data-lab], [data-board]')].map(plate => {
  const note = document.createElement('p');
  note.className = 'plate-note';
  note.dataset.waiting = '';
  plate.prepend(note);
  return note;
});
notes[0]?.setAttribute('role', 'status');

/** @param {string} text */
const say = text => {
  for (const note of notes) if (note.textContent !== text) note.textContent = text;
};

const look = async (unanswered = 0) => {
  const answer = await fetch(progress, { cache: 'no-store' }).catch(() => null);
  if (answer?.status === 404) return location.reload();
  const doing = answer?.ok && await answer.text().catch(() => '');
  if (doing) say(`This lab is a picture until its code is built (${doing}). Read on: it will start working by itself.`);
  else if (unanswered >= PATIENCE) say('The build has stopped, so this lab stays a picture. Look at the terminal for the reason, then run “cargo xtask serve” again.');
  setTimeout(look, PAUSE_MS, doing ? 0 : unanswered + 1);
};
look();
