// @ts-check
// What stands in the place of the cluster while a file is read, and once it has been.

import { cut, html, set } from './elements.js';
import { read } from './opening.js';
import { found, headline, rows, tooLong } from './verdict.js';

/** @typedef {import('./news.js').News} News */
/** @typedef {import('./news.js').Given} Given */
/** @typedef {{ file: File, given: Given, news: News }} Shown */

/** Work that is done sooner shows no progress. */
const QUICK_MS = 250;
const PROBLEMS_MAX = 20;
const NOTHING_GIVEN = { initial: '', model: '', pairs: '' };

const root = /** @type {HTMLElement} */ (document.querySelector('[data-dropped]'));
const playground = /** @type {HTMLElement} */ (document.querySelector('[data-playground]'));
/** @param {string} selector */
const part = selector => /** @type {HTMLElement} */ (root.querySelector(selector));
root.prepend(/** @type {HTMLTemplateElement} */ (part('[data-view]')).content.cloneNode(true));
const view = part('[data-judged]');
const form = /** @type {HTMLFormElement} */ (part('form'));
const options = /** @type {HTMLDetailsElement} */ (part('[data-options]'));
const progress = /** @type {HTMLProgressElement} */ (part('progress'));
view.hidden = true;

/** What the view shows, and goes back to if the work on another file is cancelled. @type {Shown | undefined} */
let shown;
/** Stops the work that is being done. */
let stop = () => {};
/** What had the focus, and the page's title, before the view was shown. */
let before = { focus: document.activeElement, title: document.title };

/** Runs a scenario, or shows what a history comes to. @param {File} file @param {Given} given */
export function open(file, given = NOTHING_GIVEN) {
  cancel(false);
  const slow = setTimeout(() => { show('working', [`Opening ${cut(file.name, 80)}`, '']); }, QUICK_MS);
  let partly = false;
  doing('Loading the code that reads files');
  const end = read(file, given, root.dataset.reader, news => {
    if (news.is === 'reading') return doing('Reading', news.bytes / (file.size || 1));
    if (news.is === 'judging') return doing(`Checking ${news.size}`);
    clearTimeout(slow);
    if (news.is === 'scenario') {
      leave();
      playground.scrollIntoView({ block: 'nearest' });
      document.dispatchEvent(new CustomEvent('scenario', { detail: { code: news.code, places: news.places, name: file.name } }));
    } else if (partly) {
      finish(news.is === 'judged' ? news : undefined, 'the check ran out of memory');
    } else {
      partly = news.is === 'partly';
      if (partly) doing('Checking the weaker levels');
      present(shown = { file, given, news });
    }
  });
  stop = () => {
    clearTimeout(slow);
    end();
  };
}

/** @param {string} what @param {number} [share] how much of it is done, if that is known */
function doing(what, share) {
  part('[data-doing]').textContent = `${what}…`;
  if (share === undefined) progress.removeAttribute('value'); else progress.value = share;
}

/**
 * Adds the weaker levels to a verdict that is shown, or says why there are none.
 * @param {import('./news.js').Judged | undefined} judged @param {string} why
 */
function finish(judged, why) {
  if (shown?.news.is !== 'partly') return;
  const levels = judged?.levels ?? [...shown.news.levels, { word: 'weaker-levels', verdict: 'not judged', why }];
  shown.news = { ...shown.news, is: 'judged', levels };
  part('.judged-levels').replaceChildren(...rows(levels));
  if (part('[data-work]').contains(document.activeElement)) part('h1').focus({ preventScroll: true });
  view.dataset.judged = 'judged';
  part('[data-heard]').textContent = judged ? 'All levels are checked.' : 'The weaker levels were not checked.';
}

/** Stops the work. @param {boolean} back whether to show again what was there before it */
function cancel(back) {
  stop();
  finish(undefined, 'you cancelled the check');
  if (!back || view.dataset.judged !== 'working') return;
  if (shown) present(shown); else leave();
}

/** @param {Shown} shown */
function present({ file, given, news }) {
  const name = cut(file.name, 80);
  /** What may ask for an option. @type {string[]} */
  let said = [];
  if (news.is === 'judged' || news.is === 'partly') {
    show(news.is, headline(name, news), found(news));
    said = news.notes;
  } else if (news.is === 'unreadable') {
    const more = news.problems.length - PROBLEMS_MAX;
    said = [...news.problems.slice(0, PROBLEMS_MAX), ...(more > 0 ? [`And ${more} more.`] : [])];
    const list = html('ul', { class: 'judged-problems' }, ...said.map(problem => html('li', {}, cut(problem, 2_000))));
    show(news.is, [`${name} can’t be read`, 'Fix this and open it again, or open a scenario in TOML or a history in JSON or EDN.'], [list]);
  } else if (news.is === 'too-long') {
    show(news.is, tooLong(name, news.why));
  } else if (news.is === 'failed') {
    show(news.is, [`${name} can’t be opened`, news.why]);
  }
  offer(given, said.join('\n'), news);
}

/** Fills in the options, and unfolds them if one is given or asked for. @param {Given} given @param {string} said @param {News} news */
function offer(given, said, news) {
  // The command quotes its advice for a shell.
  const advised = /`--initial (.+)`\.$/m.exec(said)?.[1].replace(/(^|=)'/g, '$1').replace(/'(=|$)/g, '$1');
  const initial = [given.initial, advised].filter(Boolean).join('\n');
  for (const [name, value] of Object.entries({ ...given, initial })) form[name].value = value;
  options.open = /`--(initial|model|pairs)/.test(said) || Object.values(given).some(Boolean);
  options.hidden = !options.open && !('levels' in news);
  for (const label of form.querySelectorAll('[data-single]')) label.toggleAttribute('hidden', 'levels' in news && news.transactions);
}

/** @param {string} state @param {string[]} headline its title and the sentence under it @param {Node[]} rest */
function show(state, [title, deck], rest = []) {
  if (view.hidden) before = { focus: document.activeElement, title: document.title };
  view.dataset.judged = state;
  [view.hidden, playground.hidden, part('[data-offer]').hidden, options.hidden] = [false, true, true, true];
  const heading = part('h1');
  heading.replaceChildren(...(title.startsWith('Too long') ? set(title) : [title]));
  part('[data-deck]').replaceChildren(...set(deck));
  part('[data-found]').replaceChildren(...rest);
  document.title = `${heading.textContent} · ${before.title}`;
  scrollTo({ top: 0, behavior: 'instant' });
  // A screen reader reads the title again only if the focus comes to it anew.
  heading.blur();
  heading.focus({ preventScroll: true });
  part('[data-heard]').textContent = part('[data-deck]').textContent;
}

/** Goes back to the cluster, which is as it was left. */
function leave() {
  stop();
  shown = undefined;
  if (view.hidden) return;
  [view.hidden, playground.hidden, part('[data-offer]').hidden] = [true, false, false];
  part('[data-found]').replaceChildren();
  document.title = before.title;
  scrollTo({ top: 0, behavior: 'instant' });
  const focus = before.focus === document.body ? playground.querySelector('[data-open-file]') : before.focus;
  if (focus instanceof HTMLElement) focus.focus();
}

part('[data-back]').addEventListener('click', leave);
part('[data-cancel]').addEventListener('click', () => cancel(true));
form.addEventListener('submit', event => {
  event.preventDefault();
  if (shown) open(shown.file, { initial: form.initial.value, model: form.model.value, pairs: form.pairs.value });
});
// A link to a run is opened in the cluster.
addEventListener('hashchange', () => { if (location.hash.includes('run=')) leave(); });
