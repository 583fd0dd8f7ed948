package dev.glomers.runner.archive;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.HuntItem.Status;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.support.WriteCoverage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checklist of a hunt, from which the exit code, the terminal and all reports derive. An item is not tested until an
 * observation says otherwise. The list follows from the archive alone, so it is the same for a hunt that was resumed or merged.
 */
public final class HuntVerdict {
    /** Fewer tests can all lack evidence by chance. */
    private static final int MIN_TESTS_WITHOUT_EVIDENCE = 4;

    private final HuntRecord hunt;
    private final @Nullable HuntStop stop;
    private final List<HuntItem> items;

    /** The observation from which an item has its reason. */
    private final Map<HuntItem, Observation> sources = new LinkedHashMap<>();

    private final Set<HuntItem> awaitingTests = new LinkedHashSet<>();

    /** @param stop why the hunt has ended; null if it has not */
    HuntVerdict(HuntRecord hunt, @Nullable HuntStop stop) {
        this.hunt = hunt;
        this.stop = stop;
        this.items =
                hunt.cells().stream().flatMap(cell -> new OfCell(cell).items()).toList();
    }

    public List<HuntItem> items() {
        return items;
    }

    /** A hunt fails with a new failure, and passes if it has no {@link #gaps}. */
    public Outcome outcome() {
        if (items.stream().anyMatch(item -> item.status() == Status.FAILED)) {
            return Outcome.FAILED;
        }
        return gaps().isEmpty() ? Outcome.PASSED : isCutShort() ? Outcome.UNFINISHED : Outcome.UNDECIDED;
    }

    private boolean isCutShort() {
        return stop == null || stop == HuntStop.INTERRUPTED;
    }

    /** The items that are owed and not tested, in the cells without a new failure. */
    public List<HuntItem> gaps() {
        Set<String> failed = items.stream()
                .filter(item -> item.status() == Status.FAILED)
                .map(HuntItem::cell)
                .collect(Collectors.toSet());
        return items.stream()
                .filter(item -> item.isOwed()
                        && item.status() == Status.NOT_TESTED
                        && !failed.contains(item.cell())
                        && !hadNoSeeds())
                .toList();
    }

    /** Empty if the item's reason is about the hunt as a whole. */
    public Optional<Observation> sourceOf(HuntItem item) {
        return Optional.ofNullable(sources.get(item));
    }

    /** Whether {@linkplain #howToContinue more tests} are the remedy for this gap. */
    public boolean awaitsTests(HuntItem item) {
        return awaitingTests.contains(item);
    }

    /** A shard gets no seed if there are more shards than seeds. */
    private boolean hadNoSeeds() {
        RunManifest.Shard shard = hunt.manifest().run().shard();
        return shard != null && shard.index() > hunt.manifest().seeds();
    }

    /** How to get more tests, as a clause. */
    public String howToContinue() {
        if (stop == HuntStop.ALL_TRIED) {
            return "continue with --resume and more --seeds";
        }
        return "continue with --resume" + (stop == HuntStop.OUT_OF_TIME ? " and a longer --budget" : "");
    }

    /** Decides the items of one cell. */
    private final class OfCell {
        private final HuntRecord.Tally tally;
        private final String cell;
        private final Map<Observation, CellObservations.Count> counts;
        private final Map<Obligation, Observation> decisive;

        OfCell(HuntRecord.Tally tally) {
            this.tally = tally;
            this.cell = tally.cell().id();
            this.counts = tally.observations().counts();
            // Among equal outcomes, the most frequent reason wins.
            this.decisive = Observation.decisive(counts.entrySet().stream()
                    .sorted(Comparator.comparing(each -> -each.getValue().tests()))
                    .map(Map.Entry::getKey)
                    .toList());
        }

        Stream<HuntItem> items() {
            Stream<Obligation> listed = hunt.manifest().checklist().stream()
                    .filter(item -> item.cell().equals(cell))
                    .map(HuntItem::obligation);
            Stream<HuntItem> parts = Stream.concat(listed, decisive.keySet().stream())
                    .distinct()
                    .filter(each -> !each.equals(Obligation.VERDICT) && each.kind() != Obligation.Kind.OPERATION)
                    .sorted(Comparator.comparing(Obligation::kind))
                    .map(this::part);
            return Stream.concat(Stream.concat(Stream.of(whole()), parts), untestedWrites());
        }

        private Stream<HuntItem> untestedWrites() {
            return hunt.manifest().scope().coverage().with(WriteCoverage.Status.NOT_TESTED).stream()
                    .map(write -> HuntItem.open(cell, new Obligation(Obligation.Kind.OPERATION, write.operation()))
                            .as(
                                    Status.NOT_TESTED,
                                    write.cause(),
                                    "get the untested writes to work with glomers init --replace, or skip them"));
        }

