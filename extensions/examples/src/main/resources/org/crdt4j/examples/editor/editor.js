'use strict';

const area = document.getElementById('text');
const marks = document.getElementById('marks');
const nameField = document.getElementById('name');
const page = Math.random().toString(36).slice(2);

/* The edits that the node has not confirmed, oldest first. */
const unsent = [];
/* The copy of this page after those edits; the next edit is the difference from it. */
let known = '';
let edits = 0;
let composing = false;
let started = false;
let sending = false;
let linked = true;
let writers = [];
let cursor = 0;
let latest = null; // the newest state of the node

nameField.value = sessionStorage.getItem('name') || ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn'][Math.floor(Math.random() * 6)];

/* Shows the text of the node, and keeps the cursor between the same characters. */
function put(text) {
  const old = area.value;
  if (old === text) {
    return;
  }
  const least = Math.min(old.length, text.length);
  let same = 0;
  while (same < least && old[same] === text[same]) {
    same++;
  }
  let tail = 0;
  while (tail < least - same && old[old.length - 1 - tail] === text[text.length - 1 - tail]) {
    tail++;
  }
  const moved = at => at <= same ? at : at >= old.length - tail ? at + text.length - old.length : same;
  const [start, end, top] = [moved(area.selectionStart), moved(area.selectionEnd), area.scrollTop];
  area.value = text;
  area.setSelectionRange(start, end);
  area.scrollTop = top;
}

function writersIn(state) {
  return state.getAll('writer').map(writer => {
    const [id, at, ...name] = writer.split(' ');
    return { id, at: Number(at), name: name.join(' ') };
  });
}

/* Shows the newest state. Its text has to wait while the node lacks edits of this page, or an input method composes a word. */
function receive(body) {
  const state = new URLSearchParams(body);
  if (latest === null || Number(state.get('number')) > Number(latest.get('number'))) {
    latest = state;
  }
  if (!sending && !composing && unsent.length === 0 && area.value === known) {
    take(latest);
  }
  show(latest);
}

function take(state) {
  const isSent = area.selectionStart === cursor && area.selectionEnd === cursor;
  const own = writersIn(state).find(writer => writer.id === page);
  put(state.get('text'));
  if (isSent && own && area.selectionStart !== own.at) {
    cursor = own.at; // exact, even if the text has changed on both sides of the cursor
    area.setSelectionRange(cursor, cursor);
  }
  known = area.value; // browsers normalise line breaks
}

function show(state) {
  linked = state.get('linked') === 'true';
  writers = writersIn(state).filter(writer => writer.id !== page);
  document.title = state.get('node');
  document.getElementById('node').textContent = state.get('node');
  document.body.className = linked ? '' : 'cut';
  document.getElementById('state').textContent = linked ? '' : 'Disconnected. You can continue to type.';
  document.getElementById('link').textContent = linked ? 'Disconnect this node' : 'Reconnect';
  document.getElementById('writers').textContent =
    writers.length === 0 ? 'No other users are here.' : 'Also here: ' + writers.map(writer => writer.name).join(', ');
  mark();
}

/* Draws the cursors of other users behind the text. */
function mark() {
  const text = area.value;
  marks.replaceChildren();
  let from = 0;
  for (const writer of [...writers].sort((one, other) => one.at - other.at)) {
    const at = Math.min(writer.at, text.length);
    marks.append(text.slice(from, at));
    const sign = document.createElement('span');
    sign.className = 'cursor';
    sign.dataset.name = writer.name;
    marks.append(sign);
    from = at;
  }
  marks.append(text.slice(from) + '\n');
  marks.scrollTop = area.scrollTop;
}

/* Notes the range that the user has replaced. Among equal characters, the cursor shows where it ends. */
function note() {
  const now = area.value;
  if (composing || now === known) {
    return;
  }
  const least = Math.min(known.length, now.length);
  let start = 0;
  while (start < least && known[start] === now[start]) {
    start++;
  }
  let tail = 0;
  while (tail < least && known.at(-1 - tail) === now.at(-1 - tail)) {
    tail++;
  }
  if (start + tail > least) {
    start = Math.min(start, Math.max(least - tail, area.selectionEnd - (now.length - least)));
    tail = least - start;
  }
  // The range must not divide a surrogate pair.
  start -= known.codePointAt(start - 1) > 0xffff ? 1 : 0;
  tail -= known.codePointAt(known.length - tail - 1) > 0xffff ? 1 : 0;
  unsent.push({
    number: ++edits, copy: known, start, end: known.length - tail, typed: now.slice(start, now.length - tail), at: area.selectionStart,
  });
  known = now;
}

/* Sends the edits, or else the cursor; one request at a time, so that they arrive in order. */
async function send() {
  note();
  if (sending || composing || !started) {
    return;
  }
  sending = true;
  const edit = unsent[0] ?? { number: 0, copy: known, start: 0, end: 0, typed: '', at: area.selectionStart };
  const { copy, typed, ...place } = edit;
  cursor = edit.at;
  const query = new URLSearchParams({ page, name: nameField.value || '?', copy: copy.length, ...place });
  try {
    const answer = await fetch('edit?' + query, { method: 'POST', body: copy + typed });
    const body = await answer.text();
    if (answer.status === 400) { // the node will never take it, so the user's correction becomes a part of it
      unsent.length = 0;
      known = copy;
    }
    if (!answer.ok) {
      throw new Error(body);
    }
    if (edit === unsent[0]) {
      unsent.shift();
    }
    sending = false;
    receive(body);
  } catch (failure) {
    document.getElementById('state').textContent = 'Not saved: ' + failure.message;
    return;
  } finally {
    sending = false;
  }
  if (unsent.length > 0 || area.selectionStart !== cursor) {
    send();
  }
}

const events = new EventSource('events');
events.onerror = () => { latest = null; }; // a node that has restarted numbers its states from 1
events.onmessage = event => {
  receive(event.data);
  if (!started) {
    started = true;
    send();
  }
};

area.addEventListener('input', send);
area.addEventListener('compositionstart', () => { composing = true; });
area.addEventListener('compositionend', () => { composing = false; send(); });
area.addEventListener('scroll', () => { marks.scrollTop = area.scrollTop; });
document.addEventListener('selectionchange', () => { if (area.selectionStart !== cursor) { send(); } });
nameField.addEventListener('change', () => { sessionStorage.setItem('name', nameField.value); send(); });
document.getElementById('link').addEventListener('click', async () => {
  const answer = await fetch('link?on=' + !linked, { method: 'POST' });
  receive(await answer.text());
});
setInterval(send, 5000);
