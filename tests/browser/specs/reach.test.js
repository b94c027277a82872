// Who reads by finger, by ear, enlarged, in another language or over a slow line works with a lab as others do.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit } from '../lib/browser.js';
import { pages, serve } from '../lib/site.js';
import { mount } from '../lib/plate.js';
import { readOn } from '../lib/questions.js';

describe('a lab within reach', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  async function open(options, lab = 'two-leaders', lesson = pages.lesson) {
    const visited = await visit(browser, site.at(lesson), options);
    return { ...visited, plate: await mount(visited.page, lab) };
  }

  /** A finger on the glass, which the browser takes for what a finger does. */
  async function finger(page) {
    const client = await page.context().newCDPSession(page);
    const send = (type, ...at) => client.send('Input.dispatchTouchEvent', { type, touchPoints: at.map(([x, y]) => ({ x, y })) });
    return async (from, to, { cancel = false } = {}) => {
      await send('touchStart', from);
      for (let i = 1; i <= 10; i += 1) await send('touchMove', [from[0] + (to[0] - from[0]) * i / 10, from[1] + (to[1] - from[1]) * i / 10]);
      await send(cancel ? 'touchCancel' : 'touchEnd');
    };
  }

  /** All that a stray finger could change. */
  const standing = (plate) => plate.root.evaluate((root) => ({
    us: root.querySelector('[data-clock]').dataset.us,
    links: [...root.querySelectorAll('[data-link]')].map(({ dataset }) => [dataset.link, dataset.cut]),
    span: Object.entries(root.querySelector('[data-diagram]')?.dataset ?? {}),
    picked: root.querySelector('[data-picked-event]')?.textContent,
    menu: root.querySelector('.menu') !== null,
    follows: root.querySelector('[data-do="follow"]')?.getAttribute('aria-pressed'),
  }));

  /** Moves a finger up over a part of the lab, and says by how much what it stands in has scrolled then, or could have. */
  async function swipeOver(page, plate, part, scroller) {
    const { x, y } = await plate.root.locator(part).first().evaluate((one) => {
      one.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { left, top, width, height } = one.getBoundingClientRect();
      return { x: left + width / 2, y: Math.min(Math.max(top + height / 2, 250), 600) };
    });
    const look = () => page.evaluate((selector) => {
      const { scrollTop, scrollHeight, clientHeight } = selector ? document.querySelector(selector) : document.scrollingElement;
      return { at: scrollTop, room: scrollHeight - clientHeight - scrollTop };
    }, scroller);
    const { at, room } = await look();
    await (await finger(page))([x, y], [x + 8, y - 180]);
    // Heights are rounded, so the room may be overstated by a pixel.
    await until(`what ${part} stands in to move`, look, (now) => now.at >= at + Math.min(80, room - 1));
    return room;
  }

  test('a finger that moves up or down over any part of it scrolls the page, and does nothing else', { timeout: 120_000 }, async () => {
    const { page, plate, context } = await open(phone);
    // Scrolling past an open question would take the lab to its answer.
    await readOn(page);
    const before_ = await standing(plate);
    for (const part of ['.plate-head', '.stage-svg', '[data-node="A"]', '[data-link="A-B"] .link-hit', '.now', '[data-timeline="line"]', '[data-playhead]', '.row', '.plate-foot']) {
      const room = await swipeOver(page, plate, part);
      assert.ok(room > 80, `the page can move under ${part}`);
      assert.deepEqual(await standing(plate), before_, part);
    }
    await context.close();
  });

  test('a finger that scrolls over a slider leaves it as it is, and one that taps or slides sets it', async () => {
    const { page, plate, context } = await open(phone);
    await readOn(page);
    const slider = plate.root.locator('.row input[type="range"]');
    const says = () => plate.root.locator('.row-control output').innerText();
    const at = async (share) => {
      await slider.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
      const { x, y, width, height } = await slider.boundingBox();
      return [x + width * share, y + height / 2];
    };
    const move = await finger(page);
    await page.touchscreen.tap(...await at(0.65));
    await until('the tapped value', says, (text) => text === '300 ms to 600 ms');
    await move(await at(0.65), await at(0.02));
    await until('the value at the left', says, (text) => text === '100 ms to 200 ms');

    const before_ = await standing(plate);
    const [x, y] = await at(0.76);
    const top = await page.evaluate(() => scrollY);
    await move([x, y], [x + 8, y - 180]);
    await until('the page to move', () => page.evaluate(() => scrollY), (now) => now > top + 80);
    assert.deepEqual([await slider.inputValue(), await says(), await standing(plate)], ['0', '100 ms to 200 ms', before_]);
    await context.close();
  });

  test('a finger that moves up or down over what unfolds from below scrolls that, and does nothing else', { timeout: 120_000 }, async () => {
    const { page, plate, context } = await open(phone);
    let moved = 0;
    for (const [sheet, ...parts] of [
      ['diagram', '[data-diagram]'],
      ['machines', '[data-timeline="lanes"]', '.inspector'],
      ['clients', '[data-part="clients"] svg'],
      ['logs', '.logs-scroll', '.logs-note'],
      ['safety', '[data-part="safety"]'],
      ['words', 'details.alt summary', '.alt-lines', '.caption'],
    ]) {
      await plate.open(sheet);
      const before_ = await standing(plate);
      const scrolled = await page.evaluate(() => window.scrollY);
      for (const part of parts) {
        if (await swipeOver(page, plate, part, '[data-plate="two-leaders"] .closer') > 80) moved += 1;
        assert.deepEqual(await standing(plate), before_, part);
        assert.equal(await page.evaluate(() => window.scrollY), scrolled, `the page stays where it is under ${part}`);
      }
    }
    assert.ok(moved >= 5, `${moved} parts stand in a sheet that is longer than its room`);
    await context.close();
  });

  test('a finger that moves sideways cuts when it is lifted, and not if it comes back or is taken over', async () => {
    const { page, plate, context } = await open(phone);
    const spot = await plate.root.locator('.stage-svg').evaluate((stage) => {
      stage.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { left, top, width, height } = stage.getBoundingClientRect();
      return { left: left + 4, right: left + width - 4, y: top + height * 0.4 };   // above the middle stand no client and no node
    });
    const cut = async () => Object.values((await plate.state()).links).filter((how) => how !== 'none').length;
    const client = await page.context().newCDPSession(page);
    const send = (type, ...at) => client.send('Input.dispatchTouchEvent', { type, touchPoints: at.map(([x, y]) => ({ x, y })) });
    const would = () => plate.root.locator('[data-would]').count();
    for (const [ends, left] of [['touchCancel', 0], ['touchEnd', 1]]) {
      await send('touchStart', [spot.left, spot.y]);
      for (const part of [0.1, 0.5, 1]) await send('touchMove', [spot.left + (spot.right - spot.left) * part, spot.y]);
      const shown = await until('the preview', would, (count) => count > 4);
      assert.equal(await cut(), 0, 'nothing is cut before the finger is lifted');
      assert.match(await plate.now().innerText(), new RegExp(`cut these ${shown} links, or drag back`));
      await send(ends);
      assert.equal(await cut() > 0, left === 1, ends);
    }
    // A browser can take a tap that follows a swipe at once for the end of a fling, and send no click.
    const heal = () => plate.root.getByRole('button', { name: 'whole' }).tap().then(cut);
    await until('the links to be whole', heal, (count) => count === 0);
    await send('touchStart', [spot.left, spot.y]);
    await send('touchMove', [spot.right, spot.y]);
    await send('touchMove', [spot.left + 2, spot.y]);
    await send('touchEnd');
    assert.equal(await cut(), 0, 'a stroke that was drawn back');
    await context.close();
  });

  for (const [lab, lesson, wanted] of [
    ['first-election', pages.lesson, /^\d+ ms: \w becomes leader of term 1/],
    ['no-fence', 'consistency/replication-and-the-lost-write/', /^\d+ ms: B becomes primary of epoch 2/],
  ]) {
    test(`who reads by ear hears who was elected in ${lab} while it plays, and each line to its end`, async () => {
      const { page, plate, context } = await open({}, lab, lesson);
      // Playing pauses where a question is answered.
      await readOn(page);
      await plate.start();
      await plate.root.locator('[data-part="heard"]').evaluate((region) => {
        window.spoken = [];
        new MutationObserver(() => window.spoken.push({ at: performance.now(), line: region.textContent })).observe(region, { subtree: true, childList: true, characterData: true });
      });
      await plate.speed(1);
      await plate.press('play');
      const spoken = () => page.evaluate(() => window.spoken.filter(({ line }) => line));
      const lines = await until('the new leader', spoken, (all) => all.some(({ line }) => wanted.test(line)));
      for (const [i, { at, line }] of lines.entries()) if (i > 0) assert.ok(at - lines[i - 1].at > 40 * lines[i - 1].line.length, `“${line}” comes into “${lines[i - 1].line}”`);
      await context.close();
    });
  }

  test('a press on Play before the code is there is heard, remembered and done', async () => {
    const { page, context } = await visit(browser, 'about:blank');
    let let_through;
    const held = new Promise((done) => { let_through = done; });
    await page.route('**/*.wasm', async (route) => { await held; await route.continue(); });
    await page.goto(site.at(pages.lesson));
    const root = page.locator('figure.plate[data-plate="two-leaders"]');
    const now = root.locator('[data-part="now"]');
    const words = await now.innerText();
    const play = root.locator('[data-do="play"]');
    const started = () => root.locator('[data-clock]').evaluate(({ dataset }) => Number(dataset.us));
    const us = await started();
    await play.click();
    assert.match(await now.innerText(), /this lab is on its way/);
    assert.match(await root.locator('[data-part="heard"]').textContent(), /this lab is on its way/);
    await play.click();
    assert.equal(await now.innerText(), words, 'a second press takes it back');
    await play.click();
    let_through();
    await until('the lab to play', started, (at) => at > us + 20_000);
    assert.equal(await play.getAttribute('aria-label'), 'Pause');
    await context.close();
  });

  test('at 200 percent the whole drawing is in the window, and a stroke cuts where it is drawn', async () => {
    const { page, plate, context } = await open({ viewport: { width: 640, height: 360 }, deviceScaleFactor: 2 });
    const stage = plate.root.locator('.stage-svg');
    const { height } = await stage.boundingBox();
    const bar = await page.locator('header').first().boundingBox();
    assert.ok(height <= 360 - bar.height, `${height} px in a window of 360, of which the bar takes ${bar.height}`);
    await stage.evaluate((one) => one.scrollIntoView({ block: 'end', behavior: 'instant' }));
    const ends = await plate.root.locator('[data-node]').evaluateAll((all) => all.slice(0, 2).map((one) => {
      const { x, y, width, height } = one.querySelector('circle').getBoundingClientRect();
      return [x + width / 2, y + height / 2];
    }));
    const [x, y] = [(ends[0][0] + ends[1][0]) / 2, (ends[0][1] + ends[1][1]) / 2];
    const across = [(ends[1][1] - ends[0][1]) / 8, (ends[0][0] - ends[1][0]) / 8];
    await page.mouse.move(x - across[0], y - across[1]);
    await page.mouse.down();
    await page.mouse.move(x + across[0], y + across[1], { steps: 5 });
    await page.mouse.up();
    const { links } = await plate.state();
    assert.deepEqual(Object.keys(links).filter((link) => links[link] !== 'none'), ['A-B']);
    await context.close();
  });

  test('on a phone no field has letters so small that the phone enlarges the page', async () => {
    const { page, plate, context } = await open(phone);
    const small = async () => page.locator('input:not([type="checkbox"], [type="radio"], [type="file"], [type="range"]), select, textarea').evaluateAll((all) => all
      .filter((one) => parseFloat(getComputedStyle(one).fontSize) < 16)
      .map((one) => `${one.closest('[class]').className}: ${one.name || one.type}`));
    assert.deepEqual(await small(), []);
    for (const sheet of await plate.sheets()) {
      await plate.open(sheet);
      assert.deepEqual(await small(), [], sheet);
    }
    await plate.shut();
    for (const thing of ['B', 'c1']) {
      await plate.root.locator(`:is([data-node="${thing}"], [data-client="${thing}"])`).focus();
      await page.keyboard.press('Enter');
      await plate.root.locator('.menu').waitFor();
      assert.deepEqual(await small(), [], `the menu of ${thing}`);
      await page.keyboard.press('Escape');
    }
    await context.close();
  });

  test('a page that is translated while it runs says the same as one that is not', { timeout: 120_000 }, async () => {
    // As translators do it: each text goes into two elements of theirs, now and whenever it changes.
    const translate = () => {
      const wrap = (text) => {
        if (!text.data.trim() || !text.parentElement || text.parentElement.closest('font, [translate="no"], script, style, template')) return;
        const [outer, inner] = [document.createElement('font'), document.createElement('font')];
        outer.append(inner);
        text.replaceWith(outer);
        inner.append(`~${text.data}~`);
      };
      const all = (root) => {
        const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
        const texts = [];
        while (walk.nextNode()) texts.push(walk.currentNode);
        texts.forEach(wrap);
      };
      all(document.body);
      new MutationObserver((changes) => changes.forEach(({ target, addedNodes }) => {
        if (target.nodeType === Node.TEXT_NODE) wrap(target);
        addedNodes.forEach((node) => (node.nodeType === Node.TEXT_NODE ? node.isConnected && wrap(node) : all(node)));
      })).observe(document.body, { subtree: true, childList: true, characterData: true });
    };
    const says = (plate) => plate.root.evaluate((root) => [...root.querySelectorAll('[data-part], .menu, [data-clock], [data-playhead]')]
      .map((part) => `${part.dataset.part ?? part.className}: ${part.textContent}`.replaceAll('~', '')));
    const [plain, foreign] = await Promise.all([open(), open()]);
    await foreign.page.evaluate(translate);
    assert.ok(await foreign.page.locator('font font').count() > 100);
    for (const { plate } of [plain, foreign]) {
      await plate.press('play');
      await plate.until('some time', ({ us }) => us > 2_300_000);
      await plate.press('play');
    }
    for (const [ms, sheet] of [[4_000, 'machines'], [2_500, 'logs'], [5_300, 'safety'], [2_100, 'clients'], [3_000, 'diagram'], [6_000, 'words']]) {
      const said = [];
      for (const { plate } of [plain, foreign]) {
        await plate.open(sheet);
        await plate.goTo(ms);
        await plate.step();
        await plate.node('A').click();
        said.push(await says(plate));
      }
      assert.deepEqual(said[1], said[0], `at ${ms} ms, with the sheet “${sheet}”`);
    }
    assert.deepEqual(foreign.record.errors, []);
    await Promise.all([plain.context.close(), foreign.context.close()]);
  });
});
