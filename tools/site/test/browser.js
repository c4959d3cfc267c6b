// SPDX-License-Identifier: Apache-2.0
// Reads the built site in Chromium, at the widths of a desktop and a phone, and writes target/screenshots.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { after, test } from 'node:test';
import { chromium } from 'playwright-core';
import { repository, target } from '../files.js';
import { MOVED, MOVED_SECTIONS } from '../moved.js';
import { manualPages, OLDER_RELEASES } from '../pages.js';
import { serve } from '../serve.js';

const SCREENS = { desktop: { width: 1366, height: 900 }, phone: { width: 390, height: 844 } };
const PAGES = { readme: '', manual: 'docs/', tutorial: 'docs/tutorial.html', types: 'docs/types/', engines: 'docs/guide/engines.html',
  operations: 'docs/guide/operations.html#with-your-own-kryo', changelog: 'CHANGELOG.html#breaks', presence: 'docs/recipes/presence.html',
  performance: 'docs/reference/performance.html', extensions: 'extensions/', spaces: 'extensions/docs/spaces/' };
// What newcomers search for, and the page that has to be among the first four results.
const SEARCHES = {
  'getting started': 'docs/tutorial',
  table: 'docs/guide/tables',
  money: 'docs/types/counters',
  redis: 'docs/guide/from-redis',
  clock: 'docs/operate/clocks',
  postgres: 'extensions/docs/spaces/databases',
  offline: 'extensions/docs/devices/',
  TTL: 'docs/guide/expiry',
  persistence: 'docs/operate/storage',
  presence: 'docs/recipes/presence',
  'who is online': 'docs/recipes/presence',
  'custom CRDT': 'docs/guide/own-types',
  'garbage collection': 'docs/guide/forgetting',
  'split brain': 'docs/operate/clustering',
  install: '',
  backup: 'docs/operate/storage',
  Spark: 'docs/guide/engines',
  'rate limit': 'docs/recipes/rate-limit',
  throttle: 'docs/recipes/rate-limit',
  'service discovery': 'docs/recipes/registry',
  revoke: 'docs/recipes/deny-list',
  blocklist: 'docs/recipes/deny-list',
  'feature flag': 'docs/recipes/feature-flags',
  leaderboard: 'docs/recipes/leaderboard',
  serialization: 'docs/guide/embedding',
  encryption: 'SECURITY',
  metrics: 'docs/operate/monitoring',
  migration: 'docs/guide/changing-classes',
  'unit test': 'docs/guide/application-tests',
  'conflict resolution': 'docs/types/',
  'vector clock': 'docs/reference/glossary',
  quorum: 'docs/guide/consistency',
  subscribe: 'docs/guide/listeners',
  'collaborative editing': 'docs/guide/text',
  'op-based': 'docs/guide/operations',
  Tagged: 'docs/guide/operations',
  'operation Kryo': 'docs/guide/operations',
  logging: 'docs/operate/monitoring',
  SLF4J: 'docs/operate/monitoring',
  threads: 'docs/operate/clustering',
  'threads of a node': 'docs/operate/clustering',
};

const browser = await chromium.launch({ executablePath: execSync('command -v chromium', { encoding: 'utf8' }).trim() });
const { server, url } = await serve();
after(async () => {
  await browser.close();
  server.close();
});

/** Declares a test that also fails if a script fails, a file is missing, or a page asks another host. */
function visit(screen, name, steps) {
  test(`${screen}: ${name}`, async context => {
    const page = await browser.newPage({ viewport: SCREENS[screen], reducedMotion: 'reduce' });
    context.after(() => page.close());
    page.setDefaultTimeout(120_000);
    const faults = [];
    page.on('pageerror', error => faults.push(error.message));
    page.on('console', message => message.type() === 'error' && faults.push(`${message.text()} ${message.location().url}`));
    await page.route(asked => !asked.href.startsWith(url), route => {
      faults.push(`The page asks for ${route.request().url()}`);
      return route.abort();
    });
    await steps(page, picture => page.screenshot({ path: `${target}/screenshots/${screen}-${picture}.png` }));
    // The browser itself asks for an icon on the pages of the Javadoc.
    assert.deepEqual(faults.filter(fault => !fault.endsWith('/favicon.ico')), []);
  });
}

/** Opens a page of the manual, and waits until its buttons work. */
async function open(page, path) {
  await page.goto(url + path);
  await page.waitForFunction(() => document.querySelector('#app').__vue_app__);
}

