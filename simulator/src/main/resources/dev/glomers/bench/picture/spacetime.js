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

// Filters and layout.

const filters = {node: byId("node"), type: byId("type"), key: byId("key"), text: byId("text")};
const plainType = type => String(type).replace(/_ok$/, "");
const rowOf = new Int32Array(times.length + 1);
let rowTimes = [], rowCount = 1, rowHeight = ROW, columns = [], chosen = null, step = -1, cone = null, colours = {};
/** The story whose messages are highlighted, and all items to show if others are hidden. */
let story = null, only = null;

function fill(select, all, values) {
  const order = new Intl.Collator("en", {numeric: true});
  select.append(new Option(all, ""), ...[...new Set(values)].sort(order.compare).map(value => new Option(value.length > 40 ? value.slice(0, 39) + "…" : value, "=" + value)));
  select.disabled = select.length < 3;
}

function filter() {
  const [node, type, key] = [filters.node, filters.type, filters.key].map(select => select.value.slice(1));
  const [anyType, anyKey] = [filters.type, filters.key].map(select => !select.value);
  const text = filters.text.value.trim().toLowerCase();
  // A search for 7 should match neither 17 nor a message id.
  const number = /^\d+$/.test(text) ? new RegExp(`(?<!"(msg_id|in_reply_to)":)\\b${text}\\b`) : null;
  const has = words => !text || (number ? number.test(words) : words.toLowerCase().includes(text));
  const isAt = lane => !node || lanes[lane].name === node || lanes[lane].node === node;
  for (const each of messages) {
    each.shown = (isAt(each.a) || isAt(each.b)) && (anyType || plainType(each.body.type) === type) && (anyKey || each.keys.has(key)) && has(`${each.src} ${each.dest} ${textOf(each)}`);
  }
  for (const op of ops) {
    op.shown = isAt(op.lane) && (anyType || op.f === type || op.types.has(type)) && (anyKey || op.keys.has(key)) && has(`${op.asked} ${op.got} ${op.more}`);
  }
  for (const log of logs) log.shown = isAt(log.lane) && anyType && anyKey && has(log.text);
  if (only) for (const each of [...messages, ...ops, ...logs]) each.shown = only.has(each);
  layout();
}

/**
 * Assigns events to rows. Events within half a hop count as simultaneous: events of different lanes can share a row, but those of
 * one lane can't, and a message arrives below the row in which it was sent. An op's begin shares a row with its client's request,
 * and its end with the reply. A long time without events becomes a gap.
 */
function layout() {
  const laneOf = new Int32Array(times.length).fill(UNUSED), sentAt = new Int32Array(times.length).fill(-1), eventOf = new Uint8Array(times.length);
  const used = new Set();
  const put = (place, lane, kind) => { if (place >= 0) { laneOf[place] = lane; eventOf[place] = kind; used.add(lane); } };
  for (const each of messages) {
    if (!each.shown) continue;
    put(each.from, each.a, SENT);
    put(each.to, each.b, RECEIVED);
    if (each.to >= 0) sentAt[each.to] = each.from;
    used.add(each.b);
  }
  for (const op of ops) if (op.shown) { put(op.from, op.lane, SENT - 1); if (op.type !== "none") put(op.to, op.lane, RECEIVED + 1); }
  for (const log of logs) if (log.shown) put(log.from, log.lane, 0);
  for (const outage of outages) { laneOf[outage.from] = outage.lane; if (outage.back) laneOf[outage.to] = outage.lane; }
  for (const fault of faults) { laneOf[fault.from] = EVERYWHERE; if (fault.isOver) laneOf[fault.to] = EVERYWHERE; }
  const isFiltered = only || Object.values(filters).some(each => each.value);
  // Nodes that a value did not reach are a part of its story.
  const nodes = lanes.map((lane, place) => place).filter(place => lanes[place].kind === "node");
  if (only) nodes.filter(place => nodes.length <= MOST_NODES || ops.some(op => op.shown && lanes[op.lane].node === lanes[place].name)).forEach(place => used.add(place));
  columns = lanes.map((lane, place) => place).filter(place => !isFiltered || used.has(place));
  lanes.forEach(lane => { lane.column = -1; });
  columns.forEach((place, column) => { lanes[place].column = column; });

  const median = all => all.sort((a, b) => a - b)[all.length >> 1] ?? 0;
  const stretch = median(messages.filter(each => each.shown && each.to >= 0).map(each => times[each.to] - times[each.from])) / 2;
  const order = [...times.keys()].filter(place => laneOf[place] !== UNUSED);
  const long = Math.max(1e6, stretch, 20 * median(order.slice(1).map((place, before) => times[place] - times[order[before]]).filter(gap => gap > 0)));
  const lastRow = new Int32Array(lanes.length).fill(-1), lastEvent = new Uint8Array(lanes.length);
  rowTimes = [];
  let top = 0, bottom = -1, since = 0, before = 0;
  for (const place of order) {
    const lane = laneOf[place], now = times[place];
    if (lane === EVERYWHERE || now - since > stretch || now - before > long) {
      top = bottom + (now - before > long ? 2 : 1);
      since = now;
    }
    let row = top;
    if (lane !== EVERYWHERE) {
      const isShared = lanes[lane].kind === "client" && lastEvent[lane] === eventOf[place] - 1 && eventOf[place] !== RECEIVED;
      row = Math.max(top, lastRow[lane] + (isShared ? 0 : 1), sentAt[place] < 0 ? 0 : rowOf[sentAt[place]] + 1);
      lastRow[lane] = row;
      lastEvent[lane] = eventOf[place];
    }
    bottom = Math.max(bottom, row);
    if (lane === EVERYWHERE) top = bottom + 1;
    rowOf[place] = row;
    rowTimes[row] = Math.min(rowTimes[row] ?? Infinity, now);
    before = now;
  }
  rowOf[times.length] = bottom + 1;
  rowCount = bottom + 3;
  resize();
}

