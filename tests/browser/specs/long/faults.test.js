// Everything that can be done to a run, through the menus: by mouse, by touch and by keyboard alone.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch, phone, until, visit } from '../../lib/browser.js';
import { pages, serve } from '../../lib/site.js';
import { mount } from '../../lib/plate.js';

const menu = (plate) => plate.root.locator('.menu');

/** Three pairs of hands: each opens the menu of a thing, fills in fields, chooses and presses. */
const hands = {
  mouse: {
    options: {},
    open: (plate, thing) => plate.openMenu(thing),
    fill: (plate, field, value) => field.fill(value),
    choose: (plate, field, value) => field.selectOption(value),
    press: (plate, button) => button.click(),
  },
  touch: {
    options: phone,
    open: (plate, thing) => plate.openMenu(thing, 'touch'),
    fill: (plate, field, value) => field.fill(value),
    choose: (plate, field, value) => field.selectOption(value),
    press: (plate, button) => button.tap(),
  },
  keyboard: {
    options: {},
    async open(plate, thing) {
      const { page } = plate;
      if (thing?.startsWith('[data-node')) {
        await plate.root.locator('[data-node][tabindex="0"]').focus();
        await page.keyboard.press(String((await plate.root.locator(thing).getAttribute('data-node')).charCodeAt(0) - 64));
        await page.keyboard.press('m');
      } else {
        await plate.keys('Shift+M');
      }
      await menu(plate).waitFor();
    },
    async fill(plate, field, value) {
      await reach(plate, field);
      await plate.page.keyboard.press('ControlOrMeta+a');
      if (value) await plate.page.keyboard.type(value);
      else await plate.page.keyboard.press('Delete');
    },
    async choose(plate, field, value) {
      await reach(plate, field);
      for (let i = 0; i < 80 && await field.inputValue() !== value; i += 1) await plate.page.keyboard.press('ArrowDown');
      assert.equal(await field.inputValue(), value);
    },
    async press(plate, button) {
      await reach(plate, button);
      await plate.page.keyboard.press('Enter');
    },
  },
};

/** Moves the focus within the menu until a control has it: by arrows, and by Tab out of a list. */
async function reach(plate, control) {
  const has = () => control.evaluate((one) => one === document.activeElement);
  for (let presses = 0; presses < 60; presses += 1) {
    if (await has()) return;
    const inList = await plate.page.evaluate(() => document.activeElement.tagName === 'SELECT');
    await plate.page.keyboard.press(inList ? 'Tab' : 'ArrowDown');
  }
  assert.fail(`the keys do not reach ${control}`);
}

const node = (name) => `[data-node="${name}"]`;

/**
 * Everything that can be done, in an order in which it makes sense: whose menu, the fields, the entry, and what the
 * run says of it. `link` and `client` are reached through the menu that lists them, `all` is the network's.
 */
