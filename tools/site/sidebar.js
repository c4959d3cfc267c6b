// SPDX-License-Identifier: Apache-2.0
// Makes the navigation. The folder of a page decides its group, and the tables of contents of the manual decide the order.
// A page that no table names comes last in its group.
import { posix as path } from 'node:path';
import { filesBelow, read } from './files.js';

const OVERVIEWS = ['docs/index.md', 'extensions/docs/index.md'];
const FIRST = ['index.md', 'docs/index.md', 'docs/tutorial.md'];
// The pages in the same row of the table as this one form a section of their own.
const LATE_EVENTS = 'docs/guide/late-events.md';
const FOLDER_TITLES = { guide: 'Guides', operate: 'Operating', yjs: 'Editors' };

/** Returns the pages that each row links to, for the table of an overview that has the most links. */
function tableOfContents(folder, overview) {
  const linksOf = row => [...row.matchAll(/\]\(([^)#]+)\)/g)].map(([, link]) => path.join(path.dirname(overview), link));
  return read(`${folder}/${overview}`).match(/(^\|.*\n)+/gm)
    .map(table => table.split('\n').map(linksOf))
    .sort((a, b) => b.flat().length - a.flat().length)[0];
}

/** Returns the four sections for the pages that `copyPages` has written to a folder. */
export function sidebar(folder) {
  const rows = OVERVIEWS.flatMap(overview => tableOfContents(folder, overview));
  const late = rows.find(row => row.includes(LATE_EVENTS));
  if (!late) throw new Error(`The table of contents in docs/README.md has to link to ${LATE_EVENTS}.`);
  // The pages that are not searched, such as those of sources and folders, begin with front matter, and so have no title here.
  const title = page => read(`${folder}/${page}`).match(/^(?:<!--[^]*?-->\s*)*# (.*)/)?.[1].replaceAll('`', '');
  const pages = filesBelow(folder, '.md').filter(page => title(page) && !page.includes('/src/'));
  const remaining = new Set([...FIRST, ...rows.flat(), ...pages].filter(page => pages.includes(page)));

  const take = belongs => [...remaining].filter(page => belongs(page) && remaining.delete(page));
  const below = parent => take(page => page.startsWith(`${parent}/`));
  const item = page => ({ text: title(page), link: `/${page.replace(/(^|\/)index\.md$/, '$1')}` });
  const group = (text, items) => ({ text, items, collapsed: true });

  /** Lists the overview of a folder first, and makes a group of each folder in it. */
  function tree(parent, members) {
    const children = members.map(page => path.relative(parent, page).split('/')[0]);
    return [...new Set([...children.filter(name => name === 'index.md'), ...children])].map(name => {
      const child = `${parent}/${name}`;
      const inside = members.filter(page => page.startsWith(`${child}/`));
      if (name.endsWith('.md')) return item(child);
      if (inside.length === 1) return item(inside[0]);
      return group(FOLDER_TITLES[name] ?? name[0].toUpperCase() + name.slice(1), tree(child, inside));
    });
  }
  const folderItems = parent => tree(parent, below(parent));

  const extensions = folderItems('extensions/docs');
  const internals = folderItems('docs/internals');
  const lateEvents = take(page => late.includes(page)).map(item);
  const library = take(page => /^(index\.md|docs\/[^/]+)$/.test(page)).map(item);
  const reference = folderItems('docs/reference');
  const releases = folderItems('docs/releases');
  library.push(...folderItems('docs'), group('Reference', reference), group('Examples', folderItems('examples')));
  library.push(...take(page => ['SECURITY.md', 'CHANGELOG.md'].includes(page)).map(item), group('Earlier releases', releases));
  return [
    { ...group('Library', library), collapsed: false },
    group('Late events', lateEvents),
    group('Extensions', extensions),
    group('Internals', [...internals, ...[...remaining].map(item)]),
  ];
}
