// What PagesIT checks within a page. It uses only what a reader can see and do, and returns a sentence for each problem.

const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const textOf = part => part.textContent.replace(/\s+/g, " ").trim();
const addressOf = link => new URL(link.getAttribute("href"), location.href).href;
const pause = () => new Promise(done => setTimeout(done));

function chooseDarkTheme() {
  const button = document.getElementById("theme");
  while (button.textContent !== "theme: dark") button.click();
}

const links = () => [...new Set(all("a[href]:not([href^='#'])").map(addressOf))];

/** Where a click on the link with this address would lead. */
function addressOnClick(address) {
  const link = all("a[href]").find(each => addressOf(each) === address);
  link.addEventListener("click", event => event.preventDefault(), {once: true});
  link.dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true}));
  return addressOf(link);
}

function deadAnchors() {
  const hasTarget = anchor => document.getElementById(decodeURIComponent(anchor)) || /^c\d+$/.test(anchor) && document.getElementById("detail");
  return all("a[href^='#']").map(link => link.getAttribute("href")).filter(href => !hasTarget(href.slice(1).split("&")[0]))
    .map(href => `This anchor is dead: ${href}`);
}

function hiddenOrCut() {
  const width = document.documentElement.clientWidth, scrolls = part => part && (getComputedStyle(part).overflowX === "auto" || scrolls(part.parentElement));
  const isCut = text => {
    const box = text.getBoundingClientRect(), frame = text.closest(".canvas > svg")?.getBoundingClientRect() ?? {left: 0, right: width};
    return box.width > 0 && (box.left < frame.left - 1 || box.right > frame.right + 1) && !scrolls(text.parentElement);
  };
  const isHidden = part => textOf(part) && !part.closest("[hidden]") && getComputedStyle(part).display === "none";
  return [
    ...document.documentElement.scrollWidth > width ? [`The page is ${document.documentElement.scrollWidth} pixels wide.`] : [],
    ...all("svg text").filter(isCut).map(text => `This text is cut off: ${textOf(text)}`),
    ...all("main :is(tbody td, tbody td *, p, li)").filter(isHidden).map(part => `This text is hidden: ${textOf(part)}`),
    ...all(".shaded").filter(table => table.offsetWidth > table.parentNode.clientWidth + 1).map(table => `This table is too wide: ${textOf(table)}`),
    ...all(".plot").filter(plot => !plot.querySelector("use, path")).map(plot => `This chart is empty: ${plot.getAttribute("aria-label")}`),
  ];
}

const unnamed = () => all(".panels, svg[role=img], button, select, input")
  .filter(part => !part.getAttribute("aria-label") && !part.labels?.length && !(part.matches("button") && textOf(part)))
  .map(part => `This has no name: ${part.outerHTML.slice(0, 100)}`);

function wrongTheme() {
  const paper = getComputedStyle(document.body).backgroundColor;
  return [
    ...paper === "rgb(13, 17, 23)" ? [] : [`The theme is not dark, but ${paper}.`],
    ...all("iframe").filter(frame => new URL(frame.src).searchParams.get("theme") !== "dark").map(frame => `This frame has no theme: ${frame.src}`),
  ];
}

