import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ESLint } from 'eslint';
import { fromRoot } from '../lib/site.js';

async function lint(patterns) {
  const linter = new ESLint({ cwd: fromRoot(''), overrideConfigFile: fromRoot('tests/browser/eslint.config.js') });
  const results = await linter.lintFiles(patterns);
  assert.ok(results.length > 30);
  assert.deepEqual(results.flatMap(({ filePath, messages }) => messages.map(({ line, message }) => `${filePath}:${line}: ${message}`)), []);
}

test('styles and scripts ask for nothing that the oldest supported browsers lack', () => lint(['style/**/*.css', 'src/page/**/*.js']));

test('the tests follow the recommended rules', () => lint(['tests/**/*.{js,mjs}']));
