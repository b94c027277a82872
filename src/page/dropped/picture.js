// @ts-check
// A history as a picture: all of it as a strip, and under that a part of it enlarged.

import { cut, svg } from './elements.js';
import { layout } from './layout.js';

/** @typedef {import('./news.js').Bar} Bar */

/** In px: a lane of the strip, the way from it to what is enlarged, a lane there, half a bar, and the margin at the right. */
const [THIN, LEAD, LANE, HALF, RIGHT] = [10, 30, 44, 14, 8];
const NAME_MAX = 10;

/**
 * @param {import('./news.js').Judged} judged
 * @param {number} room how wide it may be, in px. It is wider only if what can't be ordered needs that.
 */
export function picture({ strip, bars, size, core }, room) {
  const several = new Set(bars.map(bar => bar.key)).size > 1;
  const narrow = room < 600;
  /** @param {Bar} bar */
  const labelOf = ({ what, key }) => {
    // Solid and hollow say the same.
    const short = narrow ? what.replace(/^(read|write) /, '') : what;
    return cut(several ? `${cut(key ?? '', 12)}: ${short}` : short, narrow ? 18 : 44);
  };
  const left = 18 + 8 * Math.max(...bars.map(({ who }) => [...cut(who, NAME_MAX)].length));
  const { placed, width } = layout(bars, labelOf, room - left - RIGHT);
  const names = [...new Set(placed.map(({ bar }) => bar.who))].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const [right, foot] = [left + width, THIN * (strip.lanes.length + 1) + 2];
  const [top, bottom] = [foot + LEAD, foot + LEAD + 4 + LANE * names.length];
  /** @param {string} who */
  const y = who => top + 2 + LANE * (names.indexOf(who) + 0.5);

  const whole = room - left - RIGHT;
  const first = left + whole * Math.min(...placed.map(({ bar }) => bar.from)) / strip.places;
  const last = Math.max(left + whole * Math.max(...placed.map(({ bar }) => bar.to)) / strip.places, first + 3);
  const lit = placed.filter(({ bar }) => bar.role === 'core');
  const [from, to] = [left + Math.min(...lit.map(one => one.from)), left + Math.max(...lit.map(one => one.to))];
  const label = `${size}. Enlarged: ${core ? 'those that can’t be ordered, which are listed below' : 'the first ones'}.`;
  return svg('svg', { class: 'judged-svg', width: right + RIGHT, height: bottom + 2, role: 'img', 'aria-label': label, translate: 'no' },
    ...strip.lanes.flatMap((kinds, lane) => marks(kinds, left, whole, THIN * (lane + 1) + 1)),
    svg('rect', { class: 'judged-span', x: first - 1, y: 1, width: last - first + 2, height: foot - 1 }),
    svg('path', { class: 'judged-lead', d: `M${first - 1} ${foot}L${left} ${top - 6}M${last + 1} ${foot}L${right} ${top - 6}` }),
    lit.length > 0 && svg('g', {},
      svg('rect', { class: 'misfit-window', x: from, y: top, width: to - from, height: bottom - top }),
      svg('path', { class: 'misfit-edge', d: `M${from} ${top}V${bottom}M${to} ${top}V${bottom}` })),
    ...names.flatMap(who => [name(who, y(who)), svg('path', { class: 'board-lane', d: `M${left} ${y(who)}H${right}` })]),
    ...placed.map(one => bar(one, left, right, y(one.bar.who), core > 0)));
}

/** A lane of the strip. @param {[number, number][][]} kinds @param {number} left @param {number} width @param {number} y */
function marks([reads, writes], left, width, y) {
  /** @param {[number, number][]} spans */
  const d = spans => spans.map(([from, to]) => `M${left + width * from / 1000} ${y}H${left + width * to / 1000}`).join('');
  return [
    svg('path', { class: 'board-lane', d: d([[0, 1000]]) }),
    svg('path', { class: 'judged-op', d: d(reads) }),
    svg('path', { class: 'judged-op is-write', d: d(writes) }),
  ];
}

/** @param {string} who @param {number} y */
function name(who, y) {
  const [, letters, index] = /^(C)(\d+)$/.exec(cut(who, NAME_MAX)) ?? [who, cut(who, NAME_MAX)];
  return svg('text', { class: 'judged-name', x: 1, y: y + 5 }, letters, index && svg('tspan', { dy: 3 }, index));
}

/**
 * @param {import('./layout.js').Placed} placed @param {number} left @param {number} right @param {number} y
 * @param {boolean} fails whether other bars are lit
 */
function bar({ bar: { who, what, line, open, writes, role }, label, from, to }, left, right, y, fails) {
  const kinds = ['hop', writes && 'is-write', open && 'is-open', fails && role === 'near' && 'is-aside'];
  const [x, width] = [left + from, to - from];
  return svg('g', { class: kinds.filter(Boolean).join(' '), 'data-role': role },
    svg('title', {}, cut(`Line ${line}: ${who} ${what}`, 300)),
    open && svg('path', { class: 'judged-open', d: `M${x + width} ${y}H${right}` }),
    svg('rect', { class: 'hop-box', x, y: y - HALF, width, height: 2 * HALF }),
    role === 'core' && svg('rect', { class: 'misfit-op', x: x - 4, y: y - HALF - 4, width: width + 8, height: 2 * HALF + 8 }),
    svg('text', { class: 'hop-text', x: x + 6, y: y + 4 }, label));
}
