/**
 * The dashboard's script. It shows the messages of the stream, and sends what the user clicks or types. Data from the
 * cluster is inserted as text, never as markup, and the page makes no decisions. Each button sends a command that could
 * be typed, so the echoed lines teach the commands.
 */

const LINES_MAX = 500;
const AGAIN_MS = 1000;
/** States arrive five times a second. A suspended or hung process sends nothing, although its stream stays open. */
const SILENT_MS = 3000;
const RADIUS = 130;

const byId = (id) => document.getElementById(id);
const headers = { authorization: `Bearer ${location.hash.slice(1)}` };
let labels = {};

/** The buttons of each node. `$` stands for the node's id. */
const OF_NODE = [
  ["crash", "crash $"],
  ["restart", "restart $"],
  ["pause", "pause $ for 3s"],
  ["isolate", "isolate $ for 10s"],
  ["transfer", "transfer $"],
];
const OF_ALL = [
  ["heal", "heal"],
  ["add", "add"],
  ["why", "why"],
];

function element(name, { text = "", className = "" } = {}) {
  const made = document.createElement(name);
  made.textContent = text;
  made.className = className;
  return made;
}

function drawn(name, attributes) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  return made;
}

function button(label, line) {
  const made = element("button", { text: labels[label] });
  made.type = "button";
  made.title = line;
  made.addEventListener("click", () => send(line));
  return made;
}

const send = (line) => fetch("command", { method: "POST", headers, body: line }).catch(() => undefined);

const spans = (list) => list.map(({ text, style }) => element("span", { text, className: style }));

/** The table is rebuilt only when the set of nodes changes, so that a button is not replaced during a click. */
const table = { ids: "", cells: new Map() };

function showTable({ headings, nodes, takesCommands }) {
  const ids = nodes.map(({ id }) => id).join();
  if (ids !== table.ids) {
    table.ids = ids;
    table.cells = new Map();
    const head = element("tr");
    head.append(...headings.map(({ text, align }) => element("th", { text, className: `dim ${align}` })));
    document.querySelector("thead").replaceChildren(head);
    document.querySelector("tbody").replaceChildren(...nodes.map((node) => rowOf(node, takesCommands)));
  }
  for (const { id, cells } of nodes)
    for (const [at, { text, style, align }] of cells.entries()) {
      const cell = table.cells.get(id)[at];
      if (cell.textContent !== text) cell.textContent = text;
      cell.className = `${style} ${align}`;
    }
}

function rowOf({ id, cells }, takesCommands) {
  const row = element("tr");
  const own = cells.map(() => element("td"));
  table.cells.set(id, own);
  row.append(...own);
  if (takesCommands) {
    const actions = element("td");
    actions.append(...OF_NODE.flatMap(([label, line]) => [button(label, line.replace("$", id)), " "]));
    row.append(actions);
  }
  return row;
}

/** The nodes are drawn on a circle, with a line from the leader to each follower. */
const ring = { ids: "", nodes: new Map(), links: new Map() };

function showRing({ nodes, leader }) {
  const places = new Map(nodes.map(({ id }, at) => [id, placeOf(at, nodes.length)]));
  const ids = [...places.keys()].join();
  if (ids !== ring.ids) drawRing(ids, places);
  for (const { id, colour, inContact } of nodes) {
    ring.nodes.get(id).setAttribute("class", colour);
    const link = ring.links.get(id);
    const [from, to] = [places.get(leader ?? id), places.get(id)];
    for (const [name, value] of Object.entries({ x1: from.x, y1: from.y, x2: to.x, y2: to.y }))
      link.setAttribute(name, value);
    link.setAttribute("class", inContact ? "" : "silent");
  }
}

function placeOf(at, count) {
  const angle = (2 * Math.PI * at) / count - Math.PI / 2;
  return { x: Math.round(RADIUS * Math.cos(angle)), y: Math.round(RADIUS * Math.sin(angle)) };
}

function drawRing(ids, places) {
  ring.ids = ids;
  ring.links = new Map([...places.keys()].map((id) => [id, drawn("line", {})]));
  ring.nodes = new Map([...places].map(([id, place]) => [id, drawnNode(id, place, places.size)]));
  byId("ring").replaceChildren(...ring.links.values(), ...ring.nodes.values());
}

function drawnNode(id, { x, y }, count) {
  const group = drawn("g", {});
  const text = drawn("text", { x, y });
  text.textContent = id;
  group.append(drawn("circle", { cx: x, cy: y, r: Math.min(36, 330 / count) }), text);
  return group;
}

let silence = 0;

const show = {
  state(state) {
    clearTimeout(silence);
    silence = setTimeout(() => showNotice("silent"), SILENT_MS);
    document.body.className = "";
    document.title = `${state.name} · graft`;
    byId("name").textContent = state.name;
    byId("summary").replaceChildren(...spans(state.summary));
    byId("faults").replaceChildren(...spans(state.faults));
    byId("prompt").hidden = !state.takesCommands;
    showRing(state);
    showTable(state);
  },
  line({ spans: lineSpans }) {
    const lines = byId("lines");
    const atEnd = lines.scrollHeight - lines.scrollTop - lines.clientHeight < 10;
    const line = element("li");
    line.append(...spans(lineSpans));
    lines.append(line);
    if (lines.childElementCount > LINES_MAX) lines.firstElementChild.remove();
    if (atEnd) lines.scrollTop = lines.scrollHeight;
  },
};

async function* messagesOf(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (rest + read.value).split("\n");
    rest = lines.pop();
    for (const line of lines) yield JSON.parse(line);
  }
}

/** Reads the stream until it ends. Each new stream repeats the recent lines, so the old ones are cleared first. */
async function follow() {
  const stream = await fetch("stream", { headers }).catch(() => null);
  if (stream?.status === 401) return showNotice("refused");
  if (stream?.ok !== true) return undefined;
  byId("lines").replaceChildren();
  document.body.className = "";
  try {
    for await (const message of messagesOf(stream.body)) show[message.type]?.(message);
  } catch {
    // The process ended without closing the stream.
  }
  return showNotice("over");
}

function showNotice(label) {
  clearTimeout(silence);
  document.body.className = "over";
  byId("summary").replaceChildren(element("span", { text: labels[label], className: "red" }));
}

async function begin() {
  const translation = await fetch("labels").then((response) => response.json());
  labels = translation.labels;
  document.documentElement.lang = translation.language;
  document.querySelector("label").textContent = labels.line;
  document.querySelector("form > button").textContent = labels.send;
  byId("shared").append(...OF_ALL.flatMap(([label, line]) => [button(label, line), " "]));
  byId("prompt").addEventListener("submit", (event) => {
    event.preventDefault();
    const { value } = byId("line");
    byId("line").value = "";
    if (value.trim() !== "") send(value);
  });
  for (;;) {
    await follow();
    await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
  }
}

// A new fragment is the secret of a cluster that was started later.
addEventListener("hashchange", () => location.reload());
void begin();
