// Measures where the parts of a lab are in the window.

/** The rows of a lab, from top to bottom. */
export const rows = ['.plate-head', '.stage', '.now', '.play', '.row', '.plate-foot'];

/** In the page: which rows of the plate are not in the window, below its bar, when the plate is scrolled to. */
export const outOfSight = (plate, selectors) => {
  plate.closest('.place').scrollIntoView({ block: 'start', behavior: 'instant' });
  const bar = document.querySelector('.bar').getBoundingClientRect().bottom;
  return selectors.filter((selector) => {
    const { top, bottom, height } = plate.querySelector(selector).getBoundingClientRect();
    // Drawings and what is at stake must not run into the sentence.
    const spills = (one) => one.getBoundingClientRect().bottom > bottom + 1;
    if (selector === '.stage' && [...plate.querySelectorAll('.stakes-place')].some(spills)) return true;
    return height === 0 || top < bar - 1 || bottom > innerHeight + 1;
  });
};

/** In the page: what lies over something that unfolds, wherever it is in the window. */
export const coveringElements = (closer) => {
  const { left, right, top, bottom } = closer.getBoundingClientRect();
  const found = new Set();
  for (let x = left + 10; x < right; x += 50) {
    for (let y = Math.max(top, 60) + 10; y < Math.min(bottom, innerHeight); y += 30) {
      const there = document.elementFromPoint(x, y);
      if (!closer.contains(there)) found.add(`${there.localName} “${there.textContent.trim().slice(0, 30)}”`);
    }
  }
  return [...found];
};

/** In the page: how far it runs over the window's edge. */
export const overflow = () => document.documentElement.scrollWidth - document.documentElement.clientWidth;
