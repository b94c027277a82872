// @ts-check
// Keeps the same text at the top of the window when the text size or the window's width changes.
// Browsers give up their own scroll anchoring then, because margins change too.
import { root } from './common.js';
import { isBesideText, topEdge } from './viewport.js';

/**
 * The first block in view.
 * @typedef {object} Anchor
 * @property {Element} block
 * @property {number} hiddenShare The share of its height that is under the bar.
 * @property {number} gap The distance from the bar to its top, in px, if none of it is hidden.
 */

/** @type {Anchor | undefined} */
let anchor;
/** The layout in which the anchor was last in place. */
let anchoredLayout = '';
/** The scroll position that put it there. Until the reader leaves that, the anchor stays, so changes don't add up. */
let anchoredY = 0;

const currentLayout = () => `${root.clientWidth} ${getComputedStyle(root).fontSize}`;

/** @param {Element} element */
const isBlockInFlow = (element) => {
  const { display, position } = getComputedStyle(element);
  return !display.startsWith('inline') && ['static', 'relative'].includes(position);
};

/** Returns the innermost block that reaches below the edge. @param {Element} parent @param {number} edge @returns {Element} */
const firstBlockIn = (parent, edge) => {
  // A lab keeps its rows, but redraws what is in them.
  if (parent.matches('p, svg, .plate > *')) return parent;
  const child = [...parent.children].find((element) => {
    const { bottom, height } = element.getBoundingClientRect();
    return height > 0 && bottom > edge && isBlockInFlow(element);
  });
  return child ? firstBlockIn(child, edge) : parent;
};

/** @returns {Anchor | undefined} */
const findAnchor = () => {
  const main = document.querySelector('main');
  if (!main || scrollY <= 0) return undefined;
  const edge = topEdge();
  const block = firstBlockIn(main, edge);
  const { top, height } = block.getBoundingClientRect();
  return { block, hiddenShare: Math.max(edge - top, 0) / height, gap: Math.max(top - edge, 0) };
};

/** Returns the question or the challenge before a lab, or else the last block there. @param {Element} place */
const leadInTo = (place) => {
  const blocks = [...(place.previousElementSibling?.children ?? [])].filter((block) => block.clientHeight > 0);
  return blocks.findLast((block) => block.matches('.predict, .challenge')) ?? blocks.at(-1);
};

/** @param {Anchor} anchor */
const scrollToAnchor = ({ block, hiddenShare, gap }) => {
  // A lab that has moved beside the text no longer marks a place in it.
  const place = block.closest('.place');
  const leadIn = place && isBesideText(place) && leadInTo(place);
  if (leadIn) return leadIn.scrollIntoView({ behavior: 'instant' });
  const { top, height } = block.getBoundingClientRect();
  if (height > 0) scrollBy({ top: top + hiddenShare * height - gap - topEdge(), behavior: 'instant' });
};

const keepAnchor = () => {
  const layout = currentLayout();
  if (anchor && layout !== anchoredLayout) scrollToAnchor(anchor);
  else if (scrollY !== anchoredY) anchor = findAnchor();
  anchoredLayout = layout;
  anchoredY = scrollY;
};
// These come before the listeners of the other modules, which so never see the page out of place.
for (const type of ['scroll', 'resize']) addEventListener(type, keepAnchor, { passive: true });
