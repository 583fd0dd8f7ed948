// The marks of a run's charts describe their cells and open them.

function startMarks() {
  cellMarks.open = mark => {
    const link = mark.closest("a");
    if (link) location.href = link.getAttribute("href");
  };
  cellMarks.words = mark => {
    const cell = Number(mark.dataset.c);
    const figures = mark.closest("[data-figures]").dataset.figures.split(" ").map(metricNamed)
      .filter(metric => figureOf(cell, metric) !== null)
      .map(metric => `${run.metrics[metric].words} ${shownMetric(cell, metric)} ${run.metrics[metric].suffix}`.trim());
    return [labelOf(cell), ...figures, statusOf(cell)].join("\n");
  };
}