/** The size and position of the window. Read only once per frame, since reading them from the browser is slow. */
const seen = {width: 0, height: 0, left: 0, top: 0, pitch: 0, half: 0};
const pitchOf = () => {
  const room = (view.clientWidth - LEFT) / Math.max(1, columns.length), usual = Math.min(WIDEST, Math.max(NARROWEST, room));
  return rowHeight >= ROW ? usual * Math.sqrt(rowHeight / ROW) : Math.max(Math.min(usual, room), usual * rowHeight / ROW);
};
function look() {
  seen.width = view.clientWidth;
  seen.height = view.clientHeight;
  seen.left = view.scrollLeft;
  seen.top = view.scrollTop;
  seen.pitch = pitchOf();
  seen.half = Math.min(seen.pitch / 2 - 4, 120);
}
const laneX = lane => LEFT + (lanes[lane].column + 0.5) * seen.pitch - seen.left;
const rowY = row => HEAD + (row + 0.8) * rowHeight - seen.top;
const placeY = place => rowY(rowOf[place]);

function resize() {
  byId("size").style.width = `${LEFT + columns.length * pitchOf()}px`;
  byId("size").style.height = `${HEAD + rowCount * rowHeight}px`;
  redraw();
}

/** Zooms around a point of the window, which keeps its position. */
function zoom(factor, y = view.clientHeight / 2, x = view.clientWidth / 2) {
  const least = Math.min(ROW, (view.clientHeight - HEAD) / rowCount);
  const row = (view.scrollTop + y - HEAD) / rowHeight, column = (view.scrollLeft + x - LEFT) / pitchOf();
  rowHeight = Math.min(64, Math.max(least, rowHeight * factor));
  resize();
  view.scrollTop = row * rowHeight + HEAD - y;
  view.scrollLeft = column * pitchOf() + LEFT - x;
}

// Drawing.

let frame = 0;
const redraw = () => { frame ||= requestAnimationFrame(draw); };
const seconds = nanos => (nanos / 1e9).toFixed(4);
const FAULT_SHADES = ["#8a6d00", "#6f42c1", "#00798c", "#b5446e", "#4d6b2f", "#7a4b2a", "#57606a"];
const kindOf = message => message.body.type === "error" ? "error" : [lanes[message.a].kind, lanes[message.b].kind].find(kind => kind !== "node") ?? "ink";

function readColours() {
  const style = getComputedStyle(document.documentElement);
  for (const name of ["paper", "sheet", "ink", "quiet", "line", "client", "service", "error", "lost", "bad", "bad-sheet",
    "ok", "info", "fail", "none", "ok-edge", "info-edge", "fail-edge", "none-edge", "value"]) colours[name] = style.getPropertyValue(`--${name}`).trim();
  redraw();
}

const cut = (text, width) => {
  const letters = Math.floor(width / LETTER + 0.01);
  return text.length <= letters ? text : letters < 4 ? "" : text.slice(0, letters - 1) + "…";
};

/** Draws the numbers of the story's steps beside their ops and messages. */
function drawNumbers() {
  if (!story || rowHeight <= 12) return;
  pen.font = "600 11px system-ui, sans-serif";
  story.steps.forEach(({item}, place) => {
    if (!item?.shown) return;
    const isOp = item.f !== undefined, side = laneX(item.b ?? item.lane) < laneX(item.a ?? item.lane) ? 1 : -1;
    const x = isOp ? laneX(item.lane) + seen.half - 14 : laneX(item.a ?? item.lane) + 11 * side, y = placeY(item.from) - (isOp ? rowHeight * 0.4 : 0);
    if (!isSeen(x, y)) return;
    pen.beginPath();
    pen.arc(x, y, 8, 0, 7);
    pen.fillStyle = colours.value;
    pen.fill();
    pen.fillStyle = colours.paper;
    pen.textAlign = "center";
    pen.fillText(place + 1, x, y + 0.5);
  });
  pen.font = "11px system-ui, sans-serif";
}

