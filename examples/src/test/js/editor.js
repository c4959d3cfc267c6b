import { EditorView } from '@codemirror/view'
import { yCollab } from 'y-codemirror.next'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'

const ydoc = new Y.Doc()
const provider = new WebsocketProvider(document.body.dataset.server, 'notes', ydoc)
const extensions = [yCollab(ydoc.getText('codemirror'), provider.awareness)]
const view = new EditorView({ extensions, parent: document.body })

// The page "Collaborative editors" shows the lines above. This one is for CodeMirrorInBrowserTest.
Object.assign(window, { provider, view })
