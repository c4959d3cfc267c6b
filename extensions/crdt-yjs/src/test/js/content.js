// SPDX-License-Identifier: Apache-2.0
// Random edits of real Yjs documents, and what is in them, in the words of Described.java.
import * as Y from 'yjs'

const WORDS = ['a', 'bc', 'Dublin', ' ', '\n', 'äö', '😀', 'x👍y', 'the quick brown fox']
const KEYS = ['bold', 'em', 'link', 'size']

export const random = seed => () => { // mulberry32
  seed = (seed + 0x6D2B79F5) | 0
  let t = Math.imul(seed ^ (seed >>> 15), 1 | seed)
  t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
  return ((t ^ (t >>> 14)) >>> 0) / 4294967296
}

export const open = (clientID, gc) => {
  const doc = new Y.Doc({ gc })
  doc.clientID = clientID
  roots(doc)
  return doc
}

const roots = doc => ({ a: doc.getArray('a'), m: doc.getMap('m'), p: doc.getText('p'), t: doc.getText('t'), x: doc.getXmlFragment('x') })

const value = n => [
  () => null, () => n(2) === 0, () => n(1000) - 500, () => n(1000) / 8, () => n(1e9) * 1.37, () => [1, 'two', []],
  () => ({ k: 1 }), () => new Uint8Array([1, n(256)]), () => undefined, () => WORDS[n(WORDS.length)], () => 2n ** 60n - BigInt(n(9))
][n(11)]()

const type = n => [() => new Y.Array(), () => new Y.Map(), () => new Y.Text()][n(3)]()

const collect = (t, all) => {
  all.push(t)
  const inside = t instanceof Y.Text ? t.toDelta().map(op => op.insert) : t instanceof Y.Map ? [...t.values()] : t.toArray()
  inside.forEach(v => v instanceof Y.AbstractType && collect(v, all))
}

// Not within a surrogate pair: there two Yjs peers may end up different.
const whole = (t, at) => {
  if (!(t instanceof Y.Text)) return at
  const units = t.toDelta().map(op => typeof op.insert === 'string' ? op.insert : '.').join('')
  const c = units.charCodeAt(at)
  return c >= 0xDC00 && c < 0xE000 ? at - 1 : at
}

const editText = (doc, t, n, at, some, word) => {
  const attributes = { [KEYS[n(4)]]: [true, null, 'v', n(3)][n(4)] }
  const what = t === doc.getText('p') ? n(5) : n(10)
  if (what < 3) t.insert(at, word)
  else if (what < 5) t.delete(at, some)
  else if (what < 7) t.format(at, some, attributes)
  else if (what === 7) t.insert(at, word, attributes)
  else if (what === 8) t.insertEmbed(at, { image: word }, attributes)
  else t.applyDelta([...(at ? [{ retain: at }] : []), { insert: word, attributes }, ...(some > 0 ? [{ delete: some }] : [])])
}

export const edit = (doc, r) => {
  const n = k => Math.floor(r() * k)
  const all = []
  Object.values(roots(doc)).forEach(t => collect(t, all))
  const t = n(3) === 0 ? all[n(Math.min(5, all.length))] : all[n(all.length)]
  const at = whole(t, n((t.length ?? 0) + 1))
  const some = whole(t, Math.min(t.length ?? 0, at + 1 + n(6))) - at
  const word = WORDS[n(WORDS.length)]
  if (t instanceof Y.Map) {
    const key = 'k' + n(4)
    if (n(4) === 0) t.delete(key); else t.set(key, n(4) === 0 ? type(n) : value(n))
  } else if ((t instanceof Y.XmlElement || t instanceof Y.XmlText) && n(4) === 0) {
    if (n(4) === 0) t.removeAttribute('k' + n(4)); else t.setAttribute('k' + n(4), word)
  } else if (t instanceof Y.Text) {
    editText(doc, t, n, at, some, word)
  } else if (n(3) === 0) {
    t.delete(at, some)
  } else if (t instanceof Y.Array) {
    t.insert(at, Array.from({ length: 1 + n(3) }, () => {
      const v = n(5) === 0 ? type(n) : value(n)
      return v === undefined || typeof v === 'bigint' ? 0 : v // Y.Array takes neither, Y.Map does
    }))
  } else {
    t.insert(at, [n(2) ? new Y.XmlText() : new Y.XmlElement(n(2) ? 'p' : 'h1')])
  }
}

const sorted = o => Object.fromEntries(Object.keys(o).sort().map(k => [k, o[k]]))
const show = v => v instanceof Y.AbstractType ? describeType(v)
  : v instanceof Uint8Array ? 'bytes' + [...v].map(b => '.' + b).join('')
    : v === undefined ? 'undefined' : typeof v === 'bigint' ? v + 'n' : JSON.stringify(v)

const describeText = t => {
  let last = null
  const ops = []
  for (const op of t.toDelta()) {
    const attributes = op.attributes && Object.keys(op.attributes).length ? '@' + JSON.stringify(sorted(op.attributes)) : ''
    if (typeof op.insert === 'string' && typeof last?.insert === 'string' && last.attributes === attributes) last.insert += op.insert
    else ops.push(last = { insert: op.insert, attributes })
  }
  return ops.map(op => show(op.insert) + op.attributes + ',').join('')
}

const describeType = t => {
  const map = t instanceof Y.Map ? Object.fromEntries(t.entries()) : t instanceof Y.Text || t instanceof Y.XmlElement ? t.getAttributes() : {}
  return (t instanceof Y.XmlElement ? `<${t.nodeName}>` : '') +
    '{' + Object.keys(map).sort().map(k => k + ':' + show(map[k]) + ',').join('') + '}[' +
    (t instanceof Y.Text ? describeText(t) : t instanceof Y.Map ? '' : t.toArray().map(v => show(v) + ',').join('')) + ']'
}

export const describe = doc => Object.entries(roots(doc)).map(([name, t]) => name + '=' + describeType(t) + '\n').join('')
