// Brings labs to life, each when it nears the viewport. The app is fetched once for all; each plate says in `data-code`
// which chunk runs its protocol, and in `data-scene-chunk` which draws it.
document.documentElement.dataset.boot = '';   // page.js says what is wrong if this never runs

const address = name => new URL(document.querySelector(`meta[name="${name}"]`).content, document.baseURI).href;

let app;
let exported;
let glued;
const load = () => app ??= Promise.all([import(address('app-js')), fetch(address('app-wasm'))])
  .then(async ([glue, answer]) => {
    exported = await glue.default({ module_or_path: answer });
    glue.set_chunk_loader(loadForLabs);
    glued = glue;
    return glue;
  })
  .catch(error => {
    app = undefined;   // the next lab tries again
    throw error;
  });

/** Plates' buttons need page.js, which has come or failed by then. Without it they stay drawings; theme.js says so. */
const equipped = new Promise(done => {
  addEventListener('DOMContentLoaded', () => { if (!document.documentElement.hasAttribute('data-still')) done(); });
});

const BUSY_MS = 5;
/** Does piece after piece until there is no other, and lets the page answer its reader in between. */
const inPieces = async piece => {
  for (let nth = 0, since = -Infinity; ;) {
    if (performance.now() - since > BUSY_MS) {
      // Timers would wait 4 ms each time.
      const { port1, port2 } = new MessageChannel();
      await new Promise(done => { port1.onmessage = done; port2.postMessage(0); });
      port1.close();
      since = performance.now();
    }
    if (!piece(nth++)) return;
  }
};

// Other chunks of the app are modules of their own, which share the first one's memory. Each is fetched once, and again
// if that failed.
const instances = {};
const instantiateFile = url => instances[url] ??= fetch(url)
  .then(async answer => {
    if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
    const canStream = answer.headers.get('content-type') === 'application/wasm';
    const module = await (canStream ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer()));
    await load();
    return WebAssembly.instantiate(module, { __wasm_split: exported });
  })
  .catch(error => {
    delete instances[url];
    throw error;
  });
const instantiate = async name => {
  const urls = document.querySelector(`meta[name="app-${name}"]`)?.content.split(' ') ?? [];
  const [glue] = await Promise.all([load(), equipped, ...urls.map(url => instantiateFile(new URL(url, document.baseURI).href))]);
  return glue;
};

/** Loads the chunks with these names, and registers them once all are there. Resolves to the app. */
export const loadChunks = async names => {
  const [glue] = await Promise.all(names.map(instantiate));
  for (const name of names) glue.on_chunk_loaded(name);
  return glue;
};
/** The chunks that a lab needs to move. */
const chunksOf = plate => [plate.dataset.code, plate.querySelector('[data-scene-chunk]').dataset.sceneChunk];
/** The chunks that come before `controls` is attached to it. */
const laterChunksOf = plate => [`${plate.dataset.code}_queries`, ...document.querySelector('[data-part="strip"], [data-part="work"]') ? ['drawings'] : []];
/** Fetches chunks ahead of time. If that fails, it is tried again, and told, when they are needed. */
const prefetch = names => names.forEach(name => instantiate(name).catch(() => {}));

let controls;
/** Registers the chunk `controls`, after a lab has had it compiled in pieces, and then fetches what other labs need. */
const registerControls = async (glue, first) => {
  if (first?.matches('[data-mounted]')) await inPieces(nth => glue.warm_up(first, nth)).catch(gaveUp);
  glue.on_chunk_loaded('controls');
  if (navigator.connection?.saveData) return;
  for (const plate of document.querySelectorAll('[data-lab]')) prefetch([...chunksOf(plate), ...laterChunksOf(plate)]);
};
/**
 * Completes the labs that are mounted, and another one that is about to be. None waits for a later lab's protocol.
 * To fetch this code while the first lab opens would make that lab move later.
 */
