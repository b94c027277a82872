// A room under test: `cutset serve` on all of this machine's addresses, its presenter, its projector, and people in it.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { until, visit } from './browser.js';
import { stroke } from './strokes.js';
import { binary, dist } from './site.js';

const BASE = '/a/';

/** Starts the server. `lead` is the address that it prints for the presenter. */
export async function serveRoom(folder = dist) {
  let child;
  const server = {
    /** Starts it, on the port that it had before. */
    async start() {
      const port = server.lead ? new URL(server.lead).port : '0';
      child = spawn(binary(), ['serve', folder, '--bind', '0.0.0.0', '--port', port, '--base', BASE], { stdio: ['ignore', 'pipe', 'inherit'] });
      let said = '';
      child.stdout.on('data', (chunk) => { said += chunk; });
      [, server.lead] = await until('the presenter’s address', () => /You lead the room from (\S+)\n/.exec(said), Boolean);
    },
    async stop(signal = 'SIGTERM') {
      if (child.exitCode === null && child.signalCode === null && child.kill(signal)) await once(child, 'exit');
    },
    at: (path = '') => new URL(`${BASE}${path}`, server.lead).href,
  };
  await server.start();
  return server;
}

/** This machine's address in its network, if it is in one. */
export const ownAddress = Object.values(networkInterfaces()).flat().find(({ family, internal }) => family === 'IPv4' && !internal)?.address;

/** A router in front of the server: whoever comes through it has one address, which the server takes for another machine's. */
export async function behindRouter(server) {
  const router = createServer((inner) => {
    const outer = connect({ host: '127.0.0.1', port: new URL(server.lead).port, localAddress: ownAddress });
    for (const [from, to] of [[inner, outer], [outer, inner]]) from.on('error', () => to.destroy()).pipe(to);
  });
  await once(router.listen(0, '127.0.0.1').unref(), 'listening');
  return { at: (path) => Object.assign(new URL(server.at(path)), { port: router.address().port }).href };
}

/** A window of the presenter's, opened by the address with the key. */
export async function present(browser, server, options) {
  const visited = await visit(browser, server.lead, options);
  await visited.page.locator('[data-here]').waitFor();
  return visited;
}

/** Chooses a lesson in the presenter's window. Returns the projector's, which opens. */
export async function project({ page, context }, title = 'Electing a leader') {
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: new RegExp(`^\\d+\\. ${title}$`) }).click();
  const projector = await opened;
  await projector.setViewportSize({ width: 1280, height: 720 });
  await says(page.locator('[data-shows]'), 'The projector shows');
  return projector;
}

export const button = (page, name) => page.getByRole('button', { name, exact: true });
/** Waits until a button is pressed in. */
export const isOn = (control) => until(`${control} to be on`, () => control.getAttribute('aria-pressed'), (on) => on === 'true');
/** What the line under the bar says. */
export const line = (page) => page.locator('.room-line p');
/** Waits until something has these words. */
export const says = (place, words) => place.filter({ hasText: words }).first().waitFor();

/** Somebody who opens a page in the room. */
export async function join(browser, server, path = '', options = {}) {
  const visited = await visit(browser, server.at(path), options);
  await line(visited.page).waitFor();
  return visited;
}

/** Somebody who opens a page and follows. */
export async function follow(browser, server, path, options) {
  const visited = await join(browser, server, path, options);
  await button(visited.page, 'Follow').click();
  return visited;
}

/** Gives the answer with this letter to the question that stands on a page. */
export const answer = (page, letter, person = 0) => page.locator(`.room-ask input[name="room-${person}"][value="${letter}"]`).check();

/** The counts of the answers that are shown in a place. */
export const counts = async (place) => (await place.locator('.votes-count').allTextContents()).map((count) => parseInt(count, 10));
/** Waits for these counts. */
export const counted = (place, wanted) => until(`the counts ${wanted}`, () => counts(place), (seen) => String(seen) === String(wanted));

/** The moment that a lab shows, in ms. */
export const momentOf = async (page, lab) => Math.floor(await page.locator(`#${lab} [data-clock]`).getAttribute('data-us') / 1_000);
/** Waits for a lab to show this moment. */
export const showsMoment = (page, lab, ms) => until(`${lab} at ${ms} ms`, () => momentOf(page, lab), (seen) => seen === ms, 60_000);

/** Has a page look hidden or visible, as when a phone falls asleep and wakes. */
export const sleep = (page, hidden) => page.evaluate((hidden) => {
  Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
  document.dispatchEvent(new Event('visibilitychange'));
}, hidden);

/** What a participant's page says about their part in a joint run. */
export const turnLine = (page) => page.locator('.is-joint .room-turn p');

/** Chooses an entry of a machine's short menu in a joint run. */
export async function actOn(page, node, act) {
  await page.locator(`.is-joint [data-node="${node}"] circle`).first().click({ force: true });
  await page.locator(`.is-joint .chosen [data-do="${act}"]`).click();
}

/** Draws a finger's stroke across a joint run's picture, between the rows of two machines. */
export async function cutBetween(page, above, below) {
  const boxOf = (selector) => page.locator(`.is-joint ${selector}`).first().boundingBox();
  const [stage, ...nodes] = await Promise.all(['.stage-svg', `[data-node="${above}"] circle`, `[data-node="${below}"] circle`].map(boxOf));
  const y = nodes.reduce((sum, node) => sum + node.y + node.height / 2, 0) / 2;
  await stroke(page, 'touch', { x: stage.x + 2, y }, { x: stage.x + stage.width - 2, y });
}

/** The machines that a lab draws as down, and its number of cut links. */
export const faultsOf = (page, lab) => page.locator(`#${lab} .stage-stack`).first().evaluate((stage) => ({
  down: [...stage.querySelectorAll('[data-role="down"]')].map((node) => node.dataset.node).join(''),
  cut: stage.querySelectorAll('[data-link]:not([data-cut="none"])').length > 0,
}));
/** Waits for these faults on all these pages. */
export const showFaults = (pages, lab, down, cut = false) => Promise.all(pages.map((page) =>
  until(`${down || 'nobody'} down, cut: ${cut}`, () => faultsOf(page, lab), (seen) => seen.down === down && seen.cut === cut, 90_000)));

/** The share link of a lab's run, as the page's own code makes it. */
export const linkOf = (page, lab) => page.evaluate(async (lab) => {
  const app = await import(new URL(document.querySelector('meta[name="app-js"]').content, document.baseURI));
  return app.run_link(document.getElementById(lab));
}, lab);
