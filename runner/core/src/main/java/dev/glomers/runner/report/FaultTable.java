package dev.glomers.runner.report;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which kinds of faults stopped the service, and for how long. It counts faults, and not tests. Only the programs
 * that some fault stopped have rows.
 *
 * @param columns the node counts, since they decide what a fault leaves of a cluster
 * @param schedules how many of the counted faults are copies of each other
 */
public record FaultTable(List<String> columns, List<Row> rows, FaultSchedules schedules) {
    public static final String HEADING = "Which faults stopped the service?";

    public static final String NOTE =
            "The table counts faults, not tests. An outage is a second or more without a served request.";

    static final FaultTable NONE = new FaultTable(List.of(), List.of(), new FaultSchedules(List.of()));

    static final Comparator<String> NODE_COUNT_ORDER =
            comparingInt(String::length).thenComparing(count -> count);

    private static final String NODE_COUNT = "node-count";

    /** @param system the case and the program; empty if it is that of the row above */
    public record Row(String system, String kind, String majority, List<Count> counts) {}

    /** One fault in one test. */
    public record Injected(String system, CellRecord cell, FaultImpact impact) {
        boolean hasStopped() {
            return impact.downtime() > 0;
        }
    }

    /** The faults of one row and one column. */
    public record Count(List<Injected> injections) {
        private List<Injected> stoppingShortestFirst() {
            return injections.stream()
                    .filter(Injected::hasStopped)
                    .sorted(comparingDouble(injection -> injection.impact().downtime()))
                    .toList();
        }

        /** The address of the test with the longest outage; empty if there was none. */
        public String link(CellAddresses addresses) {
            List<Injected> stopping = stoppingShortestFirst();
            return stopping.isEmpty()
                    ? ""
                    : addresses.ofFaults(stopping.get(stopping.size() - 1).cell());
        }

        /** The share of these faults that stopped the service. */
        public int percent() {
            return 100 * stoppingShortestFirst().size() / Math.max(1, injections.size());
        }

        /** {@code 4 of 5, for 1.2–5.6 s}. */
        public String words() {
            List<Injected> stopping = stoppingShortestFirst();
            String count = UnitFormat.count(stopping.size()) + " of " + UnitFormat.count(injections.size());
            if (stopping.isEmpty()) {
                return injections.isEmpty() ? Numbers.NOTHING : count;
            }
            String range = Stream.of(stopping.get(0), stopping.get(stopping.size() - 1))
                    .map(injection -> String.format(
                            Locale.ROOT, "%.1f", injection.impact().downtime()))
                    .distinct()
                    .collect(joining("–"));
            long shared = stopping.stream()
                    .filter(injection -> injection.impact().isShared())
                    .count();
            return count + ", for " + range + " s" + (shared == 0 ? "" : " (" + shared + " with other faults)");
        }
    }

    static FaultTable of(Run run) {
        List<FaultSchedule.Member> tests = new ArrayList<>();
        List<Injected> injections = new ArrayList<>();
        for (List<CellRecord> ofCase :
                CellGroup.by(run.cells(), CellRecord::name).values()) {
            List<String> programs = Axes.ofPrograms(ofCase);
            for (FaultSchedule.Member test : withFaults(run, ofCase)) {
                String system = Axes.labelWithCase(test.cell(), programs);
                tests.add(test);
                test.faults().stream()
                        .filter(impact -> impact.shape() != PartitionShape.NO_CUT)
                        .forEach(impact -> injections.add(new Injected(system, test.cell(), impact)));
            }
        }
        Set<String> stopped = injections.stream()
                .filter(Injected::hasStopped)
                .map(Injected::system)
                .collect(toSet());
        List<Injected> listed = injections.stream()
                .filter(injection -> stopped.contains(injection.system()))
                .toList();
        List<String> nodeCounts = listed.stream()
                .map(FaultTable::nodeCount)
                .distinct()
                .sorted(NODE_COUNT_ORDER)
                .toList();
        List<Row> rows = CellGroup.by(listed, Injected::system).values().stream()
                .flatMap(ofSystem -> rows(ofSystem, nodeCounts).stream())
                .toList();
        return new FaultTable(
                nodeCounts.stream()
                        .map(count -> count.isEmpty() ? "stopped it" : SettingWords.label(NODE_COUNT, count))
                        .toList(),
                rows,
                FaultSchedules.of(tests));
    }

    private static List<FaultSchedule.Member> withFaults(Run run, List<CellRecord> cells) {
        return cells.parallelStream()
                .flatMap(cell -> Archive.detail(run.directory(), cell.id()).stream()
                        .map(detail -> new FaultSchedule.Member(cell, detail.impacts())))
                .filter(test -> !test.faults().isEmpty())
                .toList();
    }

    /** Empty if the experiment does not set it, as in a system of services. */
    private static String nodeCount(Injected injection) {
        return injection.cell().parameters().getOrDefault(NODE_COUNT, "");
    }

    /** The kinds that stopped the service most often come first. */
    private static List<Row> rows(List<Injected> ofSystem, List<String> nodeCounts) {
        List<List<Injected>> kinds = new ArrayList<>(CellGroup.by(
                        ofSystem, it -> List.of(it.impact().kind(), it.impact().majorityInWords()))
                .values());
        kinds.sort(comparingInt(alike -> -new Count(alike).percent()));
        List<Row> rows = new ArrayList<>();
        for (List<Injected> alike : kinds) {
            Injected first = alike.get(0);
            Map<String, List<Injected>> byCount = CellGroup.by(alike, FaultTable::nodeCount);
            List<Count> counts = nodeCounts.stream()
                    .map(count -> new Count(byCount.getOrDefault(count, List.of())))
                    .toList();
            rows.add(new Row(
                    rows.isEmpty() ? first.system() : "",
                    first.impact().kind(),
                    first.impact().majorityInWords(),
                    counts));
        }
        return rows;
    }
}
