// @ts-check
// Scrolls each diagram that is wider than its frame to where it starts, because its left edge may be blank.

const observer = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    const frame = /** @type {HTMLElement} */ (target);
    // It may be folded away, or fit until the phone is turned.
    if (frame.scrollWidth <= frame.clientWidth) continue;
    observer.unobserve(frame);
    const fromLeft = (frame.scrollWidth * Number(frame.dataset.start)) / 100 - frame.clientWidth / 2;
    const isRightToLeft = getComputedStyle(frame).direction === 'rtl';
    frame.scrollLeft = isRightToLeft ? fromLeft - (frame.scrollWidth - frame.clientWidth) : fromLeft;
  }
});
for (const frame of document.querySelectorAll('.diagram > [data-start]')) observer.observe(frame);
