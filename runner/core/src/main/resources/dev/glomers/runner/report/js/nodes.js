// The table of nodes, sorted by name, by sum or by challenge. It was made without a script.

function startNodes() {
  const table = document.getElementById("node-table");
  if (!table) return;
  const nodes = addressPart("nodes"), body = table.tBodies[0], headings = [...table.tHead.rows[0].cells], asMade = [...body.rows];
  const key = (row, place) => place === 0 ? row.cells[0].textContent : Number(row.cells[place].dataset.sort ?? Infinity);
  const order = (place, sign) => (one, other) => {
    const a = key(one, place), b = key(other, place);
    return sign * (place === 0 ? a.localeCompare(b, "en", {numeric: true}) : a === b ? 0 : a - b);
  };
  headings.forEach((heading, place) => heading.replaceChildren(
    element("button", {type: "button", onclick: () => nodes.choose(nextSortOrder(nodes.read(), `${place}`))}, heading.textContent)));
  nodes.follow(chosen => {
    const orders = headings.map((_, place) => sortOrder(chosen, `${place}`)), by = orders.findIndex(each => each !== "none");
    body.replaceChildren(...(by < 0 ? asMade : [...asMade].sort(order(by, orders[by] === "descending" ? -1 : 1))));
    headings.forEach((heading, place) => heading.setAttribute("aria-sort", orders[place]));
  });
}
