import { launch, visit } from '../lib/browser.js';
import { keepsThePlace } from '../lib/keeps-the-place.js';

keepsThePlace('Chromium', async (viewport) => {
  const browser = await launch();
  const { page } = await visit(browser, 'about:blank', { viewport });
  return {
    open: (address) => page.goto(address),
    run: (action, ...args) => page.evaluate(`(${action})(...${JSON.stringify(args)})`),
    on: (selector, action) => page.$eval(selector, action),
    resize: (size) => page.setViewportSize(size),
    close: () => browser.close(),
  };
});
