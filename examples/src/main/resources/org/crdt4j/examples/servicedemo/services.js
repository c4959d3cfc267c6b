// SPDX-License-Identifier: Apache-2.0
// Draws what the server pushes after each call of a listener. Text of users is only ever added as text nodes.
'use strict';

const SOUTH = 30.16; // the ends of route 801, in degrees
const NORTH = 30.42;
const OLD_SECONDS = 6;
const LETTERS = 3;

const problem = document.getElementById('problem');
const link = document.getElementById('link');
const drawn = new WeakMap();
let view;
let receivedAt;
let switching = 0;
let requests = Promise.resolve();

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

const span = (className, ...children) => element('span', className, ...children);
const row = (id, ...children) => element('li', '', span('id', id), ...children);
const state = (tone, text) => span(`state ${tone}`, text);
const seconds = millis => Math.max(0, Math.floor((view.millis + performance.now() - receivedAt - millis) / 1000));

// Replaces the children only if they differ, so that selected text stays selected.
function draw(parent, children) {
  const key = children.map(child => child.outerHTML).join();
  if (drawn.get(parent) !== key) {
    drawn.set(parent, key);
    parent.replaceChildren(...children);
  }
}

function bus({ id, latitude, longitude, millis }) {
  const age = seconds(millis);
  const tone = age < OLD_SECONDS ? 'good' : 'waiting';
  const dot = element('i', '');
  dot.style.left = `${100 * Math.min(1, Math.max(0, (latitude - SOUTH) / (NORTH - SOUTH)))}%`;
  const place = span('faint', `${latitude.toFixed(3)}, ${longitude.toFixed(3)}`);
  return row(`bus ${id}`, span(`track ${tone}`, dot), place, state(tone, `${age} s old`));
}

function payment({ id, cents, status, missing, rejectedBy, millis }) {
  const states = {
    PENDING: () => state('waiting', `waits for ${missing.length > 1 ? 'both' : missing[0]}, ${seconds(millis)} s`),
    CONFIRMED: () => state('good', 'paid'),
    REJECTED: () => state('bad', `rejected: ${rejectedBy.join(', ')}`),
  };
  return row(id, span('what', `$${(cents / 100).toFixed(2)}`), states[status]());
}

function post({ id, parent, text, millis, late }) {
  const time = element('time', '', new Date(millis).toLocaleTimeString([], { hourCycle: 'h23' }));
  const what = span('what', text, ...parent ? [span('faint', ` re ${parent}`)] : []);
  return row(id, what, ...late ? [state('late', 'came late')] : [], time);
}

function orderState({ id, article, served, cancelled, displaced }) {
  const hasLetter = end => view.letters.some(({ key }) => key === `stock/${article}/${id}/${end}`);
  if (cancelled) {
    return state('faint', 'cancelled');
  }
  if (served) {
    return hasLetter('served') ? state('good', 'shipped') : state('waiting', 'served for now');
  }
  return state('bad', hasLetter('oversold') ? 'oversold, apology sent' : displaced ? 'was served, now oversold' : 'oversold for now');
}

function order(item) {
  return row(item.id, span('what', `${item.units} × ${item.article}`), orderState(item));
}

function showLetters(id, ...kinds) {
  const letters = view.letters.filter(({ kind }) => kinds.includes(kind)).slice(0, LETTERS);
  draw(document.getElementById(id), letters.map(({ text }) => element('li', '', text)));
}

function show() {
  if (!view) {
    return;
  }
  if (switching === 0) {
    link.checked = view.linked;
  }
  document.body.classList.toggle('cut', !view.linked);
  document.getElementById('link-state').textContent = view.linked ? 'Linked' : 'The link is cut';
  for (const node of view.nodes) {
    const part = (section, selector) => document.querySelector(`#${section} .${node.name} ${selector}`);
    draw(part('rides', 'ul'), node.buses.map(bus));
    draw(part('payments', 'ul'), node.payments.map(payment));
    draw(part('feed', 'ul'), node.posts.map(post));
    draw(part('stock', 'ul'), node.orders.map(order));
    const units = Object.entries(node.available).map(([article, left]) => `${left} × ${article}`);
    draw(part('stock', '.available'), [span('faint', 'In stock: '), span('', units.join(' and ') || 'nothing')]);
  }
  showLetters('results', 'receipt', 'rejection', 'refund');
  showLetters('shipments', 'shipment');
  showLetters('apologies', 'apology');
}

function showStopped() {
  problem.textContent = 'The demo has stopped. Start it again with ./crdt demo services';
}

// One request at a time, so that the last click counts.
function act(action) {
  requests = requests.then(async () => {
    try {
      const response = await fetch('do', { method: 'POST', body: JSON.stringify(action) });
      problem.textContent = response.ok ? '' : `Not done: ${await response.text()}.`;
    } catch {
      showStopped();
    }
  });
  return requests;
}

link.onchange = async () => {
  switching++;
  await act({ action: 'link', on: link.checked });
  switching--;
};

for (const form of document.forms) {
  form.onsubmit = event => {
    event.preventDefault();
    const input = form.querySelector('input');
    act({ action: 'post', node: form.dataset.node, text: input.value });
    input.value = '';
  };
}

const events = new EventSource('events');
events.onopen = () => { problem.textContent = ''; };
events.onerror = showStopped;
events.onmessage = message => {
  view = JSON.parse(message.data);
  receivedAt = performance.now();
  show();
};

setInterval(show, 1000); // lets the ages grow, and asks the server nothing
