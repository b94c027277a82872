// A host's site in another language, built without speaker notes.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { launch, visit } from '../browser/lib/browser.js';
import { says } from '../browser/lib/room.js';
import { startCourse } from './own-course.js';
import { files, packaged } from './packaged.js';

const LESSON = `+++
title = "Ausfall"
+++
## Eins
Größenänderung, डेटाबेस, データベースの障害が発生しました。[^a]

[^a]: ${'Eine lange Randnotiz. '.repeat(20)}

| Wann | Was |
|---|---|
| 2026-03-14 09:12 | ${'Viel Text. '.repeat(30)} |

## Zwei
${'Ein Absatz.\n\n'.repeat(30)}
## Drei
\`\`\`notes
minutes = 3
ask = "Zebrafisch?"
\`\`\`
`;

test('a document is laid out wide, found in any language, and published without its notes', async (t) => {
  const course = startCourse(t, join(packaged, 'cutset'));
  course.write('course.toml', 'title = "Kurs"\nlanguage = "de"\nlessons = ["our-database", "there-is-no-now"]');
  course.write('lessons/our-database.md', LESSON);
  const built = course.run('build', 'ours', '--out', 'site', '--no-speaker-notes');
  assert.equal(built.status, 0, built.stderr);
  for (const file of files(course.at('site')))
    assert.ok(!readFileSync(course.at(`site/${file}`)).includes('Zebrafisch'), file);
  assert.match(course.run('serve', 'site', '--no-speaker-notes').stderr, /already built/);

  const browser = await launch();
  t.after(() => browser.close());
  const server = await course.serve('site');
  const { page, record } = await visit(browser, server.at('lessons/our-database/'), {
    viewport: { width: 1440, height: 900 },
  });
  const [text, note, table] = await Promise.all(
    ['main > p', '.note', '.table'].map((part) => page.locator(part).first().boundingBox()),
  );
  assert.ok(table.width > text.width * 1.4 && table.y >= note.y + note.height);
  await page.locator('.sidebar').getByText('Zwei').click();
  await says(page.locator('.sidebar [aria-current]'), 'Zwei');

  await page.locator('[data-search]').click();
  const search = async (words, place, found) => {
    await page.getByRole('searchbox').fill('Zebrafisch');
    await says(page.locator('.search-said'), 'Nothing is found');
    await page.getByRole('searchbox').fill(words);
    await says(page.locator(`.search-found section ${place}`).first(), found);
  };
  for (const word of ['Größenänderung', 'डेटाबेस', '障害', 'データベース']) await search(word, 'a[lang="de"]', word);
  await search('clocks', 'a:not([lang])', 'lock');
  assert.deepEqual([record.errors, record.breaches], [[], []]);
});

test('a strict build accepts a copy without a section that a stock lesson links to', (t) => {
  const course = startCourse(t, join(packaged, 'cutset'));
  course.write('course.toml', 'title = "Ours"\nlessons = ["our-database", "electing-a-leader", "the-replicated-log"]');
  assert.equal(course.run('copy', 'electing-a-leader', 'ours').status, 0);
  course.edit('lessons/electing-a-leader.md', /^## [^\n]*\{#what-becomes-of-the-old-leader\}.*?(?=^## )/ms, '');
  const built = course.run('build', 'ours', '--out', 'site', '--strict', '--no-compress');
  assert.equal(built.status, 0, built.stderr);
  for (const id of ['electing-a-leader', 'the-replicated-log'])
    assert.ok(!readFileSync(course.at(`site/lessons/${id}/index.html`)).includes('what-becomes-of-the-old-leader'), id);
});
