// SPDX-License-Identifier: Apache-2.0
// The folders of the build, and the operations on files that its steps share.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const repository = fileURLToPath(new URL('../..', import.meta.url));
export const target = path.join(repository, 'tools/site/target');
export const api = `${target}/api`;
export const site = `${target}/site`;

export const read = file => fs.readFileSync(file, 'utf8');

export function write(file, content) {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, content);
}

/** Returns the sorted paths within a folder that end with a suffix. */
export const filesBelow = (folder, suffix) =>
  fs.readdirSync(folder, { recursive: true }).filter(file => file.endsWith(suffix)).sort();

/** Returns the path at which the built site expects to be served. */
export const builtBase = () => read(`${site}/index.html`).match(/href="([^"]*\/)assets\//)[1];

/** Tells whether Node.js was started with the module of this URL. */
export const isMain = url => process.argv[1] === fileURLToPath(url);
