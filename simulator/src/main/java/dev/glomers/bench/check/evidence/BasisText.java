package dev.glomers.bench.check.evidence;

import dev.glomers.bench.check.evidence.VerdictBasis.Checked;
import dev.glomers.bench.check.evidence.VerdictBasis.FaultCount;
import dev.glomers.bench.check.evidence.VerdictBasis.Operations;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says in one line what valid verdicts rest on: what was checked, under which faults, and what was not tested. */
public final class BasisText {
    /** A line about several tests only counts their properties if there are more than these. */
    private static final int MAX_PROPERTIES = 3;

    private BasisText() {}

    /**
     * {@code Checked: linearizability on 412 operations (9 indeterminate), under 3 partitions that ... Not tested:
     * crashes.}
     */
    public static String of(VerdictBasis basis) {
        Map<Operations, List<String>> properties = new LinkedHashMap<>();
        for (Checked check : basis.checks()) {
            properties
                    .computeIfAbsent(check.operations(), first -> new ArrayList<>())
                    .add(check.property());
        }
        List<String> checks = new ArrayList<>();
        properties.forEach((operations, names) ->
                checks.add(and(names.stream().distinct().toList()) + " on " + operations(operations)));
        String faults = basis.faults().isEmpty() ? "without faults" : "under " + faults(basis.faults());
        return "Checked: " + String.join(", ", checks) + ", " + faults + preemptions(List.of(basis)) + "."
                + notTested(List.of(basis), "");
    }

    /** One line for several cells. A fault is only named as not tested if it took effect in none of them. */
    public static String ofCells(List<VerdictBasis> all) {
        List<String> properties = all.stream()
                .flatMap(basis -> basis.checks().stream())
                .map(Checked::property)
                .distinct()
                .toList();
        // The checks of one test can look at the same operations, so only the widest one counts.
        Operations operations = all.stream()
                .flatMap(
                        basis -> basis.checks().stream()
                                .map(Checked::operations)
                                .max(Comparator.comparingLong(Operations::total))
                                .stream())
                .reduce(Operations.NONE, Operations::plus);
        SortedMap<String, FaultCount> sums = new TreeMap<>();
        all.forEach(basis -> basis.faults().forEach(fault -> sums.merge(fault.fault(), fault, FaultCount::plus)));
        long withFaults =
                all.stream().filter(basis -> !basis.faults().isEmpty()).count();
        String faults = withFaults == 0
                ? "without faults"
                : (withFaults == all.size() ? "" : "in " + Plural.of(withFaults, "test") + " ") + "under "
                        + faults(List.copyOf(sums.values()));
        return "Checked in " + Plural.of(all.size(), "valid test") + ": "
                + (properties.size() > MAX_PROPERTIES ? properties.size() + " properties" : and(properties)) + " on "
                + operations(operations) + ", " + faults + preemptions(all) + "." + notTested(all, "");
    }

    private static long preemptionCount(List<VerdictBasis> all) {
        return all.stream()
                .mapToLong(basis -> Objects.requireNonNullElse(basis.preemptions(), 0L))
                .sum();
    }

    private static String preemptions(List<VerdictBasis> all) {
        long count = preemptionCount(all);
        return count == 0 ? "" : ", with " + Plural.of(count, "preemption") + " of threads";
    }

