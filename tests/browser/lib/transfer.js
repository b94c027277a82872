// The sizes of files on the wire.

import assert from 'node:assert/strict';
import http from 'node:http';

export const KB = 1000;

/** Fetches an address as a browser with brotli would; counts the bytes of the body as they cross the wire. */
export const transfer = (url) => new Promise((resolve, reject) => {
  http.get(url, { headers: { 'accept-encoding': 'br' } }, (response) => {
    let bytes = 0;
    response.on('data', (chunk) => { bytes += chunk.length; });
    response.on('end', () => resolve({ url, status: response.statusCode, encoding: response.headers['content-encoding'], bytes }));
    response.on('error', reject);
  }).on('error', reject);
});

/** Holds the files to a ceiling, and prints what they weigh. */
export function within(context, limit, files) {
  const sum = files.reduce((all, { bytes }) => all + bytes, 0);
  for (const { url, bytes, encoding } of files) context.diagnostic(`${String(bytes).padStart(7)} B ${encoding ?? 'as is'} ${new URL(url).pathname}`);
  context.diagnostic(`${String(sum).padStart(7)} B of ${limit}`);
  assert.ok(files.length > 0);
  assert.deepEqual(files.filter(({ status }) => status !== 200), []);
  assert.ok(sum <= limit, `${sum} B is over the ceiling of ${limit} B`);
}
