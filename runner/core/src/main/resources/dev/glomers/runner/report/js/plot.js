// Draws the explorer's view as one SVG element, with its title and legend, so that it can be saved as it is.

/** The colours of MarkStyle.ofAlternative, and shapes that repeat them for readers who see none. */
const LINE_COLOURS = ["#0072b2", "#e69f00", "#009e73", "#8a63d2", "#56b4e9", "#cc79a7", "#7f7f7f", "#d55e00"];
const LINE_SHAPES = ["m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0z", "m-3 -3h6v6h-6z", "m0 -4.5l4.5 4.5l-4.5 4.5l-4.5 -4.5z"];
const CROSS = "m-4 -4l8 8m0 -8l-8 8";
const FAILURE_COLOUR = "#e5323e";
/** Sizes in pixels. */
const PLOT = {letter: 7, textLine: 18, nameLine: 14, left: 52, height: 190, lane: 11, minPanel: 250, margin: 16};

function shape(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  made.append(...children);
  return made;
}

const segment = (style, [x1, y1], [x2, y2]) => shape("line", {class: style, x1, y1, x2, y2});
const caption = (style, x, y, text, anchor = "start") => shape("text", {class: style, x, y, "text-anchor": anchor}, text);
const paintOf = line => ({fill: LINE_COLOURS[line % LINE_COLOURS.length], stroke: LINE_COLOURS[line % LINE_COLOURS.length]});
const markerOf = (line, [x, y]) => `M${x} ${y}${LINE_SHAPES[line % LINE_SHAPES.length]}`;
const clipped = (text, width) => text.length * PLOT.letter <= width ? text : `${text.slice(0, width / PLOT.letter - 1)}…`;

const wrapped = (text, width) => text.match(new RegExp(`\\S.{0,${Math.floor(width / (PLOT.letter + 0.5)) - 1}}(?=\\s|$)|\\S+`, "g")) ?? [];
const tickText = (tick, metric) => shownMean(tick, metric.unit === "count" ? "ratio" : metric.unit, []);

/** Writes a centred text on as many lines as it needs, and returns their height. */
function drawCentred(panel, style, text, y, width) {
  const lines = wrapped(text, width);
  lines.forEach((line, index) => panel.append(caption(style, width / 2, y + index * PLOT.textLine, clipped(line, width), "middle")));
  return lines.length * PLOT.textLine;
}

/** A scale with round ticks. Its function gives the position of a value from 0 to 1, and cuts off what lies outside. */
function valueScale(values, isLogarithmic) {
  const most = values.reduce((one, other) => Math.max(one, other), 0) || 1;
  const least = values.reduce((one, other) => Math.min(one, other), most);
  const steps = (from, to) => Array.from({length: to - from + 1}, (_, index) => from + index);
  let ticks;
  if (isLogarithmic) {
    ticks = steps(Math.floor(Math.log10(least)), Math.floor(Math.log10(most)) + 1).map(power => 10 ** power);
  } else {
    const rough = (most - Math.min(0, least)) / 5;
    const step = [1, 2, 5, 10].map(digit => digit * 10 ** Math.floor(Math.log10(rough))).find(size => size >= rough);
    ticks = steps(Math.floor(Math.min(0, least) / step), Math.ceil(most / step)).map(count => count * step);
  }
  const stretch = isLogarithmic ? Math.log : value => value;
  const low = ticks[0], high = ticks.at(-1);
  const share = value => (stretch(Math.min(high, Math.max(low, value))) - stretch(low)) / (stretch(high) - stretch(low));
  return {ticks, share};
}

/** Writes centred texts, given as pairs of x and text, and skips those that would overlap or leave the panel. */
function drawTicks(panel, texts, y, width) {
  let free = 0;
  for (const [x, text] of texts) {
    const half = text.length * (PLOT.letter + 0.7) / 2, centre = Math.max(half, Math.min(x, width - half));
    if (text === "" || centre - half < free) continue;
    panel.append(caption("quiet", centre, y, text, "middle"));
    free = centre + half + 6;
  }
}

