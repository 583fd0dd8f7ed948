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
    refilter();
    remember();
  } else {
    choose(itemAt(event.offsetX, event.offsetY));
  }
};
canvas.onmousemove = event => { canvas.style.cursor = event.offsetY < HEAD || itemAt(event.offsetX, event.offsetY) ? "pointer" : "default"; };
view.onscroll = followScrolling;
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
  "+": () => zoom(1.3), "=": () => zoom(1.3), "-": () => zoom(1 / 1.3), "/": () => filters.text.focus(), t: () => timeField.select(),
  n: () => { go(step + 1); remember(); }, p: () => { go(step - 1); remember(); },
  ArrowUp: () => view.scrollBy(0, -60), ArrowDown: () => view.scrollBy(0, 60), ArrowLeft: () => view.scrollBy(-60, 0), ArrowRight: () => view.scrollBy(60, 0),
  PageUp: () => view.scrollBy(0, -0.9 * view.clientHeight), PageDown: () => view.scrollBy(0, 0.9 * view.clientHeight),
  Home: () => { view.scrollTop = 0; }, End: () => { view.scrollTop = view.scrollHeight; },
};
document.addEventListener("keydown", event => {
  if (event.key === "Escape") {
    if (chosen) choose(null); else clear();
    remember();
    document.activeElement.blur();
  } else if (!event.target.closest("input, select") && !event.ctrlKey && !event.metaKey && !event.altKey && KEYS[event.key]) {
    event.preventDefault();
    KEYS[event.key]();
  }
});

// These two are not in spacetime.html, because a server also gives this script to the pages of earlier releases.
const matchCount = Object.assign(element("output"), {id: "matches", className: "quiet"});
const timeField = Object.assign(element("input"), {id: "time", inputMode: "decimal", size: 7, autocomplete: "off", title: "Go to a time, in seconds"});
filters.text.after(matchCount, element("label", "at ", timeField, " s"));

timeField.onchange = () => {
  const asked = Number.parseFloat(timeField.value.replace(",", "."));
  if (!(asked >= 0)) return setMoment(moment);
  // The few events of one value are hardly ever at the time that somebody asks for.
  if (only) clear();
  askedTime = Math.min(asked * 1e9, times.at(-1) ?? 0);
  goToTime(askedTime);
  redraw();
  remember();
};
for (const field of Object.values(filters)) {
  field.autocomplete = "off";
  field[field === filters.text ? "oninput" : "onchange"] = () => {
    const isTyping = field === filters.text && new URLSearchParams(location.hash.slice(1)).has("text");
    only = null;
    refilter();
    remember(isTyping);
  };
}
filters.text.onkeydown = event => {
  if (event.key !== "Enter") return;
  goToMatch(event.shiftKey ? -1 : 1);
  remember(true);
};
byId("in").onclick = KEYS["+"];
byId("out").onclick = KEYS["-"];
document.forms[0].onsubmit = event => event.preventDefault();
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", readColours);
matchMedia("print").addEventListener("change", () => { readColours(); draw(); });
new ResizeObserver(fitToWindow).observe(view);
