// The explorer: its menus, the table of its means, and the chart that plot.js draws.

function menusOf(subjects, view, choose) {
  const menu = (label, key, options, value) => {
    const made = choice(label, options, value, next => choose(key, next));
    made.lastChild.name = key;
    return options.length > 1 ? [made] : [];
  };
  const plain = names => names.map(name => [name, name]);
  const metrics = taken => view.subject.metrics.filter(metric => metric !== taken).map(metric => [metric.name, metric.title]);
  const axes = (...taken) =>
    plain(view.subject.axes.filter(axis => (axis.labels.length > 1 || axis === view.by) && !taken.includes(axis)).map(axis => axis.name));
  return [
    ...menu("case", "case", plain(subjects.map(subject => subject.name)), view.subject.name),
    ...menu("metric", "metric", metrics(), view.metric.name),
    ...menu("by", "by", axes(), view.by.name),
    ...menu("lines", "lines", [["", "none"], ...axes(view.by)], view.lines?.name ?? ""),
    ...menu("panels", "panels", [["", "none"], ...axes(view.by, view.lines)], view.panels?.name ?? ""),
    ...view.pins.flatMap(({axis, index}) =>
      menu(axis.name, `at.${axis.name}`, [...plain(axis.labels), ["mean", "mean over all"]], axis.labels[index] ?? "mean")),
    ...menu("against", "against", [["", "none"], ...metrics(view.metric)], view.against?.name ?? ""),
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

const isHistory = view => view.by.links.length > 0;

function cellOfMean(mean, metric, limits, ...more) {
  const value = mean === null ? "" : Number(mean.toPrecision(6));
  return element("td", {"data-value": value}, element("span", {}, shownMean(mean, metric.unit, limits)), ...more);
}

/** The content of the table, with a row for each value of the axis across and a column for each line. */
function numbersOf(view) {
  const {by, lines, panels, metric, against} = view;
  const columns = groupedBy(view.points, point => `${point.panel} ${point.line}`);
  const nameOf = ([{line, panel, settings, omitsSettings}]) => [lines?.labels[line], panels?.labels[panel]].filter(Boolean).join(", ")
    || (omitsSettings ? `mean of ${settings} ${settings === 1 ? "setting" : "settings"}` : "mean");
  const entries = (column, step) => {
    const point = column.find(each => each.step === step), measured = column.filter(each => each.mean !== null);
    const across = against ? [cellOfMean(point?.across ?? null, against, [])] : [];
    if (!measured.includes(point)) return [element("td", {"data-value": ""}, point?.dots.some(dot => dot.hasFailed) ? "✗" : NOTHING), ...across];
    const reference = isHistory(view) ? point.change !== " " && measured[measured.indexOf(point) - 1] : measured[0];
    return [cellOfMean(point.mean, metric, point.limits, " ", element("b", {}, ratioText(point, reference))), ...across];
  };
  const heading = (scope, text) => element("th", {scope}, text);
  const headings = columns.map(nameOf).flatMap(name => against ? [name, `${name}: ${against.title}`] : [name]);
  return [
    element("caption", {}, metric.title),
    element("thead", {}, element("tr", {}, element("td"), ...headings.map(name => heading("col", name)))),
    element("tbody", {}, ...by.labels.map((label, step) =>
      element("tr", {}, heading("row", label), ...columns.flatMap(column => entries(column, step))))),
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
  const limits = [...new Set(view.points.flatMap(point => point.limits))];
  return [
    view.isAveraged ? "A dot is a mean over settings." : `A dot is one ${dotName}, and opens it.`,
    view.points.some(point => point.dots.some(dot => dot.hasFailed)) && `A cross is a ${dotName} that has failed.`,
    view.points.some(point => point.omitsSettings) && `The means leave out settings in which some values of ${view.by.name} have no figure.`,
    view.against && `The dots of a configuration all stand at its mean of ${view.against.name}.`,
    limits.length > 0 && `Limit: ${limits.map(limit => shownMean(limit, view.metric.unit, [])).join(", ")}.`,
  ].filter(Boolean).join(" ");
}

/** Replaces the content of the element, which has the data. Its attribute data-of tells the explorers of a page apart. */
function startExplorer(root, dotName, dotsOf, helpOf = () => "") {
  const subjects = JSON.parse(root.querySelector("script").textContent);
  if (subjects.length === 0) return;
  const part = addressPart(root.dataset.of ?? root.id, root.closest("[id]").id);
  const controls = element("div", {class: "controls"}), canvas = element("div", {class: "canvas"});
  const status = element("p", {class: "quiet", role: "status"}), ratios = element("p", {class: "quiet"});
  const table = element("table", {class: "side-by-side"});
  const numbers = element("details", {open: !root.dataset.of}, element("summary", {}, "The numbers of this chart"),
    element("div", {class: "scroll", tabindex: 0, role: "region", "aria-label": "numbers of the chart"}, table), ratios);
  let view, width;
  const fileName = () => `${view.metric.name}-by-${view.by.name}`;
  const save = element("button", {type: "button", onclick: () => saveFile(`${fileName()}.svg`, "image/svg+xml", plotFile(canvas.firstChild))}, "Save as SVG");
  const drawChart = () => {
    width = canvas.clientWidth;
    canvas.replaceChildren(plot(view, Math.max(PLOT.minPanel, width)));
    startDots(canvas.firstChild, status);
  };
  const choose = (key, value) => {
    // Another case has other axes.
    const dropped = key === "case" ? [...part.read().keys()].map(old => [old, null]) : [];
    part.choose({...Object.fromEntries(dropped), [key]: value});
    [...controls.querySelectorAll("select")].find(select => select.name === key)?.focus();
  };
  root.replaceChildren(controls, canvas, status, numbers);
  addEventListener("resize", () => { if (canvas.clientWidth !== width) drawChart(); });
  part.follow(chosen => {
    view = viewOf(subjects.find(subject => subject.name === chosen.get("case")) ?? subjects[0], chosen, dotsOf);
    controls.replaceChildren(...menusOf(subjects, view, choose), save);
    table.replaceChildren(...numbersOf(view));
    table.dataset.csv = fileName();
    ratios.textContent = `Ratios are to the ${isHistory(view) ? "run before a step" : "first mean of their column"}.`;
    status.textContent = `${explanationOf(view, dotName)} ${helpOf(view.metric.name)}`;
    numbers.open ||= chosen.size > 0;
    drawChart();
  });
}
