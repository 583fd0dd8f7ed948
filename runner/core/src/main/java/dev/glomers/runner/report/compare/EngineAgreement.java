package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Whether the simulator and Maelstrom agree. Unlike the rest of a comparison, this needs no repeats.
 *
 * @param tests how many ran on both
 * @param means those of single configurations that {@link #counts}
 */
record EngineAgreement(RunComparison run, int tests, List<Difference> otherVerdicts, List<JudgedMetric> means) {
    static final double FACTOR = 1.25;

    private static final double TOLERATED_SHARE = 0.05;
    /** Up to here, each harness's own small delays decide a latency. */
    private static final int SHORT_LATENCY_MS = 10;

    static EngineAgreement of(RunComparison run) {
        // A run with one repeat does not number it.
        List<Function<CellRecord, Object>> keys = List.of(cell -> List.of(
                cell.parameters().getOrDefault("repeat", "1"), cell.parameters().getOrDefault("seed", "")));
        Map<CellRecord, CellRecord> tests = new LinkedHashMap<>();
        run.cells().forEach(group -> tests.putAll(Matching.of(tried(group.base()), tried(group.other()), keys)));
        List<Difference> otherVerdicts = new ArrayList<>();
        tests.forEach((base, other) -> {
            // Statuses count, and not grades: a test that is expected to fail can miss that in two ways.
            if (base.status() != other.status()) {
                String before = base.status().label();
                String after = other.status().label();
                otherVerdicts.add(new Difference(Judgement.DIFFERENT, "verdict", other.id(), before, after, "", ""));
            }
        });
        return new EngineAgreement(
                run,
                tests.size(),
                otherVerdicts,
                run.settings().filter(mean -> counts(run, mean)).toList());
    }

    /** An unknown verdict decides nothing about the node, but the engines can still differ in it. */
    private static List<CellRecord> tried(CellGroup group) {
        return group.cells().stream()
                .filter(test -> test.wasJudged() || test.status() == CellStatus.UNKNOWN)
                .toList();
    }

    /**
     * Whether the means are steady enough to be compared without an interval. Under faults, they are so only if both
     * engines had the same requests.
     */
    static boolean counts(RunComparison run, JudgedMetric mean) {
        Comparability runs = new Comparability(run.base().manifest(), run.run().manifest());
        boolean isLongLatency = ChangeRule.isLatency(mean.metric()) && mean.larger() > SHORT_LATENCY_MS;
        return (!mean.cell().hasFaults() || runs.haveSameRequests(mean.cell()))
                && mean.deltas().get(0).isMeasured()
                && (isLongLatency || mean.metric() == Metric.MSGS_PER_OP);
    }

    /** Whether no test of one engine is within the factor of any test of the other. */
    private static boolean isApart(Delta delta) {
        List<Double> others = delta.cell().other().figures(delta.metric());
        return delta.cell().base().figures(delta.metric()).stream()
                .noneMatch(base -> others.stream().anyMatch(it -> Math.max(base, it) <= FACTOR * Math.min(base, it)));
    }

    /** Those of these means that are outside the band, although the seeds of a configuration don't vary that much. */
    List<JudgedMetric> unexplained(Stream<JudgedMetric> some) {
        return some.filter(run::isOutsideBand)
                .filter(mean -> mean.deltas().stream().anyMatch(EngineAgreement::isApart))
                .toList();
    }

    /** Chance alone puts some means outside the band, so only a clear difference refutes the agreement. */
    boolean isRefuted() {
        return !otherVerdicts.isEmpty() || run.clear().anyMatch(run::isOutsideBand);
    }

    String headline() {
        if (tests == 0) {
            return "No test ran on both the simulator and Maelstrom.";
        }
        if (!otherVerdicts.isEmpty()) {
            return "The simulator and Maelstrom do not agree.";
        }
        String agree = "The simulator and Maelstrom agree";
        if (isRefuted()) {
            return agree + " on the verdicts, but not on every measurement.";
        }
        if (unexplained(means.stream()).size() > TOLERATED_SHARE * means.size()
                || !unexplained(run.suspects()).isEmpty()) {
            return agree + " on the verdicts, but may differ in some measurements.";
        }
        return agree + (means.isEmpty() ? " on the verdicts." : ".");
    }

    /** The evidence for the headline. */
    List<String> findings() {
        List<String> lines = new ArrayList<>();
        if (tests > 0) {
            lines.add("They give the same verdict in %s of %s that ran on both."
                    .formatted(tests - otherVerdicts.size(), Plural.of(tests, "test")));
        }
        if (!means.isEmpty()) {
            long outside = means.stream().filter(run::isOutsideBand).count();
            String subject = means.stream().anyMatch(mean -> mean.cell().hasFaults()) ? "They" : "Without faults, they";
            lines.add("%s are at most %s apart in %s of %s of messages and latency."
                    .formatted(
                            subject,
                            Numbers.percent(FACTOR - 1),
                            means.size() - outside,
                            Plural.of(means.size(), "mean")));
            if (outside > 0 && unexplained(means.stream()).isEmpty()) {
                lines.add(
                        "In the other %s, the tests of one engine vary as much from seed to seed.".formatted(outside));
            }
        }
        return lines;
    }

    /** The headline, its evidence, and the leading difference. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(headline()));
        findings().forEach(finding -> lines.add("  " + finding));
        Stream<JudgedMetric> metrics = Stream.concat(run.clear(), run.suspects());
        Stream.concat(otherVerdicts.stream(), metrics.map(JudgedMetric::row))
                .findFirst()
                .ifPresent(it -> {
                    String values = "%s %s, %s %s".formatted(run.baseTitle(), it.before(), run.runTitle(), it.after());
                    lines.add("  %s: %s in %s: %s.".formatted(it.judgement().marked(), it.what(), it.where(), values));
                });
        return lines;
    }
}
