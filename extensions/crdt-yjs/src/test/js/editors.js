// SPDX-License-Identifier: Apache-2.0
// Prints ../resources/org/crdt4j/yjs/editors.json: what real editors store. Copy it to an empty directory, and run it there after
//   npm install yjs@13.6.33 y-prosemirror@1.3.7 @tiptap/{core,pm,starter-kit}@3.35.3 \
//     lexical@0.53.0 @lexical/{yjs,headless,rich-text}@0.53.0 @y/y@14.0.0-rc.28 && npm pkg set type=module
import { createHeadlessEditor } from '@lexical/headless'
import { $createHeadingNode, HeadingNode } from '@lexical/rich-text'
import { createBinding, syncLexicalUpdateToYjs } from '@lexical/yjs'
import { getSchema, Mark } from '@tiptap/core'
import StarterKit from '@tiptap/starter-kit'
import { $createParagraphNode, $createTextNode, $getRoot } from 'lexical'
import { prosemirrorToYXmlFragment } from 'y-prosemirror'
import * as Y from 'yjs'

const base64 = bytes => Buffer.from(bytes).toString('base64')
const open = (library, options) => Object.assign(new library.Doc(options), { clientID: 7 })
const text = (text, ...marks) => ({ type: 'text', text, marks })
const node = (type, attrs, ...content) => ({ type, attrs, content })

function tiptap() {
  const Comment = Mark.create({ name: 'comment', excludes: '', addAttributes: () => ({ id: {} }) })
  const comment = id => ({ type: 'comment', attrs: { id } })
  const page = getSchema([StarterKit, Comment]).nodeFromJSON(node('doc', {},
    node('heading', { level: 2 }, text('Minutes \u{1F600}')),
    node('paragraph', {},
      text('See '), text('this', { type: 'bold' }, { type: 'link', attrs: { href: 'https://example.org/?a&b' } }),
      node('hardBreak', {}), text('twice', comment(1), comment(2))),
    node('orderedList', { start: 3 }, node('listItem', {}, node('paragraph', {}, text('one', { type: 'italic' })))),
    node('codeBlock', {}, text('a < b')),
    node('paragraph', {})))
  const doc = open(Y)
  prosemirrorToYXmlFragment(page, doc.getXmlFragment('default'))
  return { json: page.toJSON(), update: base64(Y.encodeStateAsUpdate(doc)) }
}

function lexical() {
  const doc = open(Y)
  const editor = createHeadlessEditor({ nodes: [HeadingNode], onError: error => { throw error } })
  const provider = { awareness: { getLocalState: () => null, getStates: () => new Map() } }
  const binding = createBinding(editor, provider, 'page', doc, new Map([['page', doc]]))
  editor.registerUpdateListener(change => syncLexicalUpdateToYjs(binding, provider, change.prevEditorState, change.editorState,
    change.dirtyElements, change.dirtyLeaves, change.normalizedNodes, change.tags))
  editor.update(() => $getRoot().append(
    $createHeadingNode('h1').append($createTextNode('Title')),
    $createParagraphNode().append($createTextNode('Hello '), $createTextNode('bold').setFormat('bold'))), { discrete: true })
  return base64(Y.encodeStateAsUpdate(doc))
}

function snapshot() {
  const doc = open(Y, { gc: false })
  const updates = []
  doc.on('update', update => updates.push(base64(update)))
  doc.getText('notes').insert(0, 'first version')
  const snapshot = base64(Y.encodeSnapshot(Y.snapshot(doc)))
  doc.getText('notes').delete(0, 6)
  return { updates, snapshot }
}

function fourteen(Y14) {
  const doc = open(Y14)
  const paragraph = new Y14.Node('paragraph')
  doc.get('page').insert(0, [paragraph])
  paragraph.insert(0, 'Hello ')
  paragraph.insert(6, 'you', { bold: {} })
  const [task, tags, note] = [new Y14.Node(), new Y14.Node(), new Y14.Node()]
  doc.get('tasks').insert(0, [task])
  task.setAttr('title', 'Buy milk')
  task.setAttr('tags', tags)
  task.setAttr('note', note)
  tags.insert(0, ['shop', 2])
  note.insert(0, 'today')
  return base64(Y14.encodeStateAsUpdate(doc))
}

console.log(JSON.stringify({ tiptap: tiptap(), lexical: lexical(), snapshot: snapshot(), fourteen: fourteen(await import('@y/y')) }))
