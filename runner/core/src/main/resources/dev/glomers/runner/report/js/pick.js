// Lets the reader select two runs of the index, and offers their comparison: a link on a server, and a command in a file.

/** Quotes a word for a shell, if it needs that. */
const shellWord = text => /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

function comparisonOf(base, run, isServed) {
  if (isServed) {
    return [element("a", {href: `./?${new URLSearchParams({base, run})}`}, `Compare ${run} with ${base}`)];
  }
  const archive = location.protocol === "file:" ? ["--results", decodeURIComponent(new URL(".", location).pathname)] : [];
  const command = ["glomers", "compare", base, run, ...archive, "--output", "compare.html"].map(shellWord).join(" ");
  return [element("p", {}, "This command compares the two runs:"), element("pre", {class: "command"}, command)];
}

function startPicking() {
  const rows = [...document.querySelectorAll("tr[data-run]")], bar = document.getElementById("picked");
  if (rows.length < 2) return;
  let picked = [];
  const pick = (row, isChecked) => {
    // A third run replaces the one that was selected first.
    picked = (isChecked ? [...picked, row] : picked.filter(other => other !== row)).slice(-2);
    rows.forEach(each => { each.querySelector("input").checked = picked.includes(each); });
    // Run ids begin with their time, and the older run is the base.
    const id = name => name.slice(name.indexOf("/"));
    const [base, run] = picked.map(each => each.dataset.run).sort((one, other) => id(one).localeCompare(id(other), "en", {numeric: true}));
    bar.hidden = picked.length === 0;
    bar.replaceChildren(...(run ? comparisonOf(base, run, bar.dataset.served === "true") : [element("p", {}, "Select a second run to compare.")]));
    startCommands();
  };
  for (const row of rows) {
    const label = `compare ${row.dataset.run}`;
    row.firstElementChild.prepend(element("input", {type: "checkbox", "aria-label": label, onchange: event => pick(row, event.target.checked)}));
  }
  document.querySelector(".answer").append(element("p", {class: "quiet"}, "To compare two runs, select them below."));
}

startPicking();
