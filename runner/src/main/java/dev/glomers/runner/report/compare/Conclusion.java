package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    static Conclusion of(RunComparison run, List<Metric> metrics, Omissions omissions) {
        List<String> findings = new ArrayList<>(named(run, Judgement.REGRESSION));
        findings.addAll(named(run, Judgement.NEW_FAILURE));
        findings.addAll(named(run, Judgement.IMPROVEMENT));
        if (run.count(Judgement.REGRESSION) == 0) {
            undecided(run).ifPresent(findings::add);
        }
        findings.addAll(omissions.sentences());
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
        String headline = headline(run, overall);
        boolean seemsToPass = !List.of(Judgement.REGRESSION, Judgement.NEW_FAILURE, Judgement.NOT_JUDGED)
                .contains(overall);
        if (seemsToPass && !omissions.gaps().isEmpty()) {
            overall = Judgement.NOT_JUDGED;
            headline = "The comparison is incomplete. " + headline;
        }
        MissingSeeds advice = overall == Judgement.REGRESSION ? MissingSeeds.NONE : MissingSeeds.of(run, metrics);
        return new Conclusion(overall, headline, findings, advice.text(), advice.command());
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
        if (run.count(Judgement.UNDECIDED) > 0 && overall != Judgement.REGRESSION) {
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

    /** The verdicts with this judgement, then the metrics of cases, and then those of other groups. */
    private static List<String> named(RunComparison run, Judgement judgement) {
        Stream<String> verdicts = run.cells().stream()
                .filter(cell -> run.judgement(cell) == judgement)
                .map(cell -> sentence(cell, judgement));
        List<Aggregate> cases = ofCases(run, judgement).toList();
        Stream<Delta> groups = largestFirst(run, judgement)
                .filter(delta ->
                        cases.stream().noneMatch(values -> values.deltas().contains(delta)));
        Stream<String> metrics = Stream.concat(cases.stream().map(Conclusion::change), groups.map(Conclusion::change))
                .map(change -> (judgement == Judgement.REGRESSION ? "Worse: " : "Better: ") + change + ".");
        return firstFew(Stream.concat(verdicts, metrics).toList(), judgement.words());
    }

    private static Stream<Aggregate> ofCases(RunComparison run, Judgement judgement) {
        return run.overSettings()
                .filter(change -> change.judgement() == judgement)
                .map(OverallChange::values);
    }

    /** The first sentences, and one that counts the others by this noun. */
    static List<String> firstFew(List<String> all, String noun) {
        List<String> shown = new ArrayList<>(all.subList(0, Math.min(MAX_NAMED, all.size())));
        if (all.size() > shown.size()) {
            shown.add("The tables have " + Plural.of(all.size() - shown.size(), "more " + noun) + ".");
        }
        return shown;
    }

    private static Stream<Delta> largestFirst(RunComparison run, Judgement judgement) {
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

    private static String change(Delta delta) {
        return change(
                delta.metric(),
                delta.cell(),
                delta.difference().before(),
                delta.difference().after());
    }

    private static String change(Aggregate values) {
        return "%s, %s in %s of %s tests"
                .formatted(
                        change(values.metric(), values.scope().label(), values.before(), values.after()),
                        values.difference() > 0 ? "higher" : "lower",
                        values.agreeing().size(),
                        values.pairs().size());
    }

    /** {@code messages per operation in 3c, from 2.04 to 2.54 (+24.6 %)}. */
    private static String change(Metric metric, String where, double before, double after) {
        return "%s in %s, from %s to %s%s"
                .formatted(
                        metric.words(),
                        where,
                        ChangeText.mean(metric, before),
                        ChangeText.withUnit(metric, after),
                        before == 0 ? "" : " (" + ChangeText.change((after - before) / Math.abs(before)) + ")");
    }

    /** What the reader should least overlook: the largest undecided change for the worse, of a case or else of a group. */
    private static Optional<String> undecided(RunComparison run) {
        Stream<String> cases = ofCases(run, Judgement.UNDECIDED)
                .filter(values -> values.isTowardWorse() && values.matters(run.criteria()))
                .map(Conclusion::change);
        Stream<String> groups = largestFirst(run, Judgement.UNDECIDED)
                .filter(delta -> delta.isTowardWorse() && delta.matters(run.criteria()))
                .map(Conclusion::change);
        return Stream.concat(cases, groups).findFirst().map(change -> "Worse, but perhaps by chance: " + change + ".");
    }
}
