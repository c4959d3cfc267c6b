// SPDX-License-Identifier: Apache-2.0
// Keeps the addresses of pages that have become a part of another page, and of sections that were renamed or moved.
import fs from 'node:fs';
import { posix as path } from 'node:path';
import { filesBelow, write } from './files.js';

// The headings of a moved page keep their anchors. An address without an anchor leads to the one named here.
export const MOVED = {
  'docs/extensions/devices/testing.html': 'extensions/docs/devices/recipes.html#testing',
  'docs/extensions/devices/troubleshooting.html': 'extensions/docs/devices/limits.html#a-device-does-not-synchronise',
  'docs/extensions/differences.html': 'extensions/#extensions',
  'docs/extensions/spaces/expiry.html': 'extensions/docs/spaces/#expiry-and-tombstones',
  'docs/extensions/spaces/troubleshooting.html': 'extensions/docs/spaces/limits.html#what-to-watch',
  'docs/extensions/yjs/documents.html': 'extensions/docs/yjs/hooks.html#edit-from-java',
  'docs/extensions/yjs/troubleshooting.html': 'extensions/docs/yjs/limits.html#an-editor-does-not-connect-or-save',
  'docs/internals/design/deadlines.html': 'extensions/docs/internals/design/spaces.html#deadlines',
  'docs/internals/design/identity.html': 'docs/internals/design/replica.html#replica-ids',
  'docs/internals/design/integrations.html': 'extensions/docs/internals/design/integrations.html#design-of-the-integrations',
  'docs/internals/design/storage.html': 'docs/internals/design/replica.html#storage',
  'docs/internals/design/trees.html': 'docs/internals/design/types.html#trees',
  'docs/internals/design/unsent-queue.html': 'extensions/docs/internals/design/devices.html#the-unsent-queue',
  'docs/internals/design/upload-rules.html': 'extensions/docs/internals/design/devices.html#rules-for-uploads',
  'docs/internals/mechanisms.html': 'docs/internals/design/replica.html#design-of-the-replica',
  'examples/inspections/index.html': 'extensions/examples/inspections/#inspections',
  'benchmarks/figures.html': 'docs/reference/performance.html#performance',
  'docs/guide/record-details.html': 'docs/guide/records.html#constructors-and-accessors',
  'docs/operate/regular-calls.html': 'docs/operate/production.html#calls-to-make-regularly',
  'docs/operate/upgrade.html': 'docs/reference/compatibility.html#upgrading',
  'docs/reference/configuration.html': 'docs/reference/limits.html#configuration-and-limits',
};

