// SPDX-License-Identifier: Apache-2.0
// The jobs of OurDocuments.java for Loro and Yjs. Each line of the input is a request of Rivals.java, and gets a number as its answer.
import { createInterface } from 'node:readline'
import { LoroDoc } from 'loro-crdt'
import * as Y from 'yjs'

const BEHIND = 1000

function check (actual, expected) {
  if (actual !== expected) throw new Error('the edits do not lead to their result')
}

function edit (text, { position, deleted, inserted }) {
  if (deleted > 0) text.delete(position, deleted)
  if (inserted) text.insert(position, inserted)
}

// Loro's memory is outside the heap of Node.js. It is freed at once, since the garbage collector would do that much later.
function free (...objects) {
  for (const object of objects) object.free()
}

function loroText ({ patches, end }) {
  function replay (commitsEach) {
    const doc = new LoroDoc()
    const text = doc.getText('text')
    for (const patch of patches) {
      edit(text, patch)
      if (commitsEach) doc.commit()
    }
    doc.commit()
    check(text.toString(), end)
    free(text, doc)
  }
  const typed = new LoroDoc()
  const typedText = typed.getText('text')
  patches.slice(0, -BEHIND).forEach(patch => edit(typedText, patch))
  typed.commit()
  const behind = typed.fork()
  behind.getText('text').insert(0, 'x')
  const lateEdit = behind.export({ mode: 'update', from: typed.version() })
  patches.slice(-BEHIND).forEach(patch => edit(typedText, patch))
  const saved = typed.export({ mode: 'snapshot' })
  function loadAndMerge () {
    const doc = LoroDoc.fromSnapshot(saved)
    doc.import(lateEdit)
    const text = doc.getText('text')
    check(text.toString().length, end.length + 1)
    free(text, doc)
  }
  function load () {
    const doc = LoroDoc.fromSnapshot(saved)
    const text = doc.getText('text')
    check(text.toString(), end)
    text.insert(end.length >> 1, 'x')
    doc.commit()
    free(text, doc)
  }
  return { saved, replay: () => replay(false), replayAsEvents: () => replay(true), load, loadAndMerge }
}

function yjsText ({ patches, end }) {
  function replay (commitsEach) {
    const doc = new Y.Doc()
    const text = doc.getText('text')
    if (commitsEach) {
      for (const patch of patches) doc.transact(() => edit(text, patch))
    } else {
      doc.transact(() => patches.forEach(patch => edit(text, patch)))
    }
    check(text.toString(), end)
  }
  const typed = new Y.Doc()
  const typedText = typed.getText('text')
  patches.slice(0, -BEHIND).forEach(patch => edit(typedText, patch))
  const behind = new Y.Doc()
  Y.applyUpdateV2(behind, Y.encodeStateAsUpdateV2(typed))
  let lateEdit
  behind.on('updateV2', update => { lateEdit = update })
  behind.getText('text').insert(0, 'x')
  patches.slice(-BEHIND).forEach(patch => edit(typedText, patch))
  const saved = Y.encodeStateAsUpdateV2(typed)
  function loadAndMerge () {
    const doc = new Y.Doc()
    Y.applyUpdateV2(doc, saved)
    Y.applyUpdateV2(doc, lateEdit)
    check(doc.getText('text').toString().length, end.length + 1)
  }
  function load () {
    const doc = new Y.Doc()
    Y.applyUpdateV2(doc, saved)
    const text = doc.getText('text')
    check(text.toString(), end)
    text.insert(end.length >> 1, 'x')
  }
  return { saved, replay: () => replay(false), replayAsEvents: () => replay(true), load, loadAndMerge }
}

function loroTree ({ added, moved, end }) {
  const built = new LoroDoc()
  const builtTree = built.getTree('tree')
  const ids = [builtTree.createNode().id]
  for (const { parent } of added) ids.push(builtTree.createNode(ids[parent]).id)
  for (const { node, parent } of moved) builtTree.move(ids[node], ids[parent])
  built.commit()
  for (const place of end) checkPlace(builtTree, place)
  const saved = built.export({ mode: 'snapshot' })

  function checkPlace (tree, { node, parent }) {
    const child = tree.getNodeByID(ids[node])
    const above = child.parent()
    check(above.id, ids[parent])
    free(child, above)
  }
  function load () {
    const doc = LoroDoc.fromSnapshot(saved)
    const tree = doc.getTree('tree')
    const last = moved.at(-1)
    checkPlace(tree, last)
    tree.move(ids[last.node], undefined)
    doc.commit()
    free(tree, doc)
  }
  return { saved, load }
}

function nanosOfOne (job, micros) {
  const start = process.cpuUsage()
  for (let count = 1; ; count++) {
    job()
    const { user, system } = process.cpuUsage(start)
    if (user + system >= micros) return Math.round(1000 * (user + system) / count)
  }
}

const makers = { LORO: { text: loroText, tree: loroTree }, YJS: { text: yjsText } }
const documents = {}

for await (const line of createInterface({ input: process.stdin })) {
  const { library, kind, edits, job, micros } = JSON.parse(line)
  if (edits) documents[library] = makers[library][kind](edits)
  console.log(String(edits ? documents[library].saved.length : nanosOfOne(documents[library][job], micros)))
}
