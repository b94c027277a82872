// Holds styles and scripts to the oldest browsers that the course promises to run in: Chrome 108, Firefox 110, Safari 16.4.
// Scripts and tests also follow ESLint's recommended rules, which catch a missing import. `specs/lint.test.js` runs it.

import css from '@eslint/css';
import js from '@eslint/js';
import compat from 'eslint-plugin-compat';
import globals from 'globals';
import older from './lib/css-rules.js';

/** What a page does as well without: it is set a little less finely, scrolls a little less smoothly, or prints less. */
const decoration = [
  'accent-color', 'break-after', 'break-before', 'content-visibility', 'field-sizing', 'forced-color-adjust', 'hanging-punctuation',
  'orphans', 'outline', 'overflow-anchor', 'overscroll-behavior', 'overscroll-behavior-x', 'paint-order', 'print-color-adjust',
  'scroll-initial-target', 'scrollbar-color', 'scrollbar-width', 'text-size-adjust', 'text-wrap', 'user-select', 'widows',
];

/** Selectors that some of those browsers don't know. */
const newerSelectors = ['details-content', 'has', 'popover-open'];

/** The units and functions that all of them know. */
const knownValues = `
  ch deg dvh dvw em ex fr mm ms pt px rem s svh svw turn vh vmax vmin vw
  attr() calc() clamp() counter() cubic-bezier() env() fit-content() format() hsl() inset() linear-gradient() local() max() min()
  minmax() path() polygon() radial-gradient() repeat() repeating-linear-gradient() rgb() rgba() rotate() scale() scaleX() scaleY()
  steps() translate() translateX() translateY() url() var()`.trim().split(/\s+/);

export default [
  {
    files: ['{style,src,public}/**/*.css'],
    plugins: { css, older },
    language: 'css/css',
    rules: {
      'css/use-baseline': ['error', {
        available: 2022,
        allowAtRules: ['page'],
        allowFunctions: ['fit-content'],
        // The anchor's stand within @supports.
        allowProperties: [...decoration, 'anchor-name', 'position-anchor', 'position-try-fallbacks'],
        allowSelectors: ['fullscreen', 'marker', ...newerSelectors],
      }],
      'older/newer-selectors': ['error', newerSelectors],
      'older/known-values': ['error', knownValues],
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