/** Draws a frame in which numbers run across. Returns its height, and a function that places a value. */
function frameOfNumbers(panel, {by, lines, metric}, scale, width) {
  const left = PLOT.left, right = width - PLOT.margin, top = PLOT.textLine + 6, bottom = top + PLOT.height;
  const span = by.numbers.at(-1) - by.numbers[0] || 1;
  const x = step => left + PLOT.margin + (by.numbers[step] - by.numbers[0]) / span * (right - left - 2 * PLOT.margin);
  const y = value => bottom - scale.share(value) * PLOT.height;
  for (const tick of scale.ticks) {
    panel.append(segment("line", [left, y(tick)], [right, y(tick)]), caption("quiet", left - 5, y(tick) + 4, tickText(tick, metric), "end"));
  }
  drawTicks(panel, by.values.map((value, step) => [x(step), clipped(value, 200)]), bottom + PLOT.textLine, width);
  const titleHeight = drawCentred(panel, "quiet", by.title, bottom + 2 * PLOT.textLine, width);
  const dodge = line => lines && lines.labels.length <= LINE_COLOURS.length ? 4 * line - 2 * (lines.labels.length - 1) : 0;
  return {height: bottom + 1.5 * PLOT.textLine + titleHeight, place: (step, line, value, shift = 0) => [x(step) + dodge(line) + shift, y(value)]};
}

/** Writes each name at the nearest free place beside its position. A name without such a place is only in the table. */
function drawNames(panel, names, width) {
  const taken = names.map(({position: [x, y]}) => ({left: x - 6, right: x + 6, y}));
  const isFree = box => box.left >= PLOT.left && box.right <= width && box.y > PLOT.textLine && box.y < PLOT.textLine + PLOT.height
    && taken.every(other => other.right < box.left || box.right < other.left || Math.abs(other.y - box.y) >= PLOT.nameLine);
  for (const {name, position: [x, y]} of names) {
    const text = clipped(name, 0.5 * width), length = text.length * PLOT.letter;
    const box = [0, -1, 1, -2, 2, -3, 3, -4, 4]
      .flatMap(line => [x + 10, x - 10 - length].map(left => ({left, right: left + length, y: y + line * (PLOT.nameLine + 1)}))).find(isFree);
    if (!box) continue;
    taken.push(box);
    const isRight = box.left > x, end = isRight ? box.left : box.right;
    if (box.y !== y) panel.append(segment("axis", [x, y], [end, box.y]));
    panel.append(caption("name", end, box.y + 4, text, isRight ? "start" : "end"));
  }
}

/** A frame for a trade-off: each configuration stands at its mean of a second metric, and has its name beside it. */
function frameOfMetric(panel, view, scale, width, points) {
  const {ticks} = valueScale(view.points.map(point => point.across ?? 0), false);
  // The axis has the ticks, and between them an unlabelled step for each configuration.
  const numbers = [...ticks.slice(0, -1), ...points.map(point => point.across), ticks.at(-1)];
  const texts = ticks.map(tick => tickText(tick, view.against));
  const values = [...texts.slice(0, -1), ...points.map(() => ""), texts.at(-1)];
  const frame = frameOfNumbers(panel, {by: {numbers, values, title: view.against.title}, metric: view.metric}, scale, width);
  const stepOf = (step, line) => ticks.length - 1 + points.findIndex(point => point.step === step && point.line === line);
  const place = (step, line, value, shift) => frame.place(stepOf(step, line), line, value, shift);
  drawNames(panel, points.map(point => ({name: view.by.labels[point.step], position: place(point.step, point.line, point.mean)})), width);
  return {height: frame.height, place};
}

/** A frame for values without an order, which get a row each. Long labels stand above their rows. */
function frameOfRows(panel, {by, lines, metric}, scale, width) {
  const longest = 10 + PLOT.letter * Math.max(...by.labels.map(label => label.length)), isBeside = longest <= 0.45 * width;
  const left = isBeside ? longest : PLOT.margin, right = width - PLOT.margin, top = PLOT.textLine + 2, head = isBeside ? 0 : PLOT.nameLine;
  const lanes = 1 + (lines?.labels.length ?? 1), row = head + Math.max(PLOT.lane * lanes, 0.6 * PLOT.height / by.labels.length);
  const bottom = top + row * by.labels.length;
  const x = value => left + scale.share(value) * (right - left);
  const y = (step, line) => top + row * step + head + (row - head) * (line + 1) / lanes;
  scale.ticks.forEach(tick => panel.append(segment("line", [x(tick), top], [x(tick), bottom])));
  drawTicks(panel, scale.ticks.map(tick => [x(tick), tickText(tick, metric)]), bottom + PLOT.textLine, width);
  by.labels.forEach((label, step) => panel.append(
    isBeside ? caption("", left - 8, top + (step + 0.5) * row + 4, label, "end") : caption("name", 0, top + step * row + head, clipped(label, width)),
    segment("line row", [0, top + (step + 1) * row], [right, top + (step + 1) * row])));
  return {height: bottom + 1.5 * PLOT.textLine, place: (step, line, value, shift = 0) => [x(value), y(step, line) + shift]};
}

