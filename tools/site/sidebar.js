// SPDX-License-Identifier: Apache-2.0
// Makes the navigation. Each row of the library's table of contents is a group, and so is each folder of the extensions.
// The tables of contents decide the order. A page that no table names comes after the others, in a group of its folder.
import { posix as path } from 'node:path';
import { filesBelow, read } from './files.js';

// The rows with these pages are sections of their own.
const LATE_EVENTS = 'docs/guide/late-events.md';
const CONTRIBUTING = 'CONTRIBUTING.md';
const FOLDER_TITLES = { devices: 'Offline-first apps', spaces: 'Spaces in a database', yjs: 'Yjs editors' };

const capitalised = text => text[0].toUpperCase() + text.slice(1);

/** Returns the first cell and the linked pages of each row, for the table of an overview that has the most links. */
function tableOfContents(folder, overview) {
  const linksOf = row => [...row.matchAll(/\]\(([^)#]+)\)/g)].map(([, link]) => path.join(path.dirname(overview), link));
  const [table] = read(`${folder}/${overview}`).match(/(^\|.*\n)+/gm).sort((a, b) => linksOf(b).length - linksOf(a).length);
  return table.split('\n').filter(row => linksOf(row).length > 0).map(row => ({ text: row.split('|')[1].trim(), links: linksOf(row) }));
}

/** Returns the sections for the pages that `copyPages` has written to a folder. */
export function sidebar(folder) {
  // The pages that are not searched, such as those of sources and folders, begin with front matter, and so have no title here.
  const title = page => read(`${folder}/${page}`).match(/^(?:<!--[^]*?-->\s*)*# (.*)/)?.[1].replaceAll('`', '');
  const pages = filesBelow(folder, '.md').filter(page => title(page) && !page.includes('/src/'));
  const [rows, rowsOfExtensions = []] = ['docs/index.md', 'extensions/index.md'].filter(overview => pages.includes(overview))
    .map(overview => tableOfContents(folder, overview));
  const remaining = new Set([...rowsOfExtensions.flatMap(row => row.links), ...pages].filter(page => pages.includes(page)));

  const take = wanted => wanted.filter(page => remaining.delete(page));
  const item = page => ({ text: title(page), link: `/${page.replace(/(^|\/)index\.md$/, '$1')}` });
  const items = wanted => take(wanted).map(item);
  const group = (text, members) => ({ text, items: members, collapsed: true });

  function rowWith(page) {
    const row = rows.find(it => it.links.includes(page));
    if (!row) throw new Error(`The table of contents in docs/README.md has to link to ${page}.`);
    return items(row.links);
  }

  /** Lists the overview of a folder first, and makes a group of each folder in it. */
  function tree(parent, members) {
    const children = members.map(page => path.relative(parent, page).split('/')[0]);
    return [...new Set([...children.filter(name => name === 'index.md'), ...children])].map(name => {
      const child = path.join(parent, name);
      const inside = members.filter(page => page.startsWith(`${child}/`));
      if (name.endsWith('.md')) return item(child);
      if (inside.length === 1) return item(inside[0]);
      return group(FOLDER_TITLES[name] ?? capitalised(name), tree(child, inside));
    });
  }
  const below = parent => tree(parent, take([...remaining].filter(page => page.startsWith(`${parent}/`))));

  // Each page goes to the first list that takes it.
  const lateEvents = rowWith(LATE_EVENTS);
  const internals = [...rowWith(CONTRIBUTING), ...below('docs/internals')];
  const internalsOfExtensions = [...below('extensions/docs/internals'), ...below('extensions/checks')];
  const extensions = [...items(['extensions/index.md']), ...below('extensions/docs'), ...below('extensions')];
  const library = [...items(['index.md', 'docs/index.md']), ...rows.map(row => group(capitalised(row.text), items(row.links))),
    ...below('docs'), group('Examples', below('examples'))];
  internals.push(...tree('.', [...remaining]), group('Extensions', internalsOfExtensions));

  const filled = entries => entries.filter(entry => entry.link || entry.items.length > 0);
  return filled([
    { ...group('Library', filled(library)), collapsed: false },
    group('Late events', lateEvents),
    group('Extensions', extensions),
    group('Internals', filled(internals)),
  ]);
}
