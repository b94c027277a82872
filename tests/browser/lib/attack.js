// Attacks in a lab, and the pages of repairs.

import { readdirSync, readFileSync } from 'node:fs';
import { visit } from './browser.js';
import { fromRoot } from './site.js';

export const repairs = readdirSync(fromRoot('tests/repairs'));
/** The names of a repair's scripts in `tests/repairs` that begin so. */
export const scriptsOf = (id, start) => readdirSync(fromRoot(`tests/repairs/${id}`)).filter((name) => name.startsWith(start));
export const script = (id, name) => readFileSync(fromRoot(`tests/repairs/${id}/${name}`), 'utf8');

export const stages = ['elect', 'replicate', 'change-leaders', 'restart', 'serve'];
export const solutionOf = (stage) => readFileSync(fromRoot(`src/protocols/ownraft/scripts/${stage}.rhai`), 'utf8');

export const button = (root, name) => root.getByRole('button', { name, exact: true });

/** Waits until the attack in a lab or a page has ended with a verdict that matches, and returns that verdict. */
export async function verdict(root, words = /./) {
  const line = root.locator(':is(.attack, .repair-attack):not([data-running]) .attack-verdict').filter({ hasText: words });
  await line.waitFor({ timeout: 120_000 });
  return (await line.textContent()).trim();
}

/** Opens a repair, and waits for its first run. */
export async function openRepair(browser, site, id, options = {}, hash = '') {
  const visited = await visit(browser, site.at(`repairs/${id}/${hash}`), options);
  await visited.page.locator('.sequence-row, .plate[data-complete]').first().waitFor({ state: 'attached' });
  return visited;
}

export const attack = (page) => page.locator('[data-attack-go]').click();
export const story = (page) => page.locator('.story li').allTextContents();
export const source = (page) => page.locator('textarea[data-source]').inputValue();

/** Replaces the script as a reader would: in the editor, or in the text box where there is none. */
export async function write(page, text) {
  const field = page.locator('textarea[data-source]');
  if (await field.isVisible()) return field.fill(text);
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  return page.keyboard.insertText(text);
}
