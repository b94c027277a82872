// @ts-check
// Finds the section of a lesson that something is in.

/** The headings of the lesson's sections, in order. */
export const sectionHeadings = [...document.querySelectorAll('main.lesson h2[id]')];

/** Returns the heading of the section that is being read: the last one above the middle of the window. */
export const currentHeading = () =>
  sectionHeadings.findLast((heading) => heading.getBoundingClientRect().top < innerHeight / 2);

/** Returns the heading of the section that has this node. @param {Node} node */
export const headingOf = (node) =>
  sectionHeadings.findLast((heading) => heading.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING) ??
  // A course's first lab comes before the heading of its section, in the same row.
  sectionHeadings.find((heading) => node.parentElement?.closest('.place')?.parentElement?.contains(heading));
