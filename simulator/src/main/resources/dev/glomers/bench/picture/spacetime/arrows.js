// Draws the messages, with their labels.

const LOST_GAP = 12;

/** The ends of an arrow: at the edge of a client's bar, or on the line of a node or service. That of a lost message stops just short. */
function ends(message) {
  const half = seen.half, a = laneX(message.a), b = laneX(message.b), side = b >= a ? 1 : -1;
  const isLost = message.to < 0;
  const from = {x: a + (lanes[message.a].kind === "client" ? side * half : 0), y: placeY(message.from)};
  const to = {x: b - (lanes[message.b].kind === "client" ? side * half : 0), y: isLost ? from.y + rowHeight : placeY(message.to)};
  return isLost ? {from, to: {x: to.x - side * Math.min(LOST_GAP, seen.pitch / 4), y: to.y}} : {from, to};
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
  const marked = chosen ?? matches[match];
  if (marked?.body && marked.shown) {
    pen.strokeStyle = colours[marked.to < 0 ? "lost" : kindOf(marked)];
    pen.lineWidth = 4;
    pen.beginPath();
    line(marked);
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
const contentOf = message => (isSegment(message) && message.body.line) || [message.body.type, ...Object.entries(message.body)
  .filter(([name]) => !["type", "msg_id", "in_reply_to", "…"].includes(name) && kindOf(message) !== "client")
  .map(([name, value]) => `${name === plainType(message.body.type) ? "" : `${name}=`}${JSON.stringify(value)}`.slice(0, 60))].join(" ");
const labelOf = message => message.label ??= (message.to < 0 ? `to ${lanes[message.b].name}: ` : "") + contentOf(message);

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
    if (message.to < 0) labelled.push({left: to.x - 4, right: to.x + 4, y: to.y});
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
  for (const {x, y, side, text, width} of labels) {
    write(cut(text, width), x, y, colours.ink, side > 0 ? "left" : "right");
    labelled.push({left: side > 0 ? x : x - width, right: side > 0 ? x + width : x, y});
  }
}
