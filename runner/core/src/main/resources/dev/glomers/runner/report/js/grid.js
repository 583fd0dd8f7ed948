// Shades the verdict grid by a metric that the reader chooses.

/** The metrics to choose from. */
const COSTS = ["msgs-per-op", "stable-latency.p50", "stable-latency.max", "op-latency.p50", "op-latency.p95", "realtime-lag.max", "throughput", "downtime", "longest-gap"]
  .map(metricNamed).filter(metric => metric >= 0);
const answered = metricNamed(document.getElementById("overview")?.dataset.metric);
if (answered >= 0 && !COSTS.includes(answered)) COSTS.push(answered);
let cost = answered >= 0 ? answered : COSTS[0] ?? -1;

const hasCost = cell => figureOf(cell, cost) !== null && !["bad", "expected"].includes(markOf(cell).name) && ["valid", "invalid", "unknown"].includes(statusOf(cell));

/** How strong a figure's colour is, from 0 to 1: by factors where there are many between them, or one giant would leave the rest pale. */
function shadesOf(figures) {
  const least = Math.min(...figures.filter(figure => figure > 0)), most = Math.max(...figures, 0);
  return most / least >= 20 ? figure => Math.max(0, Math.log(figure / least) / Math.log(most / least)) : figure => figure / most;
}

/** Writes the chosen figure into each cell, the darker the more it is. */
function shadeGrid() {
  const chips = [...document.querySelectorAll("#grid a.chip")].map(link => [link, Number(link.dataset.cell)]);
  const shaded = chips.map(([, cell]) => cell).filter(hasCost);
  const shade = shadesOf(shaded.map(cell => figureOf(cell, cost)));
  for (const [link, cell] of chips) {
    const isShaded = hasCost(cell);
    link.classList.toggle("shaded", isShaded);
    link.lastElementChild.textContent = isShaded ? shownMetric(cell, cost) : statusOf(cell);
    if (isShaded) link.style.setProperty("--part", `${Math.round(100 * shade(figureOf(cell, cost)))}%`);
  }
  if (shaded.length > 0) {
    document.getElementById("figures").textContent = `numbers: ${withUnit(cost)}; a stronger colour means a higher value`;
  }
}

function startGrid() {
  const controls = document.getElementById("axes");
  if (!controls) return;
  document.querySelectorAll("#grid .chip").forEach(link => {
    const cell = Number(link.dataset.cell);
    link.title = `${labelOf(cell)}: ${statusOf(cell)}`;
  });
  const metrics = COSTS.map(metric => [`${metric}`, run.metrics[metric].words]);
  controls.append(choice("metric", metrics, `${cost}`, value => { cost = Number(value); shadeGrid(); }));
  controls.hidden = metrics.length < 2;
  shadeGrid();
}
