// What the explorer shows for the reader's choices. Each axis runs across, has lines or panels, is pinned to one value, or is averaged.

/** Values that span a larger factor get a logarithmic scale, unless the reader chooses. */
const WIDEST_LINEAR = 30;
/** A limit beyond this multiple of the largest value would squeeze the chart. */
const FARTHEST_LIMIT = 3;
/** Stands for the index of a pinned value if the axis is averaged. */
const AVERAGED = -1;

function groupedBy(items, keyOf) {
  const groups = new Map();
  items.forEach(item => groups.set(keyOf(item), [...groups.get(keyOf(item)) ?? [], item]));
  return [...groups.values()];
}

/** Gives each axis its role. A choice that does not fit the case falls back to the default. */
function rolesOf(subject, chosen) {
  const named = (axes, name) => axes.find(axis => axis.name === name);
  const by = named(subject.axes, chosen.get("by")) ?? subject.axes[0];
  let free = subject.axes.filter(axis => axis !== by && axis.labels.length > 1);
  const take = role => {
    const name = chosen.get(role) ?? subject[role];
    // If the axis has moved to another role, a short one takes its place.
    const axis = name === "" ? undefined : named(free, name) ?? free.find(other => other.labels.length <= LINE_COLOURS.length);
    free = free.filter(other => other !== axis);
    return axis;
  };
  const lines = take("lines"), panels = take("panels");
  const pins = free.map(axis => {
    const label = chosen.get(`at.${axis.name}`) ?? chosen.get("others");
    if (axis.labels.includes(label) && chosen.has(`at.${axis.name}`)) return {axis, index: axis.labels.indexOf(label)};
    return {axis, index: label === "mean" ? AVERAGED : axis.pin};
  });
  return {by, lines, panels, pins};
}

/** The mean over settings with equal weights, as in Sample.mean. Null unless each setting has one. */
function meanOf(metric, points) {
  const means = points.map(point => metric.means[point] ?? null);
  if (means.includes(null)) return null;
  if (means.every(mean => mean === means[0])) return means[0];
  return means.reduce((sum, mean) => sum + mean, 0) / means.length;
}

/**
 * The settings over which a line averages, each as its points by their steps on the axis across. They are those of the metric's
 * finding, or else those that were measured at all steps, so that a failed configuration cannot pass for an effect.
 */
function averagedSettings(settings, metric, isAxisOfFinding) {
  const hasMean = point => (metric.means[point] ?? null) !== null;
  const isComplete = setting => settings.every(other => other.every((point, step) => !hasMean(point) || hasMean(setting[step])));
  const isCompared = setting => setting.some(point => metric.compared.includes(point));
  const compared = isAxisOfFinding ? settings.filter(isCompared) : [];
  return [compared, settings.filter(isComplete), settings].find(some => some.length > 0);
}

/** The points of one line in one panel. Its configurations are given as indexes of the subject's points. */
function pointsOfLine(configurations, {subject, metric, against, by, lines, panels, isAveraged}, dotsOf) {
  const on = (axis, point) => axis ? subject.points[point][subject.axes.indexOf(axis)] : 0;
  const settingOf = point => subject.axes.map(axis => axis === by ? "" : on(axis, point)).join();
  const all = groupedBy(configurations, settingOf).map(own => by.labels.map((_, step) => own.find(point => on(by, point) === step)));
  const settings = averagedSettings(all, metric, by === subject.axes[0]);
  const line = on(lines, configurations[0]), panel = on(panels, configurations[0]);
  return groupedBy(configurations, point => on(by, point)).map(own => {
    const step = on(by, own[0]), counted = settings.map(setting => setting[step]), mean = meanOf(metric, counted);
    const limits = [...new Set(own.flatMap(point => metric.limits[point] ?? []))];
    const dots = own.flatMap(point => dotsOf(subject, point, metric));
    const name = [by.labels[step], lines?.labels[line], panels?.labels[panel]].filter(Boolean).join(", ");
    const dotOfMean = mean === null ? [] : [{value: mean, words: `${name}: ${shownMean(mean, metric.unit, limits)}, the mean of ${settings.length} of ${all.length} settings`}];
    const change = own.map(point => metric.steps[point] ?? " ").find(sign => sign === "x" || !isAveraged) ?? " ";
    return {
      step, line, panel, mean, limits, change, across: against ? meanOf(against, counted) : null,
      settings: settings.length, omitsSettings: settings.length < all.length,
      dots: isAveraged ? [...dotOfMean, ...dots.filter(dot => dot.hasFailed)] : dots,
    };
  });
}

/** dotsOf gives the dots of a configuration: its tests, or its run. */
function viewOf(subject, chosen, dotsOf) {
  const metric = subject.metrics.find(each => each.name === chosen.get("metric")) ?? subject.metrics[0];
  const against = subject.metrics.find(each => each !== metric && each.name === chosen.get("against"));
  const roles = rolesOf(subject, chosen), {by, lines, panels, pins} = roles;
  const view = {subject, metric, against, ...roles, isAveraged: pins.some(pin => pin.index === AVERAGED)};
  const on = (axis, point) => subject.points[point][subject.axes.indexOf(axis)];
  const configurations = [...subject.points.keys()].filter(point => pins.every(pin => [AVERAGED, on(pin.axis, point)].includes(pin.index)));
  const points = groupedBy(configurations, point => `${on(panels, point)} ${on(lines, point)}`)
    .flatMap(line => pointsOfLine(line, view, dotsOf))
    .sort((one, other) => one.panel - other.panel || one.line - other.line || one.step - other.step);
  const measured = points.flatMap(point => point.dots.map(dot => dot.value));
  const most = Math.max(...measured), least = Math.min(...measured);
  points.forEach(point => { point.drawnLimits = point.limits.filter(limit => limit > 0 && limit <= FARTHEST_LIMIT * most); });
  const canBeLogarithmic = measured.length > 0 && least > 0;
  // Over a linear axis of numbers, a logarithmic scale would make steady growth look as if it levelled off.
  const isWide = by.numbers.length === 0 && most / least > WIDEST_LINEAR;
  const isLogarithmic = canBeLogarithmic && (chosen.has("scale") ? chosen.get("scale") === "log" : isWide);
  const averaged = pins.filter(pin => pin.index === AVERAGED).map(pin => pin.axis.name).join(" and ");
  const title = [metric.title + (isLogarithmic ? " (log)" : ""), ...pins.map(pin => pin.axis.labels[pin.index]), averaged && `mean over ${averaged}`]
    .filter(Boolean).join(", ");
  return {...view, points, values: [...measured, ...points.flatMap(point => point.drawnLimits)], title, canBeLogarithmic, isLogarithmic};
}