/** The positions of the texts of ops. Other labels must not cover them. */
let taken = [];
const inWay = (left, right, y) => taken.filter(text => Math.abs(text.y - y) < 11 && text.left < right && text.right > left);

/** Writes text with an outline, so that it is readable on top of lines. */
function write(text, x, y, colour, align = "left", ground = colours.paper) {
  pen.textAlign = align;
  pen.strokeStyle = ground;
  pen.lineWidth = 4;
  pen.strokeText(text, x, y);
  pen.fillStyle = colour;
  pen.fillText(text, x, y);
}

function draw() {
  frame = 0;
  look();
  const {width, height} = seen, scale = window.devicePixelRatio || 1;
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.globalAlpha = 1;
  pen.setLineDash([]);
  pen.fillStyle = colours.paper;
  pen.fillRect(0, 0, width, height);
  pen.lineJoin = "round";
  pen.font = "11px system-ui, sans-serif";
  pen.textBaseline = "middle";
  taken = [];
  drawFaults(width, height);
  drawLanes(height);
  for (const op of ops) if (op.shown && placeY(op.to) > 0 && placeY(op.from) < height) drawOp(op);
  drawMessages();
  drawOpTexts();
  drawNumbers();
  if (rowHeight > 12) for (const log of logs) if (log.shown && placeY(log.from) > 0 && placeY(log.from) < height) drawLog(log);
  drawFaultNames(width, height);
  drawWords();
  drawTimes(height);
  drawHeads(width);
}

function drawFaults(width, height) {
  for (const fault of faults) {
    const from = placeY(fault.from), to = placeY(fault.to);
    if (to < 0 || from > height) continue;
    const shade = FAULT_SHADES[fault.shade % FAULT_SHADES.length];
    pen.fillStyle = shade;
    pen.globalAlpha = 0.13;
    pen.fillRect(LEFT, from, width, to - from);
    pen.globalAlpha = 1;
    pen.fillRect(LEFT, from, width, 1.5);
    pen.fillRect(LEFT - 4, from, 4, to - from);
  }
}

function drawFaultNames(width, height) {
  for (const fault of faults) {
    const text = cut(`${fault.name} ${fault.text}`, width - LEFT - 12), end = placeY(fault.to);
    let y = Math.max(placeY(fault.from), HEAD + 10);
    while (y < end - LINE && inWay(LEFT, LEFT + 12 + text.length * LETTER, y).length) y += LINE;
    if (rowHeight > 12 && y < height && end > y) write(text, LEFT + 6, y, colours.ink);
  }
}

function drawLanes(height) {
  for (const place of columns) {
    pen.strokeStyle = lanes[place].kind === "node" ? colours.quiet : colours.line;
    pen.lineWidth = lanes[place].kind === "node" ? 2 : 1;
    pen.beginPath();
    pen.moveTo(laneX(place), HEAD);
    pen.lineTo(laneX(place), height);
    pen.stroke();
  }
  for (const outage of outages) {
    const x = laneX(outage.lane), from = placeY(outage.from), to = placeY(outage.to);
    if (lanes[outage.lane].column < 0 || to < 0 || from > height) continue;
    pen.fillStyle = colours.paper;
    pen.fillRect(x - 3, from, 6, to - from);
    pen.strokeStyle = colours.lost;
    pen.lineWidth = 2;
    pen.setLineDash(outage.what === "paused" ? [2, 6] : [1, 9]);
    pen.beginPath();
    pen.moveTo(x, from);
    pen.lineTo(x, to);
    pen.stroke();
    pen.setLineDash([]);
    if (rowHeight > 12) {
      write(outage.what === "paused" ? "‖ paused" : `✕ ${outage.what}`, x + 6, from, colours.lost);
      if (outage.back) write(outage.what === "paused" ? "▶ goes on" : "▶ started again", x + 6, to, colours.ink);
    }
  }
}

/** Whether an event is unrelated to the selected one: it neither begins in its past nor ends in its future. */
const isFar = (from, lane, to = from) => cone && !(to >= cone.since[lane] || from <= cone.until[lane]);

function drawOp(op) {
  const x = laneX(op.lane), half = seen.half, from = placeY(op.from) - rowHeight * 0.4, to = placeY(op.to) + rowHeight * 0.4;
  pen.globalAlpha = isFar(op.from, op.lane, op.to) ? 0.2 : 1;
  pen.fillStyle = colours[op.type];
  pen.strokeStyle = colours[`${op.type}-edge`];
  pen.lineWidth = 1;
  pen.fillRect(x - half, from, 2 * half, to - from);
  pen.fillStyle = pen.strokeStyle;
  pen.fillRect(x - half, from, 3, to - from);
  if (op.open) {
    pen.setLineDash([4, 4]);
    pen.strokeRect(x - half, from, 2 * half, to - from);
    pen.setLineDash([]);
  }
  if (blamed.has(op) || op === chosen) {
    pen.strokeStyle = blamed.has(op) ? colours.bad : colours.ink;
    pen.lineWidth = op === chosen || step >= 0 && steps[step].finding.ops.includes(op) ? 3 : 1.5;
    pen.strokeRect(x - half, from, 2 * half, to - from);
  }
  if (rowHeight > 12) placeOpTexts(op, x - half + 7, 2 * half - 11);
  pen.globalAlpha = 1;
}

