import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { launch, until, visit } from '../browser/lib/browser.js';
import { mountAll } from '../browser/lib/plate.js';
import { startRehearsal } from '../browser/lib/rehearsal.js';
import { behindRouter, button, ownAddress, present, says } from '../browser/lib/room.js';
import { startCourse, teach } from './own-course.js';
import { files, packaged } from './packaged.js';

const program = join(packaged, 'cutset');
const LESSON = 'lessons/our-database.md';

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

/** Searches, and returns the address of the first result. */
async function firstHit(page, words) {
  await page.locator('[data-search]').click();
  await page.getByRole('searchbox').fill(words);
  return page.locator('.search-found section a').first().getAttribute('href');
}

test('the tutorial leads to a course that is taught to two participants', (t) => teach(startCourse(t, program), browser));

test('a host’s own track is rehearsed: polls bring their facts, and skipped labs stay away', async (t) => {
  const fence = (kind, text) => `\`\`\`${kind}\n${text}\n\`\`\``;
  const lab = (id) => fence('lab', `id = "${id}"\ntitle = "Lab ${id}"\ncaption = "A standby."\nprotocol = "primary_backup"\nnodes = ["P", "Q", "W"]\nclients = 1\nuntil = "5s"`);
  const prose = 'The team writes down what it saw, before it goes on to the next step in the list.\n\n'.repeat(6);
  const facts = 'Two timers matter.\n\n- A copy every 2 s\n- A check every 700 ms\n\n| Site | Delay |\n|---|---|\n| West | 40 ms |\n\n![Both sites](sites.svg)';
  const question = fence('predict', 'id = "q"\nquestion = "Which timer runs out first?"\nchoices = ["The copy.", "The check.", "Both.", "Neither.", "It depends."]\nanswer = "b"\nlab = "three"\nat = "3s"\nbecause = "It is shorter."');
  const course = startCourse(t, program);
  course.write('course.toml', 'title = "Ours"\nlessons = ["our-database"]\n[[track]]\ntitle = "Short"\nlessons = ["our-database"]\nwithout = ["our-database#second"]');
  course.write('lessons/sites.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="80"><circle cx="40" cy="40" r="30"/></svg>');
  course.write(LESSON, ['# Ferries', '## First', lab('one'), prose, '## Second', lab('two'), prose, '## Story', prose, '## Third', 'Now the timers.', '### Timers', facts, question, lab('three'), '## Last', 'That is all.'].join('\n\n'));
  const { desk, projector, page, rehearse } = await startRehearsal(browser, await course.serve());
  await rehearse('track-1');

  await button(desk, 'Back').click();
  await button(desk, 'Ask everyone').click();
  for (const window of [projector, page]) {
    await says(window.locator('.room-setting li'), 'every 700 ms');
    await says(window.locator('.room-setting td'), '40 ms');
    await until('the picture', () => window.locator('.room-setting img').evaluate((picture) => picture.naturalWidth), Boolean);
  }
  for (const window of [desk, page]) await window.context().close();
});

