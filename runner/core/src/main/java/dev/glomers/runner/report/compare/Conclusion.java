package dev.glomers.runner.report.compare;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * What a comparison begins with.
 *
 * @param overall the judgement that the headline is about
 * @param findings what supports or limits the headline, a sentence each
 * @param advice how to decide what is undecided; may be empty
 * @param command the arguments of the {@code glomers} command that the advice introduces; may be empty
 */
public record Conclusion(
        Judgement overall, String headline, List<String> findings, String advice, List<String> command) {
    static Conclusion of(RunComparison run, List<Metric> metrics, Omissions omissions) {
        List<String> findings = new ArrayList<>(omissions.sentences());
        findings.addAll(run.caveats());
        if (run.criteria().comparesEngines()) {
            EngineAgreement agreement = EngineAgreement.of(run);
            findings.addAll(0, agreement.findings());
            Judgement overall = agreement.isRefuted() ? Judgement.DIFFERENT : Judgement.UNDECIDED;
            return new Conclusion(overall, agreement.headline(), findings, "", List.of());
        }
        if (run.count(Judgement.NEW_FAILURE) > 0) {
            findings.add(0, "A new failure is real, but the base may have passed by chance.");
        }
        Judgement overall = Stream.of(
                        Judgement.REGRESSION,
                        Judgement.NEW_FAILURE,
                        Judgement.UNDECIDED,
                        Judgement.IMPROVEMENT,
                        Judgement.NEGLIGIBLE,
                        Judgement.SAME)
                .filter(judgement -> run.count(judgement) > 0
                        || judgement == Judgement.UNDECIDED
                                && !run.undecidedCells().isEmpty())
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
                parts.add(Plural.of(count, judgement.words()) + (judgement == Judgement.REGRESSION ? beyond : ""));
            }
        }
        String counts = Enumeration.and(parts) + ".";
        return switch (overall) {
            case REGRESSION, NEW_FAILURE -> counts;
            case UNDECIDED -> undecided(run, beyond, parts.isEmpty() ? "" : counts);
            case IMPROVEMENT -> "No regression" + beyond + ", and " + counts;
            case NEGLIGIBLE -> "No regression" + beyond + ": the differences are negligible.";
            case SAME -> "No regression" + beyond + ": what could be compared is the same.";
            default -> "Nothing could be judged.";
        };
    }

    /** @param improvements their count, as the end of a sentence; may be empty */
    private static String undecided(RunComparison run, String beyond, String improvements) {
        int possible = run.possibleRegressions().size();
        if (possible > 0) {
            return "Undecided: " + Plural.of(possible, "possible regression") + beyond + ".";
        }
        // With a threshold, what is undecided may be no more than the size of an improvement.
        boolean isRuledOut = run.undecidedCells().isEmpty();
        String lead = (isRuledOut ? "No regression" : "No clear regression") + beyond;
        if (!improvements.isEmpty()) {
            return lead + ", and " + improvements;
        }
        return lead + (isRuledOut ? "." : ", but more repeats could show one.");
    }
}
