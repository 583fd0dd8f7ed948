// Charts come drawn. This adds a tip at the pointer, keys that go from mark to mark, and a legend that hides.

/** How far from a mark the pointer still means it, in pixels. */
const NEAR = 24;

/** The figure at a place of an axis. */
function figureAt(ends, part) {
  const [low, high, isLogarithmic] = ends.split(" ");
  return isLogarithmic ? low * (high / low) ** part : Number(low) + part * (high - low);
}

/** Each mark and dot that can be seen: where it lies across as a share of its plot, and down in pixels. */
function marksIn(panels) {
  return [...panels.querySelectorAll(".plot")].flatMap(plot => {
    const marks = [...plot.querySelectorAll("use")].map(element =>
      ({plot, element, across: parseFloat(element.getAttribute("x")) / 100, down: Number(element.getAttribute("y"))}));
    const dots = [...plot.querySelectorAll(".dots")].flatMap(element =>
      [...element.getAttribute("d").matchAll(/M([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({plot, element, across: x / 1000, down: Number(y)})));
    const isSeen = new Map([...marks, ...dots].map(({element}) => [element, element.getClientRects().length > 0]));
    return [...marks, ...dots].filter(({element}) => isSeen.get(element));
  });
}

function wordsOf({plot, element, across, down}) {
  const template = element.dataset.words ?? element.closest("[data-words]")?.dataset.words;
  if (!template) return "";
  const bottom = Number(plot.dataset.bottom), top = Number(plot.dataset.top);
  return template.replace("{x}", () => shown(figureAt(plot.dataset.x, across)))
    .replace("{y}", () => shown(figureAt(plot.dataset.y, (bottom - down) / (bottom - top))));
}

const tip = element("p", {class: "tip", role: "status", hidden: true});
let ring = null;

/** Puts the tip beside a mark, inside of the window; nothing takes it away. */
function point(mark) {
  tip.hidden = !mark;
  ring?.remove();
  if (!mark) return;
  ring ??= document.createElementNS(mark.plot.namespaceURI, "circle");
  const box = mark.plot.getBoundingClientRect();
  const x = box.left + mark.across * box.width, y = box.top + mark.down;
  for (const [name, value] of [["class", "at"], ["r", 10], ["cx", `${100 * mark.across}%`], ["cy", mark.down]]) ring.setAttribute(name, value);
  mark.plot.append(ring);
  tip.textContent = wordsOf(mark);
  const wide = tip.offsetWidth, tall = tip.offsetHeight, room = document.documentElement.clientWidth;
  tip.style.left = `${scrollX + Math.max(8, x + 16 + wide < room ? x + 16 : Math.min(x - 16 - wide, room - wide - 8))}px`;
  tip.style.top = `${scrollY + (y - tall - 12 > 0 ? y - tall - 12 : y + 16)}px`;
}

function startPanels(panels) {
  let marks = null, place = -1;
  const nearest = event => {
    const plot = event.target.closest(".panel")?.querySelector(".plot");
    if (!plot) return null;
    marks ??= marksIn(panels);
    const box = plot.getBoundingClientRect();
    const distance = mark => Math.hypot(box.left + mark.across * box.width - event.clientX, box.top + mark.down - event.clientY);
    const near = marks.filter(mark => mark.plot === plot).map(mark => [distance(mark), mark]).filter(([far]) => far < NEAR);
    return near.length ? near.reduce((one, other) => other[0] < one[0] ? other : one)[1] : null;
  };
  const go = to => {
    marks ??= marksIn(panels);
    place = Math.max(0, Math.min(marks.length - 1, to));
    point(marks[place]);
  };
  // Where nothing opens, a finger gets the tip that a mouse has already.
  const open = mark => {
    const link = mark?.element.closest("a");
    if (link) followAnchor(link.getAttribute("href"));
    else point(mark);
  };
  const steps = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1, Home: -Infinity, End: Infinity};
  panels.tabIndex = 0;
  panels.addEventListener("pointerenter", () => { marks = null; });
  panels.addEventListener("pointermove", event => point(nearest(event)));
  panels.addEventListener("pointerleave", () => point(null));
  panels.addEventListener("click", event => {
    if (hasModifier(event) || event.target.closest("button")) return;
    // Where dots overlap, the one with the tip opens, and not the topmost one.
    event.preventDefault();
    open(nearest(event));
  });
  panels.addEventListener("focus", () => { marks = null; if (panels.matches(":focus-visible")) go(place); });
  panels.addEventListener("blur", () => point(null));
  panels.addEventListener("keydown", event => {
    if (event.target !== panels) return;
    if (event.key in steps) go(place + steps[event.key]);
    else if (event.key === "Enter") open(marks?.[place]);
    else if (event.key === "Escape") point(null);
    else return;
    event.preventDefault();
  });
}

/** A key of a legend hides what it stands for, and shows it again. */
function startKey(key, chart) {
  const groups = chart.querySelectorAll(`.plot [data-s="${key.dataset.s}"]`);
  if (groups.length === 0) return;
  const turn = () => {
    const isShown = key.getAttribute("aria-pressed") !== "true";
    key.setAttribute("aria-pressed", `${isShown}`);
    groups.forEach(marks => marks.classList.toggle("off", !isShown));
  };
  for (const [name, value] of [["role", "button"], ["tabindex", "0"], ["aria-pressed", "true"]]) key.setAttribute(name, value);
  key.addEventListener("click", turn);
  key.addEventListener("keydown", event => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    turn();
  });
}

function startCharts() {
  document.body.append(tip);
  // A browser's own tip would stand beside ours.
  document.querySelectorAll(".plot use > title").forEach(title => { title.parentNode.dataset.words = title.textContent; title.remove(); });
  for (const chart of document.querySelectorAll(".chart")) {
    chart.querySelectorAll(".panels").forEach(startPanels);
    chart.querySelectorAll(".keys > [data-s]").forEach(key => startKey(key, chart));
  }
}
