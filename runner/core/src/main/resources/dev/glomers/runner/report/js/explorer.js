// Lets the reader choose a metric, an axis, lines and panels. Every other axis is pinned to one value, so that no mean mixes
// configurations. The choice is in the address. ExplorerData has calculated all means and intervals.

/** Values that span a larger factor get a logarithmic scale, unless the reader chooses. */
const WIDEST_LINEAR = 30;
/** A limit beyond this multiple of the largest value would squeeze the chart. */
const FARTHEST_LIMIT = 3;

/** Gives each axis its role. A choice that does not fit the case falls back to the default. */
function rolesOf(subject, chosen) {
  const named = (axes, name) => axes.find(axis => axis.name === name);
  const by = named(subject.axes, chosen.get("by")) ?? subject.axes[0];
  let free = subject.axes.filter(axis => axis !== by && axis.labels.length > 1);
  const take = role => {
    const name = chosen.get(role) ?? subject[role];
    // If the axis has moved to another role, a short one takes its place.
    const axis = name === "" ? undefined : named(free, name) ?? free.find(other => other.labels.length <= LINE_COLOURS.length);
    free = free.filter(other => other !== axis);
    return axis;
  };
  const lines = take("lines"), panels = take("panels");
  const pins = free.map(axis => {
    const index = axis.labels.indexOf(chosen.get(`at.${axis.name}`));
    return {axis, index: index < 0 ? axis.pin : index};
  });
  return {by, lines, panels, pins};
}

/** What the chart and the table show. dotsOf gives the dots of a point: its tests, or its run. */
function viewOf(subject, chosen, dotsOf) {
  const metric = subject.metrics.find(each => each.name === chosen.get("metric")) ?? subject.metrics[0];
  const {by, lines, panels, pins} = rolesOf(subject, chosen);
  const against = subject.metrics.find(each => each !== metric && each.name === chosen.get("against"));
  const on = (axis, point) => axis ? subject.points[point][subject.axes.indexOf(axis)] : 0;
  const points = [...subject.points.keys()]
    .filter(point => pins.every(pin => on(pin.axis, point) === pin.index))
    .map(point => ({
      step: on(by, point), line: on(lines, point), panel: on(panels, point),
      mean: metric.means[point], margin: metric.margins[point], limits: metric.limits[point] ?? [],
      across: against?.means[point] ?? null, change: by.links.length > 0 ? metric.steps[point] : " ", dots: dotsOf(subject, point, metric),
    }))
    .sort((one, other) => one.panel - other.panel || one.line - other.line || one.step - other.step);
  const measured = points.flatMap(point => point.dots.map(dot => dot.value));
  const most = Math.max(...measured), least = Math.min(...measured);
  const limits = [...new Set(points.flatMap(point => point.limits))];
  points.forEach(point => { point.limits = point.limits.filter(limit => limit > 0 && limit <= FARTHEST_LIMIT * most); });
  const canBeLogarithmic = measured.length > 0 && least > 0;
  // Over a linear axis of numbers, a logarithmic scale would make steady growth look as if it levelled off.
  const isWide = by.numbers.length === 0 && most / least > WIDEST_LINEAR;
  const isLogarithmic = canBeLogarithmic && (chosen.has("scale") ? chosen.get("scale") === "log" : isWide);
  const title = [metric.title + (isLogarithmic ? " (log)" : ""), ...pins.map(pin => pin.axis.labels[pin.index])].join(", ");
  const barEnds = points.map(point => point.mean + point.margin).filter(end => end > most && end <= 1.5 * most && metric.unit !== "fraction");
  const values = [...measured, ...barEnds, ...points.flatMap(point => point.limits)];
  return {subject, metric, against, by, lines, panels, pins, points, values, limits, title, canBeLogarithmic, isLogarithmic};
}

function menusOf(subjects, view, choose) {
  const menu = (label, key, options, value) => {
    const made = choice(label, options, value, next => choose(key, next));
    made.lastChild.name = key;
    return options.length > 1 ? [made] : [];
  };
  const plain = names => names.map(name => [name, name]);
  const otherMetrics = view.subject.metrics.filter(metric => metric !== view.metric).map(metric => metric.name);
  const axes = (...taken) => plain(view.subject.axes.filter(axis => axis.labels.length > 1 && !taken.includes(axis)).map(axis => axis.name));
  return [
    ...menu("case", "case", plain(subjects.map(subject => subject.name)), view.subject.name),
    ...menu("metric", "metric", plain(view.subject.metrics.map(metric => metric.name)), view.metric.name),
    ...menu("by", "by", axes(), view.by.name),
    ...menu("lines", "lines", [["", "none"], ...axes(view.by)], view.lines?.name ?? ""),
    ...menu("panels", "panels", [["", "none"], ...axes(view.by, view.lines)], view.panels?.name ?? ""),
    ...view.pins.flatMap(({axis, index}) => menu(axis.name, `at.${axis.name}`, plain(axis.labels), axis.labels[index])),
    ...menu("against", "against", [["", "none"], ...plain(otherMetrics)], view.against?.name ?? ""),
    ...menu("scale", "scale", plain(view.canBeLogarithmic ? ["linear", "log"] : []), view.isLogarithmic ? "log" : "linear"),
  ];
}

/** As Numbers.factor writes it. */
function ratioText(point, reference) {
  if (point.change === "x") return "✗";
  if (!reference || reference === point || !(point.mean > 0 && reference.mean > 0)) return "";
  const ratio = point.mean / reference.mean;
  return `${Number(ratio.toPrecision(ratio >= 1 && ratio < 2 ? 3 : 2))} ×`;
}

