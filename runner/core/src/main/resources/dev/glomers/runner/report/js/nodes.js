// The table of nodes, sorted by name, by sum or by challenge. It was made without a script.

function startNodes() {
  const nodes = document.getElementById("node-table");
  if (!nodes) return;
  const body = nodes.tBodies[0], headings = [...nodes.tHead.rows[0].cells], asMade = [...body.rows];
  const sorted = {by: null, descending: false};
  const key = (row, place) => place === 0 ? row.cells[0].textContent : Number(row.cells[place].dataset.sort ?? Infinity);
  const order = place => (one, other) => {
    const a = key(one, place), b = key(other, place);
    return (sorted.descending ? -1 : 1) * (place === 0 ? a.localeCompare(b, "en", {numeric: true}) : a === b ? 0 : a - b);
  };
  const draw = () => {
    body.replaceChildren(...(sorted.by === null ? asMade : [...asMade].sort(order(sorted.by))));
    headings.forEach((heading, place) => heading.setAttribute("aria-sort", place !== sorted.by ? "none" : sorted.descending ? "descending" : "ascending"));
  };
  headings.forEach((heading, place) => {
    heading.replaceChildren(element("button", {type: "button", onclick: () => {
      if (sorted.by !== place) Object.assign(sorted, {by: place, descending: false});
      else if (!sorted.descending) sorted.descending = true;
      else Object.assign(sorted, {by: null, descending: false});
      draw();
    }}, heading.textContent));
  });
  draw();
}
