// @ts-check
// Where bars stand when they are enlarged: in the order of their events, each as wide as its label. It knows no page.

/** @typedef {import('./news.js').Bar} Bar */
/** @typedef {{ bar: Bar, label: string, from: number, to: number }} Placed */

/** In px: a letter of a label, what a bar has besides, and the least between two events, and between two bars of a lane. */
const [LETTER, PADDING, STEP, APART] = [7, 12, 7, 12];
/** No lane is added for a bar that is only near, once there are so many. */
const LANES_MAX = 6;
/** How much of the room those may fill before all are stretched, so that what overlaps is seen to. */
const FILLED = 0.65;

/**
 * As narrow as they can stand.
 * @param {Bar[]} bars @param {(bar: Bar) => string} labelOf
 */
function packed(bars, labelOf) {
  /** @type {Placed[]} */
  const placed = bars.map(bar => ({ bar, label: labelOf(bar), from: 0, to: 0 }));
  const events = placed.flatMap(one => [{ one, place: one.bar.from, ends: false }, { one, place: one.bar.to, ends: true }]);
  events.sort((a, b) => a.place - b.place);
  /** @type {Map<string, number>} */
  const free = new Map();
  let x = -STEP;
  for (const { one, ends } of events) {
    x = Math.max(x + STEP, ends ? one.from + [...one.label].length * LETTER + PADDING : free.get(one.bar.who) ?? 0);
    one[ends ? 'to' : 'from'] = x;
    if (ends) free.set(one.bar.who, x + APART);
  }
  return { placed, width: x };
}

/**
 * The bars that have to be drawn, and as many of those near them as have room. Wider than `room` only if the former are.
 * @param {Bar[]} all the most important first @param {(bar: Bar) => string} labelOf @param {number} room in px
 */
export function layout(all, labelOf, room) {
  let bars = all.filter(bar => bar.role !== 'near');
  for (const bar of all.slice(bars.length)) {
    const lanes = new Set(bars.map(({ who }) => who));
    if (lanes.size >= LANES_MAX && !lanes.has(bar.who)) continue;
    if (bars.length && packed([...bars, bar], labelOf).width > FILLED * room) break;
    bars = [...bars, bar];
  }
  const { placed, width } = packed(bars, labelOf);
  const stretch = Math.max(room / width, 1);
  return { placed: placed.map(one => ({ ...one, from: one.from * stretch, to: one.to * stretch })), width: width * stretch };
}
