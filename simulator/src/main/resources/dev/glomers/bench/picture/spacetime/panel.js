// The panel beside the diagram: the findings, and the selected event with its possible causes and effects.

/** For each lane, the last event that may have caused the selected one, and the first that it may have affected. */
function causes(lane, from, to) {
  const until = lanes.map(() => -1), since = lanes.map(() => Infinity);
  until[lane] = to;
  since[lane] = from;
  const received = messages.filter(each => each.to >= 0);
  for (const each of received) if (each.from >= since[each.a]) since[each.b] = Math.min(since[each.b], each.to);
  received.sort((a, b) => b.to - a.to);
  for (const each of received) if (each.to <= until[each.b]) until[each.a] = Math.max(until[each.a], each.from);
  return {until, since};
}

function choose(item) {
  chosen = item;
  cone = null;
  if (item) cone = item.body ? causes(item.a, item.from, item.from) : causes(item.lane, item.from, item.to ?? item.from);
  tell();
  redraw();
}

const element = (name, text, ...inside) => { const it = document.createElement(name); if (text) it.textContent = text; it.append(...inside); return it; };
/** Formats a body in several lines, with each list of plain values on one line. */
const pretty = body => JSON.stringify(body, null, 2).replace(/\[\s+([^[\]{}]*?)\s+\]/g, (all, items) => `[${items.replace(/\n\s*/g, " ")}]`);
const facts = pairs => element("dl", "", ...pairs.filter(([, value]) => value !== "").flatMap(([name, value]) => [element("dt", name), element("dd", value)]));
const button = (text, action) => Object.assign(element("button", text), {type: "button", onclick: () => { action(); remember(); }});
const at = place => `${seconds(times[place])} s`;
const took = (from, to) => `${((times[to] - times[from]) / 1e6).toPrecision(3)} ms`;

/** Pictures number the clients, and messages have other ids. */
const party = (id, lane) => lanes[lane].kind === "client" ? `${lanes[lane].name} (${id})` : id;

function tellChosen() {
  if (!chosen) return [];
  if (chosen.body) {
    return [element("h2", `${party(chosen.src, chosen.a)} → ${party(chosen.dest, chosen.b)}: ${chosen.body.type}`), element("pre", chosen.body["…"] ?? pretty(chosen.body)),
      facts([["sent", at(chosen.from)], ["received", chosen.to < 0 ? "never" : `${at(chosen.to)}, after ${took(chosen.from, chosen.to)}`]])];
  }
  if (chosen.f) {
    return [element("h2", chosen.asked), facts([["process", String(chosen.process)], ["began", at(chosen.from)],
      ["ended", chosen.type === "none" ? "never" : `${at(chosen.to)}, after ${took(chosen.from, chosen.to)}`], ["type", chosen.type === "none" ? "" : chosen.type], ["result", chosen.got]]),
      ...(chosen.more ? [element("pre", chosen.more)] : [])];
  }
  return [element("h2", chosen.isNews ? `News of ${lanes[chosen.lane].name}` : `${lanes[chosen.lane].name} wrote`), element("pre", chosen.text), facts([["at", at(chosen.from)]])];
}

function tellFound() {
  const current = step < 0 ? found[0] : steps[step].finding;
  if (!current) return [];
  const box = element("div", "", element("p", current.words));
  box.className = "found";
  if (current.story) {
    const isFollowed = only && story === current.story;
    box.append(element("ol", "", ...current.story.steps.map(({words, item}) => element("li", "", item ? button(words, () => { if (!item.shown) clear(); choose(item); reveal(item); }) : element("span", words)))));
    box.append(button(isFollowed ? "Show all messages" : `Follow ${current.story.value}`, () => isFollowed ? clear() : follow(current)));
  }
  if (only && !current.story) box.append(button("Show all messages", clear));
  if (steps.length) {
    box.append(element("nav", "", button("‹", () => go(step - 1)), element("span", `${step < 0 ? "" : `${step + 1} of `}${steps.length} ops`), button("›", () => go(step + 1))));
  }
  if (current.detail) box.append(element("details", "", element("summary", "In full"), element("pre", current.detail)));
  const others = found.filter(each => each !== current).map(each => {
    const first = steps.findIndex(step => step.finding === each);
    return element("li", "", first < 0 ? each.words : button(each.words, () => go(first)));
  });
  return others.length ? [box, element("details", "", element("summary", `${others.length} more found`), element("ul", "", ...others))] : [box];
}

/** What the filters hide, and what the page lacks. */
function omissions() {
  const count = all => all.length.toLocaleString("en-US"), shown = messages.filter(each => each.shown);
  return [...(shown.length < messages.length ? [`This view has ${count(shown)} of the ${count(messages)} messages of the diagram.`] : []), ...data.notes];
}

function tell() {
  const notes = omissions().map(note => Object.assign(element("p", note), {className: "quiet"}));
  const hint = chosen ? "Its possible causes and effects are highlighted. Press Esc to show everything." : "Click on a message, an op or a log line to see its contents, its causes and its effects.";
  const keys = element("p", hint);
  keys.className = "quiet keys";
  const controls = () => [...byId("side").querySelectorAll("button, summary")];
  const place = controls().indexOf(document.activeElement), text = document.activeElement?.textContent;
  byId("side").replaceChildren(...tellFound(), ...tellChosen(), ...notes, keys);
  // The control that had the focus has been replaced by a new one.
  if (place >= 0) (controls().find(each => each.textContent === text) ?? controls()[place] ?? view).focus({preventScroll: true});
}
