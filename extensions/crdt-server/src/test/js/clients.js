// SPDX-License-Identifier: Apache-2.0
// The real providers for RealClients.java: each line of standard input is an expression, and gets a line with its result.
import { createInterface } from 'node:readline'
import { HocuspocusProvider, HocuspocusProviderWebsocket } from '@hocuspocus/provider'
import { WebsocketProvider as Provider4 } from '@y/websocket'
import * as Y14 from '@y/y'
import 'fake-indexeddb/auto'
import * as Hocuspocus2 from 'hocuspocus-provider-2'
import * as Hocuspocus3 from 'hocuspocus-provider-3'
import { hasContent, readVarString, readVarUint } from 'lib0/decoding'
import PlainWebSocket from 'ws'
import { IndexeddbPersistence } from 'y-indexeddb'
import { WebsocketProvider as Provider31 } from 'y-websocket'
import { WebsocketProvider as Provider30 } from 'y-websocket-3.0'
import * as Y from 'yjs'

console.log = console.info = console.error // standard output is for answers

// The providers act only in the events of sockets and timers, so reset() ends them by ending those.
const sockets = new Set()
const timers = new Set()

class WebSocket extends PlainWebSocket {
  constructor (...parameters) {
    super(...parameters)
    sockets.add(this)
  }
}

for (const name of ['setTimeout', 'setInterval']) {
  const plain = globalThis[name]
  globalThis[name] = (...parameters) => {
    const timer = plain(...parameters)
    timers.add(timer)
    return timer
  }
}

const reset = async () => {
  while (sockets.size + timers.size > 0) {
    for (const socket of sockets) socket.removeAllListeners().on('error', () => {}).terminate()
    timers.forEach(clearTimeout)
    sockets.clear()
    timers.clear()
    await new Promise(setImmediate) // a pending promise may start another one
  }
  process.removeAllListeners('exit') // each provider of y-websocket adds one
  for (const name of Object.keys(globalThis)) {
    if (!lastingNames.has(name)) delete globalThis[name]
  }
  globalThis.indexedDB = new IDBFactory()
  thrown.length = 0
  return true
}

const until = async (condition, state) => {
  const end = Date.now() + 120_000
  while (!condition()) {
    if (Date.now() > end) throw new Error('never true: ' + condition + (state ? ', with ' + JSON.stringify(state()) : ''))
    await new Promise(resolve => setTimeout(resolve, 5))
  }
  return true
}

const page = (doc, provider, events) => ({
  doc,
  provider,
  events,
  text: () => doc.getText('notes').toString(),
  type: text => doc.getText('notes').insert(doc.getText('notes').length, text),
  name: user => provider.awareness.setLocalStateField('user', user),
  users: () => [...provider.awareness.getStates().values()].map(state => state.user).filter(Boolean).sort().join(),
  saved: () => until(
    () => provider.synced && !provider.unsyncedChanges,
    () => ({ synced: provider.synced, unsyncedChanges: provider.unsyncedChanges, events })
  )
})

// What a provider throws in an event handler would show only in the console of a browser.
const thrown = []
process.on('uncaughtException', failure => thrown.push(failure.message))

const hocuspocusByVersion = { 2: Hocuspocus2, 3: Hocuspocus3, 4: { HocuspocusProvider, HocuspocusProviderWebsocket } }

// A page with any provider, on a socket of its own. Its events are the refusals and closes that its code hears of.
const any = (kind, url, name, { token, headers, protocols, doc = new Y.Doc(), ...options } = {}) => {
  class WebSocketPolyfill extends WebSocket {
    constructor (address, offered) {
      super(address, offered, { headers })
    }
  }
  const events = []
  if (kind === 'y-websocket') {
    const params = token ? { token } : {}
    const provider = new Provider31(url, name, doc, { params, protocols, WebSocketPolyfill, disableBc: true, maxBackoffTime: 200 })
    provider.on('connection-close', event => events.push('closed: ' + event?.reason))
    provider.messageHandlers[2] = (encoder, decoder) => {
      readVarUint(decoder)
      events.push('denied: ' + readVarString(decoder) + (hasContent(decoder) ? ', ' + readVarString(decoder) : ''))
    }
    return page(doc, provider, events)
  }
  const library = hocuspocusByVersion[kind]
  const provider = new library.HocuspocusProvider({
    websocketProvider: new library.HocuspocusProviderWebsocket({ url, WebSocketPolyfill, delay: 100, minDelay: 100, maxDelay: 200 }),
    name,
    token,
    document: doc,
    broadcast: false,
    onAuthenticationFailed: ({ reason }) => events.push('refused: ' + reason),
    onStateless: ({ payload }) => events.push(payload),
    ...options
  })
  provider.on('close', ({ event }) => events.push('closed: ' + event.reason))
  provider.attach?.()
  return page(doc, provider, events)
}

Object.assign(globalThis, {
  any,
  reset,
  thrown,
  until,
  Y,
  Y14,
  websocket14: (url, name, doc) => new Provider4(url, name, doc, { WebSocketPolyfill: WebSocket, disableBc: true }),
  localCopy: (name, doc) => new IndexeddbPersistence(name, doc),
  websocket (version, url, name, params = {}) {
    const doc = new Y.Doc()
    const events = []
    const Provider = version === '3.0' ? Provider30 : Provider31
    const provider = new Provider(url, name, doc, { params, WebSocketPolyfill: WebSocket, disableBc: true, maxBackoffTime: 200 })
    provider.on('connection-close', event => events.push(event?.code))
    return page(doc, provider, events)
  },
  socket: url => new HocuspocusProviderWebsocket({ url, WebSocketPolyfill: WebSocket, delay: 100, minDelay: 100, maxDelay: 200 }),
  hocuspocus (websocketProvider, name, options = {}) {
    const doc = new Y.Doc()
    const events = []
    const provider = new HocuspocusProvider({
      websocketProvider,
      name,
      document: doc,
      onAuthenticated: ({ scope }) => events.push(scope),
      onAuthenticationFailed: ({ reason }) => events.push(reason),
      onStateless: ({ payload }) => events.push(payload),
      ...options
    })
    provider.attach()
    return page(doc, provider, events)
  }
})

const lastingNames = new Set(Object.keys(globalThis))

for await (const line of createInterface({ input: process.stdin })) {
  try {
    process.stdout.write('=' + await (0, eval)(`(async () => (${line}))()`) + '\n')
  } catch (failure) {
    process.stdout.write('!' + JSON.stringify(failure.stack) + '\n')
  }
}
process.exit()
