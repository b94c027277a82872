// Holds styles and scripts to the oldest browsers that the course promises to run in: Chrome 108, Firefox 110, Safari 16.4.
// Scripts and tests also follow ESLint's recommended rules, which catch a missing import. `specs/lint.test.js` runs it.

import css from '@eslint/css';
import js from '@eslint/js';
import compat from 'eslint-plugin-compat';
import globals from 'globals';

/** What a page does as well without: it is set a little less finely, scrolls a little less smoothly, or prints less. */
const decoration = [
  'accent-color', 'break-after', 'break-before', 'content-visibility', 'field-sizing', 'forced-color-adjust', 'hanging-punctuation',
  'orphans', 'outline', 'overflow-anchor', 'overscroll-behavior', 'overscroll-behavior-x', 'paint-order', 'print-color-adjust',
  'scrollbar-color', 'scrollbar-width', 'text-size-adjust', 'text-wrap', 'user-select', 'widows',
];

export default [
  {
    files: ['style/**/*.css'],
    plugins: { css },
    language: 'css/css',
    rules: {
      'css/use-baseline': ['error', {
        available: 2022,
        allowAtRules: ['page'],
        allowFunctions: ['fit-content'],
        // The anchor's stand within @supports.
        allowProperties: [...decoration, 'anchor-name', 'position-anchor', 'position-try-fallbacks'],
        // A rule that names one of these is skipped by browsers that don't know it, unless the name stands in :is().
        allowSelectors: ['details-content', 'fullscreen', 'has', 'marker', 'popover-open'],
      }],
    },
  },
  {
    files: ['{src,public}/**/*.js'],
    ...compat.configs['flat/recommended'],
    settings: { targets: ['chrome 108', 'firefox 110', 'safari 16.4'] },
  },
  { files: ['**/*.{js,mjs,cjs}'], ...js.configs.recommended },
  { files: ['**/*.js'], languageOptions: { globals: globals.browser } },
  { files: ['**/*.{mjs,cjs}'], languageOptions: { globals: globals.node } },
  { files: ['src/page/sw*.js'], languageOptions: { globals: { ...globals.serviceworker, kept: 'readonly' } } },
  {
    files: ['tests/**/*.{js,mjs}'],
    // Tests run in Node, and send functions to the page.
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
];
