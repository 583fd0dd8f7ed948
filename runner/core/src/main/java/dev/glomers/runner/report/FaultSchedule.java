package dev.glomers.runner.report;

import static java.util.Comparator.comparing;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The tests that had the same faults at the same times, and in clusters of the same size with the same shapes and
 * victims. The recorded faults decide, and not the seeds, since a scenario gives every seed the same faults.
 */
public final class FaultSchedule {
    /** The ops of the nemesis wait for the nodes, as in a restart, so their times vary a little with the setting. */
    private static final double TOLERANCE_SECONDS = 0.5;

    /** A test with its faults, in the order of time. */
    record Member(CellRecord cell, List<FaultImpact> faults) {
        private String nodeCount() {
            return Axes.value(cell, TestOption.NODE_COUNT.label());
        }

        /** A fault that outlasts the time limit ends with the last request, whose time the nemesis does not choose. */
        private double end(int index) {
            String limit = Axes.value(cell, TestOption.TIME_LIMIT.label());
            FaultImpact fault = faults.get(index);
            double seconds = Axes.isNumber(limit) ? Double.parseDouble(limit) : fault.to();
            return fault.from() < seconds ? Math.min(fault.to(), seconds) : fault.to();
        }

        private boolean hasTimesOf(Member other) {
            return faults.size() == other.faults.size()
                    && IntStream.range(0, faults.size()).allMatch(index -> coincides(other, index));
        }

        private boolean coincides(Member other, int index) {
            FaultImpact own = faults.get(index);
            FaultImpact theirs = other.faults.get(index);
            return own.fault().equals(theirs.fault())
                    && Math.abs(own.from() - theirs.from()) <= TOLERANCE_SECONDS
                    && Math.abs(end(index) - other.end(index)) <= TOLERANCE_SECONDS;
        }

        private List<String> kinds() {
            return faults.stream().map(FaultImpact::kind).toList();
        }

        private List<String> targets() {
            return faults.stream().map(fault -> fault.kind() + fault.nodes()).toList();
        }
    }

    /**
     * One fault of a schedule, with its times in seconds.
     *
     * @param label the shape of a partition, or the name of another fault
     */
    public record Span(String fault, String label, double from, double to) {
        /** {@code ring, 0.0–18.2 s}. */
        public String words() {
            return String.format(Locale.ROOT, "%s, %.1f–%.1f s", label, from, to);
        }
    }

    private final Member first;
    private final Map<String, Member> firstByNodeCount = new LinkedHashMap<>();
    private final List<CellRecord> cells = new ArrayList<>();

    FaultSchedule(Member first) {
        this.first = first;
        add(first);
    }

    boolean fits(Member test) {
        return first.hasTimesOf(test)
                && firstByNodeCount
                        .getOrDefault(test.nodeCount(), test)
                        .targets()
                        .equals(test.targets());
    }

    void add(Member test) {
        firstByNodeCount.putIfAbsent(test.nodeCount(), test);
        cells.add(test.cell());
    }

    public List<CellRecord> cells() {
        return List.copyOf(cells);
    }

    /** A test of the largest cluster, since a minority of a small one is a single node, or none. */
    private Member example() {
        return Collections.max(firstByNodeCount.values(), comparing(Member::nodeCount, FaultTable.NODE_COUNT_ORDER));
    }

    /** The address of a test with exactly the faults that are shown. */
    public String link(CellAddresses addresses) {
        return addresses.ofFaults(example().cell());
    }

    List<Span> spans() {
        return example().faults().stream().map(FaultSchedule::span).toList();
    }

    private static Span span(FaultImpact fault) {
        PartitionShape shape = fault.shape();
        return new Span(fault.fault(), shape == null ? fault.fault() : shape.words(), fault.from(), fault.to());
    }

    boolean hasShapesThatDependOnNodeCount() {
        return firstByNodeCount.values().stream().anyMatch(test -> !test.kinds().equals(first.kinds()));
    }

    /** The spans of each kind of fault. Those of one kind never overlap, so a picture has them on one line. */
    public Collection<List<Span>> lanes() {
        return CellGroup.by(spans(), Span::fault).values();
    }
}
