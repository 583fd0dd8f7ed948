package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.RunClock;
import java.util.ArrayList;
import java.util.List;

/** The conclusion of a comparison between the simulator and Maelstrom: where they agree, and where they differ. */
final class EngineAgreement {
    private EngineAgreement() {}

    static Conclusion of(RunComparison run, Omissions omissions) {
        List<String> findings = new ArrayList<>();
        List<String> otherVerdicts = run.cells().stream()
                .filter(cell -> !cell.hasSameVerdict() && run.judgement(cell) != Judgement.NOT_JUDGED)
                .map(CellComparison::cell)
                .toList();
        if (!otherVerdicts.isEmpty()) {
            findings.add("Other verdicts: " + RunComparison.some(otherVerdicts) + ".");
        }
        List<String> differences = run.overallByImportance()
                .filter(change -> change.isFinding(run.criteria()))
                .map(change -> sentence(run, change))
                .toList();
        findings.addAll(Conclusion.firstFew(differences, "difference"));
        findings.addAll(omissions.sentences());
        Judgement overall = otherVerdicts.isEmpty()
                ? run.overallByImportance()
                        .map(OverallChange::judgement)
                        .findFirst()
                        .orElse(Judgement.NOT_JUDGED)
                : Judgement.DIFFERENT;
        String advice = run.hasRepeats() ? "" : "To see how much two seeds differ, run the simulator with --repeats 3.";
        return new Conclusion(overall, headline(run), findings, advice, List.of());
    }

    private static String headline(RunComparison run) {
        long same = run.cells().stream().filter(CellComparison::hasSameVerdict).count();
        String verdicts = "The simulator and Maelstrom give the same verdict in %s of %s"
                .formatted(same, run.counted(run.cells().size()));
        if (run.overall().isEmpty()) {
            return verdicts + ".";
        }
        long close = run.overall().stream()
                .filter(change -> change.judgement() == Judgement.CLOSE)
                .count();
        return "%s, and are close in %s of %s."
                .formatted(verdicts, close, Plural.of(run.overall().size(), "measurement"));
    }

    private static String sentence(RunComparison run, OverallChange change) {
        Aggregate values = change.values();
        Yardstick yardstick = change.yardstick().orElseThrow();
        return "%s on %s in %s of %s: %s in %s (%s%s).%s"
                .formatted(
                        values.difference() > 0 ? "Higher" : "Lower",
                        RunClock.isOfBench(run.run().manifest()) ? "the simulator" : "Maelstrom",
                        values.agreeing().size(),
                        Plural.of(values.pairs().size(), "test"),
                        values.metric().words(),
                        values.scope().label(),
                        ChangeText.change(values.change()),
                        yardstick
                                .betweenSeeds()
                                .map(step -> "; two seeds differ by " + yardstick.inWords(step))
                                .orElse(""),
                        change.judgement() == Judgement.DIFFERENT ? "" : " Only more seeds can rule out chance.");
    }
}
