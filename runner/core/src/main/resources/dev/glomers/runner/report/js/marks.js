// The marks of a run's charts describe their tests and open them.

function dotsOfTests(subject, point, {name}) {
  const metric = metricNamed(name);
  return subject.tests[point].filter(cell => figureOf(cell, metric) !== null).map(cell => ({
    value: figureOf(cell, metric),
    href: pageOf(cell),
    missesLimit: expectationsOf(cell).some(limit => limit.metric === name && !limit.met),
    hasFailed: statusOf(cell) !== "valid",
    words: `${labelOf(cell)}: ${`${shownMetric(cell, metric)} ${run.metrics[metric].suffix}`.trim()}, ${statusOf(cell)}`,
  }));
}

function startMarks() {
  document.querySelectorAll(".explorer").forEach(root => startExplorer(root, "test", dotsOfTests, name => run.metrics[metricNamed(name)].help));
}
