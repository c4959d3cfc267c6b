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

function post({ id, parent, text, millis, late }) {
  const time = element('time', '', new Date(millis).toLocaleTimeString([], { hourCycle: 'h23' }));
  const what = span('what', text, ...parent ? [span('faint', ` re ${parent}`)] : []);
  return row(id, what, ...late ? [state('late', 'came late')] : [], time);
}

const unitsOf = lines => Object.entries(lines).map(([article, units]) => `${units}\u00a0×\u00a0${article}`).join(', ');

function orderState({ id, status, missing, rejectedBy }) {
  const has = wanted => view.letters.some(({ kind, order }) => kind === wanted && order === id);
  if (has('PARCEL')) {
    return has('CORRECTION') ? state('bad', 'shipped, oversold') : state('good', 'shipped');
  }
  if (status === 'REJECTED') {
    const reasons = rejectedBy.map(reason => reason === 'customer' ? 'cancelled' : reason);
    return state('bad', [...reasons, ...has('REFUND') ? ['refunded'] : []].join(', '));
  }
  if (missing.includes('bank') || missing.includes('fraud')) {
    return state('waiting', missing.includes('bank') ? 'waits for the bank' : 'waits for the fraud check');
  }
  return state('waiting', status === 'CONFIRMED' ? 'ready to ship' : 'paid');
}

function order(item) {
  return row(item.id, span('what', unitsOf(item.lines)), orderState(item));
}

function showLetters(id, wanted, describe) {
  const letters = view.letters.filter(({ kind }) => kind === wanted).slice(0, LETTERS);
  draw(document.getElementById(id), letters.map(letter => element('li', '', `${letter.order}: ${describe(letter)}`)));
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
    draw(part('feed', 'ul'), node.posts.map(post));
    draw(part('checkout', 'ul'), node.orders.map(order));
    draw(part('checkout', '.available'), [span('faint', 'In stock: '), span('', unitsOf(node.available) || 'nothing')]);
  }
  showLetters('parcels', 'PARCEL', ({ lines }) => unitsOf(lines));
  showLetters('refunds', 'REFUND', ({ charge, reason }) => `${charge} (${reason})`);
  showLetters('corrections', 'CORRECTION', ({ lines }) => `${unitsOf(lines)} may be missing`);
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
