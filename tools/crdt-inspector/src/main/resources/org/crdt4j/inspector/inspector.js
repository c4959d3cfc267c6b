// SPDX-License-Identifier: Apache-2.0
"use strict";

const byId = (id) => document.getElementById(id);
const number = (value) => value.toLocaleString("en");

/** Creates an element with text, which is never parsed as markup. */
function element(tag, text, className) {
  const made = document.createElement(tag);
  if (text !== undefined) made.textContent = text;
  if (className) made.className = className;
  return made;
}

const LONGEST = 60;

/** The beginning of a long text, without half a surrogate pair. */
const beginning = (text) => text.slice(0, LONGEST).replace(/[\ud800-\udbff]$/, "") + "\u2026";

/** The long texts that are expanded; they stay expanded when a table is refreshed. */
const whole = new Set();

/** Shows a text; a long one is truncated, with a button to expand it. */
function cut(text) {
  if (text.length <= LONGEST) return document.createTextNode(text);
  const all = element("span");
  const shown = element("span");
  const button = element("button");
  const draw = () => {
    shown.textContent = whole.has(text) ? text : beginning(text);
    button.textContent = whole.has(text) ? "less" : "all";
    button.setAttribute("aria-expanded", whole.has(text));
  };
  button.addEventListener("click", () => {
    if (!whole.delete(text)) whole.add(text);
    draw();
  });
  draw();
  all.append(shown, " ", button);
  return all;
}

function row(cells) {
  const tr = element("tr");
  for (const cell of cells) tr.append(cell instanceof Node ? cell : holding(cut(cell)));
  return tr;
}

const figure = (text) => element("td", text, "number");

function holding(child) {
  const td = element("td");
  td.append(child);
  return td;
}

/** Labels the cells with their columns, for narrow screens, where each row is a card. */
function label(body, rows) {
  const names = [...body.closest("table").tHead.rows[0].cells].map((cell) => cell.textContent);
  for (const tr of rows) [...tr.cells].forEach((cell, index) => { if (cell.colSpan === 1) cell.dataset.column = names[index]; });
  return rows;
}

/** Updates the rows of a table. Unchanged cells are not replaced, so they keep selection and focus. */
function fill(body, rows, ifEmpty) {
  if (!rows.length) {
    const empty = element("td", ifEmpty, "hint");
    empty.colSpan = 9;
    rows = [row([empty])];
  }
  label(body, rows).forEach((tr, index) => {
    const present = body.rows[index];
    if (!present) body.append(tr);
    else if (present.cells.length !== tr.cells.length) present.replaceWith(tr);
    else [...tr.cells].forEach((cell, place) => {
      if (!cell.isEqualNode(present.cells[place])) present.cells[place].replaceWith(cell);
    });
  });
  while (body.rows.length > rows.length) body.deleteRow(-1);
}

function bytes(count) {
  for (const unit of ["B", "KiB", "MiB", "GiB"]) {
    if (count < 1024 || unit === "GiB") return (unit === "B" ? count : count.toFixed(1)) + " " + unit;
    count /= 1024;
  }
}

async function ask(path, body) {
  const answer = await fetch(path, body && { method: "POST", body: JSON.stringify(body) });
  const json = await answer.json();
  if (!answer.ok) throw new Error(json.error);
  return json;
}

// --- tabs

const tabs = [...document.querySelectorAll("[role=tab]")];

function select(tab, focus) {
  for (const other of tabs) {
    const chosen = other === tab;
    other.setAttribute("aria-selected", chosen);
    other.tabIndex = chosen ? 0 : -1;
    byId(other.getAttribute("aria-controls")).hidden = !chosen;
  }
  if (focus) tab.focus();
  if (tab.id === "tab-objects") look();
  remember();
}

for (const tab of tabs) {
  tab.addEventListener("click", () => select(tab));
  tab.addEventListener("keydown", (event) => {
    const move = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (move) select(tabs[(tabs.indexOf(tab) + move + tabs.length) % tabs.length], true);
  });
}

// --- cluster

let before = null;

let heard = "";