test('a page follows each save, and shows all errors over the last good version', async (t) => {
  const course = startCourse(t, program);
  course.edit(LESSON, 'nodes =', 'nods =');
  const server = await course.serve();
  const { page, context } = await visit(browser, server.at('lessons/our-database/'));
  const errors = page.locator('.course-errors li');
  await says(errors, 'unknown key `nods`');

  course.edit(LESSON, 'nods =', 'nodes =');
  await page.getByRole('heading', { name: 'Our database fails over' }).waitFor();
  await page.waitForResponse(/building\.json/);
  course.edit(LESSON, 'Our app', 'Our zeppelin');
  await says(page.locator('main'), 'Our zeppelin');

  course.edit(LESSON, 'crash = "A"', 'crash = "X"');
  course.edit('course.toml', 'promise', 'promis');
  await until('both errors', () => errors.allInnerTexts(), (seen) => seen.length === 2);
  await until('the terminal', server.said, (said) => /course\.toml:2: unknown key `promis`.*\n.*our-database\.md:\d+: .*`X`.*\n2 errors/.test(said));
  await page.reload();
  await says(page.locator('main'), 'Our zeppelin');
  await says(errors, 'promis');
  assert.equal((await mountAll(page)).length, 1);

  course.edit(LESSON, 'crash = "X"', 'crash = "A"');
  course.edit('course.toml', 'promis', 'promise');
  await errors.first().waitFor({ state: 'detached' });
  const finds = async () => {
    await page.reload();
    return firstHit(page, 'zeppelin').catch(() => '');
  };
  await until('the search', finds, (hit) => hit.endsWith('lessons/our-database/#a-confirmed-order'), 60_000);
  // Before the next edit: closing a page while it reloads can hang.
  await context.close();

  course.edit('course.toml', '"our-database",', '"quorums",');
  const status = async (path) => (await fetch(server.at(path))).status;
  await until('the old page to go', () => status('lessons/our-database/'), (seen) => seen === 404);
  assert.equal(await status('lessons/quorums/'), 200);

  await server.stop();
  assert.deepEqual(readdirSync(course.at('tmp')), [], 'the server leaves nothing behind');
});

test('participants in an open room are not reloaded, and see no errors', { skip: !ownAddress }, async (t) => {
  const course = startCourse(t, program);
  const server = await course.serve();
  const remote = await behindRouter(server);
  const status = async (from) => (await fetch(from.at('building.json'))).json();
  assert.ok((await status(remote)).revision, 'an author behind a container’s port is told');
  const presenter = await present(browser, server);
  course.edit(LESSON, 'nodes =', 'nods =');
  await until('the error', () => status(server), ({ problems }) => problems.length > 0);
  assert.deepEqual(await status(remote), { revision: null, problems: [] });
  await presenter.context.close();
});

test('the built site has search, frames, credit and an offline copy, and its text stays text', async (t) => {
  const course = startCourse(t, program);
  course.followTutorial();
  const markup = '<button id=x>&amp;\'</button>';
  for (const text of ['When our database fails', 'Failover in a morning']) course.edit('course.toml', text, `${text} ${markup}`);
  for (const text of ['fails over', 'A confirmed order', 'once a second.', 'No order.', 'its standby', 'order back.', 'afterwards?', 'nobody']) {
    course.edit(LESSON, text, `${text} ${markup}`);
  }
  const built = course.run('build', 'ours', '--out', 'site');
  assert.equal(built.status, 0, built.stderr);
  assert.match(built.stderr, /^(warning: .*: this HTML is shown as text: `<\w+>`; .*\n){9}$/);
  for (const file of files(course.at('site')).filter((name) => name.endsWith('.html'))) {
    assert.ok(!readFileSync(course.at(`site/${file}`), 'utf8').includes('<button id=x>'), file);
  }
  assert.ok(!existsSync(course.at('site/agreement')), 'no page of the stock site is left');

  const server = await course.serve('site');
  const { page, context, record } = await visit(browser, server.at('embed/3/our-database/failover/'), { serviceWorkers: 'allow' });
  assert.equal((await mountAll(page)).length, 1);
  await page.goto(server.at('lessons/our-database/'));
  await mountAll(page);
  assert.equal(await page.locator('#x, .credit').count(), 0);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  assert.deepEqual([record.errors, record.breaches], [[], []]);
  await server.stop();
  await page.goto(server.at('lessons/electing-a-leader/'));
  await says(page.locator('.credit'), 'from Cutset, by The Cutset authors, CC BY 4.0');
  assert.match(await firstHit(page, 'ships its log once a second'), /lessons\/our-database\//);
  await context.close();

  const before = files(course.at('site'));
  course.edit(LESSON, 'nodes =', 'nods =');
  assert.equal(course.run('build', 'ours', '--out', 'site').status, 1);
  assert.deepEqual(files(course.at('site')), before);
  assert.match(course.run('build', 'ours', '--out', 'ours').stderr, /^ours has files that cutset did not write/);
  assert.match(course.run('new', 'site').stderr, /^site is not an empty folder/);
});
