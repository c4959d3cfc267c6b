// SPDX-License-Identifier: Apache-2.0
// Tests the steps of the build on small folders.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import { test } from 'node:test';
import { createMarkdownRenderer } from 'vitepress';
import { javadocPages, linkClasses } from '../classes.js';
import { read, write } from '../files.js';
import { linkFaults } from '../links.js';
import { writeMovedPages } from '../moved.js';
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

test('a name leads to the Javadoc of its class or method, unless two classes have it', context => {
  const pageOf = javadocPages(folderWith(context, {
    'type-search-index.js': `typeSearchIndex = [{"l":"All Classes","u":"all.html"},{"p":"org.crdt4j.a","l":"Node"},
      {"p":"org.crdt4j.a","l":"Node.Builder"},{"p":"org.crdt4j.a","l":"Store"},{"p":"org.crdt4j.b","l":"Store"}];update();`,
    'member-search-index.js': `memberSearchIndex = [{"p":"org.crdt4j.a","c":"Node","l":"add(Object)","u":"add(java.lang.Object)"},
      {"p":"org.crdt4j.a","c":"Node","l":"add(String...)"},{"p":"org.crdt4j.a","c":"Node","l":"add(Map<K, V>, int)","u":"two"},
      {"p":"org.crdt4j.a","c":"Node.Builder","l":"start()"}];update();`,
  }));
  for (const code of ['Node', '@Node', 'new Node<>()', 'Node<String>', 'Node.inherited()']) {
    assert.equal(pageOf(code), 'org/crdt4j/a/Node.html', code);
  }
  assert.equal(pageOf('Node.add(1)'), 'org/crdt4j/a/Node.html#add(java.lang.Object)');
  assert.equal(pageOf('Node.add(String...)'), 'org/crdt4j/a/Node.html#add(String...)');
  assert.equal(pageOf('Node.add(Map.of(1, 2), 3)'), 'org/crdt4j/a/Node.html#two');
  assert.equal(pageOf('Node.Builder.start'), 'org/crdt4j/a/Node.Builder.html#start()');
  assert.equal(pageOf('org.crdt4j.b.Store'), 'org/crdt4j/b/Store.html');
  for (const code of ['Store', 'String', 'node', 'com.example.Node', 'Node and more']) assert.equal(pageOf(code), undefined, code);
});

test('code becomes a link, except in headings, links and blocks', async () => {
  const markdown = await createMarkdownRenderer('.', { config: it => linkClasses(it, code => code === 'Node' && '/Node.html') });
  const links = text => markdown.render(text).match(/href="\/Node.html"/g)?.length ?? 0;
  assert.equal(links('A `Node`, `other` and **`Node`**\n\n| a |\n|---|\n| `Node` |'), 3);
  assert.equal(links('# `Node`\n\n[a `Node`](https://example.invalid/)\n\n```\nNode\n```'), 0);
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

test('the pages of the extensions are copied even if no page links to them', context => {
  const folder = folderWith(context, { 'README.md': '', 'docs/README.md': '', 'extensions/docs/spaces/README.md': '# Spaces' });
  copyPages(folder, `${folder}/out`);
  assert.equal(read(`${folder}/out/extensions/docs/spaces/index.md`), '# Spaces');
});

test('without the extensions, a link to them leads to their section of the manual', context => {
  const folder = folderWith(context, { 'README.md': '[a](extensions/docs/kafka.md#shards)', 'docs/README.md': '' });
  copyPages(folder, `${folder}/out`);
  assert.equal(read(`${folder}/out/index.md`), '[a](./docs/index.md#extensions)');
  writeMovedPages(`${folder}/out`);
  assert.ok(fs.existsSync(`${folder}/out/docs/operate/upgrade.html`));
  assert.ok(!fs.existsSync(`${folder}/out/docs/extensions`));
});

const titled = (...pages) => Object.fromEntries(pages.map(page => [`${page}.md`, `# ${page.split('/').at(-1)}`]));
const outline = entries => entries.map(({ text, items }) => (items ? `${text} (${outline(items)})` : text)).join(', ');
const LIBRARY = {
  'docs/index.md': `# Manual
| begin | [c](guide/c.md), [b](types/b.md) |
| handle events | [l](guide/late-events.md), [r](guide/rides.md) |
| change it | [c](../CONTRIBUTING.md) |
`,
  ...titled('docs/guide/a', 'docs/types/b', 'docs/guide/c', 'docs/guide/late-events', 'docs/guide/rides', 'docs/internals/d', 'CONTRIBUTING'),
};

test('the navigation follows the table of contents, and has the pages that it lacks', context => {
  assert.equal(outline(sidebar(folderWith(context, LIBRARY))),
    'Library (Manual, Begin (c, b), a), Late events (late-events, rides), Internals (CONTRIBUTING, d)');
});

test('the navigation groups the extensions by folder, and puts their internals after those of the library', context => {
  const folder = folderWith(context, {
    ...LIBRARY,
    'extensions/index.md': '# Overview\n| edit | [z](docs/yjs/z.md), [y](docs/yjs/y.md) |\n| share | [k](docs/kafka.md) |\n',
    ...titled('extensions/docs/kafka', 'extensions/docs/yjs/y', 'extensions/docs/yjs/z', 'extensions/docs/internals/formats'),
  });
  assert.equal(outline(sidebar(folder).slice(2)),
    'Extensions (Overview, Yjs editors (z, y), kafka), Internals (CONTRIBUTING, d, Extensions (formats))');
});