const deeds = [
  { kind: 'Pause', of: node('C'), press: 'stall', says: /You pause C/ },
  { kind: 'Resume', of: node('C'), press: 'go-on', says: /You resume C/ },
  { kind: 'Slow', of: node('C'), fill: { times: '7' }, press: 'slow', says: /You make C slow: each input takes it 7 ms/ },
  { kind: 'Slow, no more', of: node('C'), press: 'quick', says: /You restore C to normal speed/ },
  { kind: 'SetClock to drift', of: node('C'), press: 'drift', fill: { ms: '100' }, says: /C's clock .*100 ms/ },
  { kind: 'SetClock to true time', of: node('C'), press: 'true-time', says: /C's clock/ },
  { kind: 'SetFsync to lie', of: node('C'), press: 'lie', says: /You make C's fsync lie/ },
  { kind: 'SetFsync to work', of: node('C'), press: 'sync', says: /You make C's fsync work again/ },
  { kind: 'Expire', of: node('C'), press: 'expire', says: /You let C's election timer run out early/ },
  { kind: 'Request of a node to be led by', of: node('E'), press: 'transfer', says: /You ask D to hand/ },
  { kind: 'Request of a snapshot', of: node('D'), press: 'compact', says: /You ask D to/ },
  { kind: 'Request through a node', of: node('D'), choose: { key: 'z', value: '9' }, press: 'put', says: /You ask c2 to write z = 9/ },
  { kind: 'DelayMessage', of: 'all', fill: { ms: '40' }, press: 'later', says: /You delay/ },
  { kind: 'DuplicateMessage', of: 'all', press: 'double', says: /You duplicate/ },
  { kind: 'DropMessage', of: 'all', press: 'drop', says: /You drop/ },
  { kind: 'Shape of all links', of: 'all', fill: { low: '30 ms', high: '60.5', loss: '2.5' }, press: 'shape', says: /You change .*latency 30 ms to 60.5 ms, 2.5 % lost/ },
  { kind: 'Shape, no more', of: 'all', press: 'as-first', says: /You restore .* to normal/ },
  { kind: 'Shape of one way of a link', of: node('C'), link: 'E', choose: { way: 'ab', spread: 'tail' }, fill: { low: '5', high: '80' }, press: 'shape', says: /You change the link from C to E: latency 5 ms with a long tail up to 80 ms/ },
  { kind: 'Cut of one way', of: node('C'), link: 'E', press: 'cut-ba', says: /You cut .*E.*C/ },
  { kind: 'Heal of one way', of: node('C'), link: 'E', press: 'heal-ba', says: /You heal/ },
  { kind: 'Cut', of: node('C'), link: 'E', press: 'cut', says: /You cut .*C.*E/ },
  { kind: 'Heal', of: node('C'), link: 'E', press: 'heal', says: /You heal/ },
  { kind: 'HealAll', of: 'all', press: 'heal-all', says: /You heal/ },
  { kind: 'Isolate', of: node('C'), press: 'isolate', says: /You (isolate|cut) C/ },
  { kind: 'Request of a client to append', of: 'all', client: 'c2', choose: { key: 'z', value: '3' }, press: 'append', says: /You ask c2 to append/ },
  { kind: 'Request of a client to compare', of: 'all', client: 'c1', choose: { expected: '', value: '4' }, press: 'cas', says: /You ask c1 to .*4/ },
  { kind: 'Crash of a follower', of: node('E'), press: 'crash', says: /You crash E/ },
  { kind: 'Wipe', of: node('E'), press: 'wipe', says: /You wipe E's disk/ },
  { kind: 'Restart', of: node('E'), press: 'restart', says: /You restart E/ },
  { kind: 'Crash', of: node('D'), press: 'crash', says: /You crash D/ },
];

async function perform(hand, plate, deed) {
  await hand.open(plate, deed.of === 'all' ? undefined : deed.of);
  const list = deed.link ? ['peer', deed.link] : deed.client && ['client', deed.client];
  if (list) {
    const field = menu(plate).locator(`[name="${list[0]}"]`);
    const value = await field.locator('option', { hasText: new RegExp(`^${list[1]}$`) }).getAttribute('value');
    await hand.choose(plate, field, value);
    await hand.press(plate, menu(plate).locator(`form:has([name="${list[0]}"]) button`));
    await menu(plate).locator('.menu-title', { hasText: list[1] }).waitFor();
  }
  const entry = menu(plate).locator(`[data-act="${deed.press}"]`);
  const scope = menu(plate).locator(`form:has([data-act="${deed.press}"])`);
  for (const [name, value] of Object.entries(deed.choose ?? {})) await hand.choose(plate, scope.locator(`[name="${name}"]`), value);
  for (const [name, value] of Object.entries(deed.fill ?? {})) await hand.fill(plate, scope.locator(`[name="${name}"]`), value);
  await hand.press(plate, entry);
}

describe('every fault', () => {
  let site, browser;
  before(async () => { [site, browser] = await Promise.all([serve(), launch()]); });
  after(async () => { await browser?.close(); await site?.close(); });

  const events = async (plate) => (await plate.open('logs')).locator('[data-part="events"]').textContent();

  /** A lab where D leads the majority's side and messages are on their way. */
  async function open(options) {
    const visited = await visit(browser, site.at(pages.lesson), options);
    const plate = await mount(visited.page, 'two-leaders');
    await plate.goTo(2_250);
    return { ...visited, plate };
  }

  for (const [name, hand] of Object.entries(hands)) {
    test(`can be done by ${name} alone`, { timeout: 180_000 }, async () => {
      const { plate, context, record } = await open(hand.options);
      for (const deed of deeds) {
        await perform(hand, plate, deed);
        await menu(plate).waitFor({ state: 'detached' }).catch(async () => {
          assert.fail(`${deed.kind}: the menu stays: ${await menu(plate).locator('.menu-why').textContent()}`);
        });
        await until(`${deed.kind} in the log`, () => events(plate), (said) => deed.says.test(said), 3_000);
        await plate.shut();
      }
      assert.deepEqual(record.errors, []);
      assert.deepEqual(record.breaches, [], 'the policy is kept');
      await context.close();
    });
  }

  for (const [name, hand] of Object.entries(hands)) {
    test(`a clock can be made to jump by ${name}, in a system that reads it`, async () => {
      const { page, context } = await visit(browser, site.at('what-breaks/there-is-no-now/'), hand.options);
      const plate = await mount(page, 'lose-what-came-later');
      await perform(hand, plate, { of: node('B'), fill: { ms: '-1.5' }, press: 'step' });
      await until('the jump in the log', () => plate.root.locator('[role="log"]').textContent(), (said) => /You set B's clock back by 1.5 ms/.test(said));
      await context.close();
    });
  }

  for (const [name, hand] of Object.entries(hands)) {
    test(`power can fail in the middle of a write by ${name}, on a server that has one`, async () => {
      const { page, context } = await visit(browser, site.at('agreement/the-replicated-log/'), hand.options);
      const plate = await mount(page, 'before-fsync');
      await plate.goTo(322);
      await perform(hand, plate, { of: node('B'), fill: { kept: '0' }, press: 'torn' });
      await until('the crash in the log', () => events(plate), (said) => /You crash B/.test(said));
      await context.close();
    });
  }

  test('a refused act says why, in the menu, and the menu stays', async () => {
    const { plate, page, context } = await open({});
    await hands.keyboard.open(plate, node('C'));
    await hands.keyboard.fill(plate, menu(plate).locator('form:has([data-act="drift"]) [name="ms"]'), '900');
    await page.keyboard.press('Enter');
    await menu(plate).getByRole('alert').filter({ hasText: 'a clock can gain or lose at most' }).waitFor();
    await hands.keyboard.fill(plate, menu(plate).locator('form:has([data-act="drift"]) [name="ms"]'), 'fast');
    await page.keyboard.press('Enter');
    await menu(plate).getByRole('alert').filter({ hasText: 'Fill in the number' }).waitFor();
    assert.ok(await menu(plate).locator('[data-act="wipe"]').isDisabled());
    assert.match(await menu(plate).locator('form:has([data-act="wipe"])').textContent(), /Crash it first/);
    await context.close();
  });

  test('a lab shows the controls that its lesson names, and its menus have everything else', async () => {
    const { page, context } = await visit(browser, site.at(pages.lesson));
    const plate = await mount(page, 'hold-two-leaders');
    const row = plate.root.locator('.row');
    assert.deepEqual(await row.locator('button').evaluateAll((all) => all.map(({ dataset }) => dataset.do)), ['cut', 'heal', 'write']);
    assert.equal(await row.locator('[data-on="power"]').count(), 1);
    await hands.mouse.open(plate, node('C'));
    for (const act of ['crash', 'stall', 'isolate', 'slow', 'expire']) assert.ok(await menu(plate).locator(`[data-act="${act}"]`).isVisible(), act);
    await context.close();
  });
});
