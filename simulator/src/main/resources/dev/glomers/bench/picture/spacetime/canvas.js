// Draws the lanes, faults, ops and log lines that are in view.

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
/** The positions of the labels of messages and of the crosses of lost ones, which the names of faults must not cover either. */
let labelled = [];
const inWay = (left, right, y, texts = taken) => texts.filter(text => Math.abs(text.y - y) < 11 && text.left < right && text.right > left);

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
  labelled = [];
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
  drawAskedTime(width);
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
    while (y < end - LINE && inWay(LEFT, LEFT + 12 + text.length * LETTER, y, [...taken, ...labelled]).length) y += LINE / 2;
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

/** The time to which the reader has gone last, or null. */
let askedTime = null;

/** Draws a line between the events before that time and those after it. */
function drawAskedTime(width) {
  if (askedTime === null) return;
  const y = rowY(rowTimes.findLastIndex(time => time < askedTime) + 0.5);
  pen.fillStyle = colours.value;
  pen.fillRect(0, y - 1, width, 2);
  pen.fillRect(0, y - 8, LEFT - 5, 16);
  write(seconds(askedTime), LEFT - 10, y, colours.paper, "right", colours.value);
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
