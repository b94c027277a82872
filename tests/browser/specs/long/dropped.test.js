import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { findings } from '../../lib/axe.js';
import { launch, phone, places, until } from '../../lib/browser.js';
import { choose, drop, file, pageSays, playground, shown } from '../../lib/dropped.js';
import { fromRoot, serve } from '../../lib/site.js';

const MIB = 2 ** 20;
const scenario = readFileSync(fromRoot('src/file-reader/example.toml'), 'utf8');

const event = (process, type, f, value = null, key = undefined) => `${JSON.stringify({ process, type, f, value, key })}\n`;
const done = (process, f, value, key) => event(process, 'invoke', f, f === 'read' ? null : value, key) + event(process, 'ok', f, value, key);
const stale = done(0, 'write', 3) + done(1, 'write', 4) + done(2, 'read', 3);

/** Operations that all overlap, and then reads that no order of them explains: the search has to try every order. */
function hard() {
  const clients = [...Array(24).keys()];
  const swaps = (type) => clients.map((n) => event(n, type, 'cas', [n % 6, (n * 5 + 1 + Math.floor(n / 6)) % 6])).join('');
  const writes = (type) => clients.map((n) => event(100 + n, type, 'write', n % 6)).join('');
  return swaps('invoke') + writes('invoke') + swaps('ok') + writes('ok') + done(50, 'read', 1) + done(50, 'read', 2);
}

