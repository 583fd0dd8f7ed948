// Marks tell of their cells and open them. The charts below the grid show the cells that the table shows, and those of one setting before the others.

/** For each setting the value in focus, or null for any. */
const focus = Object.fromEntries(run.named ? [] : run.settings.map(name => [name, run.focus[name] ?? null]));
const isInFocus = cell => Object.entries(focus).every(([name, value]) =>
  value === null || valueOf(cell, parameterNamed(name)) === value);

/** The cells that a part of a chart is of: 12, or 12* with its repeats. */
const cellsOf = part => part.dataset.c.split(" ").flatMap(name =>
  name.endsWith("*") ? everyCell.filter(cell => run.cells.group[cell] === run.cells.group[parseInt(name)]) : [Number(name)]);

/** What repeats have in common, and the medians of their figures. */
function toldOf(cells, metrics) {
  const parts = labelOf(cells[0]).split(", ").filter(part => cells.every(cell => labelOf(cell).split(", ").includes(part)));
  const figures = metrics.map(metric => [metric, cells.map(cell => figureOf(cell, metric)).filter(figure => figure !== null).sort((a, b) => a - b)]);
  return [parts.join(", ") + (cells.length > 1 ? `, medians of ${cells.length}` : ""),
    ...figures.filter(([, all]) => all.length).map(([metric, all]) => {
      const {words, unit, suffix} = run.metrics[metric];
      return `${words} ${shown((all[(all.length - 1) >> 1] + all[all.length >> 1]) / 2, unit)} ${suffix}`.trim();
    }),
    ...new Set(cells.map(statusOf))].join("\n");
}

/** Takes away what is of cells that the table does not show, and brings forward what is in focus. */
function followTable() {
  const rows = new Set(table.rows);
  for (const part of document.querySelectorAll("#charts .chart:not([hidden]) [data-c]")) {
    const cells = cellsOf(part);
    part.classList.toggle("out", !cells.some(cell => rows.has(cell)));
    part.classList.toggle("faint", !cells.some(isInFocus));
  }
  document.getElementById("charts").classList.toggle("several", Object.values(focus).includes(null));
  const inWords = Object.entries(focus).map(([name, value]) => `${name} ${value ?? "any"}`).join(", ");
  document.getElementById("setting")?.replaceChildren(`In focus: ${inWords}.`);
}

function startFocus() {
  cellMarks.open = mark => {
    if (mark.dataset.c) location.href = mark.closest("a")?.getAttribute("href") ?? `#c${cellsOf(mark)[0]}`;
  };
  cellMarks.words = mark => toldOf(cellsOf(mark), mark.closest("[data-figures]").dataset.figures.split(" ").map(metricNamed));
  const bar = document.getElementById("focus");
  if (!bar) return;
  bar.closest("section").classList.add("opens");
  listeners.push(followTable);
  const names = Object.keys(focus);
  if (names.length === 0) return;
  bar.append(element("span", {}, "In focus:"), ...names.map(name => {
    const {values} = run.parameters[parameterNamed(name)];
    return choice(name, [["", "any"], ...values.map((value, place) => [`${place}`, value])],
      focus[name] === null ? "" : `${values.indexOf(focus[name])}`,
      place => { focus[name] = place === "" ? null : values[Number(place)]; changed(); });
  }));
  bar.hidden = false;
}
