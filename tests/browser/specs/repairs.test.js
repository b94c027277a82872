// The repairs: verdicts, errors, links, and keeping the reader's work. `first-repair` has the main path.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, describe, test } from 'node:test';
import { attack, button, openRepair, repairs, script, scriptsOf, source, story, verdict, write } from '../lib/attack.js';
import { findings } from '../lib/axe.js';
import { launch, phone, until, visit } from '../lib/browser.js';
import { binary, fromRoot, serve } from '../lib/site.js';

const ID = 'count-deposits';

describe('a repair', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  test('each has the same verdict and the same story as on the command line', async () => {
    for (const id of repairs) {
      const [name] = scriptsOf(id, 'wrong-');
      const { page, context } = await openRepair(browser, site, id);
      await write(page, script(id, name));
      await attack(page);
      const { stdout } = spawnSync(binary(), ['attack', fromRoot(`content/repairs/${id}.toml`), fromRoot(`tests/repairs/${id}/${name}`)], { encoding: 'utf8' });
      assert.ok(stdout.includes(await verdict(page, /^Broken/)), `${id}: ${stdout}`);
      const lines = [...stdout.matchAll(/^ *\d+\. (.*)$/gm)].map(([, line]) => line.replaceAll('`', '').replaceAll('\'', '’'));
      assert.deepEqual((await story(page)).slice(0, lines.length), lines, id);
      await context.close();
    }
  });

  test('shows errors at their line, ends an endless loop, and keeps a script’s text as text', async () => {
    const { page, context } = await openRepair(browser, site, ID);
    await write(page, 'fn on_request(req) {\n  reply(req, null);\n}');
    await page.locator('.repair-error').filter({ hasText: 'Line 2: there is no null' }).waitFor();
    assert.match(await page.locator('.cm-line.has-error').innerText(), /reply\(req, null\)/);
    await write(page, 'fn on_request(req) {\n  this.disk["<b>x</b>"] = "<img src=x>";\n  loop { }\n}');
    await attack(page);
    await verdict(page, /^Broken/);
    assert.match((await story(page)).at(-1), /line 3: .*endless loop/);
    await write(page, 'fn on_request(req) {\n  this.disk["<b>x</b>"] = "<img src=x>";\n}');
    await page.locator('.sequence-writes').filter({ hasText: '<b>x</b>' }).first().waitFor();
    assert.equal(await page.locator('main img').count(), 0);
    await context.close();
  });

  test('works by keys: Tab indents, Escape and Tab leave, and a slash is no shortcut', async () => {
    const { page, context } = await openRepair(browser, site, ID);
    await write(page, 'fn on_start() {');
    await page.keyboard.type('\n// a\n');
    await page.keyboard.press('Tab');
    assert.equal(await source(page), 'fn on_start() {\n  // a\n    ');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Reset the script');
    await context.close();
  });

  test('keeps work across a reload and two resets, and exports it with the progress', async () => {
    const { page, context } = await openRepair(browser, site, ID, phone);
    const original = await source(page);
    for (const text of ['// first', '// second']) {
      await write(page, text);
      await button(page, 'Reset the script').tap();
      assert.equal(await source(page), original);
    }
    await page.reload();
    for (const text of ['// second', '// first']) {
      await button(page, 'Bring my script back').tap();
      assert.equal(await source(page), text);
    }
    await page.goto(site.at('contents/'));
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').tap()]);
    const saved = JSON.parse((await (await download.createReadStream()).toArray()).join(''));
    assert.deepEqual(saved.scripts, { [ID]: '// first', [`${ID}/earlier`]: '// second' });
    await context.close();
  });

  test('resets and brings a script back while a second tab is open', async () => {
    const { page, context } = await openRepair(browser, site, ID);
    const [original, other] = [await source(page), await context.newPage()];
    await other.goto(page.url());
    await other.locator('.sequence-row').first().waitFor();
    const bothShow = (text) => until('both tabs', () => Promise.all([page, other].map(source)), (all) => all.every((it) => it === text));
    for (let round = 0; round < 8; round++) {
      await write(page, `// round ${round}`);
      await button(page, 'Reset the script').click();
      await bothShow(original);
      await button(round % 2 ? other : page, 'Bring my script back').click();
      await bothShow(`// round ${round}`);
    }
    await page.reload();
    await bothShow('// round 7');
    await context.close();
  });

  test('is saved under its course’s path, and opens what was saved without one', async (t) => {
    const course = await serve('/a/');
    t.after(() => course.close());
    const { page, context } = await openRepair(browser, course, ID);
    await page.evaluate((id) => localStorage.setItem('cutset.progress', JSON.stringify({ version: 1, scripts: { [id]: '// old' } })), ID);
    await page.reload();
    await page.locator('.cm-content').filter({ hasText: '// old' }).waitFor();
    await write(page, '// new');
    const stored = await page.evaluate(() => ({ ...localStorage }));
    assert.deepEqual(['cutset.progress', 'cutset.progress /a/'].map((key) => JSON.parse(stored[key]).scripts[ID]), ['// old', '// new']);
    await context.close();
  });

  test('stays passed when the script that passed it is broken now', async () => {
    const { page, context } = await visit(browser, site.at('repairs/'));
    const stored = { version: 1, passed: { 'repairs/store-a-value': true }, scripts: { 'store-a-value': script('store-a-value', 'subtle-max.rhai') } };
    await page.evaluate((text) => localStorage.setItem('cutset.progress', text), JSON.stringify(stored));
    await page.goto(site.at('repairs/store-a-value/'));
    await verdict(page, /^Broken/);
    await page.goto(site.at('repairs/'));
    await page.locator('[data-solved][data-repair-id="store-a-value"]').waitFor();
    await context.close();
  });

  test('warns at a line, names a flood, and drops both with the next edit', async () => {
    const { page, context } = await openRepair(browser, site, ID);
    await write(page, 'fn on_start() { set_timer("t", 0); }\nfn on_timer(name) { set_timer("t", 0); }\nfn onRequest(req) { }');
    await attack(page);
    await verdict(page, /^Broken by an error in the script, in run 1\./);
    assert.match((await story(page)).at(-1), /line 2: .*flood/);
    assert.match(await page.locator('.repair-script .repair-warnings').innerText(), /Line 3: .*on_request/);
    assert.match(await page.locator('.cm-line.has-warning').innerText(), /onRequest/);
    assert.deepEqual(await findings(page), []);
    await write(page, script(ID, 'right-ledger.rhai'));
    await attack(page);
    assert.doesNotMatch(await page.locator('main').innerText(), /flood|onRequest/);
    await context.close();
  });

  test('runs a script from a link only after a press, here and in the playground', async () => {
    const sender = await openRepair(browser, site, ID, { permissions: ['clipboard-read', 'clipboard-write'] });
    const text = 'fn on_request(req) { this.disk.theirs = 1; reply(req, 1234); }';
    await write(sender.page, text);
    await sender.page.locator('.story').filter({ hasText: '1234' }).waitFor();
    await button(sender.page, 'Copy link').click();
    await sender.page.getByText('Copied').waitFor();
    const { hash } = new URL(await sender.page.evaluate(() => navigator.clipboard.readText()));

    const { page, context } = await openRepair(browser, site, ID, {}, hash);
    await page.getByText('This link has a script in it.').waitFor();
    assert.doesNotMatch(await source(page) + await story(page), /1234/);
    await button(page, 'Run the script').click();
    await until('its run', () => story(page), (lines) => /1234/.test(lines));
    assert.equal(await source(page), text);

    await page.goto(site.at(`playground/#lab=playground&${hash.slice(1)}`));
    await page.getByText('This link has a script in it.').waitFor();
    assert.equal(await page.locator('[data-node="Bank"]').count(), 0);
    await button(page, 'Run the script').click();
    await page.locator('[data-node="Bank"]').waitFor();

    const wrong = await visit(browser, site.at(`repairs/paxos/${hash}`));
    await verdict(wrong.page, /another repair/);
    await Promise.all([sender.context.close(), context.close(), wrong.context.close()]);
  });

  test('on a phone has a tab for each part, none wider than the screen', async () => {
    const { page, context } = await openRepair(browser, site, 'two-phase-commit', phone);
    await page.locator('.repair-tools').getByRole('button', { name: 'Attack it' }).tap();
    await verdict(page, /^Broken/);
    for (const tab of ['Attack', 'Run', 'Hints', 'Reference', 'Script']) {
      await button(page.locator('.repair-tabs'), tab).tap();
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), tab);
      assert.deepEqual(await findings(page, 'main'), [], tab);
    }
    await context.close();
  });
});
