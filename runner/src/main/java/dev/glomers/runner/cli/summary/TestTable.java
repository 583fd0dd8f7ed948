package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.cli.summary.SummaryTable.NOTHING;
import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.MetricNames;
import dev.glomers.runner.report.FailedTests;
import dev.glomers.runner.report.NodeTable;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.TextTable.Column;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The table of a run's tests, configurations or nodes, and how close the tests came to their limits. */
record TestTable(Terminal terminal, Run run) {
    /** The columns that a narrow terminal loses, in this order. */
    private static final List<Metric> DISPENSABLE =
            List.of(Metric.OP_P95, Metric.OPS, Metric.OK_FRACTION, Metric.LOST_COUNT, Metric.STABLE_P50);

    void print(int maxRows, boolean isVerbose) {
        List<CellGroup> groups = CellGroup.of(run.cells());
        Optional<NodeTable> nodes = NodeTable.of(run);
        if (nodes.isPresent()) {
            printNodes(nodes.get(), maxRows, isVerbose);
        } else {
            printGroups(groups, maxRows, isVerbose);
        }
    }

    private void printNodes(NodeTable nodes, int maxRows, boolean isVerbose) {
        if (isVerbose) {
            new NodeSummary(terminal, nodes).printAll();
        } else {
            new NodeSummary(terminal, nodes).print(maxRows);
        }
        terminal.text(nodes.headline() + " The whole table: " + run.directory().resolve(Reports.GRADES));
    }

    private void printGroups(List<CellGroup> groups, int maxRows, boolean isVerbose) {
        boolean areRepeated = CellGroup.areRepeated(groups);
        List<Column<CellGroup>> columns = new ArrayList<>(List.of(text("verdict", group -> mark(worst(group)))));
        if (areRepeated) {
            columns.add(figure("passed", group -> group.passRate().ofTotal()));
        }
        if (areRepeated && isVerbose) {
            columns.add(text(
                    "rate, 95 % interval",
                    group -> FailedTests.asExpected(group).orElseGet(group.passRate()::percentWithInterval)));
        }
        columns.addAll(names(groups, areRepeated));
        columns.addAll(List.of(
                metric(Metric.OPS, 0),
                metric(Metric.OK_FRACTION, 3),
                metric(Metric.MSGS_PER_OP, 2),
                metric(Metric.STABLE_P50, 0),
                metric(Metric.STABLE_MAX, 0),
                metric(Metric.OP_P95, 1),
                metric(Metric.LOST_COUNT, 0)));
        if (isVerbose && !areRepeated) {
            columns.add(figure("time", group -> time(group.first())));
        }
        new SummaryTable<>(
                        columns, DISPENSABLE.stream().map(MetricNames::heading).toList())
                .print(terminal, groups, maxRows, group -> style(worst(group)));
        if (areRepeated) {
            terminal.text("  Figures of repeats are means of the valid ones, except for lost values.", Style.FAINT);
        }
    }

    /** A column for each parameter that varies, or the ids if the cases have names. */
    private static List<Column<CellGroup>> names(List<CellGroup> groups, boolean areRepeated) {
        if (groups.size() <= 1
                || groups.stream().anyMatch(group -> !group.name().isEmpty())) {
            return List.of(
                    areRepeated
                            ? text("configuration", CellGroup::id)
                            : text("test", group -> RunScreen.shown(group.first())));
        }
        return groups.stream()
                .flatMap(group -> group.parameters().keySet().stream())
                .distinct()
                .sorted()
                .<Column<CellGroup>>map(name -> text(
                        Terminal.printable(name),
                        group -> Terminal.printable(group.parameters().getOrDefault(name, NOTHING))))
                .filter(column -> groups.stream().map(column.text()).distinct().count() > 1)
                .toList();
    }

    private static String time(CellRecord cell) {
        return cell.measuredDuration().map(Timing::show).orElse("");
    }

    /** A column with at least this many decimals. A single test shows its figures even if it has failed, and all show what they lost. */
    static Column<CellGroup> metric(Metric metric, int decimals) {
        return figure(MetricNames.heading(metric), group -> {
            List<CellRecord> measured = group.cells().stream()
                    .filter(cell -> !group.isRepeated() || metric == Metric.LOST_COUNT || Variant.isMeasured(cell))
                    .toList();
            return Sample.meanOf(measured, metric)
                    .map(mean -> Numbers.rounded(metric, mean, decimals, Numbers.limits(measured, metric)))
                    .map(mean -> (mean.toPlainString() + " " + metric.unit().suffix()).strip())
                    .orElse(NOTHING);
        });
    }