/** Draws the texts of ops above the arrows, since arrows of other clients may cross an op. */
function drawOpTexts() {
  for (const {text, left, y, ground, alpha} of taken) {
    pen.globalAlpha = alpha;
    write(text, left, y, colours.ink, "left", ground);
  }
  pen.globalAlpha = 1;
}

/** Places an op's argument at its top and the result at its bottom, each with as many lines as have room. */
function placeOpTexts(op, x, width) {
  const top = Math.max(placeY(op.from), HEAD + 10), bottom = placeY(op.to), room = Math.floor((bottom - top) / LINE) + 1;
  const letters = Math.floor(width / LETTER);
  if (letters < 3 || room < 1) return;
  const asked = folded(markOf(op) + op.asked, letters), got = folded(endOf(op), letters);
  const forGot = Math.min(got.length, Math.max(room - asked.length, room >> 1)), forAsked = Math.min(asked.length, room - forGot);
  const put = (text, y) => taken.push({text, left: x, right: x + text.length * LETTER, y, ground: colours[op.type], alpha: pen.globalAlpha});
  shortened(asked, forAsked).forEach((text, line) => put(text, top + line * LINE));
  shortened(got, forGot).forEach((text, line) => put(text, bottom - (forGot - 1 - line) * LINE));
}

/** Breaks a text into lines with this maximal number of letters, between words if possible. */
const folded = (text, letters) => {
  const lines = [];
  while (text.length > letters) {
    const blank = text.lastIndexOf(" ", letters), end = blank > letters / 2 ? blank : letters;
    lines.push(text.slice(0, end));
    text = text.slice(end).trimStart();
    if (lines.length > 9) break;
  }
  return [...lines, text.length > letters ? text.slice(0, letters - 1) + "…" : text];
};
const shortened = (lines, most) => lines.length <= most ? lines : most < 1 ? [] : [...lines.slice(0, most - 1), lines[most - 1].slice(0, -1) + "…"];

/** The checker's name for a blamed op, such as T1, or a mark. */
function markOf(op) {
  if (!blamed.has(op)) return "";
  const current = step < 0 ? -1 : steps[step].finding.ops.indexOf(op);
  if (current >= 0 && steps[step].finding.words.includes("T1")) return `T${current + 1} `;
  return found.some(finding => finding.ops[0] === op) ? "✗ " : "• ";
}

const SIGNS = {ok: "", fail: "✗ failed ", info: "? indeterminate ", none: "… did not end "};
const endOf = op => `${op.got ? "→ " : ""}${SIGNS[op.type]}${op.got || (op.type === "ok" ? "ok" : op.more.split("\n")[0])}`;

/** The ends of an arrow: at the edge of a client's bar, or on the line of a node or service. */
function ends(message) {
  const half = seen.half, a = laneX(message.a), b = laneX(message.b), side = b >= a ? 1 : -1;
  const isLost = message.to < 0;
  const from = {x: a + (lanes[message.a].kind === "client" ? side * half : 0), y: placeY(message.from)};
  const to = {x: b - (lanes[message.b].kind === "client" ? side * half : 0), y: isLost ? from.y + rowHeight : placeY(message.to)};
  return isLost ? {from, to: {x: from.x + (to.x - from.x) * 0.6, y: to.y}} : {from, to};
}

function drawMessages() {
  const isDetailed = rowHeight > 12, near = new Map(), far = new Map();
  let inView = messages.filter(isInView);
  // Thousands of lines would merge into a black area. A part of them, drawn faintly, shows as much.
  const ink = Math.min(1, Math.max(0.1, seen.height / inView.length));
  if (inView.length > MOST_LINES) inView = inView.filter((message, place) => place % Math.ceil(inView.length / MOST_LINES) === 0);
  for (const message of inView) {
    const group = isFar(message.from, message.a) || message.to >= 0 && isFar(message.to, message.b) ? far : near;
    const kind = (story?.messages.has(message) ? "value " : "") + (message.to < 0 ? "lost" : kindOf(message));
    if (!group.has(kind)) group.set(kind, []);
    group.get(kind).push(message);
  }
  for (const [group, alpha] of [[far, 0.15], [near, 1]]) {
    pen.globalAlpha = alpha * ink;
    for (const [kind, all] of group) {
      const hasValue = kind.startsWith("value "), isLost = kind.endsWith("lost"), colour = colours[isLost ? "lost" : hasValue ? "value" : kind];
      pen.strokeStyle = colour;
      pen.lineWidth = hasValue ? 3 : isDetailed ? 1.4 : 0.8;
      pen.setLineDash(isLost ? [5, 3] : []);
      pen.beginPath();
      all.forEach(line);
      pen.stroke();
      pen.setLineDash([]);
      if (isDetailed) all.forEach(message => drawTip(message, colour));
    }
    if (isDetailed && seen.pitch > 60) drawLabels([...group.values()].flat());
  }
  pen.globalAlpha = 1;
  if (chosen?.body && chosen.shown) {
    pen.strokeStyle = colours[kindOf(chosen)];
    pen.lineWidth = 4;
    pen.beginPath();
    line(chosen);
    pen.stroke();
  }
}