// These pages still exist, but no longer have these anchors.
export const MOVED_SECTIONS = {
  'docs/guide/records.html': {
    'parts-that-are-hidden': 'docs/guide/records.html#deleting-a-record',
    'arrays-and-beans': 'docs/guide/records.html#constructors-and-accessors',
    'getters': 'docs/guide/records.html#constructors-and-accessors',
    'sealed-types': 'docs/guide/records.html#how-components-merge',
    'generic-records': 'docs/guide/records.html#how-components-merge',
  },
  'docs/reference/compatibility.html': {
    'from-200': 'docs/releases/3.0.0.html#upgrade-steps',
    'from-140': 'docs/reference/compatibility.html#from-earlier-releases',
    'from-130': 'docs/reference/compatibility.html#from-earlier-releases',
    'from-120': 'docs/reference/compatibility.html#from-earlier-releases',
    'from-110': 'docs/reference/compatibility.html#from-earlier-releases',
    'from-100': 'docs/reference/compatibility.html#from-earlier-releases',
    'from-older-releases': 'docs/reference/compatibility.html#from-earlier-releases',
  },
  'docs/guide/replica-ids.html': {
    'operation-based-objects': 'docs/guide/operations.html#without-a-replica',
  },
  'extensions/docs/devices/limits.html': {
    'downloads': 'extensions/docs/devices/limits.html#limits',
  },
  'extensions/docs/upgrade.html': {
    'from-200': 'docs/releases/3.0.0.html#servers-and-devices',
    'from-140': 'extensions/docs/upgrade.html#from-earlier-releases',
    'from-130': 'extensions/docs/upgrade.html#from-earlier-releases',
    'from-120': 'extensions/docs/upgrade.html#from-earlier-releases',
    'from-110': 'extensions/docs/upgrade.html#from-earlier-releases',
    'from-100': 'extensions/docs/upgrade.html#from-earlier-releases',
  },
  'docs/eventual-consistency.html': {
    'ride-positions': 'docs/eventual-consistency.html#four-systems',
    'pending-payments': 'docs/eventual-consistency.html#four-systems',
    'a-feed': 'docs/eventual-consistency.html#four-systems',
    'a-warehouse': 'docs/eventual-consistency.html#four-systems',
  },
  'docs/guide/checkout.html': {
    'copy-and-run-it': 'examples/checkout.html#copy-and-run-it',
    'settings': 'examples/checkout.html#settings',
    'backups-and-lost-data': 'examples/checkout.html#backups-and-lost-data',
    'while-a-node-is-away': 'examples/checkout.html#while-a-node-is-away',
    'outages-and-bad-messages': 'examples/checkout.html#outages-and-bad-messages',
  },
  'docs/operate/production.html': {
    'a-clock-that-is-behind': 'docs/operate/clocks.html#clocks',
    'clocks': 'docs/operate/clocks.html#clocks',
    'after-a-clock-was-wrong': 'docs/operate/clocks.html#after-a-clock-was-wrong',
    'a-lack-of-heap': 'docs/operate/production.html#outofmemoryerror',
    'a-full-disk': 'docs/operate/storage.html#disk-and-heap',
  },
  'docs/operate/storage.html': {
    'after-a-restore': 'docs/operate/storage.html#restore',
    'when-something-is-wrong': 'docs/operate/storage.html#a-damaged-directory',
  },
  'docs/reference/guarantees.html': {
    'known-cases-of-a-wrong-value': 'docs/reference/guarantees.html#known-faults',
  },
  'docs/reference/performance.html': {
    'the-heap-of-elements-and-small-objects': 'docs/reference/performance.html#memory-and-snapshots',
    'an-object': 'docs/reference/performance.html#memory-and-snapshots',
    'an-update': 'docs/reference/performance.html#updates-through-a-replica',
    'a-record': 'docs/reference/performance.html#records-tables-and-trees',
    'documents-or-map-values': 'docs/reference/performance.html#records-tables-and-trees',
    'a-node': 'docs/reference/performance.html#gossip',
  },
};

/** Returns the entries for the head of a page that send the browser on from its old anchors. */
export function movedSectionsHead(page, base) {
  const moves = Object.entries(MOVED_SECTIONS[page] ?? {}).map(([old, now]) => [`#${old}`, base + now]);
  if (moves.length === 0) return [];
  return [['script', {}, `for (const [old, now] of ${JSON.stringify(moves)}) if (location.hash === old) location.replace(now);`]];
}

/** Returns the old and the new address of each moved page of a built site. Up to 2.0.0, the extensions were in docs/extensions. */
function movedPages(site) {
  if (!fs.existsSync(`${site}/extensions`)) return Object.entries(MOVED).filter(([, now]) => !now.startsWith('extensions/'));
  const folder = filesBelow(`${site}/extensions/docs`, '.html').map(page => [`docs/extensions/${page}`, `extensions/docs/${page}`]);
  return [...Object.entries(MOVED), ['docs/extensions/index.html', 'extensions/index.html'], ...folder];
}

/** Writes a page at each old address of the built site, which sends the browser on. */
export function writeMovedPages(site) {
  for (const [old, now] of movedPages(site)) {
    const link = `./${path.relative(path.dirname(old), now)}`;
    const [page, anchor = ''] = link.split(/(?=#)/);
    write(`${site}/${old}`, `<!DOCTYPE html>
<html lang="en"><meta charset="utf-8"><title>This page has moved</title><meta name="robots" content="noindex">
<script>location.replace('${page}' + (location.hash || '${anchor}'))</script>
<p><a href="${link}">This page has moved.</a></p></html>
`);
  }
}
