// Gives each command a button that copies it, and keeps its words whole.

async function copy(button, text) {
  const before = button.textContent;
  try { await navigator.clipboard.writeText(text); button.textContent = "copied"; } catch { button.textContent = "the browser refused"; }
  setTimeout(() => { button.textContent = before; }, 1500);
}

function startCommands(root = document) {
  for (const command of root.querySelectorAll("pre.command")) {
    const text = command.textContent;
    const button = element("button", {type: "button", "aria-label": "copy this command", onclick: () => copy(button, text)}, "copy");
    // A browser would also break a line after each hyphen of a flag.
    command.replaceChildren(...text.split(/(\s+)/).map(part => part.trim() ? element("span", {}, part) : part));
    command.before(element("div", {class: "copied"}, button));
    command.previousSibling.append(command);
  }
}
