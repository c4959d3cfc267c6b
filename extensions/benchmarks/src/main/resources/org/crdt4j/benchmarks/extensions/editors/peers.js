// SPDX-License-Identifier: Apache-2.0
// The servers beside which ours is measured, with the commands of OurServer. Arguments: the contender, "store" or "serve", the folder
// of the pages, and the place of its own data.
import { once } from 'node:events'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

const [contender, command, pages, data] = process.argv.slice(2)

// Its documents are the files of the pages, which it writes with its default delay of 2 to 10 seconds.
async function hocuspocus () {
  const { Server } = await import('@hocuspocus/server')
  const Y = await import('yjs')
  const server = new Server({
    address: '127.0.0.1',
    port: 0,
    quiet: true,
    async onLoadDocument ({ documentName, document }) {
      const stored = await readFile(join(pages, documentName)).catch(() => null)
      if (stored) Y.applyUpdate(document, stored)
    },
    onStoreDocument: ({ documentName, document }) => writeFile(join(pages, documentName), Y.encodeStateAsUpdate(document))
  })
  await server.listen()
  return server.address.port
}

// It writes each update to LevelDB, and does not wait for that.
async function yWebsocket () {
  process.env.YPERSISTENCE = data
  const { getPersistence, setupWSConnection } = await import('@y/websocket-server/utils')
  if (command === 'store') {
    const { provider } = getPersistence()
    const known = new Set(await provider.getAllDocNames())
    for (const name of await readdir(pages)) {
      if (!known.has(name)) await provider.storeUpdate(name, await readFile(join(pages, name)))
    }
    await provider.destroy()
    process.exit()
  }
  const { WebSocketServer } = await import('ws')
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', setupWSConnection)
  await once(server, 'listening')
  return server.address().port
}

console.log(`= ${await (contender === 'HOCUSPOCUS' ? hocuspocus() : yWebsocket())}`)
for await (const _ of createInterface({ input: process.stdin })) {
  gc()
  gc()
  console.log(`= ${process.memoryUsage().heapUsed}`)
}
process.exit()