const isSeen = (x, y) => x > LEFT - 20 && x < seen.width + 20 && y > HEAD - 20 && y < seen.height + 20;
function isInView(message) {
  if (!message.shown || placeY(message.from) > seen.height || placeY(message.to < 0 ? message.from : message.to) < 0) return false;
  const a = laneX(message.a), b = laneX(message.b);
  return Math.max(a, b) > LEFT - seen.pitch && Math.min(a, b) < seen.width + seen.pitch;
}

function line(message) {
  const {from, to} = ends(message);
  pen.moveTo(from.x, from.y);
  if (message.a === message.b) pen.bezierCurveTo(from.x + 40, from.y, from.x + 40, to.y, to.x, to.y);
  else pen.lineTo(to.x, to.y);
}

function drawTip(message, colour) {
  const {from, to} = ends(message);
  if (!isSeen(to.x, to.y)) return;
  pen.save();
  pen.translate(to.x, to.y);
  pen.rotate(message.a === message.b ? Math.PI : Math.atan2(to.y - from.y, to.x - from.x));
  pen.beginPath();
  if (message.to < 0) {
    pen.moveTo(-4, -4); pen.lineTo(4, 4); pen.moveTo(-4, 4); pen.lineTo(4, -4);
    pen.lineWidth = 2;
    pen.stroke();
  } else {
    pen.moveTo(0, 0); pen.lineTo(-9, -4); pen.lineTo(-9, 4);
    pen.fillStyle = colour;
    pen.fill();
  }
  pen.restore();
}

/** A message's type and fields. Only the type for messages of clients, since the op shows the rest; but all of an error. */
const labelOf = message => message.label ??= (isSegment(message) && message.body.line) || [message.body.type, ...Object.entries(message.body)
  .filter(([name]) => !["type", "msg_id", "in_reply_to", "…"].includes(name) && kindOf(message) !== "client")
  .map(([name, value]) => `${name === plainType(message.body.type) ? "" : `${name}=`}${JSON.stringify(value)}`.slice(0, 60))].join(" ");

/** Draws labels beside the senders. If two labels in a row meet, both are cut. A label also ends before the text of an op. */
function drawLabels(all) {
  const labels = [];
  for (const message of all) {
    const {from, to} = ends(message), side = to.x >= from.x ? 1 : -1;
    // This label would cover another client's op, and the op of its own client has the same text.
    const isHidden = lanes[message.a].kind === "client" && Math.abs(lanes[message.a].column - lanes[message.b].column) > 1;
    if (isHidden || !isSeen(from.x, from.y)) continue;
    const x = from.x + 6 * side, y = from.y - 6, text = labelOf(message);
    let width = Math.min(Math.max(Math.abs(to.x - from.x), 50) - 14, 2 * seen.pitch, text.length * LETTER);
    for (const other of side > 0 ? inWay(x, x + width, y) : inWay(x - width, x, y)) width = Math.min(width, side > 0 ? other.left - x - 3 : x - other.right - 3);
    labels.push({x, y, side, text, width});
  }
  labels.sort((a, b) => a.y - b.y || a.x - b.x);
  for (let i = 1; i < labels.length; i++) {
    const one = labels[i - 1], next = labels[i], room = next.x - one.x - 8;
    if (one.y !== next.y || one.side < 0 && next.side > 0) continue;
    if (one.side === next.side) {
      const hidden = one.side > 0 ? one : next;
      hidden.width = Math.min(hidden.width, room);
    } else if (one.width + next.width > room) {
      one.width = Math.min(one.width, Math.max(room / 2, room - next.width));
      next.width = Math.min(next.width, room - one.width);
    }
  }
  for (const {x, y, side, text, width} of labels) write(cut(text, width), x, y, colours.ink, side > 0 ? "left" : "right");
}

function drawLog(log) {
  const x = laneX(log.lane), y = placeY(log.from);
  pen.globalAlpha = isFar(log.from, log.lane) ? 0.2 : 1;
  // A part of the story has its number on the left.
  const told = only && story?.steps.find(({item}) => item === log);
  const colour = log.isNews || log === chosen ? colours.bad : told ? colours.ink : colours.quiet;
  pen.fillStyle = colour;
  pen.fillRect(x - 3, y - 3, 6, 6);
  pen.font = "11px ui-monospace, monospace";
  const isLast = x + seen.pitch * 0.8 > seen.width;
  write(told ? told.words : cut(log.text, (log.isNews ? 3 : 1) * seen.pitch - 14), isLast ? x - (told ? 23 : 7) : x + 7, y, colour, isLast ? "right" : "left");
  pen.font = "11px system-ui, sans-serif";
  pen.globalAlpha = 1;
}

