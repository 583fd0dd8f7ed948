package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.explain.Signature;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Ranks the events of a failed trial by how likely they are to take part in one of its findings. The ops that the
 * checker blames come first, and the other events follow by their distance in time from these.
 */
final class RankedEvents {
    /** A wrong sum or total takes at least this many writes, if they race. */
    private static final int WRITES_OF_A_READ = 2;

    private final Timeline timeline;

    /** The ops that prove the finding, without the final reads. */
    private final SortedSet<Integer> blamed = new TreeSet<>();

    private final SortedSet<Integer> blamedFinalReads = new TreeSet<>();

    /** When the failure happened: during the blamed ops, or at a crash. */
    private final List<Period> focus = new ArrayList<>();

    private final boolean isLocated;
    private final boolean needsEnding;

    /** @param finding counted from 0, and around again after the last one */
    RankedEvents(Timeline timeline, ShrinkTrial trial, Signature failure, QuietEnding quietEnding, int finding) {
        this.timeline = timeline;
        List<List<Op>> findings = trial.blamed(failure);
        List<Op> ops = findings.isEmpty() ? List.of() : findings.get(finding % findings.size());
        ops.forEach(this::blame);
        if (ops.size() == 1 && blamed.size() == 1 && timeline.seemsToRead(blamed.first())) {
            blameWritesBefore(blamed.first());
        }
        trial.crash(failure).ifPresent(focus::add);
        this.isLocated = !focus.isEmpty();
        this.needsEnding = !isLocated || !blamedFinalReads.isEmpty() || !quietEnding.equals(QuietEnding.ANY);
        if (!isLocated) {
            // Once the end of the run has been cut off, its last op is one that the failure needs.
            Optional<Integer> last = timeline.indexes()
                    .filter(i -> !timeline.isOfEnding(i) && !timeline.event(i).isFault())
                    .reduce((first, second) -> second);
            last.ifPresent(blamed::add);
            focus.add(last.map(timeline::period).orElse(Period.at(0)));
        }
    }

    private void blame(Op op) {
        Optional<Integer> index = timeline.indexOf(op);
        if (index.filter(timeline::isOfEnding).isPresent()) {
            blamedFinalReads.add(index.get());
        } else if (!op.isFinal()) {
            // A client that is a program has ops without events.
            index.ifPresent(blamed::add);
            focus.add(timeline.period(op));
        }
        // The last op with the same value has probably written what this one has read.
        timeline.indexes()
                .filter(i -> i <= index.orElse(-1) && !timeline.event(i).isFault() && !timeline.isOfEnding(i))
                .filter(i -> op.value() != null
                        && op.value().equals(timeline.event(i).value()))
                .reduce((first, second) -> second)
                .ifPresent(blamed::add);
    }

    /** A check of sums or totals names only the wrong read. It is the first one, so the last writes are suspects. */
    private void blameWritesBefore(int read) {
        List<Object> keys = OpSteps.keys(List.of(timeline.event(read)));
        List<Integer> writes = timeline.indexes()
                .filter(i -> i < read && timeline.mayHaveWritten(i))
                .filter(i -> keys.isEmpty()
                        || !OpSteps.withKeys(keys, List.of(timeline.event(i))).isEmpty())
                .toList();
        for (int write : writes.subList(Math.max(0, writes.size() - WRITES_OF_A_READ), writes.size())) {
            blamed.add(write);
            focus.add(timeline.period(write));
        }
    }

    Timeline timeline() {
        return timeline;
    }

    /** False if only final reads show the failure, so that it may have happened at any time. */
    boolean isLocated() {
        return isLocated;
    }

    SortedSet<Integer> blamed() {
        return blamed;
    }

    /** From the first blamed op until the last one has ended. */
    Period period() {
        return focus.stream().reduce(Period::with).orElseThrow();
    }

    /** Whether the event can have contributed. Only final reads can show the effect of one after the blamed ops. */
    boolean isInTime(int index) {
        long beginNanos = timeline.period(index).fromNanos();
        return needsEnding || beginNanos <= period().untilNanos();
    }

    /** @param isWhole whether to keep the final reads that are not blamed */
    SortedSet<Integer> ending(boolean isWhole) {
        if (!isWhole && !blamedFinalReads.isEmpty()) {
            return timeline.withDependencies(blamedFinalReads).stream()
                    .filter(timeline::isOfEnding)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return timeline.indexes()
                .filter(i -> needsEnding && timeline.isOfEnding(i))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The faults with their ends, the nearest first. */
    List<List<Integer>> faults() {
        return timeline.faults().stream()
                .filter(fault -> !timeline.isOfEnding(fault.get(0)))
                .sorted(Comparator.comparing((List<Integer> fault) -> !isInTime(fault.get(0)))
                        .thenComparing(fault -> distanceNanos(inForce(fault)))
                        .thenComparing(fault -> distanceNanos(timeline.period(fault.get(0)))))
                .toList();
    }

    private Period inForce(List<Integer> fault) {
        Period period = timeline.period(fault);
        return fault.size() > 1 ? period : new Period(period.fromNanos(), Long.MAX_VALUE / 2);
    }

    /** The preemptions, the nearest first. */
    List<Integer> preemptions() {
        return timeline.indexes()
                .filter(i -> timeline.event(i).isPreemption())
                .sorted(Comparator.comparing(i -> distanceNanos(timeline.period(i))))
                .toList();
    }

    /** The chains without a blamed op, the nearest first. Among concurrent ones, reads come last. */
    List<List<Integer>> bystanders() {
        Set<Integer> proof = new TreeSet<>(blamed);
        proof.addAll(blamedFinalReads);
        Set<Integer> needed = timeline.withDependencies(proof);
        List<Object> keys = OpSteps.keys(timeline.events(proof));
        record Rank(List<Integer> chain, boolean hasOtherKeys, long distanceNanos, boolean reads, long apartNanos) {}
        return timeline.chains().stream()
                .filter(chain -> chain.stream().noneMatch(needed::contains))
                .map(chain -> new Rank(
                        chain,
                        !keys.isEmpty()
                                && OpSteps.withKeys(keys, timeline.events(chain))
                                        .isEmpty(),
                        distanceNanos(timeline.period(chain)),
                        chain.stream().allMatch(timeline::seemsToRead),
                        beginsApartNanos(chain)))
                .sorted(Comparator.comparing(Rank::hasOtherKeys)
                        .thenComparing(Rank::distanceNanos)
                        .thenComparing(Rank::reads)
                        .thenComparing(Rank::apartNanos))
                .map(Rank::chain)
                .toList();
    }

    /** The least time between the beginning of a blamed op and that of an op of the chain which may write. */
    private long beginsApartNanos(List<Integer> chain) {
        return chain.stream()
                .filter(i -> chain.size() == 1 || !timeline.seemsToRead(i))
                .flatMap(i -> focus.stream()
                        .map(period ->
                                Math.abs(period.fromNanos() - timeline.period(i).fromNanos())))
                .min(Long::compare)
                .orElse(Long.MAX_VALUE);
    }

    long distanceNanos(Period period) {
        return focus.stream().mapToLong(period::gapNanos).min().orElseThrow();
    }
}
