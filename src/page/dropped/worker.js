// @ts-check
// Reads one file, off the page's thread: the page can end it at any time, and a trap costs nothing else.

/* global importScripts, wasm_bindgen */

/** @param {import('./news.js').News} news */
const post = news => postMessage(news);
Object.assign(self, { tell: (/** @type {string} */ json) => post(JSON.parse(json)) });

/** @param {string} folder */
const load = async folder => {
  importScripts(`${folder}dropped.js`);
  // @ts-expect-error: that script declares it.
  const glue = wasm_bindgen;
  await glue({ module_or_path: `${folder}dropped_bg.wasm` });
  return glue;
};

/** @param {MessageEvent<{ reader: string, file: File, given: import('./news.js').Given }>} event */
onmessage = async ({ data: { reader, file, given } }) => {
  const bytes = await file.arrayBuffer().catch(() => {});
  if (!bytes) return post({ is: 'failed', why: 'The browser can’t read it. If it is a folder, open the history.edn in it.' });
  const glue = await load(reader).catch(console.error);
  if (!glue) return post({ is: 'failed', why: 'The code that reads files didn’t load. Check your connection and open the file again.' });
  post({ is: 'reading', bytes: 0 });
  try {
    glue.open_file(file.name, new Uint8Array(bytes), given.initial, given.model, given.pairs);
  } catch (error) {
    console.error(error);
    post({ is: 'too-long', why: 'The check stopped, most likely because it ran out of memory.' });
  }
};