const complete = (...coming) => load().then(async glue => {
  try {
    const plates = [...document.querySelectorAll('[data-mounted][data-lab]'), ...coming];
    const names = [...new Set(plates.flatMap(laterChunksOf))];
    await Promise.all([...names, 'controls'].map(instantiate));
    await loadChunks(names);
    await (controls ??= registerControls(glue, plates[0]));
  } catch (error) {
    console.error(error);
    glue.on_chunk_failed();   // the next request tries again
  }
});
const tabs = [...document.querySelectorAll('meta[name^="app-tab_"]:not([name$="attack"])')].map(({ name }) => name.slice('app-'.length));
/** Loads `controls` and the chunks that a lab's command waits for. After the first tab of the details come the others. */
const loadForLabs = async names => {
  try {
    await Promise.all([complete(), ...names.map(instantiate)]);
    if (names.length) await loadChunks(names);
    if (names.includes('details') && tabs.length) loadChunks(tabs).catch(() => {});   // it is told when one is asked for
  } catch (error) {
    console.error(error);
    glued.on_chunk_failed();
  }
};

// Play can be pressed before its lab is there: the plate says so, and the lab plays when it comes.
const asked = new Map();   // plates, with the words in whose place that is said
const playOf = plate => plate.querySelector('[data-do="play"]');
const forget = plate => {
  playOf(plate).classList.remove('is-on');
  plate.querySelector('[data-part="now"]').replaceChildren(...asked.get(plate) ?? []);
  return asked.delete(plate);
};
addEventListener('click', ({ target }) => {
  const plate = target.closest?.('[data-do="play"]')?.closest('[data-lab]:not([data-mounted], [data-stopped])');
  if (!plate || asked.has(plate) && forget(plate)) return;
  const words = plate.querySelector('[data-part="now"]');
  asked.set(plate, [...words.childNodes]);
  playOf(plate).classList.add('is-on');
  words.textContent = plate.querySelector('[data-part="heard"]').textContent = 'One moment: this lab is on its way.';
});
equipped.then(() => {
  for (const plate of document.querySelectorAll('[data-lab]:not([data-failed])')) playOf(plate)?.removeAttribute('disabled');
});

/** Gives up a plate's lab. The static plate stays, and page.js says in it why, and what to do. */
const excuse = (plate, error) => {
  if (asked.has(plate)) forget(plate);
  playOf(plate)?.setAttribute('disabled', '');
  console.error(error);
  plate.dataset.failed = '';
  equipped.then(() => plate.dispatchEvent(new CustomEvent('excuse', { bubbles: true, detail: error })));
};

/** Lets page.js copy the poster for printing. No chunk is ready before `equipped`, so the poster is still unchanged. */
const announceMount = plate => equipped.then(() => plate.dispatchEvent(new Event('before-mount', { bubbles: true })));

const mount = async (plate, lands = false) => {
  announceMount(plate);
  try {
    const opener = plate.hasAttribute('data-opener');
    // The playground decides which lab it holds, and mounts that itself.
    if (opener) await (await Promise.all([loadChunks(['playground', ...chunksOf(plate)]), complete(plate)]))[0].open_playground(loadChunks);
    const glue = await loadChunks(chunksOf(plate));
    await inPieces(() => !plate.matches('[data-mounted]') && glue.open_lab(plate));
    const plays = asked.has(plate) && forget(plate);
    if (!opener) {
      recall(plate);
      plate.toggleAttribute('data-landing', lands);
      glue.mount_lab(plate);
    }
    if (plays) playOf(plate).click();
    // A lab that played by itself already has stopped.
    if (plays && !playOf(plate).matches('.is-on')) playOf(plate).click();
    complete();
  } catch (error) {
    if (!(await gaveUp())) excuse(plate, error);
  }
};

/** Whether an error that reached the page happened in a lab's work. If so, that lab is given up, and says so. */
const gaveUp = async () => {
  try {
    // An app that fails to load has done no lab's work.
    return (await app?.catch(() => {}))?.on_page_error() ?? false;
  } catch {
    // The module can't be called any more: nothing on this page runs.
    for (const plate of document.querySelectorAll('[data-mounted]')) excuse(plate);
    return true;
  }
};
for (const fault of ['error', 'unhandledrejection']) addEventListener(fault, () => { if (app) gaveUp(); });

