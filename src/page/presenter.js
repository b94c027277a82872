// Two windows in step: the room's, which shows the lessons, and the presenter's, which has the notes, the time and the
// tools. They talk through the browser, so both have to be on one machine; no network and no secure address is needed.
'use strict';

const base = new URL('../', import.meta.url);
const channel = new BroadcastChannel(`cutset ${base.pathname}`);
const tell = message => channel.postMessage(message);

// ---- the room's window ----
const room = () => {
  const { lesson } = document.body.dataset;
  const headings = [...document.querySelectorAll('main > h2[id], main > .beside h2[id]')];
  let asked;   // the section that the presenter went to, and where the page came to rest
  let told;
  let shown = 0;

  /** The section that the room reads: the last one that has reached the upper half. Those at the end may never do. */
  const section = () => {
    if (asked?.y === scrollY) return asked.id;
    return (headings.findLast(heading => heading.offsetParent && heading.getBoundingClientRect().top < innerHeight / 2) ?? headings[0])?.id;
  };
  const report = () => {
    const now = section();
    if (now !== told) tell({ lesson, section: told = now });
  };

  const acts = {
    who: () => tell({ lesson, section: told = section() }),
    open(address) {
      const to = new URL(address);
      if (!to.href.startsWith(base.href)) return;
      if (to.pathname !== location.pathname) { location.assign(to); return; }
      const place = document.getElementById(decodeURIComponent(to.hash.slice(1)));
      if (place) {
        place.dispatchEvent(new Event('reveal', { bubbles: true }));   // it may wait for an answer
        place.scrollIntoView({ behavior: 'instant' });
        asked = { id: place.id, y: scrollY };
        report();
      } else {
        // A moment that was opened before is opened again only from another address.
        shown += 1;
        location.replace(`${to.hash}&shown=${shown}`);
      }
    },
    reset() {
      for (const button of document.querySelectorAll('.plate :is([data-do="reset"], [data-do="board-reset"], [data-do="revive"])')) button.click();
      tell({ said: 'Every lab of the page is as the lesson has it.' });
    },
    projector: () => document.dispatchEvent(new Event('projector')),
  };
  channel.addEventListener('message', ({ data }) => acts[data.act]?.(data.address));
  addEventListener('scroll', report, { passive: true });
  addEventListener('pagehide', () => tell({ left: true }));
  addEventListener('pageshow', acts.who);
  acts.who();
};

// ---- the presenter's window ----
const presenter = () => {
  const part = name => document.querySelector(`[data-${name}]`);
  const talks = [...document.querySelectorAll('.talk')];
  let talk;
  let step;
  let followed = false;   // whether a room's window answers

  const steps = () => [...talk?.querySelectorAll('[data-section]') ?? []];
  const minutes = element => Number(element.dataset.minutes);

  const show = () => {
    for (const one of talks) one.hidden = Boolean(talk) && one !== talk;
    for (const one of document.querySelectorAll('[data-section]')) one.setAttribute('aria-current', one === step ? 'step' : 'false');
    const all = steps();
    const at = all.indexOf(step);
    const later = all.slice(at + 1);
    part('next').hidden = !talk;
    part('room').hidden = !talk;
    part('next-section').textContent = later[0]?.querySelector('h3').textContent ?? 'none, this is the last';
    part('next-plate').textContent = later.flatMap(one => [...one.querySelectorAll('.show > span')])[0]?.textContent ?? 'none';
    const planned = all.slice(0, at + 1).reduce((sum, one) => sum + minutes(one), 0);
    part('plan').textContent = talk ? `${planned} of ${minutes(talk)} min planned by the end of this section` : '';
  };
  const follow = (id, section) => {
    const other = document.getElementById(id);
    if (!talks.includes(other)) return;
    const before = step;
    talk = other;
    step = steps().find(one => one.dataset.section === section) ?? (section ? steps().at(-1) : steps()[0]);
    show();
    if (step !== before) step?.scrollIntoView({ block: 'center', behavior: 'instant' });
  };
  /** To the next section, or back: the room's window goes there, and this one with it. */
  const go = by => {
    const next = steps()[steps().indexOf(step) + by];
    if (!next) return;
    if (followed) tell({ act: 'open', address: next.querySelector('a').href });
    else follow(talk.id, next.dataset.section);
  };

  // ---- the time: it outlives a reload, unless storage is off ----
  const time = { spent: 0, since: 0 };
  try { Object.assign(time, JSON.parse(sessionStorage.getItem('cutset.time'))); } catch { /* it begins anew */ }
  const tick = () => {
    const seconds = Math.floor((time.spent + (time.since && Date.now() - time.since)) / 1000);
    part('clock').textContent = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    document.querySelector('[data-desk="time"]').textContent = time.since ? 'Pause timer' : 'Start timer';
  };
  const set = (spent, since) => {
    Object.assign(time, { spent, since });
    try { sessionStorage.setItem('cutset.time', JSON.stringify(time)); } catch { /* it is only shown */ }
    tick();
  };
  setInterval(tick, 1000);

  const acts = {
    time: () => set(time.since ? time.spent + Date.now() - time.since : time.spent, time.since ? 0 : Date.now()),
    zero: () => set(0, time.since && Date.now()),
    back: () => go(-1),
    on: () => go(1),
    reset: () => tell({ act: 'reset' }),
    projector: () => tell({ act: 'projector' }),
    all() { talk = step = undefined; show(); },
  };
  document.addEventListener('click', event => {
    const act = event.target.closest('[data-desk]')?.dataset.desk;
    if (act) acts[act]();
    const link = event.target.closest('a[target]');
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // Without a room's window one is opened: a tab would hide the notes.
    if (followed) tell({ act: 'open', address: link.href });
    else if (!open(link.href, link.target, 'popup')) return;
    event.preventDefault();
  });
  document.addEventListener('keydown', event => {
    const by = { PageDown: 1, PageUp: -1 }[event.key];
    if (!talk || !by || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    go(by);
  });
  channel.addEventListener('message', ({ data }) => {
    if (data.said) part('said').textContent = data.said;
    if (data.left) followed = false;
    if ('lesson' in data) {
      followed = true;
      follow(data.lesson, data.section);
    }
  });
  document.documentElement.classList.remove('is-projector');   // that is for the room
  follow(location.hash.slice(1));
  tick();
  tell({ act: 'who' });
};

if (document.body.classList.contains('presenter')) presenter(); else room();
