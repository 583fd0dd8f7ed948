// Lets the reader select two runs of the index, and offers their comparison: a link on a server, and a command in a file.

/** Quotes a word for a shell, if it needs that. */
const shellWord = text => /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

function comparisonOf(base, run, isServed) {
  if (isServed) {
    return [element("a", {href: `./?${new URLSearchParams({base, run})}`}, `Compare ${run} with ${base}`)];
  }
  const archive = location.protocol === "file:" ? ["--results", decodeURIComponent(new URL(".", location).pathname)] : [];
  const command = ["glomers", "compare", base, run, ...archive, "--output", "compare.html"].map(shellWord).join(" ");
  return [element("p", {}, "This command writes the comparison of the two runs to compare.html:"), element("pre", {class: "command"}, command)];
}

function startPicking() {
  const rows = [...document.querySelectorAll("tr[data-run]")], bar = document.getElementById("picked");
  const isServed = bar.dataset.served === "true";
  const configurations = new Map(rows.map(row => [row, new Set(row.dataset.configurations.split(" ").filter(Boolean))]));
  const areComparable = (one, other) => one !== other && [...configurations.get(one)].some(each => configurations.get(other).has(each));
  const offered = rows.filter(row => rows.some(other => areComparable(row, other)));
  if (offered.length === 0) return;
  const address = addressPart("compare", "");
  let picked = [];
  /** A run replaces the one that was selected first, and any with which it has no test in common. */
  const withRun = (earlier, row) => [...earlier.filter(other => areComparable(row, other)), row].slice(-2);
  for (const row of offered) {
    const onchange = event => address.choose({
      run: (event.target.checked ? withRun(picked, row) : picked.filter(other => other !== row)).map(each => each.dataset.run),
    }, true);
    row.firstElementChild.prepend(element("input", {type: "checkbox", autocomplete: "off", "aria-label": `compare ${row.dataset.run}`, onchange}));
  }
  address.follow(chosen => {
    picked = chosen.getAll("run").flatMap(name => offered.filter(row => row.dataset.run === name)).reduce(withRun, []);
    offered.forEach(row => { row.querySelector("input").checked = picked.includes(row); });
    // Run ids begin with their time, and the older run is the base.
    const [base, run] = picked.map(each => each.dataset.run).sort((one, other) => one.localeCompare(other, "en", {numeric: true}));
    const request = element("p", {}, "Select a second run that has some of the same tests.");
    bar.hidden = picked.length === 0;
    bar.replaceChildren(...(run ? comparisonOf(base, run, isServed) : [request]));
    startCommands();
  });
  const inFile = " This page then gives you a command. If you open it with glomers serve, it shows the comparison in the browser.";
  const advice = `To compare two runs of an experiment, select them below.${isServed ? "" : inFile}`;
  document.querySelector(".answer").append(element("p", {class: "quiet"}, advice));
}

startPicking();
