// What Lighthouse says of the pages on a phone.

import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { launch as launchChrome } from 'chrome-launcher';
import lighthouse from 'lighthouse';
import { chromiumPath, flags } from '../../lib/browser.js';
import { pages, releaseOnly, serve } from '../../lib/site.js';

/** Lighthouse's scores, of 100. */
const wanted = { accessibility: 100, 'best-practices': 100, seo: 100 };
const FAST = 95;
/** The middle one of so many measurements of speed counts. */
const RUNS = 3;
/**
 * Lighthouse makes a phone of this machine by having everything take four times as long. That is right for a fast desktop,
 * which its benchmark gives 1,500 to 2,000; for others it says to change the factor, in its docs/throttling.md.
 */
const asPhone = (benchmark) => Math.max(1, 4 * benchmark / 1_750);

const score = (report, category) => Math.round(report.categories[category].score * 100);

/** The audits that took points away: what they are about, and what they found. */
const lost = (report, category) => report.categories[category].auditRefs
  .filter(({ id, weight }) => weight > 0 && report.audits[id].score !== null && report.audits[id].score < 1)
  .map(({ id }) => {
    const { title, displayValue = '', details } = report.audits[id];
    const found = (details?.items ?? []).slice(0, 3).map((item) => item.node?.snippet ?? item.description ?? item.url ?? item.sourceLocation?.url).filter(Boolean);
    return [`${id}: ${title}`, displayValue, ...found].filter(Boolean).join('; ');
  });

describe('Lighthouse on a phone', releaseOnly, () => {
  let site, chrome;
  before(async () => {
    site = await serve();
    chrome = await launchChrome({ chromePath: chromiumPath(), chromeFlags: [...flags, '--headless=new'], logLevel: 'error' });
  });
  after(async () => { await chrome?.kill(); await site?.close(); });

  let factor = 4;
  const audit = async (page, onlyCategories) => {
    const throttling = { cpuSlowdownMultiplier: factor };
    const { lhr } = await lighthouse(site.at(page), { port: chrome.port, output: [], logLevel: 'error', onlyCategories, throttling });
    assert.equal(lhr.runtimeError, undefined);
    assert.equal(lhr.configSettings.formFactor, 'mobile');
    factor = asPhone(lhr.environment.benchmarkIndex);
    return lhr;
  };

  for (const [name, page] of Object.entries({ home: pages.home, lesson: pages.lesson, contents: 'contents/', workshops: 'workshops/' })) {
    test(`finds nothing to mend in ${name}`, async () => {
      const report = await audit(page, Object.keys(wanted));
      const short = Object.entries(wanted).filter(([category, least]) => score(report, category) < least);
      assert.deepEqual(short.flatMap(([category]) => [`${category}: ${score(report, category)}`, ...lost(report, category)]), []);
    });

    // It hangs on what else the machine does, so it is told with every run, and fails none.
    test(`gives the performance of ${name} ${FAST} or more`, { todo: 'measured, so it counts on a quiet machine only' }, async (t) => {
      const reports = [];
      while (reports.length < RUNS) reports.push(await audit(page, ['performance']));
      reports.sort((a, b) => score(a, 'performance') - score(b, 'performance'));
      const middle = reports[Math.floor(RUNS / 2)];
      t.diagnostic(`performance of ${name}: ${reports.map((report) => score(report, 'performance')).join(', ')}, with everything ${middle.configSettings.throttling.cpuSlowdownMultiplier.toFixed(1)} times as slow as here`);
      for (const id of ['first-contentful-paint', 'largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift', 'speed-index']) {
        t.diagnostic(`${id}: ${middle.audits[id].displayValue}`);
      }
      assert.ok(score(middle, 'performance') >= FAST, lost(middle, 'performance').join('\n'));
    });
  }
});
