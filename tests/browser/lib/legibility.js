// How large a lab's labels are on the screen, and whether any lie on each other.

import { readFileSync } from 'node:fs';
import { fromRoot } from './site.js';

/** The moments that a lesson names, in ms, by lab: its poster, its sentences, its questions' answers and its links. */
export function namedMoments(lesson) {
  const text = readFileSync(fromRoot(`content/${lesson.slice(0, -1)}.md`), 'utf8');
  const ms = (time) => Math.round(parseFloat(time) * (time.endsWith('ms') ? 1 : 1_000));
  const moments = new Map();
  const add = (lab, time) => moments.get(lab)?.add(ms(time));
  for (const [, block] of text.matchAll(/^```lab\n(.*?)^```/gms)) {
    const lab = /^id = "(.*)"/m.exec(block)[1];
    moments.set(lab, new Set());
    for (const [, time] of block.matchAll(/(?:^poster|\{ at) = "([\d.]+m?s)"/gm)) add(lab, time);
  }
  for (const [, lab, time] of text.matchAll(/^lab = "(.*)"\nat = "(.*)"/gm)) add(lab, time);
  for (const [, lab, time] of text.matchAll(/\(#([\w-]+)@([\d.]+m?s)/g)) add(lab, time);
  return new Map([...moments].map(([lab, times]) => [lab, [...times].sort((a, b) => a - b)]));
}

/** In the page: the labels of a lab that are smaller than `least` px, lie on each other, or leave the lab. */
export function illegible(root, least) {
  const labels = [];
  const found = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  const edge = root.getBoundingClientRect();
  function hasMeasuredFont(element) {
    const { fontSize, fontWeight, letterSpacing, wordSpacing } = getComputedStyle(element);
    const weight = { 'font-bold': '600', 'font-mono-bold': '500' }[element.classList[0]] ?? '400';
    return fontSize === `${element.getAttribute('font-size')}px` && fontWeight === weight && letterSpacing === 'normal' && wordSpacing === '0px';
  }
  while (walker.nextNode()) {
    const { data, parentElement: element } = walker.currentNode;
    const text = data.trim();
    if (!text || !element.closest('.stage, .play, .curves') || element.closest('.vh, title, [display="none"]')) continue;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const matrix = element.getScreenCTM?.();
    const size = parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.c, matrix.d) : 1);
    if (matrix && !hasMeasuredFont(element)) found.push(`“${text}” isn't in the font that the canvas measured`);
    range.selectNodeContents(walker.currentNode);
    for (const box of range.getClientRects()) {
      if (box.width < 1) continue;
      if (size < least - 0.05) found.push(`“${text}” has ${size.toFixed(1)} px`);
      if (matrix && (box.left < edge.left || box.right > edge.right)) found.push(`“${text}” leaves the lab`);
      const key = element.closest('.stage-key')?.getBoundingClientRect();
      if (key && box.top > key.bottom - 3) found.push(`“${text}” has no room in the key`);
      // A line's box is higher than its letters.
      const middle = (box.top + box.bottom) / 2;
      labels.push({ text, line: element.closest('text') ?? element, left: box.left + 1, right: box.right - 1, top: middle - size * 0.35, bottom: middle + size * 0.4 });
    }
  }
  labels.forEach((one, nth) => {
    for (const other of labels.slice(nth + 1)) {
      const meets = one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
      if (meets && one.line !== other.line) found.push(`“${one.text}” lies on “${other.text}”`);
    }
  });
  return found;
}

/** In the page: brings a lab to life and measures it at each stop, after which it may do something to a machine. */
async function measureStops([measure, { lab, least, moments, shares, seed }]) {
  const root = document.getElementById(lab);
  const frame = () => new Promise((drawn) => { requestAnimationFrame(drawn); });
  const until = async (what, find) => {
    for (const deadline = Date.now() + 20_000; !find(); await frame()) {
      if (Date.now() > deadline) throw new Error(`${lab}: waited in vain for ${what}`);
    }
    return find();
  };
  const click = (target) => target.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  const random = (count) => (seed = seed * 48_271 % 2_147_483_647) % count;
  async function jumpTo(ms) {
    const line = root.appendChild(document.createElement('button'));
    Object.assign(line.dataset, { do: 'to-line', atUs: ms * 1_000, line: 2 ** 32 - 1 });
    line.click();
    line.remove();
    await until(`${ms} ms`, () => Number(root.querySelector('[data-clock]').dataset.us) === ms * 1_000);
    // A lab whose room has changed is measured after one frame, and drawn anew in the next.
    for (let count = 0; count < 3; count += 1) await frame();
  }
  async function injectFault() {
    const nodes = root.querySelectorAll('.stage-svg [data-node]');
    click(nodes[random(nodes.length)]);
    const buttons = () => root.querySelectorAll('.chosen button:enabled');
    await until('the buttons of a machine', () => buttons().length);
    // The first two crash or restart it, and pause or resume it. A crashed one can't be paused, so its second opens a menu.
    const button = buttons()[random(Math.min(2, buttons().length))];
    if (button.dataset.do !== 'menu') click(button);
    await frame();
    root.querySelector('[data-do="play"].is-on')?.click();
    root.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    await until('its buttons to close', () => buttons().length === 0);
  }

  root.scrollIntoView({ block: 'center', behavior: 'instant' });
  await until('it to be live', () => root.matches('[data-mounted][data-complete]'));
  const end = () => Math.min(Number(root.querySelector('[data-playhead]').getAttribute('aria-valuemax')), 14_000);
  const found = [];
  for (const stop of moments ?? shares) {
    const ms = moments ? stop : Math.round(end() * stop);
    await jumpTo(ms);
    found.push(...measure(root, least).map((fault) => `${lab} at ${ms} ms: ${fault}`));
    if (shares && stop < 1) await injectFault();
  }
  return found;
}

/**
 * Returns what is illegible in a lab: either at its `moments`, in ms, or at `shares` of its run with a random fault after
 * each. All of it happens in one call to the page, because a round trip takes longer than a measurement.
 */
export async function illegibleIn(page, options) {
  return page.evaluate(measureStops, [await page.evaluateHandle(`(${illegible})`), options]);
}