/** The numbers of the chart, with a row for each value of its axis and a column for each line. */
function numbersOf({by, lines, panels, points, metric, against}) {
  const columns = new Map();
  for (const point of points) {
    const name = [lines?.labels[point.line], panels?.labels[point.panel]].filter(Boolean).join(", ") || metric.title;
    if (!columns.has(name)) columns.set(name, []);
    columns.get(name)[point.step] = point;
  }
  const isHistory = by.links.length > 0;
  const hasMean = point => point && point.mean !== null;
  const entry = (line, step) => {
    const point = line[step];
    if (!hasMean(point)) {
      const failed = point?.dots.some(dot => dot.hasFailed) ? point.dots : [];
      return element("td", {}, failed.length ? `✗ ${shown(failed.reduce((sum, dot) => sum + dot.value, 0) / failed.length)}` : NOTHING);
    }
    const reference = isHistory ? point.change !== " " && line.slice(0, step).findLast(hasMean) : line.find(hasMean);
    return element("td", {}, element("span", {}, shown(point.mean, metric.unit === "count" ? "" : metric.unit)), " ",
      element("small", {}, point.margin === null ? "" : `± ${shown(point.margin)}`), " ", element("b", {}, ratioText(point, reference)),
      against ? ` against ${shown(point.across)}` : "");
  };
  const heading = (scope, text) => element("th", {scope}, text);
  const rows = by.labels.map((label, step) => element("tr", {}, heading("row", label), ...[...columns.values()].map(line => entry(line, step))));
  return [
    element("div", {class: "scroll", tabindex: 0, role: "region", "aria-label": "numbers of the chart"}, element("table", {class: "side-by-side"},
      element("thead", {}, element("tr", {}, element("td"), ...[...columns.keys()].map(name => heading("col", name)))), element("tbody", {}, ...rows))),
    element("p", {class: "quiet"}, `Ratios are to the ${isHistory ? "run before a step" : "first mean of their column"}. ± gives the 95 % confidence interval of a mean.`),
  ];
}

/** The chart is one stop for the tab key. The arrow keys go from dot to dot, and the status line describes the dot. */
function startDots(svg, status) {
  const dots = [...svg.querySelectorAll("a")];
  const steps = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1, Home: -Infinity, End: Infinity};
  dots[0]?.setAttribute("tabindex", 0);
  dots.forEach((dot, index) => {
    dot.addEventListener("focus", () => { status.textContent = dot.textContent; });
    dot.addEventListener("keydown", event => {
      if (!(event.key in steps)) return;
      event.preventDefault();
      dots[Math.max(0, Math.min(dots.length - 1, index + steps[event.key]))].focus();
    });
  });
}

function explanationOf(view, dotName) {
  if (view.values.length === 0) return "No test has measured this metric with these values.";
  return `A dot is one ${dotName}, and opens it.`
    + (view.against ? ` The dots of a configuration all stand at its mean of ${view.against.name}.` : "")
    + (view.points.some(point => point.margin !== null) ? " Bars are 95 % confidence intervals of the arithmetic means, dotted if cut off." : "")
    + (view.limits.length > 0 ? ` Limit: ${view.limits.map(limit => shown(limit)).join(", ")}.` : "");
}

/** Replaces the content of the element, which has the data. Its attribute data-of tells the explorers of a page apart. */
function startExplorer(root, dotName, dotsOf, helpOf = () => "") {
  const subjects = JSON.parse(root.querySelector("script").textContent);
  if (subjects.length === 0) return;
  const controls = element("div", {class: "controls"}), canvas = element("div", {class: "canvas"});
  const status = element("p", {class: "quiet", role: "status"}), table = element("div");
  const numbers = element("details", {open: !root.dataset.of}, element("summary", {}, "The numbers of this chart"), table);
  let chosen = new URLSearchParams(), view, width;
  const save = element("button", {type: "button", onclick: () => element("a", {
    download: `${view.metric.name}-by-${view.by.name}.svg`,
    href: `data:image/svg+xml,${encodeURIComponent(plotFile(canvas.firstChild))}`,
  }).click()}, "Save as SVG");
  const drawChart = () => {
    width = canvas.clientWidth;
    canvas.replaceChildren(plot(view, Math.max(PLOT.minPanel, width)));
    startDots(canvas.firstChild, status);
  };
  const draw = () => {
    view = viewOf(subjects.find(subject => subject.name === chosen.get("case")) ?? subjects[0], chosen, dotsOf);
    controls.replaceChildren(...menusOf(subjects, view, choose), save);
    table.replaceChildren(...numbersOf(view));
    status.textContent = `${explanationOf(view, dotName)} ${helpOf(view.metric.name)}`;
    numbers.open ||= chosen.size > 0;
    drawChart();
  };
  const choose = (key, value) => {
    if (key === "case") chosen = new URLSearchParams();
    if (root.dataset.of) chosen.set("of", root.dataset.of);
    chosen.set(key, value);
    history.replaceState(null, "", `#${chosen}`);
    draw();
    [...controls.querySelectorAll("select")].find(select => select.name === key).focus();
  };
  const follow = () => {
    const address = new URLSearchParams(location.hash.slice(1));
    const isForThis = location.hash.includes("=") && (address.get("of") ?? undefined) === root.dataset.of;
    if (isForThis) chosen = address;
    if (isForThis || !view) draw();
    if (isForThis) root.scrollIntoView({block: "start"});
  };
  root.replaceChildren(controls, canvas, status, numbers);
  addEventListener("hashchange", follow);
  addEventListener("resize", () => { if (canvas.clientWidth !== width) drawChart(); });
  follow();
}
