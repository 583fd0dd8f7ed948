package dev.glomers.runner.report.compare;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunRequest;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.ReportedMetrics;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How to get the evidence that a comparison lacks.
 *
 * @param text empty if there is no advice
 * @param command the arguments of {@code glomers}; empty if the archive shows that seeds can't be added
 */
record MissingSeeds(String text, List<String> command) {
    static final MissingSeeds NONE = new MissingSeeds("", List.of());

    private static final String HASH = "-sha256";

    static MissingSeeds of(RunComparison run, List<Metric> metrics) {
        Optional<Integer> repeats = run.undecidedCells().stream()
                .map(cell -> Math.min(
                        cell.base().cells().size(), cell.other().cells().size()))
                .min(Integer::compare);
        if (repeats.isEmpty() || repeats.get() >= ChangeRule.MOST_REPEATS) {
            return NONE;
        }
        RunManifest base = run.base().manifest();
        RunManifest other = run.run().manifest();
        if (!base.canGrow() || !other.canGrow()) {
            return NONE;
        }
        Optional<String> replaced = replacedFile(base, other);
        if (replaced.isPresent() && needsBoth(run)) {
            return new MissingSeeds(afterReplacement(base, replaced.get()), List.of());
        }
        List<String> command = new ArrayList<>(List.of(
                "compare",
                run.base().directory().toString(),
                run.run().directory().toString(),
                "--add-seeds"));
        run.criteria().threshold().ifPresent(share -> command.addAll(List.of("--threshold", percent(share))));
        if (!metrics.equals(ReportedMetrics.withKey(List.of(run.base(), run.run())))) {
            command.addAll(
                    List.of("--metric", metrics.stream().map(Metric::label).collect(joining(","))));
        }
        return new MissingSeeds("To add up to " + ChangeRule.MOST_REPEATS + " repeats:", command);
    }

    /** False if the base already has more repeats than the run in some group, as a baseline for CI may. */
    private static boolean needsBoth(RunComparison run) {
        return run.undecidedCells().stream()
                .allMatch(cell ->
                        cell.base().cells().size() <= cell.other().cells().size());
    }

    /** A program that had the same path in both runs, but another content, so that one of its versions is gone. */
    private static Optional<String> replacedFile(RunManifest base, RunManifest other) {
        boolean haveSamePaths = inputs(base).equals(inputs(other))
                && base.source().equals(other.source())
                && RunRequest.of(base).nodes().equals(RunRequest.of(other).nodes());
        return base.provenance().entrySet().stream()
                .filter(fact -> fact.getKey().contains(HASH))
                .filter(fact ->
                        !fact.getValue().equals(other.provenance().getOrDefault(fact.getKey(), fact.getValue())))
                .map(Map.Entry::getKey)
                .filter(fact -> fact.endsWith("-jar" + HASH)
                        || haveSamePaths && RunRequest.of(base).revision().isEmpty())
                .map(fact -> fact.substring(0, fact.indexOf(HASH)))
                .findFirst();
    }

    private static Optional<List<Object>> inputs(RunManifest run) {
        return RunInputs.in(run.provenance()).map(inputs -> List.of(inputs.experiment(), inputs.paths()));
    }

    private static String afterReplacement(RunManifest base, String program) {
        String commit = base.provenance().getOrDefault(program + "-commit", "");
        String advice = commit.matches("[0-9a-f]{40}")
                ? "run the experiment with --against " + commit.substring(0, 12) + ", which takes the base from git."
                : "run both versions again with more --repeats.";
        String what = program.endsWith("-jar") ? "Glomers itself" : "the " + program;
        return "Seeds can't be added to both runs, because " + what + " was replaced between them. To decide, "
                + advice;
    }

    private static String percent(double share) {
        return new BigDecimal(100 * share, MathContext.DECIMAL32)
                        .stripTrailingZeros()
                        .toPlainString() + "%";
    }
}
