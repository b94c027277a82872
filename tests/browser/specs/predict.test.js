// A lesson's questions: guessing, scrolling past, and asking again.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { findings, restoreSticky } from '../lib/axe.js';
import { launch, phone, until, visit } from '../lib/browser.js';
import { asOpened } from '../lib/plate.js';
import { isInSight, scrollBy, scrollTo } from '../lib/questions.js';
import { pages, serve } from '../lib/site.js';

const laptop = { viewport: { width: 1366, height: 768 } };
const PAYMENT = { lesson: 'what-breaks/slow-dead-or-lost/', question: 'whats-left', lab: 'twice' };
const [OPENS_US, ANSWER_US] = [137_000, 310_000];

describe('a question', () => {
  let site, browser;
  before(async () => {
    [site, browser] = await Promise.all([serve(), launch()]);
  });
  after(async () => {
    await browser?.close();
    await site?.close();
  });

  /** Opens a lesson with a question at the top of the window. */
  async function open(t, options, { lesson, question, lab } = PAYMENT) {
    const { page, context, record } = await visit(browser, site.at(lesson), options);
    t.after(() => context.close());
    t.after(() => assert.deepEqual(record.errors, []));
    await page.evaluate(() => document.fonts.ready);
    const [form, veil] = [page.locator(`#${question}`), page.locator(`[data-veil-of="${question}"]`)];
    await scrollTo(form, 70);
    return {
      page,
      form,
      veil,
      plate: lab && (await asOpened(page, lab)),
      choice: (letter) => form.locator(`input[data-letter="${letter}"]`),
      button: (name) => form.getByRole('button', { name }),
      state: async () => [await form.getAttribute('data-state'), (await veil.getAttribute('data-veiled')) !== null],
      guesses: () => page.evaluate(() => JSON.parse(localStorage.getItem('cutset.progress') ?? '{}').predicted ?? {}),
    };
  }
  const OPEN = [null, true];
  const layout = (page) =>
    page
      .locator('main :is(p, h2, .choice, .plate)')
      .evaluateAll((all) =>
        all
          .filter((one) => !one.closest('.plate > *, .veil-hint') && one.offsetParent)
          .map((one) =>
            one.matches('.plate') ? one.offsetHeight : Math.round(one.getBoundingClientRect().top + scrollY),
          ),
      );

  for (const [how, options] of [
    ['mouse', laptop],
    ['touch', phone],
    ['keys', laptop],
  ]) {
    test(`is guessed by ${how}, gets its verdict in sight, and shifts nothing`, async (t) => {
      const { page, form, veil, plate, choice, button, state, guesses } = await open(t, options);
      const stood = await layout(page);
      const press = { mouse: (it) => it.click(), touch: (it) => it.tap(), keys: (it) => it.press('Space') }[how];
      await press(choice('c'));
      await press(button('Play, and see'));
      assert.deepEqual(await state(), OPEN, 'nothing is told before the run gets there');

      await until('the verdict', state, ([now]) => now === 'kept');
      assert.equal((await plate.state()).us, ANSWER_US);
      assert.equal(await form.getByRole('status').textContent(), 'You guessed c; it was b. She has 40.');
      const verdict = how === 'touch' ? page.locator('.verdict-bar > span') : form.getByRole('status');
      assert.ok(await verdict.evaluate(isInSight));
      assert.deepEqual(await guesses(), { 'slow-dead-or-lost/whats-left': 'c' });
      assert.deepEqual(await layout(page), stood);
      if (how !== 'touch') return;
      assert.deepEqual(await findings(page, '.verdict-bar'), []);
      await restoreSticky(page);
      await page.getByRole('button', { name: 'Read why' }).tap();
      assert.ok(await veil.locator('.is-answer').evaluate(isInSight));
      assert.equal(await page.locator('.verdict-bar').count(), 0);
    });
  }

  for (const [place, options] of [
    ['a laptop', laptop],
    ['a phone', phone],
  ]) {
    test(`that is scrolled past moves its lab, opens again after an overshoot, and counts no later guess, on ${place}`, async (t) => {
      const { page, form, veil, plate, choice, button, state, guesses } = await open(t, options);
      const readOn = () => (options === phone ? scrollTo(veil, 150) : scrollTo(form.locator('output'), 40));
      const controls = plate.root.locator('.row button, .coming, [data-do="attack"], .speed').filter({ visible: true });
      assert.deepEqual([await state(), await controls.count()], [OPEN, 0]);
      assert.deepEqual(await findings(page, '.is-opening'), []);
      await restoreSticky(page);
      await page.clock.install();
      await readOn();
      assert.deepEqual(await state(), ['skipped', false]);
      await scrollTo(form, 70);
      assert.deepEqual(await state(), OPEN);
      await plate.until('the opening', ({ us }) => us === OPENS_US);

      await readOn();
      await plate.until('the answer', ({ us }) => us === ANSWER_US);
      assert.ok((await controls.count()) > 3);
      assert.equal(await veil.locator('.still').isVisible(), options === phone, 'the lab or its picture is in sight');
      assert.deepEqual(await guesses(), {});
      assert.equal(await plate.root.getByRole('alert').textContent(), '', 'a screen reader is not interrupted');

      await scrollBy(page, -10_000);
      await scrollTo(page.locator('.veil-over').first(), 100);
      await page.clock.runFor(3_000);
      await scrollTo(form, 70);
      assert.deepEqual(await state(), ['skipped', false], 'an answer that has been read stays');
      assert.equal(await form.getByRole('status').textContent(), 'You read on, and saw that the answer is b.');
      await page.reload();
      assert.deepEqual([(await (await asOpened(page, 'twice')).state()).us, await state()], [OPENS_US, OPEN]);

      await choice('b').click();
      await button('Play, and see').click();
      await until('the verdict', state, ([now]) => now === 'kept');
      assert.match(await form.getByRole('status').textContent(), /^You chose b after seeing the answer, b\./);
      assert.deepEqual(await guesses(), { 'slow-dead-or-lost/whats-left': '' });
    });
  }

  for (const [width, height] of [
    [390, 664],
    [390, 844],
    [360, 640],
    [664, 390],
    [768, 1024],
  ]) {
    test(`stays open while its lab's picture or sentence is in sight, at ${width} × ${height}`, async (t) => {
      const { veil, plate, state } = await open(t, { ...phone, viewport: { width, height } });
      for (const part of [plate.root, plate.root.locator('.stage'), plate.now()]) {
        await scrollTo(part, 45);
        assert.deepEqual([await state(), (await plate.state()).us], [OPEN, OPENS_US]);
      }
      await scrollTo(veil, 150);
      assert.deepEqual(await state(), ['skipped', false]);
    });
  }

  test('keeps the guess of a reader who leaves while the lab is still playing', async (t) => {
    const { choice, button, state, guesses } = await open(t, phone);
    await choice('c').tap();
    assert.deepEqual(await guesses(), {});
    await button('Play, and see').tap();
    assert.deepEqual([await guesses(), await state()], [{ 'slow-dead-or-lost/whats-left': 'c' }, OPEN]);
  });

  test('keeps the first guess when another tab still has it open', async (t) => {
    const { page, veil, choice, guesses } = await open(t, laptop);
    const other = await page.context().newPage();
    await other.goto(page.url());
    await other.locator('#whats-left input[value="a"]').click();
    await other.getByRole('button', { name: 'Show the answer' }).first().click();
    await choice('b').click();
    await veil.getByRole('button', { name: 'Show the answer' }).click();
    assert.deepEqual(await guesses(), { 'slow-dead-or-lost/whats-left': 'a' });
  });

  test('prints unmarked and with its lab at the start, unless the answers are printed too', async (t) => {
    const { page, form, plate, choice, state } = await open(t, laptop);
    const printed = async () => {
      await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
      await page.emulateMedia({ media: 'print' });
      const looks = await form.locator('.choice').evaluateAll((all) =>
        all.map((label) => {
          const [before, after] = ['::before', '::after'].map((part) => getComputedStyle(label, part));
          const isMarked = [before, after].some(({ display, content }) => display !== 'none' && content !== 'none');
          const [letter, text] = ['i', 'span'].map((part) => getComputedStyle(label.querySelector(part)));
          return { isMarked, style: [letter.backgroundColor, text.color, text.fontWeight].join() };
        }),
      );
      const us = await page.locator('[data-plate="twice"]:visible [data-clock]').getAttribute('data-us');
      const isExplained = await page.getByText('So was it a mistake').isVisible();
      await page.emulateMedia({ media: 'screen' });
      await page.evaluate(() => dispatchEvent(new Event('afterprint')));
      const marked = looks.flatMap(({ isMarked }, index) => (isMarked ? ['abcd'[index]] : []));
      return { marked, styles: new Set(looks.map(({ style }) => style)).size, us: Number(us), isExplained };
    };
    assert.deepEqual(await printed(), { marked: ['b'], styles: 1, us: OPENS_US, isExplained: true });
    await choice('c').click();
    await plate.goTo(400);
    await until('the verdict', state, ([now]) => now === 'kept');
    await plate.now().click();
    assert.deepEqual(await printed(), { marked: ['b'], styles: 1, us: 400_000, isExplained: true });
    await page.getByLabel('Answers and hints').uncheck();
    assert.deepEqual(await printed(), { marked: [], styles: 1, us: OPENS_US, isExplained: false });
    assert.equal((await plate.state()).us, 400_000, 'the screen is as it was');
  });

  test('is at the same place after printing', async (t) => {
    const { page } = await open(t, phone);
    await scrollTo(page.locator('.paper'), 100);
    const { y } = await page.locator('.paper').boundingBox();
    await page.pdf({ pageRanges: '1' });
    assert.ok(Math.abs((await page.locator('.paper').boundingBox()).y - y) < 2);
  });

  test('stays open while a choice is in sight, and Page Down stops at its answer', async (t) => {
    const { page, form, veil, state } = await open(t, laptop);
    await scrollTo(form.locator('.choice').last(), 60);
    assert.deepEqual(await state(), OPEN);
    await page.keyboard.press('PageDown');
    await until('the veil to lift', state, ([, isVeiled]) => !isVeiled);
    await until('the answer', () => veil.locator('.is-answer').evaluate(isInSight), Boolean);
  });

  test('stays open on a phone for a reader who has chosen, and scrolls down to the lab', async (t) => {
    const { plate, choice, state } = await open(t, phone);
    await choice('a').tap();
    await scrollTo(plate.root, 40);
    assert.deepEqual([await state(), (await plate.state()).us], [OPEN, OPENS_US]);
  });

  test('leaves a lab alone that the reader has changed, and does not say what happened there', async (t) => {
    const { page, form, plate, choice, state } = await open(t, laptop);
    await plate.root.getByRole('button', { name: 'More controls' }).click();
    await plate.root.getByRole('button', { name: 'yes', exact: true }).click();
    await scrollTo(form.locator('output'), 40);
    await scrollBy(page, 1);
    assert.deepEqual([await state(), (await plate.state()).us], [['skipped', false], OPENS_US]);

    await scrollTo(form, 70);
    await choice('b').click();
    await plate.goTo(400);
    assert.match(await form.getByRole('status').textContent(), /^You guessed b, the lesson’s answer\./);
  });

  test('is not answered by scrolling in a room', async (t) => {
    const { page, veil, plate, state } = await open(t, laptop);
    await page.evaluate(() => document.documentElement.classList.add('has-room'));
    await scrollTo(veil, 100);
    assert.deepEqual([await state(), (await plate.state()).us], [OPEN, OPENS_US]);
    await veil.getByRole('button', { name: 'Show the answer' }).click();
    assert.deepEqual(await state(), ['skipped', false]);
    await plate.until('the answer', ({ us }) => us === ANSWER_US);
  });

  test('hides its answer from no screen reader, printer or Find', async (t) => {
    const { page, veil, state } = await open(t, laptop);
    const colour = () => veil.getByText('So was it a mistake').evaluate((one) => getComputedStyle(one).color);
    assert.equal(await colour(), 'rgba(0, 0, 0, 0)');
    assert.match(await veil.ariaSnapshot(), /She has 40[^]*So was it a mistake/);
    await page.emulateMedia({ media: 'print' });
    assert.notEqual(await colour(), 'rgba(0, 0, 0, 0)');
    await page.emulateMedia({ media: 'screen' });
    assert.ok(await page.evaluate(() => window.find('So was it a mistake')));
    await until('the veil to lift', state, ([, isVeiled]) => !isVeiled);
  });

  test('keeps its guess through a reload, until it or its whole lesson is asked again', async (t) => {
    const { page, form, choice, button, state, guesses } = await open(t, laptop);
    for (const again of [button('Ask again'), page.getByRole('button', { name: /questions again/ })]) {
      await choice('b').click();
      await page.getByRole('button', { name: 'Show the answer' }).first().click();
      await page.reload();
      assert.deepEqual([await state(), await choice('b').isChecked()], [['kept', false], true]);
      const plate = await asOpened(page, 'twice');
      await plate.goTo(500);
      await again.click();
      await plate.until('the opening', ({ us }) => us === OPENS_US);
      assert.deepEqual([await state(), await guesses(), await form.locator(':checked').count()], [OPEN, {}, 0]);
      assert.ok(await form.locator('legend').evaluate(isInSight));
      assert.equal(
        await plate.root.locator('.row button').first().isVisible(),
        false,
        'no setting hints at the answer',
      );
    }
  });

  test('further down waits for its reader, whatever its lab has played', async (t) => {
    const { page, plate, state } = await open(t, laptop, {
      lesson: pages.lesson,
      question: 'who-leads',
      lab: 'two-leaders',
    });
    await plate.goTo(7_000);
    assert.deepEqual(
      [await state(), await page.locator('#after-the-heal').getAttribute('data-state')],
      [['skipped', false], null],
    );
  });

  test('about a history opens its verdicts', async (t) => {
    const { page } = await open(t, laptop, {
      lesson: 'consistency/what-consistent-means/',
      question: 'how-many-rungs',
    });
    const form = page.locator('#how-many-rungs');
    await form.locator('input').first().check();
    await form.getByRole('button', { name: 'See the verdict' }).click();
    assert.equal(await form.getAttribute('data-state'), 'kept');
    assert.equal(await page.locator('[data-asked="how-many-rungs"]').getAttribute('open'), '');
  });

  test('about an attack has its verdict over the sheet on a phone, and leads from there to its answer', async (t) => {
    const { page, veil, choice, button } = await open(t, phone, {
      lesson: 'operating-it/finding-the-bug/',
      question: 'runs-until-it-breaks',
    });
    await choice('a').tap();
    await button('Attack it, and see').tap();
    const back = page.locator('[data-closer] .closer [data-do="closer"]');
    await back.waitFor();
    assert.ok(await page.locator('.verdict-bar > span').evaluate(isInSight));
    await back.tap();
    await until('the answer', () => veil.locator('.is-answer').evaluate(isInSight), Boolean);
  });
});
