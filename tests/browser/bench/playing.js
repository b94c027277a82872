// The ways in which a lab plays, each with a function that opens it on a site and sets it going.

import { visit } from '../lib/browser.js';
import { Plate, mount } from '../lib/plate.js';
import { fill, project } from '../lib/projector.js';
import * as room from '../lib/room.js';
import { pages } from '../lib/site.js';

export const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true };
const RAFT = 'two-leaders';

/** The lab files in this folder that are played. `like` is a lesson with the same protocol and scene. */
export const labFiles = [
  { name: 'seven' },
  { name: 'crowd' },
  { name: 'load', like: 'scaling/queues-balancers-and-the-tail/' },
];

export const skipQuestions = (page) =>
  page.locator('button[value=skip]').evaluateAll((buttons) => buttons.forEach((button) => button.click()));

/** Plays a lab, at its own speed unless another is given. It presses without a pointer, which would hover. */
export async function play(plate, slowdown) {
  await plate.root.evaluate((root, slowdown) => {
    root.querySelector('.stage-stack').scrollIntoView({ block: 'center', behavior: 'instant' });
    const speed = root.querySelector('[data-do="speed"]');
    if (slowdown !== null) {
      speed.value = slowdown;
      speed.dispatchEvent(new Event('change', { bubbles: true }));
    }
    root.querySelector('[data-do="play"]:not(.is-on)')?.click();
  }, slowdown ?? null);
}

/** Returns a function that opens a lab on a phone. `prepare` takes its plate. */
const onPhone = (address, id, slowdown, prepare) => async (browser, site) => {
  const { page, context, record } = await visit(browser, address(site), phone);
  await skipQuestions(page);
  const plate = await mount(page, id);
  await prepare?.(plate);
  await play(plate, slowdown);
  return { page, record, close: () => context.close() };
};
/** The playground plays its first seconds by itself, and then stops. */
const skipOpening = (plate) => plate.root.locator('[data-do="play"]:not(.is-on)').waitFor();
const inLesson = (path) => (bench) => bench.site.at(path);
const ofFile = (name) => (bench) => bench.at(name);

async function onProjector(browser, bench) {
  const screen = { viewport: { width: 1920, height: 1080 } };
  const { page, context, record } = await project(browser, bench.site.at(pages.lesson), screen);
  await skipQuestions(page);
  await play(new Plate(page, await fill(page, RAFT)), 20);
  return { page, record, close: () => context.close() };
}

/** A participant's phone. The projector and the presenter's window are in the same browser. */
async function inJointRun(browser, bench) {
  const server = await room.serveRoom(bench.folder);
  const presenter = await room.present(browser, server);
  await room.project(presenter);
  const { page, context, record } = await room.follow(browser, server, '', phone);
  await presenter.page.keyboard.press('PageDown');
  await room.says(presenter.page.locator('[data-next-section]'), 'When the network heals');
  await presenter.page.keyboard.press('PageDown');
  await room.button(presenter.page.locator('[aria-current]'), 'Start the game').click();
  await room.says(room.turnLine(page), 'You have the scissors.');
  return { page, record, close: () => Promise.all([context.close(), presenter.context.close(), server.stop()]) };
}

/** With `beside`, the other page is measured at that slowdown too. With `hasFrameGoal`, the slow phone plays it too. */
export const cases = [
  { what: 'Raft, 20 times slower', open: onPhone(inLesson(pages.lesson), RAFT, 20), beside: 20, hasFrameGoal: true },
  { what: 'Raft, 5 times slower', open: onPhone(inLesson(pages.lesson), RAFT, 5), hasFrameGoal: true },
  {
    what: 'Raft in real time',
    open: onPhone(inLesson('playground/'), 'playground', 1, skipOpening),
    beside: 1,
    hasFrameGoal: true,
  },
  {
    what: 'Raft after a crash',
    open: onPhone(inLesson(pages.lesson), RAFT, 20, (plate) => plate.to('B', 'crash')),
    hasFrameGoal: true,
  },
  { what: '7 nodes in real time', open: onPhone(ofFile('seven'), 'bench-seven', 1), hasFrameGoal: true },
  { what: '100 nodes, 500 messages', open: onPhone(ofFile('crowd'), 'bench-crowd'), hasFrameGoal: true },
  { what: '2,000 requests a second', open: onPhone(ofFile('load'), 'bench-load', 0), hasFrameGoal: true },
  { what: 'the projector', open: onProjector },
  { what: 'a joint run', open: inJointRun },
];
