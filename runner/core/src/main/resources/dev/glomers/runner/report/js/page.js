// What every page of ours needs: figures and elements. All text goes into the page as text, never as HTML.

const NOTHING = "–";
const MAX_DECIMALS = 12;

/** A figure as people read it, by the same rules as Numbers in Java. */
function shown(figure, unit) {
  if (figure === null || figure === undefined) return NOTHING;
  if (unit === "count") return Math.round(figure).toLocaleString("en-US");
  // Cut, not rounded: one lost op of a million must not read as 1.
  if (unit === "fraction" && figure > 0 && figure < 1e-4) return figure.toLocaleString("en-US", {maximumSignificantDigits: 1});
  if (unit === "fraction") return (Math.floor(figure * 1e4 + 1e-9) / 1e4).toString();
  if (Math.abs(figure) >= 100) return Math.round(figure).toLocaleString("en-US");
  return Number(figure.toPrecision(3)).toString();
}

/** A mean as the table of a finding shows it. It has enough digits to see on which side of 0, of 100 % and of each limit it is. */
function shownMean(mean, unit, limits) {
  if (mean === null) return NOTHING;
  const isShare = unit === "fraction", scaled = value => Number((isShare ? 100 * value : value).toPrecision(12));
  const figure = scaled(mean), boundaries = [0, ...isShare ? [1] : [], ...limits].map(scaled);
  const isWhole = unit === "count" || figure === 0 || Math.abs(figure) >= 100;
  let decimals = isShare ? 1 : isWhole ? 0 : Math.min(MAX_DECIMALS, 2 - Math.floor(Math.log10(Math.abs(figure))));
  // Like UnitFormat, this rounds a half to the even digit if no decimals remain.
  const rounded = style => figure.toLocaleString("en-US", {maximumFractionDigits: decimals, roundingMode: decimals ? "halfExpand" : "halfEven", ...style});
  const isFaithful = boundary => Math.sign(rounded({useGrouping: false}) - boundary) === Math.sign(figure - boundary);
  while (decimals < MAX_DECIMALS && !boundaries.every(isFaithful)) decimals++;
  return rounded() + (isShare ? " %" : "");
}

/** With such a key, the browser opens a link in its own way. */
const hasModifier = event => event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;

function saveFile(name, type, text) {
  element("a", {download: name, href: `data:${type};charset=utf-8,${encodeURIComponent(text)}`}).click();
}

/** Makes an element with attributes and children; strings become text. */
function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) made.addEventListener(key.slice(2), value);
    else if (value !== null && value !== false) made.setAttribute(key, value === true ? "" : value);
  }
  made.append(...children);
  return made;
}

/** A labelled choice; options are pairs of value and text. The browser must not restore it, since the address does. */
function choice(label, options, chosen, onChange) {
  const select = element("select", {autocomplete: "off", onchange: () => onChange(select.value)},
    ...options.map(([value, text]) => element("option", {value, selected: value === chosen}, text)));
  return element("label", {}, label, select);
}