/** Returns the pages of the results of a search, the best first. */
async function search(page, words) {
  await page.fill('#localsearch-input', '');
  await page.waitForSelector('a.result', { state: 'detached' });
  await page.fill('#localsearch-input', words);
  await page.waitForSelector('a.result');
  const links = await page.locator('a.result').evaluateAll(all => all.map(link => link.href));
  return links.map(link => link.slice(url.length).replace(/(\.html)?(#.*)?$/, ''));
}

for (const screen of Object.keys(SCREENS)) {
  visit(screen, 'pages fit the screen', async (page, screenshot) => {
    for (const [name, path] of Object.entries(PAGES)) {
      await open(page, path);
      await screenshot(name);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), SCREENS[screen].width, name);
    }
  });

  visit(screen, 'a search for "OR-set" finds the sets first', async (page, screenshot) => {
    await open(page, '');
    await page.click('#local-search button');
    await page.fill('#localsearch-input', 'OR-set');
    const first = page.locator('a.result').first();
    const link = await first.getAttribute('href');
    await screenshot('search');
    assert.match(link, /docs\/types\/sets\.html/);
    await first.click();
    await page.waitForSelector('h1#sets');
    await screenshot('sets');
  });
}

visit('desktop', 'the words of newcomers find their pages, and never that of older releases', async page => {
  await open(page, '');
  await page.click('#local-search button');
  const missed = [];
  for (const [words, wanted] of Object.entries(SEARCHES)) {
    const first = (await search(page, words)).slice(0, 4);
    if (!first.includes(wanted)) missed.push(`"${words}" finds ${first.join(', ')}`);
  }
  assert.deepEqual(missed, []);
  for (const words of ['Kryo', 'upgrading from older releases']) {
    assert.ok(!(await search(page, words)).includes(OLDER_RELEASES.replace('.md', '')), words);
  }
});

visit('desktop', 'the old address of a moved page leads to its content', async page => {
  for (const [old, now] of Object.entries(MOVED)) {
    await page.goto(url + old);
    await page.waitForURL(url + now);
    await page.waitForSelector(`#${now.split('#')[1]}`);
  }
  for (const [old, now] of [
    ['docs/reference/configuration.html#codec', 'docs/reference/limits.html#codec'],
    ['docs/extensions/', 'extensions/index.html'],
    ['docs/extensions/kafka.html', 'extensions/docs/kafka.html'],
    ['docs/extensions/spaces/databases.html#backup-and-restore', 'extensions/docs/spaces/databases.html#backup-and-restore'],
    ['docs/extensions/upgrade.html#from-130', 'extensions/docs/upgrade.html#from-earlier-releases'],
  ]) {
    await page.goto(url + old, { waitUntil: 'commit' });
    await page.waitForURL(url + now);
    await page.waitForSelector(now.match(/#.*/)?.[0] ?? '.vp-doc h1');
  }
});

visit('desktop', 'the old anchor of a renamed or moved section leads to its content', async page => {
  for (const [file, sections] of Object.entries(MOVED_SECTIONS)) {
    for (const [old, now] of Object.entries(sections)) {
      // A visitor comes from another site, so the browser loads the whole page.
      await page.goto('about:blank');
      await page.goto(`${url}${file}#${old}`, { waitUntil: 'commit' });
      await page.waitForURL(url + now);
      await page.waitForFunction(anchor => {
        const top = document.getElementById(anchor)?.getBoundingClientRect().top;
        return top >= 0 && top < innerHeight;
      }, now.split('#')[1]);
    }
  }
});

visit('desktop', 'the table of all types fits, and its classes lead to their Javadoc', async (page, screenshot) => {
  await open(page, 'docs/types/#all-types-and-their-names');
  const table = page.locator('#all-types-and-their-names ~ table').first();
  await table.locator('thead').scrollIntoViewIfNeeded();
  await screenshot('all-types');
  assert.equal(await table.evaluate(it => it.scrollWidth - it.clientWidth), 0);
  await table.getByRole('link', { name: 'AddWinsSet', exact: true }).click();
  await page.waitForURL(`${url}api/org/crdt4j/set/AddWinsSet.html`);
});

visit('phone', 'the menu has four sections with every page of today\'s manual', async (page, screenshot) => {
  await open(page, 'docs/');
  await page.click('button.menu');
  await screenshot('menu');
  assert.deepEqual(await page.locator('.VPSidebar h2').allTextContents(), ['Library', 'Late events', 'Extensions', 'Internals']);
  const links = await page.locator('.VPSidebar a').evaluateAll(all => all.map(link => link.href));
  const pages = manualPages(repository).map(file => file.replace('README.md', '').replace(/\.md$/, '.html'));
  assert.deepEqual(pages.filter(file => !links.includes(url + file)), []);
});

visit('desktop', 'the Javadoc has a search, and leads back to the manual', async (page, screenshot) => {
  await open(page, '');
  await page.getByRole('link', { name: 'Javadoc', exact: true }).last().click();
  await page.waitForURL(`${url}api/index.html`);
  await screenshot('javadoc');
  // The sources of the test kit are in two folders.
  for (const name of ['org.crdt4j.jdbc', 'org.crdt4j.testkit', 'org.crdt4j.testkit.store']) {
    assert.equal(await page.locator('#all-packages-table').getByRole('link', { name, exact: true }).count(), 1, name);
  }
  await page.click('#search-input');
  await page.keyboard.type('AddWinsSet');
  await page.locator('.ui-autocomplete li', { hasText: /\bAddWinsSet/ }).first().click();
  await page.waitForURL(/set\/AddWinsSet\.html/);
  await screenshot('javadoc-class');
  await page.getByRole('link', { name: 'Manual', exact: true }).click();
  await page.waitForSelector('.VPSidebar');
});
