// The filter of the table of tests. A test must meet every condition, such as star, -partition, status=valid, msgs-per-op<5 or
// explanation~lost. Only ~ matches a part of a value.

const ORDERS = {"<": (a, b) => a < b, "<=": (a, b) => a <= b, ">": (a, b) => a > b, ">=": (a, b) => a >= b};
/** The factors of the units that may follow a number, by the unit of its column. */
const FACTORS = {millis: {ms: 1, s: 1000}, seconds: {ms: 0.001, s: 1}, fraction: {"%": 0.01}};
const MAX_SUGGESTIONS = 8;

class UnclearFilter extends Error {}

const lowerCase = value => `${value ?? ""}`.toLowerCase();

function suggestions(introduction, words) {
  const distinct = [...new Set(words)].filter(each => each !== "" && each !== NOTHING);
  return distinct.length === 0 ? "" : ` ${introduction} ${distinct.slice(0, MAX_SUGGESTIONS).join(", ")}${distinct.length > MAX_SUGGESTIONS ? ", …" : "."}`;
}

function numberFor(column, text) {
  const [, digits, unit] = /^(-?(?:\d{1,3}(?:,\d{3})+|\d*)\.?\d*)(ms|s|%)?$/.exec(text) ?? [];
  const number = parseFloat(digits?.replaceAll(",", "")) * (unit ? FACTORS[column.unit]?.[unit] : 1);
  if (Number.isNaN(number)) throw new UnclearFilter(`${column.name} needs a number such as 2000 or 0.5, and not "${text}".`);
  return Number(number.toPrecision(15));
}

/** A condition with a column. Its hint is for the case that no test meets it. */
function comparison(columns, name, operator, wanted) {
  const column = columns.find(candidate => lowerCase(candidate.name) === lowerCase(name));
  if (!column) {
    const similar = columns.map(each => each.name).filter(each => lowerCase(each).includes(lowerCase(name)));
    throw new UnclearFilter(`There is no column "${name}".${suggestions("Try", similar) || ' The menu "columns" has their names.'}`);
  }
  if (wanted === "") throw new UnclearFilter(`A value must follow "${name}${operator}".`);
  if (operator === "~") return {holds: cell => lowerCase(column.text(cell)).includes(lowerCase(wanted))};
  if (column.words && operator === "=") {
    const hint = column.long ? ` Use ${name}~ to find a part of the text.` : suggestions("Its values are", everyCell.map(column.value));
    return {holds: cell => lowerCase(column.value(cell)) === lowerCase(wanted), hint: `No test has the ${column.name} "${wanted}".${hint}`};
  }
  const values = everyCell.map(column.value).filter(value => value !== null);
  if (values.some(value => Number.isNaN(Number(value)))) throw new UnclearFilter(`${column.name} has no numbers. Use =, != or ~.`);
  const number = numberFor(column, wanted);
  // A rounded figure is equal to what the table shows.
  const holds = operator === "="
    ? cell => column.value(cell) === number || column.text(cell) === wanted
    : cell => ORDERS[operator](Number(column.value(cell)), number);
  return {holds: cell => column.value(cell) !== null && holds(cell)};
}

/** A word alone is the whole value of any column. */
function anyValue(columns, wanted) {
  const named = columns.filter(column => column.isName), sought = lowerCase(wanted);
  const similar = named.filter(column => column.name !== "test").flatMap(column => everyCell.map(column.value))
    .filter(value => lowerCase(value).includes(sought));
  return {
    holds: cell => named.some(column => lowerCase(column.value(cell)) === sought),
    hint: `No test has the value "${wanted}".${suggestions("Try", similar) || ` Use explanation~${wanted} to search the explanations.`}`,
  };
}

function conditionOf(columns, token) {
  const [, minus, name, operator, wanted] = /^(-?)((?:"[^"]*"?|[^"<>=!~])*)([<>=!~]*)(.*)$/.exec(token).map(part => part.replaceAll('"', ""));
  if (!["", "=", "!=", "~", ...Object.keys(ORDERS)].includes(operator)) {
    throw new UnclearFilter(`"${operator}" is no comparison. Use =, !=, <, <=, >, >= or ~.`);
  }
  const {holds, hint} = operator ? comparison(columns, name, operator.replace("!", ""), wanted) : anyValue(columns, name);
  const isNegated = (minus === "-") !== (operator === "!=");
  return {holds: cell => holds(cell) !== isNegated, remark: hint && !everyCell.some(holds) ? hint : ""};
}

/** The tests that meet the filter, and a remark on what may be a mistake in it. No test meets a filter that is not understood. */
function filtered(columns, filter) {
  const tokens = filter.match(/(?:"[^"]*"?|\s*[<>=!~]+\s*|[^\s"])+/g) ?? [];
  const withoutSpaces = token => token.replace(/("[^"]*"?)|\s+/g, (_, quoted) => quoted ?? "");
  try {
    const conditions = tokens.map(token => conditionOf(columns, withoutSpaces(token)));
    return {
      cells: everyCell.filter(cell => conditions.every(({holds}) => holds(cell))),
      remark: conditions.map(({remark}) => remark).filter(Boolean).join(" "),
    };
  } catch (error) {
    if (!(error instanceof UnclearFilter)) throw error;
    return {cells: [], remark: `The filter is not understood. ${error.message}`};
  }
}
