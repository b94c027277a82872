// @ts-check
// Has a worker read a file. Each file gets a new one, so its memory goes when it is done.

/** The largest file, in MiB. */
const MIB_MAX = 8;

/**
 * Tells `hear` how far the work is and what comes of it, never before this returns.
 * @param {File} file
 * @param {import('./news.js').Given} given
 * @param {string | undefined} reader the folder of the worker's code, if the site has it
 * @param {(news: import('./news.js').News) => void} hear
 * @returns {() => void} what stops the work
 */
export function read(file, given, reader, hear) {
  /** @param {import('./news.js').News} news */
  const refuse = news => {
    const timer = setTimeout(hear, 0, news);
    return () => clearTimeout(timer);
  };
  if (file.size > MIB_MAX * 2 ** 20) return refuse({ is: 'too-long', why: `This page reads files of up to ${MIB_MAX} MiB.` });
  if (!reader) return refuse({ is: 'failed', why: 'The code that reads files isn’t built yet. Open the file again in a minute.' });
  const worker = new Worker(new URL('worker.js', import.meta.url));
  const stop = () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
  worker.onmessage = ({ data: news }) => {
    if (!['reading', 'judging', 'partly'].includes(news.is)) stop();
    hear(news);
  };
  worker.onerror = () => {
    stop();
    hear({ is: 'failed', why: 'The script that reads files didn’t load. Check your connection and open the file again.' });
  };
  worker.postMessage({ reader: new URL(reader, document.baseURI).href, file, given });
  return stop;
}
