// SPDX-License-Identifier: Apache-2.0
// Tiptap with y-websocket and a copy in IndexedDB. The address of the page names the server and the user's token.
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import Document from '@tiptap/extension-document'
import Paragraph from '@tiptap/extension-paragraph'
import Text from '@tiptap/extension-text'
import { IndexeddbPersistence } from 'y-indexeddb'
import { WebsocketProvider, messageAuth } from 'y-websocket'
import * as Y from 'yjs'

const settings = new URLSearchParams(location.search)
const ydoc = new Y.Doc()
const copy = new IndexeddbPersistence('notes', ydoc)
const provider = new WebsocketProvider(settings.get('server'), 'notes', ydoc, { params: { token: settings.get('token') } })
const editor = new Editor({
  element: document.body,
  extensions: [Document, Paragraph, Text, Collaboration.configure({ document: ydoc })]
})

const notice = document.body.appendChild(document.createElement('p'))
provider.messageHandlers[messageAuth] = () => { notice.textContent = 'Not saved' }

const discard = Object.assign(document.createElement('button'), { textContent: 'Discard my copy' })
discard.onclick = () => copy.clearData().then(() => location.reload())
copy.whenSynced.then(() => copy.db.addEventListener('versionchange', () => copy.destroy()))
// The page "Collaborative editors" shows the next call.
provider.on('connection-close', event => {
  if (event?.code !== 4410) return
  provider.disconnectBc() // or other tabs would get the old content from this one
  document.body.append(discard)
})

// This line is for LocalCopyInBrowserTest.
Object.assign(window, { copy, discard, editor, notice, provider, ydoc })
