// @ts-check
// Reads one file, off the page's thread: the page can end it at any time, and a trap costs nothing else.

/* global importScripts, history_reader, scenario_reader */

/** @param {{ is: 'failed' | 'too-long', why: string }} report As `labs::file_reader_report` reads it. */
const post = report => postMessage(JSON.stringify(report));
Object.assign(self, { tell: (/** @type {string} */ json) => postMessage(json) });

/**
 * One of the two modules, or nothing if it can't be had; the page is told then.
 * @param {string} address without its ending @param {() => any} declared what its script declares
 */
async function load(address, declared) {
  try {
    importScripts(`${address}.js`);
    await declared()({ module_or_path: `${address}_bg.wasm` });
    return declared();
  } catch (error) {
    console.error(error);
    post({ is: 'failed', why: 'The code that reads files didn’t load. Check your connection and open the file again.' });
  }
}

/** @param {MessageEvent<[string, string, string, string, File]>} event The reader's folder, the options of the check, and the file. */
onmessage = async ({ data: [reader, initial, model, pairs, file] }) => {
  const bytes = await file.arrayBuffer().then(buffer => new Uint8Array(buffer), () => {});
  if (!bytes) return post({ is: 'failed', why: 'The browser can’t read it. If it is a folder, open the history.edn in it.' });
  try {
    // @ts-expect-error: its script declares it.
    const histories = await load(`${reader}history_reader`, () => history_reader);
    if (!histories || histories.open_history(file.name, bytes, initial, model, pairs)) return;
    // @ts-expect-error: so does this one's.
    (await load(`${reader}scenario_reader`, () => scenario_reader))?.open_scenario(file.name, bytes);
  } catch (error) {
    console.error(error);
    post({ is: 'too-long', why: 'The check stopped, most likely because it ran out of memory.' });
  }
};
