'use strict';

const area = document.getElementById('text');
const marks = document.getElementById('marks');
const nameField = document.getElementById('name');
const page = Math.random().toString(36).slice(2);

/* The copy of this page that the node has; the next edit is the difference from it. */
let known = '';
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

/* Shows the newest state. Its text has to wait while the node lacks edits of this page. */
function receive(body) {
  const state = new URLSearchParams(body);
  if (latest === null || Number(state.get('number')) > Number(latest.get('number'))) {
    latest = state;
  }
  if (!sending && area.value === known) {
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

/* Sends the edits; one request at a time, so that they arrive in order. */
async function send() {
  if (sending || !started) {
    return;
  }
  sending = true;
  const now = area.value;
  cursor = area.selectionStart;
  const query = new URLSearchParams({ page, name: nameField.value || '?', at: cursor, before: known.length });
  try {
    const answer = await fetch('edit?' + query, { method: 'POST', body: known + now });
    const body = await answer.text();
    if (!answer.ok) {
      throw new Error(body);
    }
    known = now;
    sending = false;
    receive(body);
  } catch (failure) {
    document.getElementById('state').textContent = 'Not saved: ' + failure.message;
    return;
  } finally {
    sending = false;
  }
  if (area.value !== known || area.selectionStart !== cursor) {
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
area.addEventListener('scroll', () => { marks.scrollTop = area.scrollTop; });
document.addEventListener('selectionchange', () => { if (area.selectionStart !== cursor) { send(); } });
nameField.addEventListener('change', () => { sessionStorage.setItem('name', nameField.value); send(); });
document.getElementById('link').addEventListener('click', async () => {
  const answer = await fetch('link?on=' + !linked, { method: 'POST' });
  receive(await answer.text());
});
setInterval(send, 5000);