/** Shows the state of the connection to the node, and marks outdated data. */
function say(text, isOld) {
  byId("state").textContent = text;
  document.body.classList.toggle("old", Boolean(isOld));
}

function show(status) {
  heard = new Date().toLocaleTimeString();
  byId("name").textContent = status.name;
  byId("address").textContent = status.address;
  document.title = status.name + " - crdt4j inspector";
  const { replica, network } = status;
  const now = performance.now();
  const rate = (key) => before ? bytes(Math.max(0, Math.round((network[key] - before.network[key]) * 1000 / (now - before.at)))) + "/s" : "";
  const figures = [
    ["Objects", number(replica.objects)],
    ["Changes made here", number(replica.localEvents)],
    ["Changes of others", number(replica.pushesApplied + replica.rowsJoined)],
    ["Missing here", number(replica.behind)],
    ["Operations waiting", number(replica.pendingOperations)],
    ["In", bytes(network.bytesIn) + (before ? ", " + rate("bytesIn") : "")],
    ["Out", bytes(network.bytesOut) + (before ? ", " + rate("bytesOut") : "")],
    ["Reconnects", number(network.reconnects)],
  ];
  before = { at: now, network };
  figures.forEach(([label, value], index) => {
    const card = byId("figures").children[index] ?? byId("figures").appendChild(element("div"));
    if (!card.firstChild) card.append(element("dt", label), element("dd"));
    if (card.lastChild.textContent !== value) card.lastChild.textContent = value; // an unchanged text keeps its selection
  });
  fill(byId("members"), status.members.map((member) => row([
    member.name + (member.self ? " (this one)" : ""), element("td", member.state, member.state), member.address, member.id])), "none");
  fill(byId("peers"), status.peers.map((peer) => row([
    peer.name, figure(number(peer.missing)), figure(number(peer.unseen)), figure((peer.silentMillis / 1000).toFixed(1) + " s ago"), figure(bytes(peer.queuedBytes)),
    (peer.dialed ? "to " : "from ") + peer.remote])), "no connections: there are no other nodes, or none can be reached");
  const refusals = [
    ...Object.entries(network.rejects).map(([reason, count]) => [reason, count]),
    ...Object.entries(network.rejectedBy).map(([reason, count]) => ["by a peer: " + reason, count]),
    ...Object.entries(replica.refused).map(([reason, count]) => ["by the replica: " + reason, count]),
  ];
  fill(byId("rejects"), refusals.map(([reason, count]) => row([reason, figure(number(count))])), "nothing so far");
  const alarm = byId("alarm");
  alarm.hidden = replica.divergences === 0;
  alarm.textContent = "Divergence detected " + number(replica.divergences)
    + " times: a peer with the same version had different content. This is a bug: keep the logs and the data of both replicas.";
}

// --- objects

let searched = "";
let pages = 1;
let listings = 0;

function look() {
  searched = byId("prefix").value;
  pages = 1;
  list();
}

/** Loads the pages of the list that the user has asked for. Only the latest request is shown. */
async function list() {
  const listing = ++listings;
  const objects = [];
  let page = { more: true };
  let ifEmpty = "no object with this prefix";
  try {
    for (let loaded = 0; loaded < pages && page.more; loaded++) {
      page = await ask("api/objects?" + new URLSearchParams({ prefix: searched, after: objects.at(-1)?.name ?? "" }));
      objects.push(...page.objects);
    }
  } catch (error) {
    [objects.length, page.more, ifEmpty] = [0, false, "The objects cannot be loaded: " + error.message];
  }
  if (listing !== listings) return;
  byId("more").hidden = !page.more;
  fill(byId("list"), objects.map((object) => {
    const open = element("button", object.name.length > LONGEST ? beginning(object.name) : object.name);
    open.title = object.name;
    open.addEventListener("click", () => explain(object.name));
    return row([holding(open), object.type, object.value, figure(number(object.bytes)), figure(number(object.dots))]);
  }), ifEmpty);
}

/** The object whose explanation is open. */
let opened = null;

async function explain(name) {
  opened = name;
  await load(name);
  byId("object").hidden = false;
  byId("object").scrollIntoView({ block: "nearest" });
}

