// Leads a workshop's track from its first section to its last, and checks what a projector and a phone show.

import assert from 'node:assert/strict';
import { phone, until } from './browser.js';
import { button, follow, present, says } from './room.js';

const PROJECTOR = { width: 1366, height: 768 };
/** The smallest type that the back row can read on that projector, in px. */
const LEGIBLE_PX = 20;

/** In the presenter's page: the sections that the chosen track goes through. */
function plannedSections(trackId) {
  return [...document.querySelectorAll('.talk:not([hidden])')].flatMap((lesson) => {
    const idsIn = (parts) =>
      parts
        .flatMap((part) => [...part.querySelectorAll('.show a:first-of-type')])
        .map((link) => /#(?:lab=)?([^&]+)/.exec(link.hash)[1]);
    const skipped = [...lesson.querySelectorAll('.is-skipped')];
    return [...lesson.querySelectorAll('[data-section]:not(.is-skipped)')].map((section) => ({
      name: `${trackId}: ${lesson.id}#${section.dataset.section}`,
      lesson: lesson.id,
      anchor: section.dataset.section,
      minutes: parseInt(lesson.querySelector('h2 small').textContent, 10),
      labs: idsIn([section]),
      skippedAnchors: skipped.map((one) => one.dataset.section).filter((anchor) => anchor !== 'text'),
      skippedLabs: idsIn(skipped),
      polls: [...section.querySelectorAll('[data-ask]')].map((poll) => poll.dataset.ask),
    }));
  });
}

/** In the projector's page: what is wrong with it, once it has gone to a section. */
function faultsOfSection({ anchor, minutes, labs, skippedAnchors, skippedLabs }) {
  const box = (id) => document.getElementById(id).getBoundingClientRect();
  const isDrawn = (element) => element.getBoundingClientRect().height > 0;
  const isInUse = (lab) =>
    [...document.querySelectorAll(`[data-evidence="${lab}"]`)].some((one) => isDrawn(one) && !one.closest('.plate'));
  const faults = [...skippedAnchors, ...skippedLabs.filter((lab) => !isInUse(lab))]
    .filter((id) => box(id).height > 0)
    .map((id) => `${id} is skipped, but drawn`);
  const duration = document.querySelector('[data-duration]').textContent;
  if (!duration.startsWith(`About ${minutes} minute`)) faults.push(`“${duration}” for ${minutes}`);
  if (anchor !== 'text' && (box(anchor).top < 40 || box(anchor).top > 130))
    faults.push(`its heading is at ${box(anchor).top} px`);
  const inSight = [...document.querySelectorAll('.beside > .place > .plate')].filter(
    ({ id }) => box(id).bottom > 150 && box(id).top < innerHeight - 100,
  );
  if (anchor === 'text') return faults;
  if (labs.length > 0 && inSight[0]?.id !== labs[0]) faults.push(`it shows the lab ${inSight[0]?.id}, not ${labs[0]}`);
  if (inSight[0] && box(inSight[0].id).top < 40) faults.push(`the lab ${inSight[0].id} is pushed off the top`);
  return faults;
}

const wordsOf = async (part) => (await part.textContent()).replace(/\s+/g, '');

/** Asks a question, and returns what is wrong with it on the projector and on the phone. */
async function faultsOfPoll(poll, projector, page) {
  await button(poll, 'Ask everyone').click();
  const question = await wordsOf(poll.locator('[data-question]'));
  const [wall, sheet] = [projector.locator('.room-wall:not([hidden])'), page.locator('.room-ask:not([hidden])')];
  const faults = [];
  for (const part of [wall, sheet]) {
    await until(
      'the question',
      () => wordsOf(part),
      (words) => words.includes(question),
    );
    if ((await wordsOf(part.locator('.room-setting'))) !== (await wordsOf(poll.locator('[data-setting]'))))
      faults.push('facts are missing');
  }
  const { fits, px } = await wall.evaluate((box) => ({
    fits: box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1,
    px: parseFloat(getComputedStyle(box.querySelector('.room-setting')).fontSize),
  }));
  if (!fits || px < LEGIBLE_PX) faults.push(`on the projector it ${fits ? 'fits' : 'overflows'} at ${px} px`);

  const more = page.locator('.room-more');
  const areAllInSight = () =>
    sheet.locator('.choices li').evaluateAll((all) => all.at(-1).getBoundingClientRect().bottom <= innerHeight + 1);
  await until(
    'all choices, or a pointer to them',
    async () => (await areAllInSight()) !== (await more.isVisible()),
    Boolean,
  );
  if (await more.isVisible()) await more.tap();
  if (!(await areAllInSight())) faults.push('the phone hides a choice');
  if (await sheet.evaluate((box) => box.scrollWidth > box.clientWidth)) faults.push('it is wider than the phone');
  await button(poll, 'Stop asking').click();
  await wall.waitFor({ state: 'detached' });
  return faults;
}

/** Opens a room with a presenter and one phone. `rehearse` then leads a track, and asks each question that is new. */
export async function startRehearsal(browser, server) {
  const presenter = await present(browser, server, { viewport: PROJECTOR });
  const desk = presenter.page;
  const { page, record } = await follow(browser, server, '', phone);
  const opened = presenter.context.waitForEvent('page');
  await button(desk, 'Open the projector’s window').click();
  const projector = await opened;
  await projector.setViewportSize(PROJECTOR);
  await says(desk.locator('[data-shows]'), 'The projector shows');
  const asked = new Set();

  async function chooseTrack(trackId) {
    if (await button(desk, 'All lessons').isVisible()) await button(desk, 'All lessons').click();
    await desk.locator('[data-keeps="track"]').selectOption(trackId);
  }

  async function rehearse(trackId) {
    await chooseTrack(trackId);
    const sections = await desk.evaluate(plannedSections, trackId);
    assert.ok(sections.length > 1, trackId);
    const faults = [];
    for (const [nth, section] of sections.entries()) {
      const own = desk.locator(`#${section.lesson} [data-section="${section.anchor}"]`);
      await (nth === 0 ? own.locator('h3 a') : desk.locator('[data-desk="on"]')).click();
      await own.and(desk.locator('[aria-current]')).waitFor();
      const isThere = ({ lesson, anchor }) => {
        const { desk, screen } = JSON.parse(sessionStorage.getItem('cutset.room.lead /a/'));
        return document.body.dataset.lesson === lesson && screen.section === anchor && screen.did === desk.cue.id;
      };
      await projector.waitForFunction(isThere, section);
      // The projector's own styles and the labs may still be on their way.
      const look = () => projector.evaluate(faultsOfSection, section);
      const seen = await until('the section', look, (found) => found.length === 0, 4_000).catch(look);
      faults.push(...seen.map((fault) => `${section.name}: ${fault}`));
      for (const id of section.polls.filter((id) => !asked.has(id))) {
        asked.add(id);
        await page.locator(`body[data-lesson="${section.lesson}"] .room-line`).waitFor();
        const found = await faultsOfPoll(desk.locator(`[data-ask="${id}"]`), projector, page);
        faults.push(...found.map((fault) => `${id}: ${fault}`));
      }
    }
    await says(desk.locator('[data-next-section]'), /none, this is the last|min for/);
    assert.deepEqual([...faults, ...record.errors, ...presenter.record.errors], []);
  }
  return { desk, projector, page, chooseTrack, rehearse };
}
