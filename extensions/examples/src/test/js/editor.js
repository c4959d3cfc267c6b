import { EditorView, placeholder } from '@codemirror/view'
import { hasContent, readVarString } from 'lib0/decoding'
import { yCollab } from 'y-codemirror.next'
import { readAuthMessage } from 'y-protocols/auth'
import { WebsocketProvider, messageAuth } from 'y-websocket'
import * as Y from 'yjs'

const ydoc = new Y.Doc()
const provider = new WebsocketProvider(document.body.dataset.server, 'notes', ydoc, { disableBc: true })
const frame = EditorView.theme({ '&': { border: '1px solid gray' }, '.cm-content': { minHeight: '80vh' } })
const extensions = [frame, placeholder('Type here'), yCollab(ydoc.getText('codemirror'), provider.awareness)]
const view = new EditorView({ extensions, parent: document.body })
view.focus()

const notice = document.body.appendChild(document.createElement('p'))
notice.style.cssText = 'position: fixed; bottom: 0; background: white'
let refusal = ''
const show = state => { notice.textContent = refusal ? `Not saved: ${refusal}` : state }
const refuse = reason => { refusal = reason; show() }
provider.on('status', () => show(provider.wsconnected ? 'loading' : 'not connected'))
provider.on('sync', isSynced => show(isSynced ? 'connected' : 'not connected'))
provider.on('connection-close', event => { if (event?.code === 1009 || event?.code >= 4400) refuse(event.reason) })
provider.on('connection-close', event => { if (event?.code >= 4400) provider.shouldConnect = false })
provider.messageHandlers[messageAuth] = (encoder, decoder) =>
  readAuthMessage(decoder, ydoc, (doc, reason) => refuse(hasContent(decoder) ? readVarString(decoder) : reason))

// The page "Collaborative editors" shows the lines above. This one is for CodeMirrorInBrowserTest.
Object.assign(window, { provider, view })
