// @ts-check
// What a room does to the lesson of a page: it goes to places, and reads and opens the runs of labs.
import { all, one } from './marks.js';

/** @typedef {{ run_link(plate: HTMLElement): string, run_changes(plate: HTMLElement): string, mount_lab(plate: HTMLElement): void }} Glue */

/** The labs' code, which a lab that lives has fetched already. @returns {Promise<Glue>} */
const glue = () => import(new URL(document.querySelector('meta[name="app-js"]')?.getAttribute('content') ?? '', document.baseURI).href);

/** @param {string} id */
export const plateOf = id => all('.plate').find(plate => plate.id === id);

/** Waits until an element's attributes are as wanted. @param {Element} element @param {string} selector @returns {Promise<void>} */
export const becomes = (element, selector) => new Promise(done => {
  const observer = new MutationObserver(() => {
    if (!element.matches(selector)) return;
    observer.disconnect();
    done();
  });
  if (element.matches(selector)) done(); else observer.observe(element, { attributes: true });
});

/** The end of its text pushes a lab up. This brings it back, as far as the heading can stay in sight. @param {Element} heading */
const showLabBeside = heading => {
  const pair = heading.closest('.beside');
  const lab = pair?.querySelector(':scope > .place');
  if (!pair || !lab || lab.getBoundingClientRect().left < heading.getBoundingClientRect().right) return;
  const hidden = parseFloat(getComputedStyle(lab).top) + lab.clientHeight - pair.getBoundingClientRect().bottom;
  const spare = innerHeight * 0.8 - heading.getBoundingClientRect().bottom;
  if (hidden > 1 && spare > 0) scrollBy({ top: -Math.min(hidden, spare), behavior: 'instant' });
};

/** Brings a place of the page to the top. @param {Element} place */
export const goTo = place => {
  place.scrollIntoView({ behavior: 'instant' });
  if (place.matches('h2')) showLabBeside(place);
};

/** Waits for a lab that is in sight. Says whether it lives. @param {HTMLElement} plate */
export const lives = async plate => {
  await becomes(plate, '[data-complete]:not([data-run]), [data-failed], [data-stopped]');
  return plate.matches('[data-mounted]:not([data-stopped])');
};

/** A live lab's run at its moment, as a code. @param {HTMLElement} plate */
export const runOf = async plate => /[&;]run=([\w-]+)/.exec((await glue()).run_link(plate))?.[1] ?? '';

/** What tells a live lab's run from others, whatever its moment; empty for the lesson's own. @param {HTMLElement} plate */
export const changesOf = async plate => (await glue()).run_changes(plate);

/** The labs' code with the chunk that works their controls. @returns {Promise<{ describe_controls(plate: HTMLElement): string, press_control(plate: HTMLElement, nth: number): void }>} */
const remote = async () => {
  const script = /** @type {HTMLScriptElement} */ (one('script[data-boot]'));
  const boot = await import(script.src);
  return boot.loadChunks('remote');
};

/** A live lab's controls, for the presenter. There are none while their code can't be fetched. @param {HTMLElement} plate */
export const describeControls = async plate => {
  const app = await remote().catch(() => null);
  return app ? JSON.parse(app.describe_controls(plate)) : {};
};

/** @param {HTMLElement} plate @param {number} nth */
export const pressControl = async (plate, nth) => {
  const app = await remote();
  app.press_control(plate, nth);
};

/** Starts a live lab anew: with a run, or as the lesson has it. A run that can't be opened leaves a note. @param {HTMLElement} plate @param {string} [code] */
export const restart = async (plate, code) => {
  const app = await glue();
  if (code) Object.assign(plate.dataset, { run: code, runSent: '' });
  plate.removeAttribute('data-complete');
  app.mount_lab(plate);
  await lives(plate);
  return !plate.querySelector('.link-note');
};

/** Has a live lab look at a moment of the lesson's own run. @param {HTMLElement} plate @param {string} us */
export const revisit = (plate, us) => plate.dispatchEvent(new CustomEvent('revisit', { detail: Number(us) }));

/** Opens a run in a live lab, rewound to the moment at which the lab opens for readers. @param {HTMLElement} plate @param {string} code */
export const openAtStart = async (plate, code) => {
  await restart(plate);
  await new Promise(drawn => { requestAnimationFrame(drawn); });
  const us = plate.querySelector('[data-clock]')?.getAttribute('data-us') ?? '0';
  if (await restart(plate, code)) plate.dispatchEvent(new CustomEvent('seek', { detail: Number(us) }));
};
