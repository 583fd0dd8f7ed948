// The table of tests, which the reader can filter and sort, with a choice of columns.

/** A column has a value for the filter, the order and the CSV, which is null if it is missing, and a text for people. */
const numbers = (name, unit, value, suffix) => ({name, unit, suffix, value, text: cell => shown(value(cell), unit)});
const words = (name, value) => ({name, words: true, value, text: cell => value(cell) ?? NOTHING});
/** A word alone in the filter looks for the values of these columns. */
const names = (name, value) => ({...words(name, value), isName: true});

const OUR_COLUMNS = new Set(["test", "case", "status", "outcome", "took", "seed used", "reused from", "engine", "harness", "explanation", "warnings",
  ...run.metrics.map(metric => metric.name)]);

function parameterColumn(parameter, place) {
  // A parameter called like a column of ours steps aside, as in cells.csv.
  const name = OUR_COLUMNS.has(parameter.name) ? `param:${parameter.name}` : parameter.name;
  const column = names(name, cell => valueOf(cell, place) === NOTHING ? null : valueOf(cell, place));
  return parameter.numeric ? {...column, words: false, isName: false, value: cell => Number(valueOf(cell, place))} : column;
}

const COLUMNS = [
  names("test", labelOf),
  {...names("status", statusOf), text: cell => `${markOf(cell).sign} ${statusOf(cell)}`},
  names("outcome", cell => run.cells.expectations[cell].length ? word(run.cells.outcome[cell]) : null),
  names("case", cell => word(run.cells.name[cell]) || null),
  ...run.parameters.map(parameterColumn),
  ...run.metrics.map((metric, place) =>
    ({...numbers(metric.name, metric.unit, cell => figureOf(cell, place), metric.suffix), metric: metric.name, text: cell => shownMetric(cell, place)})),
  numbers("took", "seconds", cell => run.cells.seconds[cell], "s"),
  words("seed used", cell => run.cells.seed[cell]),
  words("reused from", cell => word(run.cells.reusedFrom[cell]) || null),
  names("engine", cell => word(run.cells.engine[cell])),
  words("harness", cell => word(run.cells.harness[cell])),
  {...words("explanation", cell => run.cells.explanation[cell] || null), long: true},
  {...words("warnings", cell => run.cells.warnings[cell].join("; ") || null), long: true},
];

const tests = addressPart("tests");

function firstColumns() {
  const wanted = new Set(["outcome", "msgs-per-op", "ok-fraction", "stable-latency.p50", "stable-latency.p95", "stable-latency.max",
    "op-latency.p50", "op-latency.max", "lost-count", "took", "reused from", ...document.getElementById("overview")?.dataset.metrics?.split(" ") ?? []]);
  const isTelling = column => column.metric || new Set(everyCell.map(column.text)).size > 1;
  return COLUMNS.filter((column, place) => place < 2 || wanted.has(column.name) && isTelling(column));
}

/** The address names the columns that differ from the first ones. */
function shownColumns(chosen) {
  const first = firstColumns();
  return COLUMNS.filter((column, place) => place === 0 || first.includes(column) !== chosen.getAll("column").includes(column.name));
}

function sortedCells(cells, chosen) {
  const column = COLUMNS.find(candidate => sortOrder(chosen, candidate.name) !== "none");
  if (!column) return cells;
  const sign = sortOrder(chosen, column.name) === "descending" ? -1 : 1;
  return [...cells].sort((one, other) => {
    const a = column.value(one), b = column.value(other);
    // What is missing comes last either way.
    if (a === null || b === null) return (a === null) - (b === null);
    return sign * (column.words ? a.localeCompare(b, "en", {numeric: true}) : a - b);
  });
}

function heading(column, chosen) {
  const order = sortOrder(chosen, column.name);
  const sort = () => {
    tests.choose(nextSortOrder(chosen, column.name));
    document.querySelector(`#table button[data-column="${CSS.escape(column.name)}"]`).focus();
  };
  return element("th", {scope: "col", class: column.words ? "words" : null, "aria-sort": order, "data-value": column.name},
    element("button", {type: "button", "data-column": column.name, onclick: sort},
      column.name, ...(column.suffix ? [element("small", {}, ` ${column.suffix}`)] : []), {ascending: " ↑", descending: " ↓", none: ""}[order]));
}