/** The rows of the files that the buttons in this part save. */
function savedCsvs(part) {
  const files = [], click = HTMLAnchorElement.prototype.click;
  HTMLAnchorElement.prototype.click = function () { files.push(decodeURIComponent(this.href.slice(this.href.indexOf(",") + 1))); };
  all("button", part).filter(button => textOf(button) === "Save as CSV").forEach(button => button.click());
  HTMLAnchorElement.prototype.click = click;
  const fieldsOf = line => [...`${line},`.matchAll(/("(?:[^"]|"")*"|[^,]*),/g)].map(([, field]) => field.replace(/^"|"$/g, ""));
  return files.map(file => file.trimEnd().split("\r\n").map(fieldsOf));
}

function missingCsvs() {
  const main = document.querySelector("main");
  if (!main) return [];
  const files = savedCsvs(main), tables = all("table:not(table + table, [data-csv=''])", main);
  return [
    ...files.length < tables.length ? [`${tables.length} tables give ${files.length} CSV files.`] : [],
    ...all(".panel, .explorer").filter(chart => chart.querySelector("svg :is(use, .dots, a)") && !savedCsvs(chart).some(rows => rows.length > 1))
      .map(chart => `This chart gives no CSV: ${textOf(chart).slice(0, 60)}`),
    ...files.flatMap(rows => rows.slice(1).flatMap(row => row.slice(1))).filter(field => /^[✓✗▲] |^\d{1,3}(,\d{3})+( ms)?$/.test(field))
      .map(field => `This field of a CSV is not plain: ${field}`),
  ];
}

/** The entries of tables, each with the names of its row and its column, since a table may have either orientation. */
const entriesOf = tables => tables.flatMap(([head, ...rows]) =>
  rows.flatMap(row => row.slice(1).map((value, column) => ({names: [row[0], head[column + 1]], value}))));

function shownEntries(part) {
  const textIn = cell => textOf(cell.querySelector("span") ?? cell).replace(/^[✓✗⊗▲?!·] /, "");
  return entriesOf(all("table", part).map(table => [...table.tHead ? [] : [[]], ...[...table.rows].map(row => [...row.cells].map(textIn))]));
}

/** Each mean in the explorer must be in the finding under the same names, both on the screen and in the CSV. */
async function differencesFromExplorer(finding) {
  all("a", finding).find(link => textOf(link) === "Explore").click();
  await pause();
  const explorer = document.querySelector(".explorer"), claim = textOf(finding.querySelector(".claim"));
  const missing = (explored, found, isEqual) => {
    const figures = explored.filter(({value}) => /\d/.test(value));
    // A finding with one setting has no mean over settings.
    const isAveraged = found.some(entry => entry.names.some(name => /^mean( of|$)/.test(name)));
    const hasNames = (entry, [row, column]) => entry.names.includes(row) && (!isAveraged || entry.names.includes(column));
    if (figures.length === 0 && found.some(({value}) => /^\d/.test(value))) return [`The explorer gives no figures for: ${claim}`];
    return figures.filter(({names, value}) => !found.some(entry => hasNames(entry, names) && isEqual(entry.value, value)))
      .map(({names, value}) => `The explorer has ${value} for ${names.join(", ")}, unlike: ${claim}`);
  };
  const isClose = (one, other) => one !== "" && Math.abs(one - other) <= 1e-5 * Math.abs(other);
  return [
    ...missing(shownEntries(explorer), shownEntries(finding), (one, other) => one === other),
    ...missing(entriesOf(savedCsvs(explorer)), entriesOf(all(".numbers, details", finding).flatMap(savedCsvs)), isClose),
    ...hiddenOrCut(),
  ];
}

async function problemsOfFindings() {
  const findings = all("#overview .finding"), listed = all(".answer a[href^='#']").map(link => document.getElementById(link.hash.slice(1)));
  const problems = findings.filter(finding => findings.length > 1 && !listed.some(target => target?.contains(finding)))
    .map(finding => `The top of the report does not list: ${textOf(finding.querySelector(".claim"))}`);
  for (const finding of findings) problems.push(...await differencesFromExplorer(finding));
  return problems;
}

async function problemsOfPage() {
  all("details").forEach(fold => { fold.open = !fold.matches(".columns"); });
  return [...deadAnchors(), ...hiddenOrCut(), ...unnamed(), ...wrongTheme(), ...missingCsvs(), ...await problemsOfFindings()];
}

/** All controls of a report, and what they control. */
const controlsAndView = () => [
  ...all("main :is(select, input)").map(control => control.type === "checkbox" ? control.checked : control.value),
  ...all(".explorer :is(table, svg .head), #table thead, #table tbody tr:first-child, #row-count").map(textOf),
  document.getElementById("detail").open,
].join(" | ");

function choose(menu, value) {
  const select = document.querySelector(menu);
  select.value = value;
  select.dispatchEvent(new Event("change"));
}

const moveFocus = selector => document.querySelector(selector).focus();

function isInView(selector) {
  const {top} = document.querySelector(selector).getBoundingClientRect();
  return top >= 0 && top < innerHeight / 2;
}