/** Draws the checker's explanation below the op that it is about. */
function drawWords() {
  if (step < 0 || rowHeight <= 12 || !steps[step].op.shown) return;
  const {finding, op} = steps[step];
  const lines = shortened(folded(finding.words, 44), 5), height = 8 + lines.length * 15, y = placeY(op.to) + rowHeight * 0.4 + 5;
  const width = 16 + Math.max(...lines.map(each => pen.measureText(each).width));
  const x = Math.max(LEFT + 4, Math.min(laneX(op.lane) - seen.half, seen.width - width - 8));
  pen.fillStyle = colours["bad-sheet"];
  pen.strokeStyle = colours.bad;
  pen.lineWidth = 1.5;
  pen.fillRect(x, y, width, height);
  pen.strokeRect(x, y, width, height);
  pen.fillStyle = colours.ink;
  pen.textAlign = "left";
  lines.forEach((each, place) => pen.fillText(each, x + 8, y + 12 + place * 15));
}

function drawTimes(height) {
  pen.fillStyle = colours.paper;
  pen.fillRect(0, 0, LEFT - 5, height);
  let last = -Infinity, latest = -1;
  const first = Math.max(0, Math.floor(seen.top / rowHeight) - 2);
  for (let row = first; row < rowTimes.length; row++) {
    const y = rowY(row);
    if (y > height) return;
    if (rowTimes[row] > latest && y - last >= 18) {
      write(seconds(rowTimes[row]), LEFT - 10, y, colours.quiet, "right");
      last = y;
      latest = rowTimes[row];
    }
  }
}

function drawHeads(width) {
  pen.fillStyle = colours.sheet;
  pen.fillRect(0, 0, width, HEAD);
  pen.fillStyle = colours.line;
  pen.fillRect(0, HEAD - 1, width, 1);
  const room = seen.pitch;
  for (const place of columns) {
    const lane = lanes[place];
    pen.font = lane.kind === "node" ? "600 12px system-ui, sans-serif" : "11px system-ui, sans-serif";
    pen.textAlign = "center";
    pen.fillStyle = lane.kind === "node" ? colours.ink : colours.quiet;
    // A node's name may cover those of the clients beside it, which are less important.
    const width = lane.name.length * LETTER, isWhole = laneX(place) - width / 2 > LEFT - 5;
    if (isWhole && width < (lane.kind === "node" ? 1.9 : 1) * room) pen.fillText(lane.name, laneX(place), HEAD / 2);
  }
  pen.fillStyle = colours.sheet;
  pen.fillRect(0, 0, LEFT - 5, HEAD - 1);
  pen.font = "11px system-ui, sans-serif";
  pen.textAlign = "right";
  pen.fillStyle = colours.quiet;
  pen.fillText("seconds", LEFT - 10, HEAD / 2);
}

// The selected event, with its possible causes and effects.

/** For each lane, the last event that may have caused the selected one, and the first that it may have affected. */
function causes(lane, from, to) {
  const until = lanes.map(() => -1), since = lanes.map(() => Infinity);
  until[lane] = to;
  since[lane] = from;
  const received = messages.filter(each => each.to >= 0);
  for (const each of received) if (each.from >= since[each.a]) since[each.b] = Math.min(since[each.b], each.to);
  received.sort((a, b) => b.to - a.to);
  for (const each of received) if (each.to <= until[each.b]) until[each.a] = Math.max(until[each.a], each.from);
  return {until, since};
}

function choose(item) {
  chosen = item;
  cone = null;
  if (item) cone = item.body ? causes(item.a, item.from, item.from) : causes(item.lane, item.from, item.to ?? item.from);
  tell();
  redraw();
}

const element = (name, text, ...inside) => { const it = document.createElement(name); if (text) it.textContent = text; it.append(...inside); return it; };
/** Formats a body in several lines, with each list of plain values on one line. */
const pretty = body => JSON.stringify(body, null, 2).replace(/\[\s+([^[\]{}]*?)\s+\]/g, (all, items) => `[${items.replace(/\n\s*/g, " ")}]`);
const facts = pairs => element("dl", "", ...pairs.filter(([, value]) => value !== "").flatMap(([name, value]) => [element("dt", name), element("dd", value)]));
const button = (text, action) => { const it = element("button", text); it.type = "button"; it.onclick = action; return it; };
const at = place => `${seconds(times[place])} s`;
const took = (from, to) => `${((times[to] - times[from]) / 1e6).toPrecision(3)} ms`;

/** Pictures number the clients, and messages have other ids. */
const party = (id, lane) => lanes[lane].kind === "client" ? `${lanes[lane].name} (${id})` : id;

