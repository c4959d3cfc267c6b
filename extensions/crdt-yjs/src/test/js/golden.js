// SPDX-License-Identifier: Apache-2.0
// node golden.js > ../resources/org/crdt4j/yjs/golden.txt : what real Yjs makes of random histories, for GoldenTest.java.
import * as Y from 'yjs'
import { random, open, edit, describe } from './content.js'

console.log = console.info = console.error // standard output is for the file
const base64 = bytes => Buffer.from(bytes).toString('base64')
const print = (...words) => process.stdout.write(words.join(' ') + '\n')

for (let seed = 1; seed <= 80; seed++) {
  const r = random(seed)
  const n = k => Math.floor(r() * k)
  const gc = seed % 5 > 0
  const updates = []
  const writers = [0, 1].map(i => {
    const doc = open(n(2) ? 10 * n(1e9) + i : 10 * n(10) + i, gc)
    const made = {}
    doc.on('update', update => { made[1] = update })
    doc.on('updateV2', (update, origin) => { if (origin !== 'remote') updates.push({ from: i, 1: made[1], 2: update }) })
    return doc
  })
  let seen = 0
  for (let steps = 4 + n(16); steps > 0; steps--) {
    const writer = writers[n(2)]
    writer.transact(() => { for (let i = n(3); i >= 0; i--) edit(writer, r) })
    if (n(4) === 0) {
      for (; seen < updates.length; seen++) Y.applyUpdate(writers[1 - updates[seen].from], updates[seen][1], 'remote')
    }
  }
  const reader = open(9, gc)
  print('history', seed, gc ? 'collected' : 'kept')
  for (let late = []; updates.length || late.length;) {
    const update = updates.length ? updates.shift() : late.shift()
    if (updates.length && n(5) === 0) {
      late.push(update)
      continue
    }
    const version = 1 + n(2)
    print(version, base64(update[version]))
    version === 1 ? Y.applyUpdate(reader, update[1]) : Y.applyUpdateV2(reader, update[2])
  }
  print('vector', base64(Y.encodeStateVector(reader)))
  print('state1', base64(Y.encodeStateAsUpdate(reader)))
  print('state2', base64(Y.encodeStateAsUpdateV2(reader)))
  print('content', base64(describe(reader)))
}
