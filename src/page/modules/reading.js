// @ts-check
// Follows the reader through a lesson: keeps their place, ticks the lesson once they have read it, and moves on.
import { bookmarks } from './bookmarks.js';
import { here } from './common.js';
import { isMostlyRead, markRead, textEnd } from './coverage.js';
import { showRead } from './lessons-read.js';
import { progress } from './progress.js';
import { routeIn } from './resume.js';
import { currentHeading, headingOf, sectionHeadings } from './sections.js';
import { isInWindow } from './viewport.js';

/** @typedef {import('./bookmarks.js').Bookmark} Bookmark */

/** The page rests once it hasn't moved for this long. Text that moves more than a window in this time isn't being read. */
const REST_MS = 400;
const LESSON_TOP = { section: '', title: '', route: '' };

/** @param {Element} element */
const topOf = (element) => element.getBoundingClientRect().top;

/** Returns the route that the reader is on, or an empty string. One that they have finished doesn't count. */
const currentRoute = () => {
  const route = routeIn(location);
  return document.querySelector('[data-route].is-on') && !bookmarks.isFinished(route) ? route : '';
};

/** Returns the cards that follow the sections at which the address's route stops in this lesson. */
const stopCards = () => [...document.querySelectorAll(':not(.turn) > .route-next.is-on')];

/** Whether the reader is at the lesson's foot, or at something else that follows its text. */
const isPastText = () =>
  isInWindow(document.querySelector('.turn')) || (textEnd !== null && topOf(textEnd) < innerHeight / 2);

/** Continues with the lesson that a link leads to, at the place that the reader has there. @param {Element | null} link */
const continueWith = (link) => {
  if (!(link instanceof HTMLAnchorElement) || !link.dataset.leadsTo) return;
  const [lesson, route] = [link.dataset.leadsTo, routeIn(link)];
  const section = decodeURIComponent(link.hash.slice(1));
  if (section) bookmarks.putStop({ lesson, section, title: link.querySelector('strong')?.textContent ?? '', route });
  else bookmarks.put(lesson, { ...(bookmarks.get(lesson) ?? LESSON_TOP), route });
};

/** Moves on to a route's next stop. After its summary, a reader goes back to what they were reading. @param {Element} card */
const passCard = (card) => {
  if (!card.matches('.is-summary')) return continueWith(card);
  bookmarks.finishRoute(currentRoute());
  if (!bookmarks.target()) continueWith(card.querySelector('[data-leads-to]'));
};

class Reading {
  /** Once the lesson is ticked or unticked, the rest of this visit changes nothing. */
  isDecided = false;
  /** The place that the reader had before the lesson was ticked. @type {Bookmark | undefined} */
  placeBeforeTick;
  /** The scroll position that a link has led to, until the reader has left it. @type {number | undefined} */
  linkedY;
  sampledY = 0;
  sampleTimer = 0;
  restTimer = 0;

  /** @param {string} lesson */
  constructor(lesson) {
    this.lesson = lesson;
  }

  listen() {
    addEventListener('scroll', () => this.onMove(), { passive: true });
    addEventListener('hashchange', () => this.onLink());
    addEventListener('pageshow', () => {
      if (location.hash) this.onLink();
      // A short lesson may never scroll.
      else this.sampleSoon();
    });
    addEventListener('pagehide', () => this.restTimer && this.recordPlace());
    document.addEventListener('click', ({ target }) => {
      const link = target instanceof Element && target.closest('[data-leads-to]');
      if (link) this.leaveFor(link);
    });
    document.addEventListener('change', ({ target }) => {
      if (!(target instanceof HTMLInputElement) || !target.matches('[data-read]')) return;
      if (target.checked) this.tick();
      else this.untick();
    });
  }

  onLink() {
    this.linkedY = scrollY;
    this.onMove();
  }

  onMove() {
    this.sampleSoon();
    clearTimeout(this.restTimer);
    this.restTimer = setTimeout(() => {
      this.restTimer = 0;
      this.recordReading(0);
      this.recordPlace();
    }, REST_MS);
  }

  sampleSoon() {
    this.sampleTimer ||= setTimeout(() => {
      const distance = scrollY - this.sampledY;
      this.sampleTimer = 0;
      this.sampledY = scrollY;
      if (Math.abs(distance) <= innerHeight) this.recordReading(distance);
    }, REST_MS);
  }

  /** @param {number} distance How far the page has just scrolled down. */
  recordReading(distance) {
    if (this.isDecided) return;
    markRead(this.lesson, { top: Math.min(-distance, 0), bottom: innerHeight + Math.max(-distance, 0) });
    if (textEnd && topOf(textEnd) < innerHeight && isMostlyRead(this.lesson)) this.tick();
  }

  recordPlace() {
    if (this.isDecided) return;
    const cards = stopCards();
    if (cards.length > 0 && currentRoute()) return this.recordStop(cards);
    const isAtFinishedStop = cards.some((card) => card.getBoundingClientRect().bottom > 0);
    if (isAtFinishedStop || isPastText() || this.isLookingSomethingUp()) return;
    const heading = currentHeading();
    const stored = bookmarks.get(this.lesson);
    const isFurtherDown = (/** @type {string | undefined} */ id) => sectionHeadings.slice(1).some((h) => h.id === id);
    // Opening a lesson at its top doesn't lose the place further down.
    if (stored && isFurtherDown(stored.section) && !isFurtherDown(heading?.id)) {
      bookmarks.put(this.lesson, { ...stored, route: currentRoute() || stored.route });
    } else {
      const title = heading?.textContent ?? '';
      bookmarks.put(this.lesson, { section: heading?.id ?? '', title, route: currentRoute() });
    }
  }

  /** On a route of sections, the reader continues at a stop, wherever in its lesson they are. @param {Element[]} cards */
  recordStop(cards) {
    const passed = cards.findLast((card) => isInWindow(card) || (topOf(card) < 0 && !isPastText()));
    if (passed) return passCard(passed);
    const heading = headingOf(cards[0]);
    if (!heading || isPastText()) return;
    const title = heading.textContent ?? '';
    bookmarks.putStop({ lesson: this.lesson, section: heading.id, title, route: currentRoute() });
  }

  /** Whether the reader has followed a link, such as a search result, away from their place, and hasn't read on. */
  isLookingSomethingUp() {
    if (this.linkedY === undefined || Math.abs(scrollY - this.linkedY) > innerHeight) {
      this.linkedY = undefined;
      return false;
    }
    const isAtPlace = bookmarks.get(this.lesson)?.section === (currentHeading()?.id ?? '');
    return !isAtPlace && bookmarks.target() !== undefined;
  }

  /** A reader who follows a link to the next lesson or stop continues there. @param {Element} link */
  leaveFor(link) {
    this.recordPlace();
    clearTimeout(this.restTimer);
    this.restTimer = 0;
    continueWith(link);
  }

  tick() {
    this.isDecided = true;
    this.placeBeforeTick = bookmarks.get(this.lesson);
    progress.put('read', this.lesson, true);
    bookmarks.remove(this.lesson);
    const lastCard = currentRoute() && [...document.querySelectorAll('.route-next.is-on')].at(-1);
    if (lastCard) passCard(lastCard);
    else continueWith(document.querySelector('.turn > .next'));
    showRead();
  }

  untick() {
    this.isDecided = true;
    progress.remove('read', this.lesson);
    const place = this.placeBeforeTick ?? bookmarks.get(this.lesson) ?? LESSON_TOP;
    bookmarks.remove(this.lesson);
    bookmarks.put(this.lesson, place);
    showRead();
  }
}

if (here) new Reading(here).listen();