function tellChosen() {
  if (!chosen) return [];
  if (chosen.body) {
    return [element("h2", `${party(chosen.src, chosen.a)} → ${party(chosen.dest, chosen.b)}: ${chosen.body.type}`), element("pre", chosen.body["…"] ?? pretty(chosen.body)),
      facts([["sent", at(chosen.from)], ["received", chosen.to < 0 ? "never" : `${at(chosen.to)}, after ${took(chosen.from, chosen.to)}`]])];
  }
  if (chosen.f) {
    return [element("h2", chosen.asked), facts([["process", String(chosen.process)], ["began", at(chosen.from)],
      ["ended", chosen.type === "none" ? "never" : `${at(chosen.to)}, after ${took(chosen.from, chosen.to)}`], ["type", chosen.type === "none" ? "" : chosen.type], ["result", chosen.got]]),
      ...(chosen.more ? [element("pre", chosen.more)] : [])];
  }
  return [element("h2", chosen.isNews ? `News of ${lanes[chosen.lane].name}` : `${lanes[chosen.lane].name} wrote`), element("pre", chosen.text), facts([["at", at(chosen.from)]])];
}

function tellFound() {
  const current = step < 0 ? found[0] : steps[step].finding;
  if (!current) return [];
  const box = element("div", "", element("p", current.words));
  box.className = "found";
  if (current.story) {
    const isFollowed = only && story === current.story;
    box.append(element("ol", "", ...current.story.steps.map(({words, item}) => element("li", "", item ? button(words, () => { if (!item.shown) clear(); choose(item); reveal(item); }) : element("span", words)))));
    box.append(button(isFollowed ? "Show all messages" : `Follow ${current.story.value}`, () => isFollowed ? clear() : follow(current)));
  }
  if (only && !current.story) box.append(button("Show all messages", clear));
  if (steps.length) {
    box.append(element("nav", "", button("‹", () => go(step - 1)), element("span", `${step + 1} of ${steps.length} ops`), button("›", () => go(step + 1))));
  }
  if (current.detail) box.append(element("details", "", element("summary", "In full"), element("pre", current.detail)));
  const others = found.filter(each => each !== current).map(each => {
    const first = steps.findIndex(step => step.finding === each);
    return element("li", "", first < 0 ? each.words : button(each.words, () => go(first)));
  });
  return others.length ? [box, element("details", "", element("summary", `${others.length} more found`), element("ul", "", ...others))] : [box];
}

function tell() {
  const notes = data.notes.map(note => { const it = element("p", note); it.className = "quiet"; return it; });
  const hint = chosen ? "Its possible causes and effects are highlighted. Press Esc to show everything." : "Click on a message, an op or a log line to see its contents, its causes and its effects.";
  const keys = element("p", hint);
  keys.className = "quiet keys";
  byId("side").replaceChildren(...tellFound(), ...tellChosen(), ...notes, keys);
}

/** Selects the blamed op with this number, and scrolls to it. */
function go(number) {
  if (!steps.length) return;
  step = (number + steps.length) % steps.length;
  const {op} = steps[step];
  if (!op.shown) { clear(); }
  rowHeight = Math.max(rowHeight, ROW);
  chosen = cone = null;
  resize();
  const height = (rowOf[op.to] - rowOf[op.from]) * rowHeight;
  view.scrollTop = (height > view.clientHeight * 0.6 ? rowOf[op.to] : rowOf[op.from] + height / rowHeight / 2) * rowHeight - view.clientHeight * 0.45;
  view.scrollLeft = (lanes[op.lane].column + 1) * pitchOf() - (view.clientWidth - LEFT) / 2;
  tell();
}

/** Scrolls to an op or a message. */
function reveal(item) {
  rowHeight = Math.max(rowHeight, ROW);
  resize();
  view.scrollTop = rowOf[item.from] * rowHeight - view.clientHeight * 0.4;
  view.scrollLeft = (lanes[item.lane ?? item.a].column + 0.5) * pitchOf() - (view.clientWidth - LEFT) / 2;
}

/** Shows only what happened to the finding's value, and scrolls to where it got stuck. */
function follow(finding) {
  story = finding.story;
  step = steps.findIndex(step => step.finding === finding);
  const told = story.steps.map(({item}) => item).filter(item => item && !item.body);
  only = new Set([...story.messages, ...told]);
  // The request and the reply of each op.
  for (const each of messages) if (told.some(op => (each.a === op.lane || each.b === op.lane) && each.from > op.from && each.from < op.to)) only.add(each);
  Object.values(filters).forEach(each => { each.value = ""; });
  chosen = cone = null;
  filter();
  const stuck = story.steps.find(({isStuck, item}) => isStuck && item);
  if (stuck) reveal(stuck.item);
  tell();
}

/** Scrolls to the warning about a node if no op shows the failure, as for a crash. */
function showNews() {
  const news = logs.find(log => log.isNews && found[0].words.includes(`Node ${lanes[log.lane].name} `));
  if (!news) return;
  view.scrollTop = rowOf[news.from] * rowHeight - view.clientHeight * 0.6;
  view.scrollLeft = lanes[news.lane].column * pitchOf() - view.clientWidth / 3;
}

function clear() {
  Object.values(filters).forEach(each => { each.value = ""; });
  only = null;
  filter();
  tell();
}

