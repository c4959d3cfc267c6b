// SPDX-License-Identifier: Apache-2.0
// Keeps the addresses of pages that have become a part of another page.
import { posix as path } from 'node:path';
import { write } from './files.js';

// The headings of a moved page keep their anchors. An address without an anchor leads to the one named here.
export const MOVED = {
  'docs/operate/regular-calls.html': 'docs/operate/production.html#calls-to-make-regularly',
  'docs/operate/upgrade.html': 'docs/reference/compatibility.html#upgrading',
  'docs/reference/configuration.html': 'docs/reference/limits.html#configuration-and-limits',
};

/** Writes a page at each old address of the built site, which sends the browser on. */
export function writeMovedPages(site) {
  for (const [old, now] of Object.entries(MOVED)) {
    const link = `./${path.relative(path.dirname(old), now)}`;
    const [page, anchor] = link.split('#');
    write(`${site}/${old}`, `<!DOCTYPE html>
<html lang="en"><meta charset="utf-8"><title>This page has moved</title><meta name="robots" content="noindex">
<script>location.replace('${page}' + (location.hash || '#${anchor}'))</script>
<p><a href="${link}">This page has moved.</a></p></html>
`);
  }
}
