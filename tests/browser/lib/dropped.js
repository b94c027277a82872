// Files on the playground: giving it one, what it then says, and what `cutset check` says of the same file.

import { execFile } from 'node:child_process';
import { basename, dirname } from 'node:path';
import { visit } from './browser.js';
import { binary } from './site.js';

/** Opens the playground, and waits until it hears files. */
export const playground = (browser, site, options) => visit(browser, site.at('playground/'), options);

/** A file by its name and what is in it. */
export const file = (name, content) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });

/** Chooses a file, given by its path or by `file`. */
export const choose = (page, chosen) => page.locator('[data-dropped] input[type="file"]').setInputFiles(chosen);

/** The view, once it is in this state, or in any in which the work is over. */
export async function shown(page, state) {
  const view = page.locator(state ? `[data-judged="${state}"]` : '[data-judged]:not([data-judged="working"], [data-judged="partly"])');
  await view.waitFor({ timeout: 120_000 });
  return view;
}

/** Drags a file over the page, and drops it unless told not to. */
export async function drop(page, name, text, types = ['dragenter', 'dragover', 'drop']) {
  const dataTransfer = await page.evaluateHandle(([name, text]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], name));
    return transfer;
  }, [name, text]);
  for (const type of types) await page.dispatchEvent('footer', type, { dataTransfer });
}

/** Text as the page and the command both have it, whatever its apostrophes and its marks for code. */
const plain = (text) => text.replaceAll('’', "'").replaceAll('`', '');

/** What the page says of the file of this name: the verdict on each level, why the strongest fails, and the notes; or the problem. */
export async function pageSays(page, name) {
  await page.waitForFunction((name) => {
    const view = document.querySelector('[data-judged]:not([hidden], [data-judged="working"], [data-judged="partly"])');
    return view?.textContent.includes(`${name} `) || view?.textContent.includes(`${name}:`);
  }, name, { polling: 10, timeout: 120_000 });
  const said = await page.locator('[data-judged]').evaluate((view) => {
    const texts = (selector) => [...view.querySelectorAll(selector)].map((one) => one.textContent);
    const levels = [...view.querySelectorAll('[data-levels]')].flatMap(({ dataset }) => dataset.levels.split(' ').map((level) => [level, dataset.verdict]));
    return { state: view.dataset.judged, levels, deck: texts('[data-deck]')[0], notes: texts('[data-note]'), problems: texts('.judged-problems li'), names: texts('.judged-transactions').length };
  });
  if (said.state === 'unreadable') return { problem: said.problems.join('\n') };
  if (said.state !== 'judged') return { [said.state]: said.deck };
  const why = said.levels[0][1] === 'fails' && !said.names ? plain(said.deck) : '';
  return { levels: Object.fromEntries(said.levels), why, anomalies: said.names, notes: said.notes.map(plain) };
}

/** The same, by `cutset check`. */
export async function commandSays(path, consistency = 'strongest') {
  const args = ['check', '--json', '--consistency', consistency, basename(path)];
  const [stdout, stderr] = await new Promise((done) => { execFile(binary(), args, { cwd: dirname(path), maxBuffer: 1 << 26 }, (_, ...said) => done(said)); });
  if (!stdout) return { problem: stderr.replace(/\n$/, '') };
  const { verdicts, anomalies = [], notes = [] } = JSON.parse(stdout);
  const [{ witness, sentence }] = verdicts;
  return {
    levels: Object.fromEntries(verdicts.map(({ consistency, verdict }) => [consistency, verdict])),
    why: witness ? plain(sentence.replace('It is not linearizable: ', '')) : '',
    anomalies: anomalies.length,
    notes: [witness?.advice, ...notes].filter(Boolean).map(plain),
  };
}
