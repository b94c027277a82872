// Somebody else's site, on another origin, whose pages frame the course's labs.

import { readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { Plate } from './plate.js';
import { dist, fromRoot } from './site.js';

/** The edition that is written. */
export const edition = readFileSync(fromRoot('src/site-generator/edition.txt'), 'utf8').trim();

/** The path of a lab's frame below the base. */
export const frameOf = (lesson, lab) => `embed/${edition}/${lesson}/${lab}/`;

/** The paths of all frames. */
export const frames = () => readdirSync(`${dist}/embed/${edition}`)
  .flatMap((lesson) => readdirSync(`${dist}/embed/${edition}/${lesson}`).map((lab) => frameOf(lesson, lab)))
  .filter((path) => readFileSync(`${dist}/${path}index.html`, 'utf8').includes('data-lab'));

/** A frame that fills the width of its page. */
export const iframe = (address, more = '') => `<iframe src="${address}" title="A lab" allow="fullscreen" style="width:100%;height:640px;border:0" ${more}></iframe>`;

/**
 * Starts the other site. Its pages note in `window.keys` the keys that reach them, as slides would act on them.
 * It is `localhost` where the course is `127.0.0.1`, so browsers take the two for different sites.
 */
export async function elsewhere() {
  const pages = [];
  const server = createServer(({ url }, answer) => {
    answer.setHeader('content-type', 'text/html; charset=utf-8');
    answer.end(pages[url.slice(1)] ?? '');
  });
  await new Promise((ready) => server.listen(0, '127.0.0.1', ready));
  return {
    /** The address of a new page with this body, in a `color-scheme`. */
    page: (body, scheme = 'light') => `http://localhost:${server.address().port}/${pages.push(`<!doctype html><html lang="en" style="color-scheme:${scheme}">
      <meta name="viewport" content="width=device-width"><title>Slides</title><body style="margin:0">
      <script>window.keys = []; addEventListener('keydown', ({ key }) => keys.push(key));</script>${body}`) - 1}`,
    close: () => { server.closeAllConnections(); return new Promise((closed) => server.close(closed)); },
  };
}

/** The lab in a page's frame, once it is complete, and the frame. */
export async function framed(page) {
  await page.frameLocator('iframe').locator('[data-complete]').waitFor();
  const frame = await (await page.$('iframe')).contentFrame();
  return { frame, plate: new Plate(page, frame.locator('figure.plate')) };
}

/** In a frame: what does not fit into it. */
export function misfits() {
  const plate = document.querySelector('.plate');
  const scrolls = [document.documentElement, document.body, plate]
    .filter((one) => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1)
    .map((one) => `${one.localName} holds ${one.scrollWidth} × ${one.scrollHeight} in ${one.clientWidth} × ${one.clientHeight}`);
  const outside = [...document.querySelectorAll('.plate :is(button, select, input), .frame-from a')].filter((one) => {
    const { left, top, right, bottom, width } = one.getBoundingClientRect();
    return width > 0 && (left < 0 || top < 0 || right > innerWidth + 1 || bottom > innerHeight + 1);
  });
  return [...scrolls, ...outside.map((one) => `outside: ${one.textContent || one.outerHTML.slice(0, 60)}`)];
}
