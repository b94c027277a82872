import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ESLint } from 'eslint';
import { scriptsToCheck } from '../lib/scripts.js';
import { fromRoot } from '../lib/site.js';

async function lint(patterns) {
  const linter = new ESLint({ cwd: fromRoot(''), overrideConfigFile: fromRoot('tests/browser/eslint.config.js') });
  const results = await linter.lintFiles(patterns);
  assert.ok(results.length >= patterns.length);
  assert.deepEqual(results.flatMap(({ filePath, messages }) => messages.map(({ line, message }) => `${filePath}:${line}: ${message}`)), []);
}

test('styles ask for nothing that the oldest supported browsers lack', () => lint(['style/**/*.css']));

test('scripts follow the recommended rules, and suit the oldest supported browsers', () => lint(scriptsToCheck('lint')));
