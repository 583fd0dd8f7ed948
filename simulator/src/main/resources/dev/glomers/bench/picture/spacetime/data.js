"use strict";
// Draws a run as a space-time diagram: a lane for each node, client and service, time from top to bottom, and an arrow for each
// message. Only the visible part is drawn. An event's number is its position among all events. Only events that match the filters
// have rows.

const LEFT = 70, HEAD = 26, ROW = 20, WIDEST = 260, NARROWEST = 84, LETTER = 6.1, LINE = 14, MOST_LINES = 4000, MOST_NODES = 9;
const UNUSED = -2, EVERYWHERE = -1;
// Kinds of events in layout(). An op begins with SENT - 1, and ends with RECEIVED + 1.
const SENT = 2, RECEIVED = 3;
const byId = id => document.getElementById(id);
const view = byId("view"), canvas = byId("canvas"), pen = canvas.getContext("2d");
const data = JSON.parse(byId("data").textContent);

const times = [];
data.times.reduce((before, gap) => { times.push((before + gap) * 1000); return before + gap; }, 0);
/** Decodes positions from the distance to the previous position, and the distance to the end: 0 if there was no end. */
const places = () => {
  let from = 0;
  return (step, length) => { from += step; return {from, to: length ? from + length : -1}; };
};
const lanes = data.lanes.map(([name, kind, node]) => ({name, kind, node}));
const parties = data.parties.map(([id, lane]) => ({id, lane}));
const opAt = places(), messageAt = places();
const ops = data.ops.map(([lane, process, f, type, step, length, asked, got, more]) => {
  const {from, to} = opAt(step, length);
  return {lane, process, f, type, from, to: to < 0 ? times.length : to, open: to < 0 || type === "info", asked, got, more, keys: new Set(), types: new Set(), shown: true};
});
const messages = data.messages.map(([src, dest, step, length, body]) =>
  ({src: parties[src].id, dest: parties[dest].id, a: parties[src].lane, b: parties[dest].lane, ...messageAt(step, length), body, keys: keysOf(body), shown: true}));
/** Whether it stands for TCP or UDP traffic. In a text protocol, its body has the first `line`. */
const isSegment = message => /^(tcp|udp) /.test(message.body.type);
/** A body as text, or only the beginning of a long one. */
const textOf = message => message.text ??= message.body["…"] ?? JSON.stringify(message.body);
const logs = data.logs.map(([lane, from, text, isNews]) => ({lane, from, text, isNews, shown: true}));
const faults = data.faults.map(([name, from, to, text, shade]) => ({name, from, to: to < 0 ? times.length : to, isOver: to >= 0, text, shade}));
const outages = data.outages.map(([lane, what, from, to]) => ({lane, what, from, to: to < 0 ? times.length : to, back: to >= 0}));
/** What happened to a finding's value. Each step has the op or the message that it is about, if there is one. */
const storyOf = ({value, steps, messages: places}) => ({
  value, steps: steps.map(([words, op, message, isStuck, log]) => ({words, item: ops[op] ?? messages[message] ?? logs[log], isStuck})),
  messages: new Set(places.map(place => messages[place])),
});
const found = data.found.map(([words, detail, places, story]) => ({words, detail, ops: places.map(place => ops[place]), story: story && storyOf(story)}));
const steps = found.flatMap(finding => finding.ops.map(op => ({finding, op})));
const blamed = new Set(steps.map(step => step.op));

/** The keys in a message: of registers, logs or transactions. */
function keysOf(body) {
  const keys = [];
  if (body.key !== undefined) keys.push(body.key);
  for (const many of [body.offsets, body.msgs]) if (many && typeof many === "object" && !Array.isArray(many)) keys.push(...Object.keys(many));
  if (Array.isArray(body.keys)) keys.push(...body.keys);
  if (Array.isArray(body.txn)) for (const step of body.txn) if (Array.isArray(step)) keys.push(step[1]);
  return new Set(keys.map(key => typeof key === "string" ? key : JSON.stringify(key)));
}

/** Gives each op the keys and types of its client's messages. */
function tellOps() {
  const byLane = lanes.map(() => []);
  for (const op of ops) byLane[op.lane].push(op);
  const next = lanes.map(() => 0);
  for (const message of messages) {
    const lane = lanes[message.a].kind === "client" ? message.a : -1;
    if (lane < 0) continue;
    const all = byLane[lane];
    while (next[lane] < all.length - 1 && all[next[lane] + 1].from < message.from) next[lane]++;
    const op = all[next[lane]];
    if (op && op.from < message.from) {
      message.keys.forEach(key => op.keys.add(key));
      op.types.add(message.body.type);
    }
  }
}
tellOps();
