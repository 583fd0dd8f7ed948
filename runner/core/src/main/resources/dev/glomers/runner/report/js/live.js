// Polls the server for the progress of runs that have not ended.

const LEAST_PAUSE = 1000;
/** Requests take at most a tenth of the time, even with many cells, since the runs need the processors. */
const pauseAfter = took => Math.max(LEAST_PAUSE, 10 * took);

const folderOf = (run, cell) => "/" + [...run.run.split("/"), "cells", cell.id].map(encodeURIComponent).join("/") + "/";

function lasting(since) {
  const seconds = Math.max(0, Math.round((Date.now() - since) / 1000));
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

const clock = since => element("time", {"data-since": since}, lasting(since));
const tick = () => document.querySelectorAll("time[data-since]")
  .forEach(time => { time.textContent = lasting(Number(time.dataset.since)); });

function progressOf(run, isWhole) {
  const left = run.planned - run.ended;
  const running = run.running.map(cell => element("li", {class: "absent"},
    element("a", {href: folderOf(run, cell)}, element("strong", {}, cell.title), element("em", {}, clock(cell.since)))));
  const ended = run.newest.map(cell => element("li", {class: cell.mark},
    element("a", {href: folderOf(run, cell)}, element("b", {class: `sign ${cell.mark}`}, cell.sign),
      element("strong", {}, cell.title), element("em", {}, cell.status)),
    ...(cell.explanation ? [element("p", {class: "quiet"}, cell.explanation)] : [])));
  return element("section", {class: "live"},
    element("h2", {}, "Running now", ...(isWhole ? [] : [": ", element("a", {href: `/${run.run}/`}, run.run)])),
    ...(isWhole ? [] : [element("p", {}, run.question)]),
    element("p", {class: "headline"}, `${run.ended} of ${run.planned} tests after `, clock(run.since)),
    element("div", {class: "tally", role: "img", "aria-label": `${run.ended} of ${run.planned} tests have ended`},
      ...Object.entries(run.marks).map(([mark, count]) =>
        element("span", {class: mark.toLowerCase(), style: `flex-grow:${count}`})),
      element("span", {class: "absent", style: `flex-grow:${left}`})),
    ...(running.length ? [element("h3", {}, "Running"), element("ol", {class: "cases"}, ...running)] : []),
    ...(isWhole && ended.length ? [element("h3", {}, "Recently finished"), element("ol", {class: "cases"}, ...ended)] : []));
}

async function watch(place, before) {
  const asked = Date.now();
  let text = before;
  try {
    text = await (await fetch("?progress")).text();
  } catch {
    place.replaceChildren(element("p", {class: "trouble"}, "glomers serve has stopped."));
    return;
  }
  const names = json => json === null ? null : JSON.parse(json).map(run => run.run).join(" ");
  if (before !== null && names(text) !== names(before)) {
    // A run has started, or has ended and now has a report.
    location.reload();
    return;
  }
  // Without changes, keep the elements, so that they keep the focus.
  if (text !== before) {
    const isWhole = place.classList.contains("whole");
    place.replaceChildren(...JSON.parse(text).map(run => progressOf(run, isWhole)));
  }
  tick();
  setTimeout(() => watch(place, text), pauseAfter(Date.now() - asked));
}

startTheme();
const now = document.getElementById("now");
if (now) watch(now, null);
