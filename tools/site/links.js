// SPDX-License-Identifier: Apache-2.0
// Checks the built site, with the Javadoc: each link has its file and its anchor, and no page loads from another host.
import fs from 'node:fs';
import { builtBase, filesBelow, isMain, read, site } from './files.js';

const ORIGIN = 'https://site.invalid';
const REFERENCE = /<(\w+)\s(?:[^<>]*?\s)?(?:href|src)="([^"]*)"/g;
const unescape = text => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');

/** Returns a sentence for each fault of the site in a folder, which is served at the path `base`. */
export function linkFaults(folder, base) {
  const anchors = new Map(filesBelow(folder, '.html').map(page =>
    [page, new Set([...read(`${folder}/${page}`).matchAll(/\sid="([^"]*)"/g)].map(([, id]) => unescape(id)))]));
  const faults = new Set();
  for (const page of anchors.keys()) {
    for (const [, tag, link] of read(`${folder}/${page}`).matchAll(REFERENCE)) {
      const url = new URL(unescape(link), ORIGIN + base + page);
      if (url.origin !== ORIGIN) {
        if (tag !== 'a' && url.protocol !== 'data:') faults.add(`${page} loads ${link} from outside.`);
        continue;
      }
      const file = decodeURI(url.pathname).replace(/\/$/, '/index.html').slice(base.length);
      if (!url.pathname.startsWith(base) || !(anchors.has(file) || fs.existsSync(`${folder}/${file}`))) {
        faults.add(`${page} links to the missing file ${link}.`);
      } else if (url.hash && !anchors.get(file)?.has(decodeURIComponent(url.hash.slice(1)))) {
        faults.add(`${page} links to the missing anchor ${link}.`);
      }
    }
  }
  return [...faults];
}

if (isMain(import.meta.url)) {
  for (const fault of linkFaults(site, builtBase())) {
    console.error(fault);
    process.exitCode = 1;
  }
}