        private HuntItem whole() {
            HuntItem item = observed(Obligation.VERDICT);
            List<String> news = hunt.newsOf(cell).stream()
                    .flatMap(find -> find.names().stream())
                    .toList();
            if (!news.isEmpty()) {
                return item.as(Status.FAILED, String.join("; ", news), "");
            }
            if (hasOnlyKnownFailures() && !repeatsKnownFailure()) {
                return item.as(
                        Status.NOT_TESTED,
                        "no test has passed, so the known failures may hide others",
                        "fix a known failure, or declare with expectations that the configuration always fails");
            }
            if (item.status() != Status.NOT_TESTED && mostlyLacksEvidence()) {
                return item.as(
                        Status.NOT_TESTED,
                        "%s of %s tests were inconclusive, so they may hide a failure"
                                .formatted(countWithoutEvidence(), tally.testCount()),
                        "remove the reason why they had none");
            }
            return isCutShort() && item.status() != Status.NOT_TESTED
                    ? needingMoreTests(item, "the hunt did not run to its end")
                    : item;
        }

        private HuntItem part(Obligation obligation) {
            HuntItem item = observed(obligation);
            return item.isOwed()
                            && item.status() == Status.NOT_TESTED
                            && obligation.kind() != Obligation.Kind.FAULT
                            && repeatsKnownFailure()
                    ? item.as(Status.KNOWN, observed(Obligation.VERDICT).reason(), "")
                    : item;
        }

        /** Whether more than two thirds of the tests do. The others may then be just those that the faults have spared. */
        private boolean mostlyLacksEvidence() {
            return countWithoutEvidence() >= MIN_TESTS_WITHOUT_EVIDENCE
                    && 3 * countWithoutEvidence() > 2L * tally.testCount();
        }

        /** A test of pairs has evidence as soon as one of its items has passed. */
        private long countWithoutEvidence() {
            CellObservations.Count passed = counts.get(Observation.passed(Obligation.VERDICT));
            return Math.min(
                    tally.evidence().testsWithoutEvidence(), tally.testCount() - (passed == null ? 0 : passed.tests()));
        }

        private boolean hasOnlyKnownFailures() {
            return observed(Obligation.VERDICT).status() == Status.KNOWN
                    && !counts.containsKey(Observation.passed(Obligation.VERDICT));
        }

        /** A single seed repeats one test, which may be asked for precisely because it has a known failure. */
        private boolean repeatsKnownFailure() {
            return hunt.manifest().seeds() == 1 && hasOnlyKnownFailures();
        }

        private HuntItem needingMoreTests(HuntItem item, String reason) {
            HuntItem gap = item.as(Status.NOT_TESTED, reason, howToContinue());
            awaitingTests.add(gap);
            return gap;
        }

        private HuntItem notTested(HuntItem item, Observation seen) {
            Function<String, HuntItem> withAdvice = advice -> item.as(Status.NOT_TESTED, seen.reason(), advice);
            if (!seen.advice().isEmpty()) {
                return withAdvice.apply(seen.advice());
            }
            return switch (seen.obligation().kind()) {
                case REQUEST, SELF_RACE, RESTART, PAIR ->
                    withAdvice.apply("correct the request or the system, or leave the request out with weight: 0");
                case METRIC ->
                    withAdvice.apply("change the experiment so that it has this metric, or remove the limit");
                case VERDICT -> withAdvice.apply("see what a test lacks with glomers run");
                case FAULT, FINAL_READ, RETRY -> needingMoreTests(item, seen.reason());
                case OPERATION, FIELD -> withAdvice.apply("");
            };
        }

        private HuntItem observed(Obligation obligation) {
            HuntItem item = HuntItem.open(cell, obligation);
            Observation seen = decisive.get(obligation);
            if (seen == null) {
                return needingMoreTests(
                        item, tally.testCount() == 0 ? "no test has finished" : "no conclusive test has covered this");
            }
            CellObservations.Count count = Objects.requireNonNull(counts.get(seen));
            String ifSuspect = seen.advice().isEmpty()
                    ? "examine that test, since passing tests do not make up for it"
                    : seen.advice();
            HuntItem decided = switch (seen.outcome()) {
                case NOT_TESTED -> notTested(item, seen);
                case PASSED -> item.as(Status.PASSED, "observed in " + Plural.of(count.tests(), "test"), "");
                case KNOWN -> item.as(Status.KNOWN, seen.reason(), "");
                case SUSPECT ->
                    item.as(Status.NOT_TESTED, seen.reason() + " (seed " + count.firstSeed() + ")", ifSuspect)
                            .asOwed();
                case FAILED -> item.as(Status.FAILED, seen.reason(), "").asOwed();
            };
            sources.put(decided, seen);
            return decided;
        }
    }
}
