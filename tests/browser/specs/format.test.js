import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as prettier from 'prettier';
import { scriptsToCheck } from '../lib/scripts.js';
import { fromRoot } from '../lib/site.js';

async function isFormatted(filepath) {
  const options = await prettier.resolveConfig(filepath);
  return prettier.check(readFileSync(filepath, 'utf8'), { ...options, filepath });
}

test('scripts are formatted with Prettier', async () => {
  const unformatted = [];
  for (const path of scriptsToCheck('format')) {
    if (!(await isFormatted(fromRoot(path)))) unformatted.push(path);
  }
  assert.equal(unformatted.length, 0, `run: tests/browser/node_modules/.bin/prettier --write ${unformatted.join(' ')}`);
});
