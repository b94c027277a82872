// The search: a dialog over the page. Pagefind looks the words up in the index that lies beside this file; both are made
// with the site (`src/site-generator/src/search`), and nothing of them is fetched before somebody searches.
import { spellingsOf } from './spellings.js';

const beside = name => new URL(name, import.meta.url).href;
const site = beside('../');

/** So many places are shown at first, and with each wish for more. */
const STEP = 20;

const dialog = document.createElement('dialog');
dialog.className = 'search';
dialog.setAttribute('aria-label', 'Search the course');
dialog.innerHTML = `
  <div class="search-head" role="search">
    <input type="search" aria-label="Words to search for" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" maxlength="100">
    <button type="button" class="btn is-quiet">Close</button>
  </div>
  <p class="search-said" role="status"></p>
  <div class="search-found"></div>`;
const field = dialog.querySelector('input');
const said = dialog.querySelector('[role="status"]');
const found = dialog.querySelector('.search-found');

/** An element with what is in it: text, or other elements. */
const make = (name, inside, attributes = {}) => {
  const element = document.createElement(name);
  element.append(...[inside].flat());
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  return element;
};
const plural = (n, one) => `${n} ${one}${n === 1 ? '' : 's'}`;
const link = (address, inside, attributes) => make('a', inside, { href: new URL(address, site).href, ...attributes });

// Chinese and Japanese have no spaces, so the index has each of their characters as a word.
const UNSPACED = '[\u3041-\u30ff\u3400-\u9fff]';
const separate = text => text.replace(new RegExp(UNSPACED, 'g'), ' $& ').replace(/ +/g, ' ').trim();
const rejoin = html => html.replace(new RegExp(` *((?:<mark>)?${UNSPACED}(?:</mark>)?) *`, 'g'), '$1');

// ---- the index ----
let index;
/** The results for these words, best first, as Pagefind gives them. What could not be fetched is fetched anew. */
const lookUp = async words => {
  try {
    index ??= import(beside('pagefind.js')).then(({ createInstance }) => createInstance({ noWorker: true, metaCacheTag: '', excerptLength: 24 }));
    return (await (await index).search(words)).results;
  } catch (error) {
    index = undefined;
    throw error;
  }
};

/**
 * Whether the course has a word, another form of it, or one that begins with it. For any other word Pagefind finds the
 * longest that it begins with, such as "go" for "gossip".
 */
const isKnown = async word => {
  if ((await lookUp(`"${word}"`)).length > 0) return true;
  const best = await Promise.all((await lookUp(word)).slice(0, STEP).map(result => result.data()));
  return best.some(({ content, meta }) => marked(`${meta.title} ${content}`, [word]).length > 1);
};

const knownSpellings = async word => {
  const spellings = spellingsOf(word);
  const known = await Promise.all(spellings.map(isKnown));
  return spellings.filter((_, index) => known[index]);
};

const WORD = /[\p{L}\p{M}\p{N}]+/gu;

/** Words of a question that say nothing of its subject. */
const FILLERS = /^(after|an?|and|are|at|but|can|do|does|doesn|don|for|how|i|in|is|it|keeps|my|need|of|on|or|our|should|t|the|their|to|versus|vs|we|what|when|why|with)$/i;

/** A query is looked up in at most this many spellings. */
const QUERIES_MAX = 8;

/** The places that have all of the words, in any spelling, best first. */
const placesWith = async (words, query = words.join(' ')) => {
  let queries = words.length > 0 ? [query] : [];
  for (const [word, spellings] of await Promise.all(words.map(async word => [word, await knownSpellings(word)]))) {
    const respell = (text, spelling) => text.replace(WORD, other => (other === word ? spelling : other));
    queries = queries.flatMap(text => spellings.map(spelling => respell(text, spelling))).slice(0, QUERIES_MAX);
  }
  const places = (await Promise.all(queries.map(lookUp))).flat().sort((a, b) => b.score - a.score);
  return places.filter((place, index) => places.findIndex(({ id }) => id === place.id) === index);
};

/** For a question that no place has whole: those with the most and the rarest of the words that matter. */
const placesNear = async words => {
  const subject = words.filter(word => !FILLERS.test(word));
  const whole = await placesWith(subject);
  if (subject.length < 3) return whole;
  const totals = new Map();
  for (const found of await Promise.all(subject.map(word => placesWith([word])))) {
    for (const place of found) {
      const { count = 0, weight = 0 } = totals.get(place.id) ?? {};
      // A word counts for its rarity, and a little for how much the place is about it.
      totals.set(place.id, { place, count: count + 1, weight: weight + Math.log(1 + 500 / found.length) * (1 + place.score / found[0].score) });
    }
  }
  const best = [...totals.values()].filter(({ count }) => count >= Math.max(2, subject.length / 2)).sort((a, b) => b.weight - a.weight);
  return best.map(({ place }) => whole.find(({ id }) => id === place.id) ?? place);
};

