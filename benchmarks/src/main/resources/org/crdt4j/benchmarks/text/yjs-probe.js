// SPDX-License-Identifier: Apache-2.0
// The side of Yjs for YjsProbe.java. The first line of the input is the session, each further one names a work; each gets a number.
import { createInterface } from 'node:readline'
import * as Y from 'yjs'

const LOADS = 20
const COPIES = 3
let session, updates, saved, savedV2

function type (made) {
  const doc = new Y.Doc()
  doc.clientID = 1
  if (made) doc.on('update', update => made.push(update))
  const text = doc.getText('paper')
  for (const { position, deleted, inserted } of session.patches) {
    doc.transact(() => {
      if (deleted > 0) text.delete(position, deleted)
      if (inserted) text.insert(position, inserted)
    })
  }
  return doc
}

function applied (all, apply = Y.applyUpdate) {
  const doc = new Y.Doc()
  for (const update of all) apply(doc, update)
  return doc
}

function millis (times, work) {
  global.gc()
  const start = performance.now()
  for (let time = 0; time < times; time++) {
    if (work().getText('paper').toString() !== session.end) throw new Error('the session does not lead to its text')
  }
  return (performance.now() - start) / times
}

function usedHeap () {
  for (let time = 0; time < 5; time++) global.gc()
  return process.memoryUsage().heapUsed
}

function megabytes (make) {
  const before = usedHeap()
  const copies = Array.from({ length: COPIES }, make)
  return (usedHeap() - before) / 1e6 / copies.length
}

const works = {
  local: () => millis(1, () => type()),
  'local with updates': () => millis(1, () => type([])),
  stream: () => millis(1, () => applied(updates)),
  load: () => millis(LOADS, () => applied([saved])),
  'load version 2': () => millis(LOADS, () => applied([savedV2], Y.applyUpdateV2)),
  'heap typed': () => megabytes(() => type()),
  'heap loaded': () => megabytes(() => applied([saved]))
}

for await (const line of createInterface({ input: process.stdin })) {
  if (session) {
    console.log(works[line]())
  } else {
    session = JSON.parse(line)
    const typed = type(updates = [])
    saved = Y.encodeStateAsUpdate(typed)
    savedV2 = Y.encodeStateAsUpdateV2(typed)
  }
}