describe('files on the playground', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(t, options = {}) {
    const visited = await playground(browser, site, { reducedMotion: 'reduce', ...options });
    t.after(() => visited.context.close());
    return visited;
  }
  const title = (page) => page.getByRole('heading', { level: 1 });
  const titled = (page, text) => until('the title', () => title(page).innerText(), (seen) => seen === text, 120_000);
  const button = (page, name) => page.getByRole('button', { name });

  for (const [place, options] of places) {
    test(`each state is accessible and fits the page at ${place}`, async (t) => {
      const { page, record } = await open(t, options);
      const check = async (state) => {
        assert.deepEqual(await findings(page), [], state);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0, state);
      };
      await button(page, 'Try an example history')[options.hasTouch ? 'tap' : 'click']();
      await shown(page, 'judged');
      await button(page, /^Drag these/)[options.hasTouch ? 'tap' : 'click']();
      await page.locator('[data-board][data-mounted]').waitFor();
      await check('the example');
      const files = [
        [file('fine', done(0, 'write', 1) + done(1, 'read', 1)), 'fine is linearizable'],
        [file('zero', done(0, 'read', 0)), 'zero is not linearizable'],
        [fromRoot('tests/histories/read-skew.jsonl'), 'read-skew.jsonl is not serializable'],
        [file('bad', `${stale}{"process": 1`), 'bad can’t be read'],
        [file('long', ' '.repeat(8 * MIB + 1)), 'Too long to judge here. cutset check can.'],
      ];
      for (const [chosen, expected] of files) {
        await choose(page, chosen);
        await titled(page, expected);
        await shown(page);
        await check(expected);
      }
      assert.deepEqual([record.errors, record.breaches], [[], []]);
    });
  }

  test('by keys alone: a file is chosen, its contradiction is undone, and the way back leads to the button', async (t) => {
    const { page } = await open(t);
    const opener = page.locator('[data-playground] [data-open-file]');
    const name = await page.title();
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), opener.press('Enter')]);
    await chooser.setFiles(file('store.jsonl', stale));
    await shown(page, 'judged');
    assert.equal(await page.locator(':focus').innerText(), 'store.jsonl is not linearizable');
    assert.equal(await page.locator('[data-verdict="fails"] span').first().innerText(), 'no: line 5 contradicts lines 1 and 3');
    await page.keyboard.press('Tab');
    assert.equal(await page.locator(':focus').innerText(), 'Drag these three');
    await page.keyboard.press('Enter');
    const board = page.locator('[data-board][data-mounted]');
    await board.locator('[data-act="2"]').focus();
    for (let presses = 0; presses < 30; presses += 1) await page.keyboard.press('ArrowLeft');
    await board.locator('[data-level="linearizable"][data-holds="yes"]').waitFor();
    await button(page, 'Back to the cluster').press('Enter');
    assert.ok(await opener.evaluate((one) => one === document.activeElement));
    assert.equal(await page.title(), name);
  });

  test('a file that is dragged over the page is invited, until it leaves or is dropped', async (t) => {
    const { page } = await open(t);
    const veil = page.getByText('Drop the file to open it');
    await drop(page, 'h', stale, ['dragenter', 'dragenter', 'dragleave']);
    assert.ok(await veil.isVisible());
    await drop(page, 'h', stale, ['dragleave']);
    assert.ok(await veil.isHidden());
    await drop(page, 'h', stale);
    await titled(page, 'h is not linearizable');
    assert.ok(await veil.isHidden());
  });

  test('the option that the command advises is filled in, and a wrong one can be taken back', async (t) => {
    const { page } = await open(t, phone);
    await choose(page, file('h', done(0, 'read', 'a b') + done(0, 'write', 'c')));
    await shown(page, 'judged');
    assert.equal(await page.getByLabel('Initial values').inputValue(), '"a b"');
    await button(page, 'Check again').tap();
    await titled(page, 'h is linearizable');
    await page.getByLabel('Model').selectOption('queue');
    await button(page, 'Check again').tap();
    await titled(page, 'h can’t be read');
    await page.getByLabel('Model').selectOption('');
    await button(page, 'Check again').tap();
    await titled(page, 'h is linearizable');
  });

  test('a scenario in a lesson’s block runs, and what is wrong with one is told with its line', async (t) => {
    const { page } = await open(t);
    await choose(page, file('lesson.md', `# A lesson\n\n\`\`\`lab\n${scenario.replace('seed = 1', 'seed = "one"')}\`\`\`\n`));
    assert.match((await pageSays(page, 'lesson.md')).problem, /^lesson\.md:10: found string "one"/);
    await choose(page, file('lesson.md', `# A lesson\n\n\`\`\`lab\n${scenario}\`\`\`\n`));
    await page.locator('[data-playground]').getByText('Opened lesson.md.').first().waitFor();
  });

  test('each limit of size: at it a file is read, and beyond it the page says what can read it', async (t) => {
    const { page } = await open(t);
    await choose(page, file('at', stale.padEnd(8 * MIB)));
    await titled(page, 'at is not linearizable');
    await choose(page, file('beyond', stale.padEnd(8 * MIB + 1)));
    assert.match((await pageSays(page, 'beyond'))['too-long'], /up to 8 MiB/);
    await choose(page, file('at.gz', gzipSync(stale.padEnd(64 * MIB))));
    await titled(page, 'at.gz is not linearizable');
    await choose(page, file('beyond.gz', gzipSync(stale.padEnd(64 * MIB + 1))));
    assert.match((await pageSays(page, 'beyond.gz'))['too-long'], /more than 64 MiB/);
    await choose(page, file('beyond.toml', scenario.padEnd(MIB + 1)));
    assert.match((await pageSays(page, 'beyond.toml')).problem, /more than 1 MiB; use `cutset run` instead/);
    await choose(page, file('at.toml', scenario.padEnd(MIB)));
    await page.locator('[data-playground]').getByText('Opened at.toml.').first().waitFor();
  });

  test('a long search shows its progress, can be cancelled, and ends at its limit', async (t) => {
    const { page } = await open(t);
    await choose(page, file('first', stale));
    await shown(page, 'judged');
    await choose(page, file('hard', hard()));
    await (await shown(page, 'working')).getByText(/^Checking \d+ operations/).waitFor();
    await button(page, 'Cancel').click();
    await titled(page, 'first is not linearizable');
    await until('the worker to end', () => page.workers().length, (count) => count === 0);

    await choose(page, file('hard', hard()));
    await shown(page, 'partly');
    assert.equal(await title(page).innerText(), 'Too long to judge here. cutset check can.');
    await button(page, 'Cancel').click();
    await (await shown(page, 'judged')).getByText('you cancelled the check').waitFor();
  });

  test('hostile names and values stay text', async (t) => {
    const { page, record } = await open(t, phone);
    const bad = '<img src=x onerror=alert(1)>';
    const short = (text) => done('<b>', 'write', '<i>', text) + done(bad, 'write', '"><u>', text) + done('&lt', 'read', '<i>', text);
    const texts = [
      short('<s>'),
      short(bad.repeat(500)).replaceAll('<i>', `</script>\`${bad}\``),
      event(bad, 'ok', 'txn', [['r', bad, bad]]),
      event(0, bad, 'read'),
      scenario.replace('"quorum"', `"${bad}"`),
    ];
    for (const [nth, text] of texts.entries()) {
      await choose(page, file(`${bad}${nth}`, text));
      await pageSays(page, `${bad}${nth}`);
      if (nth === 0) {
        await button(page, 'Drag these three').tap();
        await page.locator('[data-board][data-mounted]').waitFor();
      }
      assert.equal(await page.locator('[data-dropped] :is(img, script, u, s, i)').count(), 0);
      assert.ok((await page.locator('[data-found]').textContent()).includes('<img src=x'));
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
    }
    assert.deepEqual([record.errors, record.breaches, record.failed], [[], [], []]);
  });

  test('if the reader can’t be fetched the page says so, and the next file tries again', async (t) => {
    const { page, context } = await open(t);
    await context.route('**/history_reader_bg.wasm', (route) => route.abort());
    await choose(page, file('h', stale));
    await (await shown(page, 'failed')).getByText('Check your connection').waitFor();
    await context.unroute('**/history_reader_bg.wasm');
    await choose(page, file('h', stale));
    await titled(page, 'h is not linearizable');
  });
});