    private static String operations(Operations operations) {
        List<String> others = new ArrayList<>();
        if (operations.indeterminate() > 0) {
            others.add(UnitFormat.count(operations.indeterminate()) + " indeterminate");
        }
        if (operations.failed() > 0) {
            others.add(UnitFormat.count(operations.failed()) + " failed");
        }
        return Plural.of(operations.total(), "operation")
                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")");
    }

    private static String faults(List<FaultCount> faults) {
        // Partitions come last, so that "dropped 78 messages" does not run into the next item.
        return and(faults.stream()
                .sorted(Comparator.comparing(count -> count.fault().equals(Fault.PARTITION.label())))
                .map(BasisText::fault)
                .toList());
    }

    private static String fault(FaultCount count) {
        Fault fault = Fault.of(count.fault()).orElse(null);
        Long messages = count.messages();
        if (fault != null && fault.reach() == FaultReach.MESSAGES && count.metNothing()) {
            return Plural.of(count.times(), count.fault() + " fault") + " that affected no messages";
        }
        if (fault != null && fault.reach() != FaultReach.MESSAGES) {
            return Plural.of(count.times(), fault.noun()) + dropped(messages);
        }
        return fault == null || messages == null
                ? Plural.of(count.times(), count.fault() + " fault")
                : Plural.of(messages, fault.noun());
    }

    private static String dropped(@Nullable Long messages) {
        if (messages == null) {
            return "";
        }
        return " that dropped " + (messages == 0 ? "no messages" : Plural.of(messages, "message"));
    }

    /** Says in how many of these tests a fault affected no message. Empty if there are none. */
    public static Optional<String> metNothing(List<VerdictBasis> all) {
        List<String> faults = all.stream()
                .flatMap(basis -> basis.faults().stream())
                .filter(FaultCount::metNothing)
                .map(FaultCount::fault)
                .distinct()
                .toList();
        long tests = all.stream()
                .filter(basis -> basis.faults().stream().anyMatch(FaultCount::metNothing))
                .count();
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of("In %s, %s affected no message, so %s nothing about it."
                        .formatted(
                                Plural.of(tests, "test"),
                                faults.size() == 1 ? "the fault " + faults.get(0) : "a network fault",
                                tests == 1 ? "that test says" : "these tests say"));
    }

    /** The second sentence, with a space before it. Empty if nothing is missing. */
    public static String notTested(List<VerdictBasis> all, String scope) {
        List<String> gaps = new ArrayList<>();
        requests(all, VerdictBasis::uncheckedRequests).forEach(name -> gaps.add(name + " (no check looks at it)"));
        requests(all, VerdictBasis::unsuccessfulRequests)
                .forEach(name -> gaps.add(name + " (it never succeeded" + where(all, name) + ")"));
        if (all.stream().allMatch(basis -> !basis.onlyFinalRequests().isEmpty())) {
            gaps.add("reads before the final ones");
        }
        Operations last = all.stream().map(VerdictBasis::finalReads).reduce(Operations.NONE, Operations::plus);
        if (last.ok() < last.total()) {
            gaps.add((last.ok() == 0 ? "the" : "part of the") + " final state ("
                    + UnitFormat.count(last.total() - last.ok()) + " of " + Plural.of(last.total(), "final read")
                    + " did not succeed)");
        }
        boolean isAlone = all.stream().allMatch(basis -> basis.nodes() == 1);
        if (isAlone) {
            gaps.add("more than one node");
        }
        if (!isAlone && !hasAny(all, Fault.PARTITION)) {
            gaps.add("partitions");
        }
        if (!hasAny(all, Fault.KILL) && !hasAny(all, Fault.POWER_FAILURE)) {
            gaps.add("crashes");
        }
        if (!isAlone && !hasAny(all, Fault.LOSS)) {
            gaps.add("message loss");
        }
        if (preemptionCount(all) == 0 && all.stream().anyMatch(basis -> basis.preemptions() != null)) {
            gaps.add("races between threads");
        }
        return gaps.isEmpty() ? "" : " Not tested" + scope + ": " + String.join(", ", gaps) + ".";
    }

    private static List<String> requests(List<VerdictBasis> all, Function<VerdictBasis, List<String>> which) {
        return all.stream().map(which).flatMap(List::stream).distinct().toList();
    }

    private static String where(List<VerdictBasis> all, String request) {
        long cells = all.stream()
                .filter(basis -> basis.unsuccessfulRequests().contains(request))
                .count();
        return cells == all.size() ? "" : " in " + Plural.of(cells, "test");
    }

    private static boolean hasAny(List<VerdictBasis> all, Fault fault) {
        return all.stream()
                .flatMap(basis -> basis.faults().stream())
                .anyMatch(count -> count.fault().equals(fault.label())
                        && !(fault.reach() == FaultReach.MESSAGES && count.metNothing()));
    }

    private static String and(List<String> items) {
        int last = items.size() - 1;
        return last < 1
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }
}
