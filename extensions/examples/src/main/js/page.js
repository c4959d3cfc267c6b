// The rich-text page of "crdt demo editor": ProseMirror and Yjs, connected to Java nodes.
import { baseKeymap, chainCommands, setBlockType, toggleMark } from 'prosemirror-commands'
import { keymap } from 'prosemirror-keymap'
import { Schema } from 'prosemirror-model'
import { marks, nodes } from 'prosemirror-schema-basic'
import { addListNodes, liftListItem, sinkListItem, splitListItem, wrapInList } from 'prosemirror-schema-list'
import { EditorState } from 'prosemirror-state'
import { EditorView } from 'prosemirror-view'
import { redo, undo, yCursorPlugin, ySyncPlugin, yUndoPlugin } from 'y-prosemirror'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'

const element = id => document.getElementById(id)
const { image, ...withoutImages } = nodes
const base = new Schema({ nodes: withoutImages, marks })
const schema = new Schema({ nodes: addListNodes(base.spec.nodes, 'paragraph block*', 'block'), marks })
const item = schema.nodes.list_item

const commands = {
  bold: toggleMark(schema.marks.strong),
  italic: toggleMark(schema.marks.em),
  heading: setBlockType(schema.nodes.heading, { level: 2 }),
  paragraph: setBlockType(schema.nodes.paragraph),
  list: wrapInList(schema.nodes.bullet_list),
  undo,
  redo
}

const colour = client => `hsl(${client % 360} 70% 40%)`

// The content security policy allows no style attributes, so the element is made here.
function cursor(user, client) {
  const sign = document.createElement('span')
  sign.className = 'cursor'
  sign.style.borderColor = colour(client)
  const label = document.createElement('span')
  label.textContent = user.name
  label.style.backgroundColor = colour(client)
  sign.append(label)
  return sign
}

async function start() {
  const servers = (await (await fetch('sockets')).text()).split('\n').map(line => line.split(' '))
  const doc = new Y.Doc()
  const provider = new WebsocketProvider(servers[0][1], 'page', doc, { disableBc: true, maxBackoffTime: 1000 })
  const { awareness } = provider

  provider.on('status', ({ status }) => {
    element('state').textContent = status === 'connected' ? `Connected to ${servers[0][0]}` : 'Looking for a node. Go on typing.'
    document.body.dataset.node = status === 'connected' ? servers[0][0] : ''
  })
  provider.on('connection-close', () => { // the next node has the same document
    servers.push(servers.shift())
    provider.serverUrl = servers[0][1]
  })

  const name = element('name')
  name.value = sessionStorage.getItem('name') || ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn'][doc.clientID % 6]
  const introduce = () => awareness.setLocalStateField('user', { name: name.value || '?', color: '#666666' })
  name.addEventListener('change', () => {
    sessionStorage.setItem('name', name.value)
    introduce()
  })
  introduce()
  awareness.on('change', () => {
    const others = [...awareness.getStates()].filter(([client]) => client !== doc.clientID).map(([, state]) => state.user?.name ?? '?')
    element('writers').textContent = others.length === 0 ? 'No other person is here.' : `Here too: ${others.join(', ')}`
  })

  const view = new EditorView(element('page'), {
    state: EditorState.create({
      schema,
      plugins: [
        ySyncPlugin(doc.getXmlFragment('prosemirror')),
        yCursorPlugin(awareness, { cursorBuilder: cursor, selectionBuilder: () => ({ class: 'selected' }) }),
        yUndoPlugin(),
        keymap({
          'Mod-b': commands.bold,
          'Mod-i': commands.italic,
          'Mod-z': undo,
          'Mod-y': redo,
          'Mod-Shift-z': redo,
          Enter: splitListItem(item),
          'Mod-[': liftListItem(item),
          'Mod-]': sinkListItem(item)
        }),
        keymap({ ...baseKeymap, Enter: chainCommands(splitListItem(item), baseKeymap.Enter) })
      ]
    }),
    attributes: { 'aria-label': 'The page that all people here edit', role: 'textbox', 'aria-multiline': 'true' }
  })

  for (const button of document.querySelectorAll('[data-command]')) {
    button.addEventListener('mousedown', event => event.preventDefault()) // the selection stays
    button.addEventListener('click', () => {
      commands[button.dataset.command](view.state, view.dispatch, view)
      view.focus()
    })
  }
  element('stop').addEventListener('click', async () => {
    element('stop').disabled = true
    await fetch('stop', { method: 'POST' })
  })
  view.focus()
}

start()
