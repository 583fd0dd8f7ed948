// The explorers of the index, whose first axis is the run.

function dotOfRun(subject, point, metric) {
  const runs = subject.axes[0], run = subject.points[point][0], value = metric.means[point];
  return value === null ? [] : [{value, href: runs.links[run], words: `${runs.labels[run]}: ${shown(value)}`}];
}

document.querySelectorAll(".explorer").forEach(root => startExplorer(root, "run", dotOfRun));
