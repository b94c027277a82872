// @ts-check
// A lab in somebody else's page: it opens the run in its address, starts again there, and leads back to its lesson.
// It never scrolls the page around it, takes no focus by itself, and stores nothing.
import './fit.js';
import './keys.js';

/** The lab. One that stopped and was reset is another element. */
const plate = () => /** @type {HTMLElement} */ (document.querySelector('[data-lab]'));

/** The labs' module, once it has started. @type {{ mount_lab(plate: HTMLElement): void, run_link(plate: HTMLElement): string } | undefined} */
let app;
new MutationObserver(async (_, observer) => {
  observer.disconnect();
  const { content } = /** @type {HTMLMetaElement} */ (document.querySelector('meta[name="app-js"]'));
  app = await import(new URL(content, document.baseURI).href);
}).observe(plate(), { attributeFilter: ['data-mounted'] });

// ---- the run in the address ----

/** Has the lab open the address's run when it is next mounted. Says whether there is one. */
const ask = () => {
  const run = /[#&;]run(?:=|%3D)([\w-]+)/i.exec(location.hash)?.[1];
  // boot.js would scroll to a lab that an address names, and give it the focus.
  if (/lab(=|%3D)/i.test(location.hash)) history.replaceState(null, '', run ? `#run=${run}` : '#');
  if (run) Object.assign(plate().dataset, { run, runSent: '' });
  return Boolean(run);
};
ask();
addEventListener('hashchange', () => {
  ask();
  app?.mount_lab(plate());
});

// "Start again" leads to what the author of the page around chose to show.
addEventListener('click', event => {
  if (!app || !(event.target instanceof Element) || !event.target.closest('[data-do="reset"]') || !ask()) return;
  event.stopPropagation();
  app.mount_lab(plate());
}, { capture: true });

// ---- the way back ----

// It takes the run along, as it stands when the reader reaches for the link.
for (const reaches of ['pointerover', 'pointerdown', 'focusin', 'click']) {
  addEventListener(reaches, ({ target }) => {
    const anchor = target instanceof Element ? target.closest('a') : null;
    const link = anchor?.hasAttribute('data-back') && app?.run_link(plate());
    if (anchor && link) anchor.hash = new URL(link).hash;
  });
}

// ---- what only a lesson has ----

// There is no text here that a control could stand in, away from its lab.
for (const control of document.querySelectorAll('[data-away]')) control.removeAttribute('data-away');

// The page around decides whether a frame may fill the screen.
if (!document.fullscreenEnabled) plate().querySelector('[data-do="full-screen"]')?.remove();
