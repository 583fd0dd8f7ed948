// The explorers of the index, whose first axis is the run.

function dotOfRun(subject, point, metric) {
  const runs = subject.axes[0], run = subject.points[point][0], value = metric.means[point];
  const hasFailed = metric.steps[point] === "x";
  return value === null ? [] : [{value, hasFailed, href: runs.links[run], words: `${runs.labels[run]}: ${shown(value)}${hasFailed ? ", tests failed" : ""}`}];
}

document.querySelectorAll(".explorer").forEach(root => startExplorer(root, "run", dotOfRun));
