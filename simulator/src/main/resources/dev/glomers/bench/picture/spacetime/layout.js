// Filters and layout.

const filters = {node: byId("node"), type: byId("type"), key: byId("key"), text: byId("text")};
const plainType = type => String(type).replace(/_ok$/, "");
const rowOf = new Int32Array(times.length + 1);
let rowTimes = [], rowCount = 1, rowHeight = ROW, columns = [], usedLanes = [], chosen = null, step = -1, cone = null, colours = {};
/** The story whose messages are highlighted, and all items to show if others are hidden. */
let story = null, only = null;
/** The message whose sender and receiver must fit into the window together. */
let neighbours = null;

function fill(select, all, values) {
  const order = new Intl.Collator("en", {numeric: true});
  select.append(new Option(all, ""), ...[...new Set(values)].sort(order.compare).map(value => new Option(value.length > 40 ? value.slice(0, 39) + "…" : value, "=" + value)));
  select.disabled = select.length < 3;
}

function filter() {
  const [node, type, key] = [filters.node, filters.type, filters.key].map(select => select.value.slice(1));
  const [anyType, anyKey] = [filters.type, filters.key].map(select => !select.value);
  const text = filters.text.value.trim().toLowerCase().replace(/…$/, "");
  // A search for 7 should match neither 17 nor a message id.
  const number = /^\d+$/.test(text) ? new RegExp(`(?<!"(msg_id|in_reply_to)":)\\b${text}\\b`) : null;
  const has = words => number ? number.test(words) : words.toLowerCase().includes(text);
  const hasAny = texts => !text || texts().some(has);
  const isAt = lane => !node || lanes[lane].name === node || lanes[lane].node === node;
  for (const each of messages) {
    each.shown = (isAt(each.a) || isAt(each.b)) && (anyType || plainType(each.body.type) === type) && (anyKey || each.keys.has(key))
      && hasAny(() => [labelOf(each), `${each.src} ${each.dest} ${textOf(each)}`]);
  }
  for (const op of ops) {
    op.shown = isAt(op.lane) && (anyType || op.f === type || op.types.has(type)) && (anyKey || op.keys.has(key))
      && hasAny(() => [`${op.asked} ${endOf(op)}`, op.more]);
  }
  for (const log of logs) log.shown = isAt(log.lane) && anyType && anyKey && hasAny(() => [log.text]);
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
  usedLanes = lanes.map((lane, place) => place).filter(place => !isFiltered || used.has(place));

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
  arrangeColumns();
}

/** Puts the lanes in their usual order, unless the ends of the message in view would be too far apart. */
function arrangeColumns() {
  columns = [...usedLanes];
  const [a, b] = [neighbours?.a, neighbours?.b].map(lane => columns.indexOf(lane));
  if (a >= 0 && b >= 0 && (Math.abs(a - b) + 1) * pitchOf() > view.clientWidth - LEFT) {
    columns.splice(a + Math.sign(b - a), 0, ...columns.splice(b, 1));
  }
  lanes.forEach(lane => { lane.column = -1; });
  columns.forEach((place, column) => { lanes[place].column = column; });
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
