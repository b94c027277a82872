// A reader who does what the text says, in its order, sees what the text says: at a desk, on a tablet and on a phone.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings } from '../lib/axe.js';
import { launch, phone, visit } from '../lib/browser.js';
import { mount } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';
import { pages, serve } from '../lib/site.js';
import { sizes } from '../lib/sizes.js';

describe('following the text', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(options, lesson = pages.lesson, lab = 'two-leaders') {
    const visited = await visit(browser, site.at(lesson), options);
    return { ...visited, plate: await mount(visited.page, lab) };
  }
  const word = (page, name) => page.locator('.text .control').getByRole('button', { name, exact: true }).first();

  for (const { name, options } of sizes.filter(({ theme }) => theme === 'light')) {
    test(`the run stops at the answer, the point unfolds, and "Why?" answers in place, ${name}`, async () => {
      const { page, plate, context } = await open(options, 'what-breaks/slow-dead-or-lost/', 'twice');
      const [question, point] = [page.locator('#whats-left'), page.locator('[data-veil-of="whats-left"]:not([data-veiled]) .the-point')];
      await question.locator('.choice').first().click();
      await plate.speed(5);
      await question.getByRole('button', { name: 'Play, and see' }).click();
      await point.waitFor();
      assert.equal((await plate.state()).us, 310_000);
      assert.deepEqual(await plate.root.locator('.stage-svg .font-display').allTextContents().then(all => all.map(Number).sort()), [30, 60]);

      await plate.press('ask-why');
      const note = plate.root.locator('.why-note');
      await note.waitFor();
      const causes = await note.locator('li').allTextContents();
      assert.ok(causes.length >= 2 && causes.length <= 5, causes.join('\n'));
      assert.match(causes.at(-1), /Ana.*payment of 30/, 'the cause comes first, all in the words of the lesson');
      const [over, line] = [await note.boundingBox(), await plate.now().boundingBox()];
      const picture = await plate.root.locator('.stage').boundingBox();
      assert.ok(over.y >= Math.max(line.y + line.height, picture.y + picture.height) - 1, 'it covers neither the sentence nor the picture');
      assert.deepEqual(await findings(page, '[data-plate="twice"]'), []);
      await page.keyboard.press('Escape');
      await note.waitFor({ state: 'detached' });
      await plate.press('ask-why');
      await plate.press('whole-story');
      await plate.sheet('machines').locator('[data-why]').waitFor();
      await context.close();
    });

    test(`a pressed machine offers what can be done to it, and a reload keeps the run, ${name}`, async () => {
      const { page, plate, context } = await open(options);
      await plate.node('E').click();
      const offered = plate.root.getByRole('group', { name: 'E', exact: true }).getByRole('button');
      assert.deepEqual(await offered.evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent)), ['Crash', 'Pause', 'Cut off', 'More…', 'Inspect', 'Close']);
      await offered.first().click();
      const left = await plate.until('the crash', ({ nodes }) => nodes.E.role === 'down');
      await page.reload();
      assert.deepEqual(await (await mount(page, 'two-leaders')).state(), left);
      await context.close();
    });

    test(`one experiment does not spoil the next, ${name}`, async () => {
      const { page, plate, context } = await open(options);
      await readOn(page);
      await page.getByRole('link', { name: 'back to 1990 ms' }).press('Enter');
      await word(page, 'crash C').press('Enter');
      await plate.until('the crash', ({ nodes }) => nodes.C.role === 'down');
      await page.getByRole('link', { name: 'to 6 s' }).first().press('Enter');
      const { nodes } = await plate.until('6 s', ({ us }) => us === 6_000_000);
      assert.deepEqual([nodes.C.role, nodes.D.role], ['follower', 'leader']);
      await word(page, 'the logs').press('Enter');
      await plate.sheet('logs').waitFor();
      await context.close();
    });
  }

  test('on a phone the text stays where it is when its lab docks above it', async () => {
    const { page, plate, context } = await open({ ...phone, viewport: { width: 390, height: 844 } });
    await readOn(page);
    const act = word(page, 'leave D with two followers');
    await act.evaluate((one) => scrollBy({ top: one.getBoundingClientRect().top - 700, behavior: 'instant' }));
    const { y } = await act.boundingBox();
    await act.tap();
    await plate.root.locator('.undock').waitFor();
    assert.ok(Math.abs((await act.boundingBox()).y - y) <= 1);
    await context.close();
  });

  test('a question further down waits for its reader, and so does the text that answers it', async () => {
    const { page, plate, context } = await open({});
    const [second, answer] = [page.locator('#after-the-heal'), page.locator('[data-veil-of="after-the-heal"]:not([data-veiled])')];
    await plate.goTo(7_000);
    await second.waitFor();
    assert.deepEqual([await second.getAttribute('data-state'), await answer.isVisible()], [null, false]);
    await plate.speed(1);
    await second.getByRole('button', { name: 'Play, and see' }).click();
    await answer.waitFor();
    assert.equal((await plate.state()).us, 5_500_000);
    await context.close();
  });

  test('"Why?" beside a sentence of the lesson is about that sentence, whatever has happened since', async () => {
    const { plate, context } = await open({});
    await plate.goTo(4_500);
    assert.match(await plate.now().innerText(), /so they elect D/);
    await plate.press('ask-why');
    assert.match(await plate.root.locator('.why-note li').last().innerText(), /D.*term 3/);
    await context.close();
  });

  test('on a phone "Why?" brings back a picture that has scrolled out of sight', async () => {
    const { plate, context } = await open({ ...phone, reducedMotion: 'reduce' });
    await plate.goTo(4_500);
    await plate.now().evaluate((line) => scrollBy({ top: line.getBoundingClientRect().top - 150, behavior: 'instant' }));
    const top = async () => (await plate.root.locator('.stage').boundingBox()).y;
    assert.ok(await top() < 0);
    await plate.press('ask-why');
    await plate.root.locator('.why-note').waitFor();
    assert.ok(await top() >= 0);
    await context.close();
  });

  for (const options of [{ viewport: { width: 1280, height: 720 } }, phone]) {
    test(`"Why?" answers on the home page too, with the picture in sight at ${options.viewport.width} px`, async () => {
      const { page, context } = await visit(browser, site.at(''), { ...options, reducedMotion: 'reduce' });
      const plate = await mount(page, 'home');
      await plate.press('first-cut');
      await plate.press('ask-why');
      const steps = plate.root.locator('.why-note li');
      assert.match(await steps.first().innerText(), /cut A, B and c1/);
      const inSight = (all) => all.length > 1 && all.map((one) => one.getBoundingClientRect()).every(({ top, bottom }) => top >= 0 && bottom <= innerHeight);
      assert.ok(await plate.root.locator('.stage-svg [data-node]').evaluateAll(inSight), 'every machine');
      assert.ok(await steps.evaluateAll(inSight), 'every cause');
      await context.close();
    });
  }

  test('the picture marks what an act is aimed at, while one points at it or has the focus on it', async () => {
    const { page, plate, context } = await open({});
    await readOn(page);
    const aimed = () => plate.root.locator('[data-aimed]').evaluateAll((all) => all.map(({ dataset }) => dataset.node ?? dataset.link).sort());
    await word(page, 'crash C').hover();
    assert.deepEqual(await aimed(), ['C']);
    await page.mouse.move(0, 0);
    assert.deepEqual(await aimed(), []);
    await word(page, 'leave D with two followers').focus();
    assert.deepEqual(await aimed(), ['A-C', 'A-E', 'B-C', 'B-E', 'C-D', 'D-E']);
    await context.close();
  });

  test('a control whose lab is out of sight says where that is, and shows what it did beside the text', async () => {
    const { page, context } = await visit(browser, 'about:blank');
    // The lesson, with a control of its first lab in the text of a later one.
    await page.route(site.at(pages.lesson), async (route) => {
      const response = await route.fetch();
      const html = await response.text();
      const [control] = /<span class="control" data-evidence="two-leaders"><button[^>]*data-aims="C".*?<\/button><\/span>/.exec(html);
      await route.fulfill({ response, body: html.replace('Terms only ever grow.', control) });
    });
    await page.goto(site.at(pages.lesson));
    const plate = await mount(page, 'two-leaders');
    const away = page.locator('[data-away]', { hasText: 'crash C' });
    assert.equal(await away.getAttribute('data-away'), 'lab 18·1 above');
    await away.getByRole('button').click();
    await plate.until('the crash', ({ nodes }) => nodes.C.role === 'down');
    const [lab, words] = [await plate.root.boundingBox(), await away.boundingBox()];
    assert.ok(lab.y >= 0 && lab.y + lab.height <= 900 && lab.x >= words.x + words.width && words.y < 900, 'the lab and the words are both in sight');
    await plate.root.locator('.undock').click();
    assert.ok((await plate.root.boundingBox()).y < 0, 'it is back in its place');
    await context.close();
  });
});
