// Firefox ESR, driven over WebDriver BiDi.

import { existsSync } from 'node:fs';
import puppeteer from 'puppeteer-core';

/** Where Firefox is: FIREFOX if set, else the system's. */
function firefoxPath() {
  const places = [process.env.FIREFOX, '/usr/bin/firefox-esr', '/usr/bin/firefox'];
  const executablePath = places.find((path) => path && existsSync(path));
  if (!executablePath) throw new Error('no Firefox: install it (Debian: apt-get install firefox-esr), or set FIREFOX to its path');
  return executablePath;
}

/** Starts Firefox with one page, as `lib/main-path.js` uses it. Its window has this size from the start, as not each version can change it later. */
export async function launchFirefox({ width, height }) {
  const args = [`--width=${width}`, `--height=${height}`];
  const browser = await puppeteer.launch({ browser: 'firefox', executablePath: firefoxPath(), headless: true, defaultViewport: null, args });
  const page = await browser.newPage();
  page.setDefaultTimeout(20_000);
  return {
    open: (address) => page.goto(address),
    run: (action, ...args) => page.evaluate(action, ...args),
    on: (selector, action) => page.$eval(selector, action),
    press: async (selector) => (await page.$(selector)).click(),
    click: (x, y) => page.mouse.click(x, y),
    key: (name) => page.keyboard.press(name),
    resize: (size) => page.setViewport(size),
    close: () => browser.close(),
  };
}
