package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the outcome of a hunt: {@code hunt.json}.
 *
 * @param run the same fields as for a run; {@code plan} has the cells, {@code seed} is the first seed, and
 *     {@code shard} says which seeds this hunt tries
 * @param method how the options of each test are chosen; {@link #SEEDS} if only the seed changes
 * @param budgetMs the time limit over all sessions
 * @param isCpuBudget whether that limit is on CPU time, and not on wall time
 * @param spent the time until the tests of the latest finished session had ended
 * @param outcome null until the hunt ends
 * @param known the known failures; empty until the hunt ends
 * @param warnings one example of each that a test had, by the id of the cell
 * @param checklist what the hunt has to test. The statuses are those at its last end, and are only written for other programs
 */
public record HuntManifest(
        RunManifest run,
        String method,
        long seeds,
        long budgetMs,
        boolean isCpuBudget,
        TimeSpent spent,
        @Nullable HuntOutcome outcome,
        List<KnownFailure> known,
        Map<String, List<String>> warnings,
        List<HuntItem> checklist,
        HuntScope scope) {
    /** Tests of a cell differ only in their seed. */
    public static final String SEEDS = "seeds";

    public HuntManifest {
        Objects.requireNonNull(run);
        Objects.requireNonNull(method);
        Objects.requireNonNull(spent);
        Objects.requireNonNull(scope);
        known = List.copyOf(known);
        checklist = List.copyOf(checklist);
        warnings = Collections.unmodifiableMap(new TreeMap<>(warnings));
    }

    /** A hunt that starts with the run, whose id becomes that of the hunt. */
    public static HuntManifest begun(RunManifest run, String method, long seeds, long budgetMs) {
        return new HuntManifest(
                run.withRunId("hunt-" + RunManifest.RunId.at(run.start())),
                method,
                seeds,
                budgetMs,
                false,
                TimeSpent.NONE,
                null,
                List.of(),
                Map.of(),
                List.of(),
                HuntScope.NONE);
    }

    /** The same hunt with its budget in CPU time, or in wall time. */
    public HuntManifest withCpuBudget(boolean isCpu) {
        return copy(this, set(HuntManifest::isCpuBudget).to(isCpu));
    }

    public HuntManifest withScope(HuntScope newScope) {
        return copy(this, set(HuntManifest::scope).to(newScope));
    }

    /** What keeps this hunt from being resumed as another one, besides the changes of its {@link TestList}. */
    public List<String> differences(HuntManifest here) {
        List<String> differences = new ArrayList<>();
        RunManifest.compare("the hunt's method (--hunt)", method, here.method, differences);
        RunManifest.compare("the clock of --budget", budgetClock(), here.budgetClock(), differences);
        RunManifest.compare(
                "shard", RunManifest.Shard.label(run.shard()), RunManifest.Shard.label(here.run.shard()), differences);
        return differences;
    }

    private String budgetClock() {
        return isCpuBudget ? "CPU time" : "wall time";
    }

    public long lastSeed() {
        return run.seed() + seeds - 1;
    }

    /** Why the hunt ended; null if it has not ended. */
    public @Nullable HuntStop stop() {
        return outcome == null ? null : outcome.stop();
    }

    /** The seeds and the time limit may be higher than before. */
    HuntManifest resumed(RunManifest.Resumption resumption, long newSeeds, long newBudgetMs) {
        return copy(
                this,
                set(HuntManifest::run).to(run.withResumption(resumption)),
                set(HuntManifest::seeds).to(newSeeds),
                set(HuntManifest::budgetMs).to(newBudgetMs),
                set(HuntManifest::outcome).toNullable(null),
                set(HuntManifest::known).to(List.of()));
    }

    HuntManifest withWarnings(String cell, List<String> texts) {
        Map<String, List<String>> all = new TreeMap<>(warnings);
        all.put(cell, texts);
        return copy(this, set(HuntManifest::warnings).to(all));
    }

    /** Each warning once, after the first cell that has it. */
    public List<String> describeWarnings() {
        Map<Gist, String> examples = new LinkedHashMap<>();
        Map<Gist, Set<String>> cells = new LinkedHashMap<>();
        warnings.forEach((cell, texts) -> texts.forEach(text -> {
            examples.putIfAbsent(Gist.of(text), cell + ", " + text);
            cells.computeIfAbsent(Gist.of(text), first -> new TreeSet<>()).add(cell);
        }));
        List<String> described = new ArrayList<>();
        examples.forEach((gist, example) -> {
            int count = cells.getOrDefault(gist, Set.of()).size();
            described.add(count == 1 ? example : count + " configurations, such as " + example);
        });
        return described;
    }

    HuntManifest ended(Instant end, HuntOutcome newOutcome, List<KnownFailure> newKnown) {
        return copy(
                this,
                set(HuntManifest::run).to(run.withEnd(end)),
                set(HuntManifest::outcome).to(newOutcome),
                set(HuntManifest::known).to(newKnown));
    }

    /** What counts against the budget, over all sessions. It includes replays and tests that were cut off, but no shrinking. */
    public record TimeSpent(long wallMs, long cpuMs) {
        static final TimeSpent NONE = new TimeSpent(0, 0);
    }

    public enum HuntStop implements Labeled {
        ALL_TRIED("all seeds were tried"),
        OUT_OF_TIME("the time budget ran out"),
        ENOUGH_FOUND("enough failures were found"),
        INTERRUPTED("the hunt was interrupted");

        private final String words;

        HuntStop(String words) {
            this.words = words;
        }

        public String describe() {
            return words;
        }
    }

    /**
     * The numbers of tests, of new failures, and of those that were known.
     *
     * @param hasGaps whether something was {@linkplain HuntVerdict#gaps left untested}
     */
    public record HuntOutcome(
            HuntStop stop,
            long played,
            int found,
            int known,
            HuntEvidence evidence,
            boolean hasGaps,
            List<AvoidedCause> avoided) {
        public HuntOutcome {
            Objects.requireNonNull(stop);
            avoided = List.copyOf(avoided);
        }

        public String describe() {
            String news = found > 0 ? found + " found" : hasGaps ? "not decided" : "nothing new";
            long undecided = evidence.testsWithoutEvidence();
            return news
                    + (known == 0 ? "" : ", " + known + " known")
                    + (undecided == 0 ? "" : ", " + undecided + " inconclusive");
        }
    }

    /** An entry of {@code known-failures.yaml}, such as {@code strategy=star: stable-latency.max < 19 s}. */
    public record KnownFailure(String failure, String why, String since, Standing standing) {
        /** Whether a hunt found the failure again. */
        public enum Standing implements Labeled {
            FAILS,
            /** The hunt did not find the failure, but it may still exist. */
            NOT_MET,
            /** The test that failed before passes now. */
            PASSES
        }
    }
}