async function load(name) {
  const object = await ask("api/object?name=" + encodeURIComponent(name))
    .catch((error) => ({ explanation: "The object cannot be loaded: " + error.message }));
  if (name !== opened) return;
  byId("object-name").textContent = name;
  if (byId("explanation").textContent !== object.explanation) byId("explanation").textContent = object.explanation;
}

/** What has changed since the tab was drawn. It is loaded with the next status, so that many changes cost one request. */
const outdated = { list: false, opened: false };

function outdate(name) {
  outdated.list ||= name === undefined || name.startsWith(searched);
  outdated.opened ||= opened !== null && (name === undefined || name === opened);
}

function refresh() {
  if (byId("objects").hidden) return;
  if (outdated.opened) load(opened);
  if (outdated.list) list();
  outdated.list = outdated.opened = false;
}

byId("search").addEventListener("submit", (event) => {
  event.preventDefault();
  look();
});
byId("more").addEventListener("click", () => {
  pages++;
  list();
});

// --- live changes

const MAX_ROWS = 200;
let paused = false;

function tell(cells) {
  if (paused) return;
  const feed = byId("feed");
  const tr = row([figure(new Date().toLocaleTimeString()), ...cells]);
  tr.className = "fresh";
  label(feed, [tr]);
  feed.prepend(tr);
  while (feed.rows.length > MAX_ROWS) feed.deleteRow(-1);
}

byId("pause").addEventListener("click", () => {
  paused = !paused;
  byId("pause").setAttribute("aria-pressed", paused);
  byId("pause").textContent = paused ? "Resume" : "Pause";
});

/** Handlers for the node's messages: its status, changes, and the number of missed changes. */
const receivers = {
  status(status) {
    show(status);
    refresh();
    if (status.running) say("live");
    else say("The node is closed. The replica can still be read.", true);
  },
  change(change) {
    outdate(change.name);
    tell([change.name, change.local ? "here" : change.from || "a peer", change.change]);
  },
  missed(count) {
    outdate();
    tell(["", "", number(count) + " changes were missed"]);
  },
  state(status) {
    show(status);
  },
  trouble(text) {
    outdate();
    say(text, true);
  },
};

const RETRY_MILLIS = 5000;

/** Receives events as long as the page is open, and passes them on. */
function listen(receive) {
  const events = new EventSource("api/events");
  for (const kind of ["status", "change", "missed"]) {
    events.addEventListener(kind, (event) => receive(kind, JSON.parse(event.data)));
  }
  events.addEventListener("error", async () => {
    const answer = await fetch("api/events", { method: "HEAD" }).catch(() => null);
    if (!answer) {
      receive("trouble", "The node has stopped or cannot be reached; retrying." + (heard ? " This is its state at " + heard + "." : ""));
    } else if (answer.status === 503) {
      receive("state", await ask("api/status"));
      receive("trouble", "No live changes: all places are taken by other browsers or programs; retrying.");
    } else if (!answer.ok) {
      receive("trouble", "No live changes: the node returned status " + answer.status + "; retrying.");
    }
    // Browsers reconnect automatically, except after an error.
    if (events.readyState === EventSource.CLOSED) setTimeout(() => listen(receive), RETRY_MILLIS);
  });
}

/** All pages of this address in a browser share one connection: the page that holds the lock passes on the events. When it is closed, another page gets the lock. */
function share() {
  const others = new BroadcastChannel("events");
  others.addEventListener("message", ({ data: [kind, data] }) => receivers[kind](data));
  navigator.locks.request("events", () => new Promise(() => listen((kind, data) => {
    receivers[kind](data);
    others.postMessage([kind, data]);
  })));
}

share();

// --- playground

let types = [];
let steps = [];

const chosen = () => types.find((type) => type.id === byId("type").value);

/** Stores the tab and the script in the address, so that they survive a reload and can be shared as a link. */
function remember() {
  if (!types.length) return;
  const tab = tabs.find((each) => each.getAttribute("aria-selected") === "true").id.replace("tab-", "");
  const script = [["play", chosen().id], ...steps.map((step) => ["step", step])];
  history.replaceState(null, "", "#" + new URLSearchParams(tab === "playground" ? script : [["tab", tab], ...(steps.length ? script : [])]));
}

