package dev.glomers.runner.compare;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.advice.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.statistics.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The conclusion of a comparison between the simulator and Maelstrom: where they agree, and where they differ. */
final class EngineAgreement {
    private EngineAgreement() {}

    static Conclusion of(RunComparison run) {
        List<String> findings = new ArrayList<>();
        List<String> otherVerdicts = run.cells().stream()
                .filter(cell -> !cell.hasSameVerdict() && run.judgement(cell) != Judgement.NOT_JUDGED)
                .map(CellComparison::cell)
                .toList();
        if (!otherVerdicts.isEmpty()) {
            findings.add("Other verdicts: " + RunComparison.some(otherVerdicts) + ".");
        }
        Map<Metric, List<Delta>> byMetric =
                new TreeMap<>(CellGroup.by(run.deltas().toList(), Delta::metric));
        byMetric.values().stream()
                .sorted(comparing(deltas -> -count(run, deltas, Judgement.DIFFERENT)))
                .forEach(deltas -> findings.add(sentence(run, deltas)));
        findings.addAll(Conclusion.unjudged(run));
        boolean differ = run.count(Judgement.DIFFERENT) > 0 || !otherVerdicts.isEmpty();
        boolean isUndecided = run.count(Judgement.UNDECIDED) > 0;
        Judgement overall = differ ? Judgement.DIFFERENT : isUndecided ? Judgement.UNDECIDED : Judgement.SAME;
        String advice = "A difference between engines is not a regression of the node."
                + (isUndecided ? " Undecided ones may be chance: run both with more --repeats to tell." : "");
        return new Conclusion(overall, headline(run), findings, advice, List.of());
    }

    private static String headline(RunComparison run) {
        long same = run.cells().stream().filter(CellComparison::hasSameVerdict).count();
        List<Delta> all = run.deltas().toList();
        String verdicts = "The simulator and Maelstrom give the same verdict in %s of %s."
                .formatted(same, run.counted(run.cells().size()));
        long comparable = all.stream().filter(delta -> isComparable(run, delta)).count();
        return comparable == 0
                ? verdicts
                : verdicts
                        + " Of %s, they agree in %s and differ in %s%s."
                                .formatted(
                                        Plural.of(comparable, "comparable measurement"),
                                        agreeing(run, all),
                                        count(run, all, Judgement.DIFFERENT),
                                        undecided(run, all));
    }

    /** {@code Throughput: of 24 groups, they agree in 5; 19 are undecided.}, and how large the differences are. */
    private static String sentence(RunComparison run, List<Delta> ofMetric) {
        String words = ofMetric.get(0).metric().words();
        String name = words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
        List<Delta> deltas =
                ofMetric.stream().filter(delta -> isComparable(run, delta)).toList();
        if (deltas.isEmpty()) {
            return name + ": not comparable.";
        }
        long different = count(run, deltas, Judgement.DIFFERENT);
        String counts = "%s: of %s, they agree in %s%s%s."
                .formatted(
                        name,
                        run.counted(deltas.size()),
                        agreeing(run, deltas),
                        different == 0 ? "" : " and differ in " + different,
                        undecided(run, deltas));
        return counts + typical(run, deltas) + largest(run, ofMetric.get(0).metric());
    }

    private static String typical(RunComparison run, List<Delta> deltas) {
        List<Double> changes = deltas.stream()
                .map(delta -> delta.difference().change())
                .filter(Double::isFinite)
                .toList();
        String engine = RunClock.isOfBench(run.run().manifest()) ? "the simulator" : "Maelstrom";
        return Spread.of(changes)
                .filter(spread -> spread.median() != 0)
                .map(spread -> " The median difference is %s on %s.".formatted(Delta.inWords(spread.median()), engine))
                .orElse("");
    }

    private static String largest(RunComparison run, Metric metric) {
        return Conclusion.largestFirst(run, Judgement.DIFFERENT)
                .filter(delta -> delta.metric() == metric)
                .findFirst()
                .map(delta -> " They differ most in %s (%s).".formatted(delta.cell(), delta.changeInWords()))
                .orElse("");
    }

    private static String undecided(RunComparison run, List<Delta> deltas) {
        long count = count(run, deltas, Judgement.UNDECIDED);
        return count == 0 ? "" : "; " + count + (count == 1 ? " is" : " are") + " undecided";
    }

    private static boolean isComparable(RunComparison run, Delta delta) {
        return run.judgement(delta) != Judgement.NOT_COMPARABLE && run.judgement(delta) != Judgement.NOT_JUDGED;
    }

    private static long agreeing(RunComparison run, List<Delta> deltas) {
        return count(run, deltas, Judgement.SAME) + count(run, deltas, Judgement.NEGLIGIBLE);
    }

    private static long count(RunComparison run, List<Delta> deltas, Judgement judgement) {
        return deltas.stream()
                .filter(delta -> run.judgement(delta) == judgement)
                .count();
    }
}
