// Light, dark, or as the system has it. Firefox gives each file a storage of its own, and the diagram of messages has none.
// So a link to another page or a frame also carries the choice, as ?theme=dark.

const THEMES = ["auto", "light", "dark"];
const remembered = {
  read: () => { try { return localStorage.getItem("glomers-theme"); } catch { return null; } },
  write: theme => { try { localStorage.setItem("glomers-theme", theme); } catch { /* not kept, then */ } },
};
/** Null until the reader chooses one. */
let chosenTheme = null;

function showTheme(theme) {
  if (THEMES.includes(theme)) chosenTheme = theme;
  document.documentElement.dataset.theme = chosenTheme ?? "auto";
  document.getElementById("theme").textContent = `theme: ${chosenTheme ?? "auto"}`;
  if (chosenTheme) document.querySelectorAll("iframe").forEach(passThemeToFrame);
}

/** A new frame replaces the old one, since a change of its address would be a step for Back. */
function passThemeToFrame(frame) {
  const target = new URL(frame.src);
  if (target.searchParams.get("theme") === chosenTheme) return;
  target.searchParams.set("theme", chosenTheme);
  frame.replaceWith(Object.assign(frame.cloneNode(), {src: target.href}));
}

function chooseTheme(theme) {
  remembered.write(theme);
  showTheme(theme);
}

function passThemeOn(event) {
  const link = event.target.closest("a[href]:not([href^='#'], [download])");
  if (!link || !chosenTheme) return;
  const target = new URL(link.getAttribute("href"), location.href);
  if (target.protocol !== location.protocol || target.host !== location.host || !/(\.html|\/)$/.test(target.pathname)) return;
  target.searchParams.set("theme", chosenTheme);
  link.setAttribute("href", target.href);
}

function startTheme() {
  const button = document.getElementById("theme"), address = new URL(location.href), passed = address.searchParams.get("theme");
  if (THEMES.includes(passed)) {
    chooseTheme(passed);
    // Otherwise, Back would undo a later choice, and a shared address would impose this one.
    address.searchParams.delete("theme");
    history.replaceState(history.state, "", address);
  }
  showTheme(remembered.read());
  addEventListener("pageshow", () => showTheme(remembered.read()));
  for (const type of ["click", "auxclick", "contextmenu"]) addEventListener(type, passThemeOn, {capture: true});
  button.addEventListener("click", () => chooseTheme(THEMES[(THEMES.indexOf(chosenTheme ?? "auto") + 1) % THEMES.length]));
  button.hidden = false;
}