/** Draws one configuration: its limits, its mean, the line from the previous one, and its dots. */
function drawPoint(panel, point, previous, place) {
  const at = (value, shift) => place(point.step, point.line, value, shift);
  const before = value => place(previous.step, point.line, value);
  const group = shape("g", paintOf(point.line));
  for (const limit of point.drawnLimits) {
    group.append(segment("limit", previous?.drawnLimits.includes(limit) ? before(limit) : at(limit, -12), at(limit, 12)));
  }
  if (point.mean !== null) {
    if (previous && previous.mean !== null) group.append(segment("mean", before(previous.mean), at(point.mean)));
    group.append(segment("mean", at(point.mean, -6), at(point.mean, 6)));
  }
  point.dots.forEach((dot, index) => {
    const position = at(dot.value, 6 * ((index + 0.5) / point.dots.length - 0.5));
    const look = dot.hasFailed
      ? {d: `M${position.join(" ")}${CROSS}`, stroke: FAILURE_COLOUR, "stroke-width": 2}
      : {d: markerOf(point.line, position), "fill-opacity": 0.45, ...dot.missesLimit && {stroke: FAILURE_COLOUR, "stroke-width": 2}};
    group.append(shape("a", {...dot.href && {href: dot.href}, tabindex: -1}, shape("title", {}, dot.words), shape("path", look)));
  });
  panel.append(group);
}

/** Writes the title and the legend, and returns their height. */
function drawLegend(svg, view, width) {
  let x = 0, y = PLOT.textLine - 4;
  const advance = length => {
    if (x > 0 && x + length > width) [x, y] = [0, y + PLOT.textLine];
    x += length;
    return x - length;
  };
  wrapped(view.title, width).forEach(part => svg.append(caption("head", advance(width), y, clipped(part, width))));
  view.lines?.labels.forEach((label, line) => {
    const left = advance(label.length * PLOT.letter + 28);
    svg.append(shape("path", {...paintOf(line), d: markerOf(line, [left + 5, y - 4])}), caption("", left + 14, y, clipped(label, width - 14)));
  });
  return y + 8;
}

function plot(view, width) {
  const svg = shape("svg", {class: "drawn", role: "group", "aria-label": view.title, width});
  const scale = valueScale(view.values, view.isLogarithmic);
  const titles = view.panels?.labels ?? [""];
  const columns = Math.max(1, Math.min(titles.length, Math.floor(width / PLOT.minPanel)));
  const isOrdered = view.by.numbers.length > 0 && !view.against;
  const frameOf = view.against ? frameOfMetric : isOrdered ? frameOfNumbers : frameOfRows;
  const top = drawLegend(svg, view, width);
  let height = top;
  titles.forEach((title, index) => {
    const panel = shape("g", {class: "facet"}, caption("", width / columns / 2, 14, clipped(title, width / columns), "middle"));
    const points = view.points.filter(point => point.panel === index && (!view.against || point.across !== null && point.mean !== null));
    const frame = frameOf(panel, view, scale, width / columns, points);
    points.forEach((point, place) => {
      const previous = isOrdered && points[place - 1]?.line === point.line ? points[place - 1] : null;
      drawPoint(panel, point, previous, frame.place);
    });
    const y = top + Math.floor(index / columns) * frame.height;
    panel.setAttribute("transform", `translate(${index % columns * width / columns} ${y})`);
    svg.append(panel);
    height = y + frame.height;
  });
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  return svg;
}

/** The chart as the text of an SVG file, in the colours of the current theme. */
function plotFile(svg) {
  const file = svg.cloneNode(true), copies = file.querySelectorAll("text, line, path");
  svg.querySelectorAll("text, line, path").forEach((original, index) => {
    const style = getComputedStyle(original);
    for (const name of ["fill", "stroke", "stroke-width", "stroke-dasharray", "opacity", "font-size", "font-family", "font-weight"]) {
      copies[index].setAttribute(name, style.getPropertyValue(name));
    }
  });
  file.querySelectorAll("a").forEach(link => link.removeAttribute("href"));
  file.prepend(shape("rect", {width: "100%", height: "100%", fill: getComputedStyle(document.body).backgroundColor}));
  return new XMLSerializer().serializeToString(file);
}