/** Resolves when all changes requested so far have been answered. */
let turn = Promise.resolve();

/** Changes the script; one change at a time, so that a late answer cannot undo a later step. Resolves to whether the last step was accepted. */
function play(change) {
  turn = turn.then(async () => {
    const attempt = change(steps);
    try {
      const outcome = await ask("api/playground", { type: chosen().id, steps: attempt });
      steps = attempt;
      remember();
      draw(outcome);
      return !outcome.steps.at(-1)?.refused;
    } catch (error) {
      verdict(error.message, "refused");
      return false;
    }
  });
  return turn;
}

const append = (step) => play((script) => [...script, step]);

function verdict(text, className) {
  byId("verdict").textContent = text;
  byId("verdict").className = className;
}

function draw(outcome) {
  for (const card of document.querySelectorAll(".replica")) {
    card.querySelector(".value").textContent = outcome[card.dataset.replica].value;
  }
  byId("link-state").textContent = outcome.linked ? "linked" : "cut";
  byId("link-state").className = outcome.linked ? "same" : "refused";
  byId("link").textContent = outcome.linked ? "Cut the link" : "Heal the link";
  byId("link").dataset.step = outcome.linked ? "link cut" : "link heal";
  byId("undo").disabled = steps.length === 0;
  const final = outcome.steps[outcome.steps.length - 1];
  if (final && final.refused) verdict("Refused: " + final.refused, "refused");
  else if (outcome.a.version === outcome.b.version) verdict(final ? "Both replicas have the same changes" + (outcome.a.value === outcome.b.value ? " and the same value." : ".") : "", "same");
  else verdict("The replicas have different changes.", "apart");
  fill(byId("steps"), outcome.steps.map((step) => row([
    step.step + (step.refused ? " (refused)" : ""), step.a, step.b])).reverse(), "no steps yet");
  const [a, b] = byId("why").children;
  a.textContent = "A, version " + outcome.a.version + "\n" + outcome.a.explanation;
  b.textContent = "B, version " + outcome.b.version + "\n" + outcome.b.explanation;
}

function choose() {
  byId("rule").textContent = chosen().rule;
  for (const card of document.querySelectorAll(".replica")) {
    const replica = card.dataset.replica;
    card.querySelector(".verbs").replaceChildren(...chosen().verbs.map((verb) => {
      const form = element("form");
      const input = element("input");
      input.placeholder = verb.hint;
      input.setAttribute("aria-label", verb.name + " at " + replica.toUpperCase() + ": " + verb.hint);
      if (verb.hint) form.append(input);
      form.append(element("button", verb.name));
      form.addEventListener("submit", async (event) => {
        event.preventDefault();
        const used = input.value;
        input.value = "";
        const taken = await append([replica, verb.name, used].join(" ").trim());
        if (!taken && !input.value) input.value = used; // to correct it
      });
      return form;
    }));
  }
}

function restart(script) {
  choose();
  return play(() => script);
}

async function prepare() {
  types = await ask("api/playground");
  byId("type").replaceChildren(...types.map((type) => {
    const option = element("option", type.title);
    option.value = type.id;
    return option;
  }));
  // A late answer may have rewritten the address before the event arrives, so the link is taken from the event.
  addEventListener("hashchange", (event) => follow(new URL(event.newURL)));
  await follow(location);
}

/** Shows the tab and the script that an address names. */
async function follow(address) {
  const script = new URLSearchParams(address.hash.slice(1));
  const played = types.some((type) => type.id === script.get("play"));
  if (played) byId("type").value = script.get("play");
  const tab = byId("tab-" + (script.get("tab") || (played ? "playground" : "cluster")));
  if (tab) select(tab);
  await restart(script.getAll("step"));
}

byId("type").addEventListener("change", () => restart([]));
byId("story").addEventListener("click", () => restart(chosen().story));
byId("undo").addEventListener("click", () => play((script) => script.slice(0, -1)));
byId("reset").addEventListener("click", () => restart([]));
byId("link").addEventListener("click", () => append(byId("link").dataset.step));
prepare();
