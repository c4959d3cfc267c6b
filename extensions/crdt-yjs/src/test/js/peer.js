// SPDX-License-Identifier: Apache-2.0
// Real Yjs documents for RealYjs.java: frames (length, command, document, data) on standard input, an answer to each on standard output.
import * as Y from 'yjs'
import * as sync from 'y-protocols/sync'
import * as awareness from 'y-protocols/awareness'
import * as encoding from 'lib0/encoding'
import * as decoding from 'lib0/decoding'
import { random, open, edit, describe } from './content.js'

console.log = console.info = console.error // standard output is for answers

const docs = []
const made = []

// What y-websocket does with the messages of a server, without its socket.
const clients = []
class Client {
  constructor (doc) {
    this.doc = doc
    this.awareness = new awareness.Awareness(doc)
    this.out = []
    this.write(0, encoder => sync.writeSyncStep1(encoder, doc))
    this.sendPresence([doc.clientID])
    doc.on('update', (update, origin) => { if (origin !== this) this.write(0, encoder => sync.writeUpdate(encoder, update)) })
    this.awareness.on('update', ({ added, updated, removed }, origin) => this.sendPresence([...added, ...updated, ...removed]))
  }

  sendPresence (ids) { this.write(1, encoder => encoding.writeVarUint8Array(encoder, awareness.encodeAwarenessUpdate(this.awareness, ids))) }

  write (kind, content) {
    const encoder = encoding.createEncoder()
    encoding.writeVarUint(encoder, kind)
    content(encoder)
    if (encoding.length(encoder) > 1) this.out.push(encoding.toUint8Array(encoder))
  }

  take (message) {
    const decoder = decoding.createDecoder(message)
    const kind = decoding.readVarUint(decoder)
    if (kind === 0) this.write(0, encoder => sync.readSyncMessage(decoder, encoder, this.doc, this))
    else if (kind === 1) awareness.applyAwarenessUpdate(this.awareness, decoding.readVarUint8Array(decoder), this)
    else throw new Error('message ' + kind)
  }

  flush () {
    const parts = this.out.flatMap(message => {
      const length = Buffer.alloc(4)
      length.writeUInt32BE(message.length)
      return [length, message]
    })
    this.out = []
    return Buffer.concat(parts)
  }
}

const commands = {
  R: i => { // all positions in a text, before and after each element
    const text = docs[i].getText('t')
    const all = []
    for (let at = 0; at <= text.length; at++) for (const assoc of [0, -1]) all.push(Y.relativePositionToJSON(Y.createRelativePositionFromTypeIndex(text, at, assoc)))
    return Buffer.from(all.map(position => JSON.stringify(position)).join('\n'))
  },
  X: (i, positions) => { // where positions are now
    const find = json => Y.createAbsolutePositionFromRelativePosition(Y.createRelativePositionFromJSON(JSON.parse(json)), docs[i])
    return Buffer.from(positions.toString().split('\n').map(json => find(json)?.index).join())
  },
  O: i => { clients[i] = new Client(docs[i]) }, // connects a document to a server
  M: (i, message) => { if (message.length) clients[i].take(message); return clients[i].flush() }, // a message of the server; what the client sends
  U: (i, user) => { clients[i].awareness.setLocalStateField('user', user.toString()) },
  P: i => Buffer.from([...clients[i].awareness.getStates().values()].map(state => state.user).filter(Boolean).sort().join()),
  N: (i, data) => { // a new document: garbage collection, client
    docs[i] = open(Number(data.readBigUInt64BE(1)), data[0] === 1)
    made[i] = null
    docs[i].on('update', (update, origin) => { if (origin !== 'remote') made[i] = [update] })
    docs[i].on('updateV2', (update, origin) => { if (origin !== 'remote') made[i].push(update) })
  },
  1: (i, data) => { Y.applyUpdate(docs[i], data, 'remote') },
  2: (i, data) => { Y.applyUpdateV2(docs[i], data, 'remote') },
  E: (i, data) => { // random edits in one transaction, and the update in both versions
    const r = random(data.readInt32BE(0))
    made[i] = null
    docs[i].transact(() => { for (let n = Math.floor(r() * 3); n >= 0; n--) edit(docs[i], r) })
    if (!made[i]) return
    const length = Buffer.alloc(4)
    length.writeUInt32BE(made[i][0].length)
    return Buffer.concat([length, ...made[i]])
  },
  V: i => Y.encodeStateVector(docs[i]),
  S: (i, vector) => Y.encodeStateAsUpdate(docs[i], vector.length ? vector : undefined),
  T: (i, vector) => Y.encodeStateAsUpdateV2(docs[i], vector.length ? vector : undefined),
  K: (i, version) => (version[0] === 1 ? Y.encodeSnapshot : Y.encodeSnapshotV2)(Y.snapshot(docs[i])),
  D: i => Buffer.from(describe(docs[i])),
  W: i => Buffer.from([docs[i].store.pendingStructs || docs[i].store.pendingDs ? 1 : 0])
}

const answer = (failed, data) => {
  const head = Buffer.alloc(5)
  head.writeUInt32BE(data.length + 1)
  head[4] = failed ? 1 : 0
  process.stdout.write(Buffer.concat([head, data]))
}

let rest = Buffer.alloc(0)
process.stdin.on('data', chunk => {
  rest = rest.length ? Buffer.concat([rest, chunk]) : chunk
  while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32BE(0)) {
    const end = 4 + rest.readUInt32BE(0)
    const data = Buffer.from(rest.subarray(6, end))
    try {
      answer(false, commands[String.fromCharCode(rest[4])](rest[5], data) ?? Buffer.alloc(0))
    } catch (e) {
      answer(true, Buffer.from(String(e.stack)))
    }
    rest = rest.subarray(end)
  }
})

process.stdin.on('end', () => process.exit()) // awareness has a timer
