// SPDX-License-Identifier: Apache-2.0
// Tiptap with the provider of Hocuspocus and a copy in IndexedDB. The address of the page names the server and the user's token.
import { HocuspocusProvider } from '@hocuspocus/provider'
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import Document from '@tiptap/extension-document'
import Paragraph from '@tiptap/extension-paragraph'
import Text from '@tiptap/extension-text'
import { yUndoPluginKey } from '@tiptap/y-tiptap'
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'

const settings = new URLSearchParams(location.search)
const ydoc = new Y.Doc()
window.copy = new IndexeddbPersistence('notes', ydoc)
window.provider = new HocuspocusProvider({
  url: settings.get('server'),
  name: 'notes',
  token: settings.get('token'),
  document: ydoc,
  maxDelay: 1000
})
window.editor = new Editor({
  element: document.body,
  extensions: [Document, Paragraph, Text, Collaboration.configure({ document: ydoc })]
})

// The page "Collaborative editors" shows the next three blocks.
const discard = Object.assign(document.createElement('button'), { textContent: 'Discard my copy' })
discard.onclick = () => copy.clearData().then(() => location.reload())
copy.whenSynced.then(() => copy.db.addEventListener('versionchange', () => copy.destroy()))
provider.on('close', ({ event }) => { if (event.reason === 'the document was deleted') document.body.append(discard) })

const notice = document.body.appendChild(document.createElement('p'))
notice.style.cssText = 'position: fixed; bottom: 0; background: white'
provider.on('stateless', ({ payload }) => {
  if (!payload.startsWith('{"crdt4j":')) return
  const { reason, detail } = JSON.parse(payload)
  notice.textContent = `Not saved: ${detail ?? reason}`
})
const readOnly = 'This document is read-only, so edits are not saved.'
provider.on('unsyncedChanges', () => {
  if (!provider.hasUnsyncedChanges && provider.authorizedScope !== 'readonly') notice.textContent = ''
})
provider.on('authenticated', () => {
  const mayWrite = provider.authorizedScope !== 'readonly'
  editor.setEditable(mayWrite)
  if (!mayWrite) notice.textContent = readOnly
  else if (notice.textContent === readOnly) notice.textContent = ''
  else if (!provider.synced) notice.textContent ||= 'Loading'
})
provider.on('authenticationFailed', ({ reason }) => { notice.textContent = `Not saved: ${reason}` })
provider.on('close', ({ event }) => { notice.textContent = `Not connected. ${event.reason}` })

function saveAgain () {
  yUndoPluginKey.getState(editor.state).undoManager.clear()
  Y.tryGc(Y.createDeleteSetFromStructStore(ydoc.store), ydoc.store, ydoc.gcFilter)
  provider.forceSync()
}

// This line is for the tests.
Object.assign(window, { discard, notice, saveAgain, ydoc })
