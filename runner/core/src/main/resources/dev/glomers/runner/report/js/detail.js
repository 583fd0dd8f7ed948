// Everything kept of one cell, in a dialog at #c<place>.

function facts(pairs) {
  return element("dl", {class: "facts"}, ...pairs.map(([name, value]) =>
    element("div", {}, element("dt", {}, name), element("dd", {}, value))));
}

// Marks the lines of an explanation that need a fixed-width font, as in Listing.java.
const LISTING_MARGIN = "│ ";

function troubles(cell) {
  const lines = run.cells.explanation[cell].split("\n");
  const explanation = lines.filter(line => !line.startsWith(LISTING_MARGIN)).join("\n");
  const listing = lines.filter(line => line.startsWith(LISTING_MARGIN)).map(line => line.slice(LISTING_MARGIN.length));
  return [
    ...(explanation ? [element("p", {class: "trouble"}, explanation)] : []),
    ...(listing.length > 0 ? [element("pre", {}, listing.join("\n"))] : []),
    ...run.cells.warnings[cell].map(warning => element("p", {class: "trouble"}, `warning: ${warning}`)),
  ];
}

function expectationTable(cell) {
  const rows = expectationsOf(cell).map(held => element("tr", {class: held.met ? "met" : "missed"},
    element("td", {}, held.met ? "✓ met" : "✗ missed"), element("td", {}, held.metric), element("td", {}, held.expected),
    element("td", {}, held.found + (held.distance ? `, ${held.distance}` : ""))));
  if (rows.length === 0) return [];
  const head = element("tr", {}, ...["", "of", "expected", "found"].map(title => element("th", {scope: "col"}, title)));
  return [element("h3", {}, "Expectations"), element("table", {}, element("thead", {}, head), element("tbody", {}, ...rows))];
}

function fileLinks(cell) {
  const names = run.cells.files[cell].map(word);
  if (names.length === 0) return [];
  const folder = `cells/${encodeURIComponent(run.cells.id[cell])}/`;
  const links = names.map(name => element("li", {},
    element("a", {href: folder + name.split("/").map(encodeURIComponent).join("/")}, name)));
  return [element("h3", {}, "Files"), element("ul", {}, ...links)];
}

function replayHint(cell) {
  const why = "A large run keeps no pictures of tests that pass. glomers serve shows the charts, and this command makes all files again:";
  return run.cells.replay[cell] ? [element("p", {class: "quiet"}, why), element("pre", {class: "command"}, run.cells.replay[cell])] : [];
}

function rerunCommands(cell) {
  const [graded, alone] = run.cells.commands[cell].map(command => command.map(word).join(" "));
  if (!graded) return [];
  return [
    element("h3", {}, "Run it again"), element("p", {class: "quiet"}, run.whereToRun), element("pre", {class: "command"}, graded),
    ...(run.aboutSeeds && run.cells.seed[cell] !== null ? [element("p", {class: "quiet"}, run.aboutSeeds)] : []),
    ...(alone ? [element("p", {class: "quiet"}, "Without grading or archiving it:"), element("pre", {class: "command"}, alone)] : []),
  ];
}

function showDetail(cell) {
  const dialog = document.getElementById("detail");
  const mark = markOf(cell);
  const stepButton = (name, sign, step) => element("button", {type: "button", "aria-label": name, onclick: () => {
    followAnchor(`#c${(cell + step + cellCount) % cellCount}`);
    dialog.querySelector(`[aria-label="${name}"]`).focus();
  }}, sign);
  const figures = run.metrics.map((metric, place) => [withUnit(place), shownMetric(cell, place)]).filter(([, text]) => text !== NOTHING);
  const circumstances = [
    ["status", statusOf(cell)], ["engine", word(run.cells.engine[cell])], ["harness", word(run.cells.harness[cell])],
    ["the test's seed", `${run.cells.seed[cell] ?? NOTHING}`], ["exit code", `${run.cells.exitCode[cell] ?? NOTHING}`],
    ["took", run.cells.seconds[cell] === null ? NOTHING : `${shown(run.cells.seconds[cell])} s`],
  ];
  dialog.replaceChildren(
    element("header", {},
      element("h2", {id: "detail-title"}, element("b", {class: `sign ${mark.name}`}, mark.sign), ` ${labelOf(cell)}`),
      ...(hasPage(cell) ? [element("a", {href: pageOf(cell)}, "its page")] : []),
      stepButton("previous test", "‹", -1),
      stepButton("next test", "›", 1),
      element("button", {type: "button", onclick: () => dialog.close(), autofocus: true}, "close")),
    element("div", {},
      ...troubles(cell),
      ...expectationTable(cell),
      ...rerunCommands(cell),
      ...replayHint(cell),
      element("h3", {}, "Parameters"),
      facts(run.parameters.map((parameter, place) => [parameter.name, valueOf(cell, place)]).filter(([, value]) => value !== NOTHING)),
      ...(figures.length ? [element("h3", {}, "Metrics"), facts(figures)] : []),
      element("h3", {}, "How it was run"),
      facts(circumstances),
      ...fileLinks(cell)));
  startCommands(dialog);
  startCsv(dialog);
  if (!dialog.open) dialog.showModal();
  dialog.scrollTop = 0;
}

function startDetail() {
  const dialog = document.getElementById("detail");
  const chosenCell = () => everyCell.find(cell => parsedAddress().anchor === `c${cell}`);
  dialog.addEventListener("close", () => { if (!dialog.open && chosenCell() !== undefined) followAnchor("#"); });
  dialog.addEventListener("click", event => { if (event.target === dialog) dialog.close(); });
  followAddress(chosenCell, cell => cell === undefined ? dialog.close() : showDetail(cell));
}
