// Gives each table and each panel of a chart a button that saves it as CSV. A cell gives its data-value, or else its text without signs
// and separators of thousands. The attribute data-csv of a table names the file, or turns the button off if it is empty.
// Without it, the name is the data-csv-name or the id of the part around the table.

const FORMULA = /^\s*[=+\-@|%]/;
const PLAIN_NUMBER = /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i;
const AMOUNT = /^([−-]?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?)(?:\s([a-zA-Z%×/]+))?$/;

/** The value of a cell, and its unit if the text has one. */
function fieldOf(cell) {
  if ("value" in cell.dataset) return {value: cell.dataset.value};
  const text = cell.textContent.replace(/\s+/g, " ").trim();
  if (cell.tagName === "TH") return {value: text};
  const unsigned = text.replace(/^[✓✗⊗▲▼] /, ""), [, number, unit] = AMOUNT.exec(unsigned) ?? [];
  return number ? {value: number.replaceAll(",", "").replace("−", "-"), unit} : {value: text === NOTHING ? "" : unsigned};
}

/** The heading comes first. A column with units is followed by one that names them. */
function rowsOf(table) {
  const rows = [...table.rows].map(row => [...row.cells].map(fieldOf)), caption = table.caption?.textContent ?? "";
  if (!table.tHead) rows.unshift(rows[0].map((_, column) => ({value: column === 0 ? "name" : caption || "value"})));
  else rows[0][0].value ||= caption;
  const hasUnits = rows[0].map((_, column) => rows.some(row => row[column]?.unit));
  return rows.map((row, index) => row.flatMap(({value, unit}, column) =>
    hasUnits[column] ? [value, index === 0 ? `unit of ${value}` : unit ?? ""] : [value]));
}

/** A wide table is divided for phones into parts with the same rows. */
function nextPart(table) {
  const next = table.nextElementSibling, names = part => [...part.rows].map(row => row.cells[0].textContent).join("\n");
  return next?.matches("table") && names(next) === names(table) ? next : null;
}

function csvField(text) {
  const harmless = FORMULA.test(text) && !PLAIN_NUMBER.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

function rowsOfParts(parts) {
  const [first, ...others] = parts.map(rowsOf);
  return first.map((row, index) => [...row, ...others.flatMap(part => part[index].slice(1))]);
}

/** From what PanelData has written. */
function rowsOfPanel({content}) {
  const axes = [...content.querySelectorAll("b")].map(axis => axis.textContent);
  const rows = [...content.querySelectorAll("data")].flatMap(points => {
    const numbers = points.value.split(" ");
    return Array.from({length: numbers.length / axes.length},
      (_, point) => [points.textContent, points.title, ...numbers.slice(point * axes.length, (point + 1) * axes.length)]);
  });
  return [["series", "label", ...axes], ...rows];
}

function csvButton(source, rows) {
  const name = () => source.dataset.csv ?? source.closest("[data-csv-name]")?.dataset.csvName ?? source.closest("[id]")?.id ?? "table";
  const save = () => saveFile(`${name()}.csv`, "text/csv", rows().map(row => `${row.map(csvField).join(",")}\r\n`).join(""));
  return element("button", {type: "button", class: "csv", onclick: save}, "Save as CSV");
}

function startCsv(root) {
  const tables = new Set(root.querySelectorAll("table:not([data-csv=''])"));
  for (const table of tables) {
    const parts = [table];
    while (tables.delete(nextPart(parts.at(-1)))) parts.push(nextPart(parts.at(-1)));
    (table.closest(".scroll, .long") ?? parts.at(-1)).after(csvButton(table, () => rowsOfParts(parts)));
  }
  root.querySelectorAll(".panel > template").forEach(data => data.after(csvButton(data, () => rowsOfPanel(data))));
}