/** To the cell's page, and to what is in this file of it. */
const cellLinks = cell => [element("a", {href: pageOf(cell)}, labelOf(cell)),
  ...(hasPage(cell) ? [" ", element("a", {href: `#c${cell}`, class: "glance", title: "at a glance", "aria-label": `${labelOf(cell)} at a glance`}, "…")] : [])];

function rowOf(cell, columns) {
  const missed = new Set(expectationsOf(cell).filter(held => !held.met).map(held => held.metric));
  return element("tr", {}, ...columns.map(column => element("td", {
    class: [column.words && "words", column.long && "long", missed.has(column.metric) && "missed"].filter(Boolean).join(" ") || null,
    "data-value": column.value(cell) ?? "",
  }, ...(column.name === "test" ? cellLinks(cell) : [column.text(cell)]))));
}

function selectionOf(chosen) {
  const {cells, remark} = filtered(COLUMNS, chosen.get("filter") ?? "");
  const mark = run.marks.find(each => each.name === chosen.get("outcome") && everyCell.some(cell => markOf(cell) === each));
  return {columns: shownColumns(chosen), rows: sortedCells(cells.filter(cell => !mark || markOf(cell) === mark), chosen), mark, remark};
}

function asMarkdown({columns, rows}) {
  const line = texts => `| ${texts.map(text => text.replace(/[\\`*_[\]<>|#~&!]/g, "\\$&").replace(/\s+/g, " ")).join(" | ")} |\n`;
  const head = columns.map(column => column.name + (column.suffix ? ` ${column.suffix}` : ""));
  return [head, head.map(() => "---"), ...rows.map(cell => columns.map(column => column.text(cell)))].map(line).join("");
}

function columnChoice() {
  const turn = name => {
    const turned = tests.read().getAll("column");
    tests.choose({column: turned.includes(name) ? turned.filter(other => other !== name) : [...turned, name]});
  };
  const boxes = COLUMNS.slice(1).map(({name}) =>
    element("label", {}, element("input", {type: "checkbox", value: name, autocomplete: "off", onchange: () => turn(name)}), name));
  const details = element("details", {class: "columns"}, element("summary", {}, "columns"), element("div", {}, ...boxes));
  details.addEventListener("keydown", event => {
    if (event.key !== "Escape") return;
    details.open = false;
    details.querySelector("summary").focus();
  });
  addEventListener("click", event => { if (!details.contains(event.target)) details.open = false; });
  return details;
}

/** All that is typed without leaving the field is one step for Back. */
function filterField() {
  let isTyping = false;
  addEventListener("popstate", () => { isTyping = false; });
  return element("input", {
    type: "search", autocomplete: "off", placeholder: "filter: status=valid -partition msgs-per-op<5", "aria-label": "filter the tests",
    onblur: () => { isTyping = false; },
    oninput: event => {
      tests.choose({filter: event.target.value || null}, isTyping);
      isTyping = true;
    },
  });
}

function startTable() {
  const controls = document.getElementById("table-controls"), table = document.getElementById("table"), field = filterField();
  const marks = run.marks.filter(mark => everyCell.some(cell => markOf(cell) === mark)).map(mark => [mark.name, `${mark.sign} ${mark.meaning}`]);
  const outcome = choice("outcome", [["", "all"], ...marks], "", value => tests.choose({outcome: value || null}));
  const count = element("span", {id: "row-count", role: "status", class: "quiet"}), remarks = element("p", {id: "filter-remark", role: "status"});
  controls.append(field, outcome, columnChoice(),
    element("button", {type: "button", onclick: event => copy(event.target, asMarkdown(selectionOf(tests.read())))}, "Copy as Markdown"), count, remarks);
  controls.hidden = false;
  tests.follow(chosen => {
    const {columns, rows, mark, remark} = selectionOf(chosen), filter = chosen.get("filter") ?? "";
    if (field.value !== filter) field.value = filter;
    outcome.lastChild.value = mark?.name ?? "";
    controls.querySelectorAll("[type=checkbox]").forEach(box => { box.checked = columns.some(column => column.name === box.value); });
    table.tHead.replaceChildren(element("tr", {}, ...columns.map(column => heading(column, chosen))));
    table.tBodies[0].replaceChildren(...rows.map(cell => rowOf(cell, columns)));
    count.textContent = `${rows.length === cellCount ? "" : `${rows.length} of `}${cellCount} ${cellCount === 1 ? "test" : "tests"}`;
    remarks.textContent = remark;
  });
}