// Histories that the reader can change need nothing of what runs labs.
const mountHistory = async plate => {
  announceMount(plate);
  try {
    (await loadChunks(['history'])).mount_history(plate);
  } catch (error) {
    excuse(plate, error);
  }
};
const mounting = new Map();
const mountAny = plate => mounting.set(plate, (plate.hasAttribute('data-board') ? mountHistory : mount)(plate));
addEventListener('mount', ({ target }) => mountAny(target));   // a plate that a script has added

// Loading the page again keeps the runs, for as long as its tab is open.
const kept = plate => `cutset.run ${location.pathname}#${plate.id}`;
const again = performance.getEntriesByType('navigation')[0]?.type !== 'navigate';
const recall = plate => {
  try {
    const run = again && sessionStorage.getItem(kept(plate));
    if (run) plate.dataset.run = run;
  } catch { /* storage is off */ }
};
addEventListener('pagehide', () => {
  for (const plate of document.querySelectorAll('body:not(.frame) [data-complete]')) {
    const run = /[&;]run=([^&]+)/.exec(glued.run_link(plate))?.[1];
    try { if (run) sessionStorage.setItem(kept(plate), run); } catch { /* storage is off or full */ }
  }
});

addEventListener('run-link', ({ target, detail }) => { if (target.matches('[data-mounted][data-complete]')) detail.link = glued.run_link(target); });

// Whatever has the WebAssembly that labs need has observers, too.
const near = new IntersectionObserver(entries => {
  for (const { isIntersecting, target } of entries) {
    if (!isIntersecting) continue;
    near.unobserve(target);
    mountAny(target);
  }
}, { rootMargin: '300px' });

// The text comes first. On a fast line the code would be here before it is painted, and take the processor from it. On a
// slow one the text and its styles have come by now, and the line would be idle while they are laid out.
const SLOW_MS = 400;
const due = new Promise(done => {
  if (performance.now() > SLOW_MS) return done();
  new PerformanceObserver(done).observe({ type: 'paint', buffered: true });
  setTimeout(done, 2_000);   // of a page that was opened out of sight, no paint may be told
});

/** Whether a lab stands a few screens down at most. To measure that would have the page laid out first. */
const isSoon = plate => {
  const before = new Range();
  before.setStart(plate.closest('main'), 0);
  before.setEndBefore(plate);
  return before.toString().length < 5_000;
};

let landing;   // the plate that a link has led to
due.then(() => {
  for (const plate of document.querySelectorAll('[data-lab]:not([data-mounted]), [data-board]')) if (plate !== landing) near.observe(plate);
  const first = document.querySelector('main [data-lab]');
  if (first && isSoon(first) && !navigator.connection?.saveData) prefetch(chunksOf(first));
});

/** A link to a run or to a moment names its plate, which is brought to life first, and into view. */
const land = async () => {
  const lab = /[#&;]lab(?:=|%3D)([a-z0-9-]+)/i.exec(location.hash)?.[1];
  const plate = lab && document.querySelector(`[data-lab][data-plate="${lab}"]`);
  if (!plate) return;
  near.unobserve(landing = plate);
  plate.scrollIntoView({ behavior: 'instant' });
  prefetch(chunksOf(plate));
  await complete(plate).catch(() => {});   // if it can't be had, so is told when the lab is mounted
  await mounting.get(plate);   // or that would end last, and start the lesson's own run
  const revive = plate.querySelector('[data-do="revive"]');
  if (revive) revive.click(); else await mount(plate, true);
  plate.dispatchEvent(new CustomEvent('landed', { bubbles: true }));
  plate.focus({ preventScroll: true });
};
addEventListener('hashchange', land);
addEventListener('click', event => {
  if (!event.defaultPrevented && event.target.closest?.('a[href*="#lab="]')?.href === location.href) land();
});
land();
