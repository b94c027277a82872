// @ts-check
// Works out whether a lesson has been read: most of its text has gone by slowly enough, on this visit or earlier ones.
import { PART_COUNT, bookmarks } from './bookmarks.js';

/** The parts that have to be read in the whole lesson, and among its last few. */
const PARTS_NEEDED = 15;
const LAST_PARTS = { count: 4, needed: 3 };

/** The first thing after the lesson's own text: its review, its takeaways, its optional practice, or its foot. */
export const textEnd = document.querySelector('main :is([data-closing], #practice, .lesson-actions)');

/**
 * Records the text between two heights as read.
 * @param {string} lesson
 * @param {{ top: number, bottom: number }} range Relative to the window.
 */
export const markRead = (lesson, range) => {
  const start = textEnd?.closest('main')?.getBoundingClientRect().top ?? 0;
  const partHeight = ((textEnd?.getBoundingClientRect().top ?? 0) - start) / PART_COUNT;
  const known = bookmarks.partsRead(lesson);
  const parts = [...Array(PART_COUNT).keys()].filter((part) => {
    const middle = start + (part + 0.5) * partHeight;
    return range.top <= middle && middle <= range.bottom && !known.includes(part);
  });
  if (parts.length > 0) bookmarks.addPartsRead(lesson, parts);
};

/** @param {string} lesson */
export const isMostlyRead = (lesson) => {
  const parts = bookmarks.partsRead(lesson);
  const lastParts = parts.filter((part) => part >= PART_COUNT - LAST_PARTS.count);
  return parts.length >= PARTS_NEEDED && lastParts.length >= LAST_PARTS.needed;
};
