// The order of a table, as the address has it. A click on a heading goes from ascending to descending to the planned order.

/** As the attribute aria-sort names it. */
const sortOrder = (chosen, column) => ["ascending", "descending"].find(order => chosen.get(order) === column) ?? "none";

function nextSortOrder(chosen, column) {
  const order = sortOrder(chosen, column);
  return {ascending: order === "none" ? column : null, descending: order === "ascending" ? column : null};
}