    private static String mark(CellRecord cell) {
        if (StatusMark.of(cell) == StatusMark.UNFINISHED) {
            return StatusMark.UNFINISHED.sign() + " " + cell.outcome().label();
        }
        String sign = switch (cell.grade()) {
            case MET -> StatusMark.of(cell).sign() + " ";
            case MISSED -> cell.outcome() == Outcome.UNDECIDED ? "? " : "✗ ";
            case DISTURBED -> "≈ ";
            case NONE -> "  ";
        };
        boolean isOnlyMissed = cell.grade() == Grade.MISSED && cell.status() == CellStatus.VALID;
        if (isOnlyMissed && cell.outcome() == Outcome.UNDECIDED) {
            return sign + cell.outcome().label();
        }
        if (isOnlyMissed && ReplayRecord.isExpectationMissedBy(cell)) {
            return sign + "diverged";
        }
        return sign + (isOnlyMissed ? "missed" : cell.status().label());
    }

    private static Style style(CellRecord cell) {
        return StatusMark.of(cell) == StatusMark.GOOD
                ? Style.GOOD
                : cell.grade() == Grade.MISSED && cell.outcome() == Outcome.FAILED ? Style.BAD : Style.DOUBTFUL;
    }

    private static CellRecord worst(CellGroup group) {
        StatusMark mark = StatusMark.ofAll(group.cells());
        return group.cells().stream()
                .filter(cell -> StatusMark.of(cell) == mark)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Says how close each case came to its limits, the best published measurement, and what its messages and latency
     * consist of.
     */
    void printMargins() {
        if (CellGroup.areRepeated(CellGroup.of(run.cells()))
                || NodeTable.of(run).isPresent()) {
            return;
        }
        boolean hasOnlyMet = run.cells().stream().allMatch(cell -> cell.grade() == Grade.MET);
        List<CellRecord> limited = run.cells().stream()
                .filter(cell -> cell.grade() == Grade.MET
                        && !cell.name().isEmpty()
                        && closestLimit(cell).isPresent())
                .toList();
        if (!limited.isEmpty()) {
            terminal.println();
        }
        for (CellRecord cell : limited) {
            terminal.remark(
                    RunScreen.shown(cell), Style.GOOD, closestLimit(cell).orElseThrow());
            if (hasOnlyMet) {
                best(cell).ifPresent(terminal::detail);
                Path directory = Archive.cellFolder(run.directory(), cell.id());
                StoredSpacetime.costs(directory.resolve("results.edn")).forEach(terminal::detail);
            }
        }
    }

    private static List<Cell> published() {
        try {
            return ExperimentArgument.read(Path.of("records")).cells();
        } catch (UserError e) {
            // This installation does not have it.
            return List.of();
        }
    }

    /** {@code stable-latency.max is 563 ms, expected < 600 ms: 6 % to spare at its closest limit} */
    private static Optional<String> closestLimit(CellRecord cell) {
        SortedMap<Double, String> byDistance = new TreeMap<>();
        for (CellRecord.ExpectationResult expectation : cell.expectations()) {
            Optional<Bound> bound = Bound.of(expectation).filter(it -> it.value() > 0);
            Optional<Double> measurement = bound.map(it -> cell.metric(it.metric()));
            if (measurement.isPresent()) {
                double limit = bound.orElseThrow().value();
                double distance = Math.abs(measurement.get() - limit) / limit;
                String spare = Rounding.percent(distance) + " % to spare at its closest limit";
                String found =
                        expectation.metric() + " is " + expectation.found() + ", expected " + expectation.expected();
                byDistance.putIfAbsent(distance, Terminal.printable(found + ": " + spare));
            }
        }
        return byDistance.values().stream().findFirst();
    }

    private static Optional<String> best(CellRecord cell) {
        return published().stream()
                .filter(each -> each.name().equals(cell.name()))
                .flatMap(each -> each.records().stream())
                .filter(each -> each.metric().equals(Metric.MSGS_PER_OP.label()))
                .min(Comparator.comparingDouble(PublishedRecord::value))
                .map(best -> "The best published result that we know is %s %s by %s."
                        .formatted(best.metric(), Numbers.withUnit(Metric.MSGS_PER_OP, best.value()), best.by()));
    }
}