// ---- what is shown ----
/** A text in which what begins like one of the words is marked. */
const marked = (text, words) => {
  const pieces = words.length === 0 ? [text] : text.split(new RegExp(`(?<![\\p{L}\\p{N}])(${words.join('|')})`, 'iu'));
  return pieces.map((piece, i) => (i % 2 ? make('mark', piece) : piece));
};

/** Results by what they belong to, in the order of the best of each. */
const groups = (results, words) => {
  const lists = new Map();
  for (const { meta, excerpt } of results) {
    const text = make('span', []);
    text.innerHTML = rejoin(excerpt);   // the site's own text, escaped, with its matches marked
    const list = lists.get(meta.group) ?? make('ul', []);
    list.append(make('li', link(meta.address, [make('b', marked(rejoin(meta.title), words)), text], meta.lang && { lang: meta.lang, dir: meta.dir })));
    lists.set(meta.group, list);
  }
  return [...lists].map(([group, list]) => make('section', [make('h2', group), list]));
};

/** What to do when no place has all of the words. */
const otherWays = async words => {
  const alone = words.length < 2 ? [] : await Promise.all(words.map(async word => [word, (await placesWith([word])).length]));
  const buttons = alone.filter(([, length]) => length > 0).map(([word, length]) => {
    const button = make('button', `${word}: ${plural(length, 'place')}`, { type: 'button', class: 'btn' });
    button.addEventListener('click', () => { field.value = word; field.focus(); look(); });
    return button;
  });
  return [
    ...(buttons.length > 0 ? [make('p', 'Found alone:'), make('p', buttons, { class: 'search-words' })] : []),
    make('p', ['The ', link('contents/', 'contents'), ' list every section, and the ', link('glossary/', 'glossary'), ' has the words that the course explains.']),
  ];
};

let turn = 0;
let latest;
const look = most => latest = search(most);
const search = async (most = STEP) => {
  const now = ++turn;
  const query = field.value.trim();
  const words = separate(query).match(WORD) ?? [];
  const show = (what, inside) => {
    if (now !== turn) return;   // the reader has typed on
    said.textContent = what;
    found.replaceChildren(...inside);
  };
  if (words.length === 0) return show('', []);
  if (!index) said.textContent = 'Searching…';   // the first search fetches the index
  try {
    const exact = await placesWith(words, separate(query));
    const results = exact.length > 0 || query.startsWith('"') ? exact : await placesNear(words);
    if (now !== turn) return;
    if (results.length === 0) return show(`Nothing is found for “${query}”.`, await otherWays(words));
    const shown = groups(await Promise.all(results.slice(0, most).map(result => result.data())), words.flatMap(spellingsOf));
    if (results.length > most) {
      const more = make('button', 'Show more', { type: 'button', class: 'btn' });
      more.addEventListener('click', async () => {
        const at = places().indexOf(more);
        await look(most + STEP);
        places()[at]?.focus();
      });
      shown.push(more);
    }
    show(`${plural(results.length, 'place')} found${exact.length > 0 ? '' : ' with most of these words'}${results.length > most ? `, the best ${most} shown` : ''}.`, shown);
  } catch (error) {
    console.error(error);
    show('The index could not be fetched. Check the connection, or allow this site in your ad blocker, and type on.', []);
  }
};
field.addEventListener('input', () => look());

// ---- keys and pointer ----
const places = () => [...found.querySelectorAll('a, button')];
dialog.addEventListener('keydown', event => {
  const { key } = event;
  if (event.ctrlKey || event.altKey || event.metaKey) return;   // the browser's, or a screen reader's
  const all = [field, ...places()];
  const at = all.indexOf(document.activeElement);
  const step = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (key === 'Escape') dialog.close();   // a search field would only clear itself
  else if (key === 'Enter' && at === 0) latest?.then(() => places()[0]?.click());
  else if (step && at >= 0) all[Math.min(Math.max(at + step, 0), all.length - 1)].focus();
  else {
    // Who types on means the field.
    if (key.length === 1 && key !== ' ') field.focus();
    return;
  }
  event.preventDefault();
});
dialog.addEventListener('click', ({ target }) => {
  if (target === dialog || target.closest('a, .search-head button')) dialog.close();
});

/** Brings the dialog into the page, with its style. */
const place = () => new Promise((resolve, reject) => {
  const style = make('link', [], { rel: 'stylesheet', href: beside('search.css') });
  style.addEventListener('load', () => { document.body.append(dialog); resolve(); });
  style.addEventListener('error', () => { style.remove(); reject(new Error(`${style.href} could not be fetched`)); });
  document.head.append(style);
});

/** Opens the dialog. `typed` tells what was typed since the reader asked for it. */
export const open = async typed => {
  if (!dialog.isConnected) await place();
  dialog.showModal();
  const text = typed();
  if (text) field.value = text;
  field.focus();
  if (text) look(); else field.select();
};
