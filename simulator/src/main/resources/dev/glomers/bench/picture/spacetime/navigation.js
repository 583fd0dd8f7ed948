// Moves the view. The moment is the time at which the reader looks. A filter can hide all events of that time, but it does not
// change the moment.

/** How far down the window the moment is. */
const ANCHOR = 0.4;
let moment = 0;
/** Where this script has scrolled to last, and the item that it has brought into view, until the reader scrolls. */
let settled = {top: 0, left: 0, item: null};

function scrollToRow(row, item = null) {
  view.scrollTop = HEAD + (row + 0.8) * rowHeight - view.clientHeight * ANCHOR;
  settled = {top: view.scrollTop, left: view.scrollLeft, item};
}

function setMoment(nanos) {
  moment = nanos;
  timeField.value = String(Number(seconds(nanos)));
}

/** Scrolls to the nearest row. */
function goToTime(nanos) {
  setMoment(nanos);
  const distanceOf = row => Math.abs(rowTimes[row] - nanos);
  scrollToRow(rowTimes.reduce((best, time, row) => best < 0 || distanceOf(row) < distanceOf(best) ? row : best, -1));
}

function followScrolling() {
  redraw();
  if (Math.abs(view.scrollLeft - settled.left) > 1) settled = {...settled, left: view.scrollLeft, item: null};
  if (Math.abs(view.scrollTop - settled.top) <= 1) return;
  settled = {...settled, top: view.scrollTop, item: null};
  const row = Math.round((view.scrollTop + view.clientHeight * ANCHOR - HEAD) / rowHeight - 0.8);
  setMoment(rowTimes.findLast((time, each) => time !== undefined && each <= row) ?? 0);
  rememberSoon();
}

/** Scrolls to an op, a log line or both ends of a message. Of an op that is taller than the window, it shows the end. */
function bringIntoView(item) {
  rowHeight = Math.max(rowHeight, ROW);
  neighbours = item.body ? item : null;
  arrangeColumns();
  const [a, b] = [item.a, item.b].map(lane => lanes[lane ?? item.lane].column);
  view.scrollLeft = ((a + b) / 2 + 0.5) * pitchOf() - (view.clientWidth - LEFT) / 2;
  const isTall = item.f !== undefined && (rowOf[item.to] - rowOf[item.from]) * rowHeight > view.clientHeight / 2;
  scrollToRow(rowOf[isTall ? item.to : item.from], item);
}

function reveal(item) {
  bringIntoView(item);
  setMoment(times[item.from]);
}

function fitToWindow() {
  if (settled.item?.shown) bringIntoView(settled.item); else arrangeColumns();
}

/** Applies the filters anew, at the same moment. */
function refilter() {
  filter();
  tell();
  goToTime(moment);
  showMatch();
}

function clear() {
  Object.values(filters).forEach(each => { each.value = ""; });
  only = null;
  refilter();
}

/** Selects the blamed op with this number, and scrolls to it. */
function go(number) {
  if (!steps.length) return;
  step = (number + steps.length) % steps.length;
  if (!steps[step].op.shown) clear();
  choose(null);
  reveal(steps[step].op);
}

/** Shows only what happened to the finding's value, and scrolls to where it got stuck. */
function follow(finding) {
  story = finding.story;
  step = steps.findIndex(step => step.finding === finding);
  const told = story.steps.map(({item}) => item).filter(item => item && !item.body);
  only = new Set([...story.messages, ...told]);
  // The request and the reply of each op.
  for (const each of messages) if (told.some(op => (each.a === op.lane || each.b === op.lane) && each.from > op.from && each.from < op.to)) only.add(each);
  Object.values(filters).forEach(each => { each.value = ""; });
  filter();
  choose(null);
  const stuck = story.steps.find(({isStuck, item}) => isStuck && item);
  if (stuck) reveal(stuck.item);
}

/** Scrolls to the warning about a node if no op shows the failure, as for a crash. */
function showNews() {
  const news = logs.find(log => log.isNews && found[0].words.includes(`Node ${lanes[log.lane].name} `));
  if (news) reveal(news);
}

// Find. Its matches are the events that the filters leave.

let matches = [], match = -1;

/** Shows the match that is nearest to the moment. */
function showMatch() {
  matches = filters.text.value.trim() ? [...messages, ...ops, ...logs].filter(each => each.shown).sort((a, b) => a.from - b.from) : [];
  const distanceOf = place => Math.abs(times[matches[place].from] - moment);
  match = matches.reduce((best, each, place) => distanceOf(place) < distanceOf(best) ? place : best, 0);
  if (matches.length) bringIntoView(matches[match]);
  countMatches();
}

function goToMatch(direction) {
  if (!matches.length) return;
  match = (match + direction + matches.length) % matches.length;
  reveal(matches[match]);
  countMatches();
  redraw();
}

function countMatches() {
  const total = matches.length.toLocaleString("en-US");
  matchCount.textContent = !filters.text.value.trim() ? "" : matches.length ? `${(match + 1).toLocaleString("en-US")} of ${total}` : "no match";
}
