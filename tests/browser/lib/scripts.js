// Finds the scripts to format, lint and type-check. Every script is checked unless `older-scripts.json` exempts it.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { fromRoot } from './site.js';

const EXEMPTIONS_FILE = 'tests/browser/older-scripts.json';
const GENERATED_DIR = /^(\.git|\.tools|dist)$|(^|\/)(node_modules|target)$/;

/**
 * Returns the scripts that a check applies to, as paths from the project's root.
 * @param {'format' | 'lint' | 'types'} check
 */
export function scriptsToCheck(check) {
  const scripts = findScripts('');
  const exempt = JSON.parse(readFileSync(fromRoot(EXEMPTIONS_FILE), 'utf8'))[check];
  // A stale entry would exempt a new script with the same name.
  const stale = exempt.filter((path) => !scripts.includes(path));
  assert.equal(stale.length, 0, `${EXEMPTIONS_FILE} lists scripts that don't exist: ${stale.join(', ')}`);
  return scripts.filter((path) => !exempt.includes(path));
}

/** @param {string} dir Empty for the root, or a path that ends in a slash. */
function findScripts(dir) {
  return readdirSync(fromRoot(dir), { withFileTypes: true }).flatMap((entry) => {
    const path = dir + entry.name;
    if (entry.isDirectory()) {
      return GENERATED_DIR.test(path) ? [] : findScripts(`${path}/`);
    }
    return /\.[cm]?js$/.test(path) ? [path] : [];
  });
}
