// SPDX-License-Identifier: Apache-2.0
// Serves the built site on a free port. Unlike "vitepress preview", it listens on the loopback interface only.
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { builtBase, filesBelow, isMain, site } from './files.js';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml', '.png': 'image/png' };

/** Starts the server, and returns it with the URL of the first page. */
export async function serve() {
  const base = builtBase();
  const files = new Map(filesBelow(site, '').map(file => [encodeURI(base + file), `${site}/${file}`]));
  const server = http.createServer((request, response) => {
    const file = files.get(request.url.split('?')[0].replace(/\/$/, '/index.html'));
    if (file && fs.statSync(file, { throwIfNoEntry: false })?.isFile()) {
      response.writeHead(200, { 'Content-Type': TYPES[path.extname(file)] ?? 'application/octet-stream' });
      response.end(fs.readFileSync(file));
    } else {
      response.writeHead(404).end('The site has no such page.');
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: `http://127.0.0.1:${server.address().port}${base}` };
}

if (isMain(import.meta.url)) console.log(`The site is at ${(await serve()).url} until you press Ctrl-C.`);
