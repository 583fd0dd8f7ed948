// The address holds the view, as #t=11.3&node=n1, for Back, Forward and sharing. Without a time, the diagram opens at the failure.

const isEmbedded = window.parent !== window;
/** What servers tell each other all the time hides the ops. The few messages of a shrunk test explain them. */
const FEW_MESSAGES = 200;
const ofClients = new Set([...ops, ...messages.filter(each => kindOf(each) !== "ink")]);
let pendingAddress = 0;

function addressOfView() {
  const address = new URLSearchParams({t: Number(seconds(moment))});
  for (const [name, field] of Object.entries(filters)) if (field.value) address.set(name, field === filters.text ? field.value : field.value.slice(1));
  if (only) address.set("only", only === ofClients ? "clients" : found.findIndex(finding => finding.story === story));
  if (step >= 0) address.set("op", step);
  return `#${address}`;
}

/** Back skips a change that is part of the same step. In a frame, it leaves the page around the diagram. */
function remember(isSameStep = false) {
  clearTimeout(pendingAddress);
  const address = addressOfView();
  if (address === location.hash) return;
  try {
    history[isSameStep || isEmbedded ? "replaceState" : "pushState"](null, "", address);
  } catch { /* Browsers limit how often a page may do this. */ }
}

function rememberSoon() {
  clearTimeout(pendingAddress);
  pendingAddress = setTimeout(remember, 200, true);
}

function openAtFailure() {
  const areBusyServers = messages.length > FEW_MESSAGES && messages.some(isSegment);
  only = areBusyServers && ops.some(op => blamed.has(op)) ? ofClients : null;
  refilter();
  const followed = (location.hash === "#value" && found.find(finding => finding.story)) || found[0];
  if (followed?.story) follow(followed); else if (steps.length) go(0); else if (found.length) showNews();
}

function followAddress() {
  clearTimeout(pendingAddress);
  const address = new URLSearchParams(location.hash.slice(1)), time = Number(address.get("t")) * 1e9 || 0;
  const followed = found[address.get("only")];
  only = address.get("only") === "clients" ? ofClients : null;
  chosen = cone = neighbours = null;
  if (followed?.story) follow(followed);
  for (const [name, field] of Object.entries(filters)) {
    field.value = address.has(name) ? (field === filters.text ? "" : "=") + address.get(name) : "";
    if (field.selectedIndex < 0) field.value = "";
  }
  step = steps[address.get("op")]?.op ? Number(address.get("op")) : -1;
  setMoment(time);
  if (address.size === 0 || location.hash === "#value") openAtFailure(); else refilter();
}

/** The page of a test passes on its name and its theme. */
function followQuery() {
  const query = new URLSearchParams(location.search), test = query.get("test"), theme = query.get("theme");
  if (theme === "light" || theme === "dark") document.documentElement.dataset.theme = theme;
  if (!test || isEmbedded) return;
  const back = element("a", `‹ ${test}`);
  back.href = `../cell.html${theme ? `?${new URLSearchParams({theme})}` : ""}`;
  document.querySelector("h1").replaceChildren(back);
  document.title = `${test}: space and time`;
}

followQuery();
readColours();
fill(filters.node, "all nodes", lanes.filter(lane => lane.kind !== "client").map(lane => lane.name));
fill(filters.type, "all types", messages.map(message => plainType(message.body.type)));
fill(filters.key, "all keys", messages.flatMap(message => [...message.keys]));
addEventListener("popstate", followAddress);
followAddress();
