import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { launch } from '../lib/browser.js';
import { choose, commandSays, drop, pageSays, playground } from '../lib/dropped.js';
import { fromRoot, serve } from '../lib/site.js';

describe('a file on the playground', () => {
  let site, browser, page, record;
  before(async () => {
    [site, browser] = await Promise.all([serve('/below/'), launch()]);
    ({ page, record } = await playground(browser, site));
  });
  after(async () => { await browser?.close(); await site?.close(); });

  test('the example is judged as the command judges it, and what contradicts itself can be dragged', async () => {
    assert.deepEqual(record.requests.filter((url) => url.includes('/reader-')), [], 'the reader comes with the first file');
    await page.getByRole('button', { name: 'Try an example history' }).click();
    assert.deepEqual(await pageSays(page, 'example.jsonl'), await commandSays(fromRoot('src/page/dropped/example.jsonl')));
    assert.equal(await page.getByRole('heading', { level: 1 }).innerText(), 'example.jsonl is not linearizable');
    assert.deepEqual(record.requests.filter((url) => url.includes('/scenario_reader')), [], 'a history needs no protocol');
    await page.getByRole('button', { name: /^Drag these/ }).click();
    await page.locator('[data-board][data-mounted] [data-level="linearizable"][data-holds="no"]').waitFor();
  });

  test('so are transactions', async () => {
    const path = fromRoot('tests/histories/write-skew.edn');
    await choose(page, path);
    assert.deepEqual(await pageSays(page, 'write-skew.edn'), await commandSays(path));
  });

  test('a scenario that is dropped runs, and nothing has left the page', async () => {
    await drop(page, 'mine.toml', readFileSync(fromRoot('src/file-reader/example.toml'), 'utf8'));
    await page.locator('[data-playground]').getByText('Opened mine.toml.').first().waitFor();
    assert.match(await page.getByRole('heading', { level: 1 }).innerText(), /Three/);
    assert.deepEqual([record.errors, record.breaches, record.requests.filter((url) => !url.startsWith(site.origin))], [[], [], []]);
  });
});
