import assert from 'node:assert/strict';
import { test } from 'node:test';
import ts from 'typescript';
import { scriptsToCheck } from '../lib/scripts.js';
import { fromRoot } from '../lib/site.js';

const SERVICE_WORKER = 'src/page/sw.js';
const sources = scriptsToCheck('types').filter((path) => !path.startsWith('tests/'));

/** Reports errors only in the given files, so they may import older scripts that have no types. */
function checkTypes(paths, extraOptions) {
  const { config, error } = ts.readConfigFile(fromRoot('src/page/tsconfig.json'), ts.sys.readFile);
  assert.equal(error, undefined);
  const { options, errors } = ts.parseJsonConfigFileContent(config, ts.sys, fromRoot('src/page'));
  const files = paths.map(fromRoot);
  const program = ts.createProgram(files, { ...options, ...extraOptions, checkJs: true });
  errors.push(...files.flatMap((file) => ts.getPreEmitDiagnostics(program, program.getSourceFile(file))));
  assert.equal(errors.length, 0, ts.formatDiagnostics(errors, ts.createCompilerHost(options)));
}

test('source scripts for browsers have no type errors', () => {
  const paths = sources.filter((path) => path.endsWith('.js') && path !== SERVICE_WORKER);
  checkTypes(paths, {});
});

test('the service worker has no type errors', () => {
  checkTypes([SERVICE_WORKER], { lib: ['lib.es2023.d.ts', 'lib.webworker.d.ts'] });
});

test('source scripts for Node have no type errors', () => {
  const paths = sources.filter((path) => !path.endsWith('.js'));
  checkTypes(paths, { types: ['node'], typeRoots: [fromRoot('tests/browser/node_modules/@types')] });
});
