// The address holds all that the reader has chosen, as #anchor&part.key=value. A control only changes the address, and each part of
// the page draws itself from there. So Back, Forward and a shared address show the controls and the view that belong together.

const renderers = [];

function parsedAddress(hash = location.hash) {
  const [anchor, ...choices] = hash.slice(1).split("&");
  return {anchor, choices: new URLSearchParams(choices.join("&"))};
}

const folds = () => [...document.querySelectorAll("details")];
/** What an entry of the browser's history keeps beside the address. An entry without it has not been shown yet. */
const entryState = () => ({openFolds: folds().map(fold => fold.open)});

function goTo({anchor, choices}, isSameStep = false) {
  const hash = `#${[anchor, `${choices}`].join("&").replace(/&$/, "")}`;
  if (isSameStep || hash === (location.hash || "#")) history.replaceState(entryState(), "", hash);
  else history.pushState(entryState(), "", hash);
  renderers.forEach(render => render());
}

/** Calls draw now, and whenever the result of read has changed. */
function followAddress(read, draw) {
  let drawn = null;
  const render = () => {
    const chosen = read();
    if (`${chosen}` === drawn) return;
    drawn = `${chosen}`;
    draw(chosen);
  };
  renderers.push(render);
  render();
}

/** The choices whose keys begin with this name. A shared address opens at the anchor. */
function addressPart(name, anchor = name) {
  const prefix = `${name}.`;
  const read = () => new URLSearchParams(
    [...parsedAddress().choices].filter(([key]) => key.startsWith(prefix)).map(([key, value]) => [key.slice(prefix.length), value]));
  /** A value is a text, a list of texts, or null to remove the key. Back skips a change that is part of the same step. */
  const choose = (changes, isSameStep = false) => {
    const {choices} = parsedAddress();
    for (const [key, value] of Object.entries(changes)) {
      choices.delete(prefix + key);
      [value ?? []].flat().forEach(each => choices.append(prefix + key, each));
    }
    goTo({anchor, choices}, isSameStep);
  };
  return {read, choose, follow: draw => followAddress(read, draw)};
}

/** Unfolds the element that the address names, scrolls to it, and moves the focus there. */
function revealAnchor() {
  const id = new URLSearchParams(`id=${parsedAddress().anchor.replaceAll("+", "%2B")}`).get("id");
  const target = id && document.getElementById(id);
  if (!target) return;
  const ownFold = target.querySelector(":scope > details:only-child");
  folds().filter(fold => fold.contains(target) || fold === ownFold).forEach(fold => { fold.open = true; });
  if (target.tabIndex < 0) target.tabIndex = -1;
  target.focus({preventScroll: true});
  target.scrollIntoView();
}

/** Follows a link within the page. Its choices replace those of the same parts, and the other parts keep theirs. */
function followAnchor(hash) {
  const {anchor, choices} = parsedAddress(hash);
  const partOf = key => key.split(".")[0];
  const replaced = new Set([...choices.keys()].map(partOf));
  const kept = [...parsedAddress().choices].filter(([key]) => !replaced.has(partOf(key)));
  goTo({anchor, choices: new URLSearchParams([...kept, ...choices])});
  revealAnchor();
}

function startAddress() {
  const rememberFolds = () => history.replaceState(entryState(), "");
  const arrive = () => {
    renderers.forEach(render => render());
    // On the way back, the browser restores the position itself.
    if (history.state?.openFolds) folds().forEach((fold, index) => { fold.open = history.state.openFolds[index] ?? fold.open; });
    else revealAnchor();
    rememberFolds();
  };
  addEventListener("popstate", arrive);
  addEventListener("toggle", rememberFolds, {capture: true});
  addEventListener("click", event => {
    const hash = event.target.closest("a[href^='#']")?.getAttribute("href");
    if (!hash || event.defaultPrevented || hasModifier(event)) return;
    event.preventDefault();
    followAnchor(hash);
  });
  arrive();
}