// Mouse, touch and keys.

function distance(x, y, {from, to}) {
  const dx = to.x - from.x, dy = to.y - from.y;
  const along = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x - from.x - along * dx, y - from.y - along * dy);
}

function itemAt(x, y) {
  if (x < LEFT || y < HEAD) return null;
  const log = rowHeight > 12 && logs.find(each => each.shown && Math.abs(placeY(each.from) - y) < 7 && x > laneX(each.lane) - 7 && x < laneX(each.lane) + seen.pitch / 2);
  if (log) return log;
  let nearest = null, least = 7;
  for (const message of messages) {
    if (!message.shown || placeY(message.from) > y + 9 || message.to >= 0 && placeY(message.to) < y - 9) continue;
    const away = distance(x, y, ends(message));
    if (away < least) { nearest = message; least = away; }
  }
  return nearest ?? ops.find(op => op.shown && Math.abs(x - laneX(op.lane)) < seen.half && y > placeY(op.from) - rowHeight / 2 && y < placeY(op.to) + rowHeight / 2) ?? null;
}

canvas.onclick = event => {
  if (event.offsetY < HEAD) {
    const lane = lanes[columns[Math.floor((event.offsetX + view.scrollLeft - LEFT) / seen.pitch)]];
    const node = "=" + (lane?.node || lane?.name);
    filters.node.value = filters.node.value === node ? "" : node;
    only = null;
    filter();
  } else {
    choose(itemAt(event.offsetX, event.offsetY));
  }
};
canvas.onmousemove = event => { canvas.style.cursor = event.offsetY < HEAD || itemAt(event.offsetX, event.offsetY) ? "pointer" : "default"; };
view.onscroll = redraw;
view.addEventListener("wheel", event => {
  if (event.ctrlKey || event.metaKey) { event.preventDefault(); zoom(Math.exp(-event.deltaY / 200), event.offsetY, event.offsetX); }
}, {passive: false});

let pinch = 0;
const spread = touches => Math.hypot(touches[0].clientX - touches[1].clientX, touches[0].clientY - touches[1].clientY);
view.addEventListener("touchstart", event => { pinch = event.touches.length === 2 ? spread(event.touches) : 0; }, {passive: true});
view.addEventListener("touchmove", event => {
  if (event.touches.length !== 2 || !pinch) return;
  event.preventDefault();
  const now = spread(event.touches), box = view.getBoundingClientRect();
  zoom(now / pinch, (event.touches[0].clientY + event.touches[1].clientY) / 2 - box.top, (event.touches[0].clientX + event.touches[1].clientX) / 2 - box.left);
  pinch = now;
}, {passive: false});

const KEYS = {
  "+": () => zoom(1.3), "=": () => zoom(1.3), "-": () => zoom(1 / 1.3), n: () => go(step + 1), p: () => go(step - 1), "/": () => filters.text.focus(),
  ArrowUp: () => view.scrollBy(0, -60), ArrowDown: () => view.scrollBy(0, 60), ArrowLeft: () => view.scrollBy(-60, 0), ArrowRight: () => view.scrollBy(60, 0),
  PageUp: () => view.scrollBy(0, -0.9 * view.clientHeight), PageDown: () => view.scrollBy(0, 0.9 * view.clientHeight),
  Home: () => { view.scrollTop = 0; }, End: () => { view.scrollTop = view.scrollHeight; },
};
document.addEventListener("keydown", event => {
  if (event.key === "Escape") {
    if (chosen) choose(null); else clear();
    document.activeElement.blur();
  } else if (!event.target.closest("input, select") && !event.ctrlKey && !event.metaKey && !event.altKey && KEYS[event.key]) {
    event.preventDefault();
    KEYS[event.key]();
  }
});

fill(filters.node, "all nodes", lanes.filter(lane => lane.kind !== "client").map(lane => lane.name));
fill(filters.type, "all types", messages.map(message => plainType(message.body.type)));
fill(filters.key, "all keys", messages.flatMap(message => [...message.keys]));
Object.values(filters).forEach(each => { each.oninput = () => { only = null; filter(); }; });
byId("in").onclick = KEYS["+"];
byId("out").onclick = KEYS["-"];
document.forms[0].onsubmit = event => event.preventDefault();
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", readColours);
matchMedia("print").addEventListener("change", () => { readColours(); draw(); });
new ResizeObserver(resize).observe(view);
readColours();
// What servers tell each other all the time hides the ops. The few messages of a shrunk test explain them.
const FEW_MESSAGES = 200;
const areBusyServers = messages.length > FEW_MESSAGES && messages.some(isSegment);
if (areBusyServers && ops.some(op => blamed.has(op))) only = new Set([...ops, ...messages.filter(each => kindOf(each) !== "ink")]);
filter();
tell();
const followed = (location.hash === "#value" && found.find(finding => finding.story)) || found[0];
if (followed?.story) follow(followed); else if (steps.length) go(0); else if (found.length) showNews();
