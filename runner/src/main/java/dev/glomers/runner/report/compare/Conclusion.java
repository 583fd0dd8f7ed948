package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * What a comparison begins with.
 *
 * @param overall the judgement that the headline is about
 * @param findings the most important differences, a sentence each
 * @param advice how to decide what is undecided; may be empty
 * @param command the arguments of the {@code glomers} command that the advice introduces; may be empty
 */
public record Conclusion(
        Judgement overall, String headline, List<String> findings, String advice, List<String> command) {
    private static final int MAX_NAMED = 3;

    static Conclusion of(RunComparison run, List<Metric> metrics) {
        List<String> findings = new ArrayList<>(named(run, Judgement.REGRESSION));
        findings.addAll(named(run, Judgement.NEW_FAILURE));
        findings.addAll(named(run, Judgement.IMPROVEMENT));
        findings.addAll(undecided(run));
        findings.addAll(unjudged(run));
        Judgement overall = Stream.of(
                        Judgement.REGRESSION,
                        Judgement.NEW_FAILURE,
                        Judgement.UNDECIDED,
                        Judgement.IMPROVEMENT,
                        Judgement.NEGLIGIBLE,
                        Judgement.SAME)
                .filter(judgement -> run.count(judgement) > 0)
                .findFirst()
                .orElse(Judgement.NOT_JUDGED);
        MissingSeeds advice = MissingSeeds.of(run, metrics);
        return new Conclusion(overall, headline(run, overall), findings, advice.text(), advice.command());
    }

    /** For a shell in the current directory. */
    public String shellCommand() {
        return Launchers.shell(
                Stream.concat(Stream.of(Launchers.GLOMERS), command.stream()).toList());
    }

    /** For a shell in any directory. */
    public String shellCommandFromAnywhere() {
        return Launchers.here(Launchers.GLOMERS, command);
    }

    private static String headline(RunComparison run, Judgement overall) {
        OptionalDouble threshold = run.criteria().threshold();
        String beyond =
                threshold.isEmpty() ? "" : " beyond " + UnitFormat.threeDigits(100 * threshold.getAsDouble()) + " %";
        List<String> parts = new ArrayList<>();
        for (Judgement judgement : List.of(Judgement.REGRESSION, Judgement.NEW_FAILURE, Judgement.IMPROVEMENT)) {
            long count = run.count(judgement);
            if (count > 0) {
                parts.add(judgement.counted(count) + (judgement == Judgement.REGRESSION ? beyond : ""));
            }
        }
        if (run.count(Judgement.UNDECIDED) > 0) {
            parts.add(Plural.of(run.count(Judgement.UNDECIDED), "undecided difference"));
        }
        String counts = listed(parts) + ".";
        return switch (overall) {
            case REGRESSION, NEW_FAILURE -> counts;
            case UNDECIDED -> "No regression" + beyond + " is shown, but the repeats do not rule one out: " + counts;
            case IMPROVEMENT -> "No regression" + beyond + ", and " + counts;
            case NEGLIGIBLE -> "No regression" + beyond + ": the differences are negligible.";
            case SAME -> "No regression" + beyond + ": what could be compared is the same.";
            default -> "Nothing could be judged.";
        };
    }

    /** {@code a, b and c}. */
    static String listed(List<String> parts) {
        int last = parts.size() - 1;
        return last < 1
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }

    /** The verdicts with this judgement, and then the metrics from the largest change down. */
    private static List<String> named(RunComparison run, Judgement judgement) {
        Stream<String> verdicts = run.cells().stream()
                .filter(cell -> run.judgement(cell) == judgement)
                .map(cell -> sentence(cell, judgement));
        Stream<String> metrics = largestFirst(run, judgement)
                .map(delta -> (judgement == Judgement.REGRESSION ? "Worse: " : "Better: ") + change(delta) + ".");
        List<String> all = Stream.concat(verdicts, metrics).toList();
        List<String> shown = new ArrayList<>(all.subList(0, Math.min(MAX_NAMED, all.size())));
        if (all.size() > shown.size()) {
            shown.add("The tables have " + Plural.of(all.size() - shown.size(), "more " + judgement.words()) + ".");
        }
        return shown;
    }

    static Stream<Delta> largestFirst(RunComparison run, Judgement judgement) {
        return run.deltas()
                .filter(delta -> run.judgement(delta) == judgement)
                .sorted(comparing(delta -> -Math.abs(delta.difference().change())));
    }

    private static String sentence(CellComparison cell, Judgement judgement) {
        PassRate before = cell.base().passRate();
        PassRate after = cell.other().passRate();
        String failures = "%s fails %s of %s, and failed %s of %s in the base."
                .formatted(
                        cell.cell(),
                        after.total() - after.passes(),
                        Plural.of(after.total(), "test"),
                        before.total() - before.passes(),
                        before.total());
        return switch (judgement) {
            case REGRESSION -> "Worse: " + failures;
            case IMPROVEMENT -> "Better: " + failures;
            default -> failures + " That is a real failure, but the base may have passed by chance.";
        };
    }

    /** {@code messages per operation in 3c, from 2.04 to 2.54 (+24.6 %)}. */
    private static String change(Delta delta) {
        String after = (delta.after() + " " + delta.metric().unit().suffix()).strip();
        return "%s in %s, from %s to %s%s"
                .formatted(
                        delta.metric().words(),
                        delta.cell(),
                        delta.before(),
                        after,
                        delta.difference().before() == 0 ? "" : " (" + delta.changeInWords() + ")");
    }

    /** What the reader should least overlook: the largest undecided change for the worse that would matter. */
    private static List<String> undecided(RunComparison run) {
        return largestFirst(run, Judgement.UNDECIDED)
                .filter(Delta::isTowardWorse)
                .filter(delta -> delta.matters(run.criteria()))
                .limit(1)
                .map(delta -> "The largest undecided change for the worse may be chance: " + change(delta) + ".")
                .toList();
    }

    static List<String> unjudged(RunComparison run) {
        List<String> cells = Stream.concat(
                        run.cells().stream()
                                .filter(cell -> run.judgement(cell) == Judgement.NOT_JUDGED)
                                .map(CellComparison::cell),
                        run.onlyInBase().stream())
                .toList();
        return cells.isEmpty()
                ? List.of()
                : List.of("Not compared: " + run.counted(cells.size())
                        + " of the base, for lack of a verdict in one of the runs.");
    }
}
