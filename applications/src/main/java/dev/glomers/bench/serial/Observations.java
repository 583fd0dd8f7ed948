package dev.glomers.bench.serial;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.Breakdown;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Violation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects what the trials of a test show. An obligation can have several trials, and passes only if none has left a gap. */
final class Observations {
    static final String DAMAGED = "an earlier attempt had damaged the data";

    private final Supplier<History> history;
    private final Consumer<Anomaly> listener;
    private final Set<Observation> all = new LinkedHashSet<>();
    private final Set<Obligation> withGaps = new LinkedHashSet<>();
    private final Set<Observation> doubts = new LinkedHashSet<>();
    private final Map<RoundPlan, Violation> violations = new LinkedHashMap<>();

    /** @param listener is told of each failure as soon as it is confirmed */
    Observations(Supplier<History> history, Consumer<Anomaly> listener) {
        this.history = history;
        this.listener = listener;
    }

    static Observation unseen(Obligation obligation, Pair pair) {
        return Observation.notTested(
                obligation,
                "no read shows what " + String.join(" or ", new TreeSet<>(pair.requests())) + " does",
                "add a read that shows it. If it changes nothing, write read-only: true, and to leave it out, weight: 0");
    }

    static String unrepeated(List<Field> fields) {
        return "an attempt ended with a " + fields.get(0).name()
                + " that no serial order gives, but too few repetitions did";
    }

    static String unlike(List<Field> fields) {
        return "several attempts ended with a " + fields.get(0).name()
                + " that no serial order gives, but not with the same one";
    }

    static String outOfSight(List<Field> fields, Op refused) {
        return "an attempt ended with a %s that no serial order gives, and %s got %s before the system had had its time to repair that"
                .formatted(fields.get(0).name(), refused.f(), RoundOps.describe(RoundOps.status(refused)));
    }

    static String exhausted(Op failed) {
        return failed.f() + " gets " + RoundOps.describe(RoundOps.status(failed))
                + " after many attempts, also on a fresh system without delays and crashes";
    }

    static Observation exhausted(Obligation obligation, Op failed) {
        return Observation.notTested(obligation, exhausted(failed), "if the system has a quota, raise it");
    }

    static String lasting(Op failed, String cause) {
        return failed.f() + " kept getting " + RoundOps.describe(RoundOps.status(failed)) + " after " + cause;
    }

    /** A trial has ended early. What it has confirmed counts, and so does a reason that points to a bug. */
    void addEarlyEnd(Obligation obligation, UntriedException reason, Comparison comparison) {
        if (reason.isSuspicious()) {
            addDoubt(obligation, String.valueOf(reason.getMessage()));
        }
        addViolations(obligation, comparison);
    }

    /** After lasting damage, a trial can still fail. It cannot pass, since the broken read might have shown its bug. */
    void add(Observation observation) {
        boolean isDamaged = violations.values().stream().anyMatch(each -> each.proof() == Violation.Proof.DAMAGE);
        if (isDamaged && observation.obligation().kind() != Obligation.Kind.REQUEST) {
            addGap(Observation.notTested(observation.obligation(), DAMAGED, ""));
        } else {
            all.add(observation);
        }
    }

    /** A trial was cut short. Only another test can still pass its obligation. */
    void addGap(Observation notTested) {
        withGaps.add(notTested.obligation());
        all.add(notTested);
    }

    /** A suspect could be neither confirmed nor cleared. */
    void addDoubt(Obligation obligation, String reason) {
        addDoubt(obligation, reason, "");
    }

    void addDoubt(Obligation obligation, String reason, String advice) {
        doubts.add(Observation.suspect(obligation, reason, advice));
    }

    void addFailure(Obligation obligation, Anomaly anomaly) {
        all.add(Observation.failed(obligation, anomaly));
        listener.accept(anomaly);
    }

    /** Marks a request of this round that has kept failing since a certain time, so that the checker finds it too. */
    void addOutage(Obligation obligation, RoundRun run, Op failed, long sinceNanos) {
        run.annotate(
                failed,
                RoundOps.DOWN_SECONDS,
                Duration.ofNanos(failed.timeNanos() - sinceNanos).toSeconds());
        addFailure(obligation, Breakdown.in(run.round()).orElseThrow());
    }

    /** Returns whether any of them is new. */
    boolean addViolations(Obligation obligation, Comparison comparison) {
        int known = violations.size();
        for (Violation violation : comparison.violations()) {
            if (violations.putIfAbsent(violation.round().plan(), violation) == null) {
                addFailure(obligation, violation.toAnomaly(history.get()));
            }
        }
        return violations.size() > known;
    }

    /** Returns whether a suspect repeats a violation that is confirmed already. */
    boolean addIfFoundBefore(Obligation obligation, Comparison comparison, Round suspect) {
        Optional<Violation> cause = comparison.causeOf(suspect, violations.values());
        cause.ifPresent(violation -> all.add(Observation.failed(obligation, violation.toAnomaly(history.get()))));
        return cause.isPresent();
    }

    boolean hasFailed(Obligation obligation) {
        return all.stream()
                .anyMatch(each -> each.obligation().equals(obligation) && each.outcome() == Observation.Outcome.FAILED);
    }

    /** Whether the test has tried this obligation without success. */
    boolean isOpen(Obligation obligation) {
        return withGaps.contains(obligation)
                || hasFailed(obligation)
                || doubts.stream().anyMatch(each -> each.obligation().equals(obligation));
    }

    /** Leaves out the doubts beside a failure, which another hold of the same race has most likely confirmed. */
    List<Observation> list() {
        return Stream.concat(
                        all.stream()
                                .filter(each ->
                                        each.outcome() != Observation.Outcome.PASSED || !isOpen(each.obligation())),
                        doubts.stream().filter(each -> !hasFailed(each.obligation())))
                .toList();
    }
}
