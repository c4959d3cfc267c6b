// SPDX-License-Identifier: Apache-2.0
// Shows what the server and the two clients have; all three run in Java. Text of users is only ever added as text nodes.
'use strict';

const STATES = {
  OFFLINE: 'offline',
  SENDING: 'sending',
  RECEIVING: 'receiving',
  STORED: 'up to date',
  REFUSED: 'refused',
  DENIED: 'no access',
};
const problem = document.getElementById('problem');
const server = document.getElementById('server');
const drawn = new WeakMap();
let requests = Promise.resolve();
let isGone = false;

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

function button(text, label, action) {
  const made = element('button', '', text);
  made.setAttribute('aria-label', label);
  // The second click of a double click may hit the row that has taken this one's place.
  made.onclick = event => event.detail > 1 || act(action);
  return made;
}

// Replaces the children only if the data has changed, so that a button does not vanish under a click.
function draw(parent, data, children) {
  const key = JSON.stringify(data);
  if (drawn.get(parent) !== key) {
    drawn.set(parent, key);
    parent.replaceChildren(...children());
  }
}

function createList(box, title, user, list) {
  box.append(document.getElementById('list').content.cloneNode(true));
  box.querySelector('h3').textContent = title;
  const form = box.querySelector('form');
  const input = form.querySelector('input');
  input.setAttribute('aria-label', `${user}: add to ${title}`);
  form.hidden = list === 'other';
  form.onsubmit = event => {
    event.preventDefault();
    act({ action: 'add', user, list, item: input.value });
    input.value = '';
  };
}

function createDevice(user, other, isFirst) {
  const device = document.getElementById('device').content.firstElementChild.cloneNode(true);
  device.id = user;
  device.querySelector('h2').textContent = `${user}’s device`;
  device.querySelector('.network').onchange = event => act({ action: 'network', user, on: event.target.checked });
  device.querySelector('.member').onchange = event => act({ action: 'access', user, on: event.target.checked });
  createList(device.querySelector('.family'), 'Family list', user, 'family');
  createList(device.querySelector('.own'), 'Private list', user, 'own');
  createList(device.querySelector('.other'), `${other}’s private list`, user, 'other');
  server.insertAdjacentElement(isFirst ? 'beforebegin' : 'afterend', device);
  return device;
}

function showList(box, user, list, { items, state, hasUnsent, reason }) {
  box.querySelector('.reason').textContent = reason;
  const status = box.querySelector('.status');
  status.dataset.state = state;
  status.textContent = state === 'OFFLINE' && hasUnsent ? 'offline, changes wait' : STATES[state];
  draw(box.querySelector('ul'), items, () => items.map((item, index) =>
    element('li', '', element('span', '', item), button('×', `Remove ${item}`, { action: 'remove', user, list, shown: items, index }))));
}

function showSetAside(box, user, pieces) {
  draw(box, pieces, () => pieces.length === 0 ? [] : [
    element('div', 'top', element('h3', '', 'Set aside'), button('Discard', `${user}: discard the work that was set aside`, { action: 'discard', user })),
    ...pieces.flatMap(({ items, removed, reason }) => [
      element('p', 'work', [...items, ...removed.map(item => `${item} (removed)`)].join(', ')),
      element('p', 'reason', reason),
    ]),
  ]);
}

function step({ revision, millis, author, added, removed }, index) {
  const time = new Date(millis).toLocaleTimeString([], { hourCycle: 'h23' });
  const what = element('div', '',
    element('b', '', author === 'server' ? 'Restored' : author), ' ', element('time', '', time), element('br', ''),
    ...added.map(item => element('ins', '', item)),
    ...removed.map(item => element('del', '', item)),
    added.length + removed.length === 0 ? 'the same items' : '');
  const restore = index === 0
    ? element('span', 'now', 'now')
    : button('Restore', `Restore the version of ${time}`, { action: 'restore', revision });
  return element('li', '', what, restore);
}

function show({ devices, stored, history }) {
  devices.forEach((view, index) => {
    const device = document.getElementById(view.user) ?? createDevice(view.user, devices[1 - index].user, index === 0);
    device.classList.toggle('offline', !view.online);
    device.querySelector('.network').checked = view.online;
    device.querySelector('.member').checked = view.member;
    showSetAside(device.querySelector('.aside'), view.user, view.setAside);
    for (const list of ['family', 'own', 'other']) {
      showList(device.querySelector(`.${list}`), view.user, list, view[list]);
    }
  });
  draw(document.getElementById('stored'), stored, () => [stored.join(', ') || 'empty']);
  draw(document.getElementById('history'), history, () => history.map(step));
}

// One request at a time, so that no old answer follows a newer one.
function request(path, options) {
  requests = requests.then(async () => {
    try {
      const response = await fetch(path, options);
      if (!response.ok) {
        problem.textContent = `Not done: ${await response.text()}.`;
        return;
      }
      show(await response.json());
      if (options || isGone) {
        problem.textContent = '';
      }
      isGone = false;
    } catch {
      isGone = true;
      problem.textContent = 'The demo has stopped. Start it again with ./crdt demo offline';
    }
  });
  return requests;
}

function act(action) {
  request('do', { method: 'POST', body: JSON.stringify(action) });
}

function follow() {
  request('view').then(() => setTimeout(follow, 200));
}

follow();
