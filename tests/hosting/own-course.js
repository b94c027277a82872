// A host's own course, made outside the checkout by a program that finds no other on its PATH.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { visit } from '../browser/lib/browser.js';
import { mountAll } from '../browser/lib/plate.js';
import { answer, button, counted, follow, present, project, says } from '../browser/lib/room.js';
import { scratch, start } from './packaged.js';

const tutorial = readFileSync(new URL('../../docs/tutorial.md', import.meta.url), 'utf8');
/** The files that the tutorial has its reader write, as [path, text]. */
const tutorialFiles = [...tutorial.matchAll(/^(`{3,})\w+ (\S+\.(?:md|toml))\n(.*?)^\1$/gms)].map(([, , path, text]) => [path, text]);

/** Starts the course `ours` in a folder that is removed after the test. */
export function startCourse(t, program, env = {}) {
  const folder = scratch();
  const stops = [];
  t.after(async () => {
    await Promise.all(stops.map((stop) => stop()));
    folder.remove();
  });
  const at = (path) => join(folder.path, path);
  mkdirSync(at('tmp'));
  const options = { cwd: folder.path, env: { ...env, PATH: '', TMPDIR: at('tmp') } };
  const course = {
    at,
    run: (...args) => spawnSync(program, args, { ...options, encoding: 'utf8' }),
    write: (path, text) => writeFileSync(at(`ours/${path}`), text),
    edit: (path, from, to) => course.write(path, readFileSync(at(`ours/${path}`), 'utf8').replace(from, to)),
    followTutorial() {
      assert.deepEqual(tutorialFiles.map(([path]) => path), ['lessons/our-database.md', 'course.toml']);
      for (const [path, text] of tutorialFiles) course.write(path, text);
    },
    async serve(dir = 'ours') {
      const args = ['serve', dir, '--bind', '0.0.0.0', '--port', '0', '--base', '/a/'];
      const server = await start(program, args, (said) => /You lead the room from (\S+)\n/.exec(said)?.[1], options);
      stops.push(server.stop);
      return { ...server, lead: server.address, at: (path = '') => new URL(`/a/${path}`, server.address).href };
    },
  };
  const started = course.run('new', 'ours');
  assert.equal(started.status, 0, started.stderr);
  return course;
}

/** Follows the tutorial, and teaches its lesson to two participants. */
export async function teach(course, browser) {
  course.followTutorial();
  assert.match(course.run('claims', 'ours').stdout, /^[1-9]\d* claims replayed, 0 false$/m);
  const server = await course.serve();

  const home = await visit(browser, server.at());
  assert.equal(await home.page.title(), 'When our database fails');
  assert.deepEqual(await home.page.locator('.wordmark > :first-child, .own-title').allInnerTexts(), Array(2).fill('When our database fails'));
  assert.match(await home.page.locator('.hero-ways .size').textContent(), /^4 lessons, about \d+ minutes in all/);
  assert.equal((await mountAll(home.page)).length, 1);

  const presenter = await present(browser, server);
  assert.match(await presenter.page.locator('[data-keeps="track"] :checked').textContent(), /Failover in a morning/);
  const projector = await project(presenter, 'Our database fails over');
  const people = [await follow(browser, server, ''), await follow(browser, server, 'glossary/')];
  for (const { page } of people) await page.waitForURL(server.at('lessons/our-database/'));
  const poll = presenter.page.locator('[data-ask="our-database/after-failover"]');
  await button(poll, 'Ask everyone').click();
  await answer(people[0].page, 'a');
  await answer(people[1].page, 'b');
  await counted(poll, [1, 1, 0]);
  await button(poll, 'Play to reveal the answer').click();
  await projector.locator('#failover[data-complete] .is-play.is-on').waitFor();
  await projector.locator('#failover [data-do="speed"]').evaluate((speed) => { speed.value = '1'; speed.dispatchEvent(new Event('change', { bubbles: true })); });
  await says(people[0].page.locator('.room-fate'), 'The answer is b.');
  await button(presenter.page, 'the standby').click();
  await projector.locator('[data-key="backup.ack"] [data-value="all"][aria-pressed="true"]').waitFor({ state: 'attached' });
  for (const { record, context } of [home, presenter, ...people]) {
    assert.deepEqual([record.errors, record.breaches], [[], []]);
    await context.close();
  }
}
