// SPDX-License-Identifier: Apache-2.0
// Tests the steps of the build on small folders.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import { test } from 'node:test';
import { read, write } from '../files.js';
import { linkFaults } from '../links.js';
import { copyPages } from '../pages.js';
import { sidebar } from '../sidebar.js';

function folderWith(context, files) {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/site-`);
  context.after(() => fs.rmSync(folder, { recursive: true }));
  Object.entries(files).forEach(([name, content]) => write(`${folder}/${name}`, content));
  return folder;
}

test('links lead to pages, sources and the Javadoc, and code stays as it is', context => {
  const folder = folderWith(context, {
    'README.md': '[a](docs/) [b](docs/README.md#javadoc) [`c`](.ci/run) `[d](README.md)`',
    'docs/README.md': '# Manual',
    '.ci/run': 'mvn verify',
  });
  copyPages(folder, `${folder}/out`);
  assert.equal(read(`${folder}/out/index.md`), '[a](./docs/index.md) [b](./api/index.html) [`c`](./dot-ci/run.md) `[d](README.md)`');
  assert.match(read(`${folder}/out/dot-ci/run.md`), /mvn verify/);
});

test('a link to a missing file of the repository is refused', context => {
  const folder = folderWith(context, { 'README.md': '', 'docs/page.md': '[a](gone.md)' });
  assert.throws(() => copyPages(folder, `${folder}/out`), /docs\/page.md: gone.md/);
});

test('dead links and loads from outside are found in the built site', context => {
  const folder = folderWith(context, {
    'index.html': `<h1 id="top"><a href="/base/#top"><a href="https://example.invalid/">
      <a class="x" href="gone.html"><a href="#gone"><a href="/"><img src="https://example.invalid/a.png">`,
  });
  assert.deepEqual(linkFaults(folder, '/base/'), [
    'index.html links to the missing file gone.html.',
    'index.html links to the missing anchor #gone.',
    'index.html links to the missing file /.',
    'index.html loads https://example.invalid/a.png from outside.',
  ]);
});

test('the navigation follows the table of contents, and has the pages that it lacks', context => {
  const folder = folderWith(context, {
    'docs/index.md': '# Manual\n| [c](guide/c.md), [b](guide/b.md) |\n| [l](guide/late-events.md), [r](guide/rides.md) |\n',
    'docs/extensions/index.md': '# Extensions\n| none |\n',
    ...Object.fromEntries(['a', 'b', 'c', 'late-events', 'rides'].map(name => [`docs/guide/${name}.md`, `# ${name}`])),
  });
  const [library, lateEvents] = sidebar(folder);
  const titles = group => group.items.map(item => item.text);
  assert.deepEqual(titles(library.items.find(item => item.text === 'Guides')), ['c', 'b', 'a']);
  assert.deepEqual(titles(lateEvents), ['late-events', 'rides']);
});
