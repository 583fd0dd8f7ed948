package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.effects.Difference;
import dev.glomers.runner.support.statistics.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.BinomialDistribution;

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
        Map<Metric, List<Delta>> byMetric = new TreeMap<>(CellGroup.by(comparable(run), Delta::metric));
        byMetric.values().stream()
                .sorted(comparing(deltas -> -count(run, deltas, Judgement.DIFFERENT)))
                .forEach(deltas -> findings.add(sentence(run, deltas, byMetric.size())));
        long ofHarness = run.count(Judgement.NOT_COMPARABLE);
        if (ofHarness > 0) {
            findings.add("Left out: " + Plural.of(ofHarness, "measurement")
                    + " that the harness or the clock determines, such as very short latencies.");
        }
        findings.addAll(Conclusion.unjudged(run));
        boolean differ = run.count(Judgement.DIFFERENT) > 0 || !otherVerdicts.isEmpty();
        boolean isUndecided = run.count(Judgement.UNDECIDED) > 0;
        Judgement overall = differ ? Judgement.DIFFERENT : isUndecided ? Judgement.UNDECIDED : Judgement.SAME;
        String advice = "Close means less than about 5 % apart. A difference between engines is not a regression of"
                + " the node."
                + (isUndecided ? " To decide the undecided measurements, run both engines with more --repeats." : "");
        return new Conclusion(overall, headline(run), findings, advice, List.of());
    }

    private static String headline(RunComparison run) {
        long same = run.cells().stream().filter(CellComparison::hasSameVerdict).count();
        String verdicts = "The simulator and Maelstrom give the same verdict in %s of %s"
                .formatted(same, run.counted(run.cells().size()));
        List<Delta> all = comparable(run);
        if (all.isEmpty()) {
            return verdicts + ".";
        }
        long close = close(run, all);
        long different = count(run, all, Judgement.DIFFERENT);
        String rest = different == 0
                ? " Each of the others may differ by chance."
                : " Of the others, %s by more than chance."
                        .formatted(different + (different == 1 ? " differs" : " differ"));
        return "%s, and are close in %s of %s.%s"
                .formatted(verdicts, close, Plural.of(all.size(), "measurement"), close == all.size() ? "" : rest);
    }

    /** {@code Throughput: close in 20 of 24 groups.}, and how the engines differ. */
    private static String sentence(RunComparison run, List<Delta> deltas, int metrics) {
        String words = deltas.get(0).metric().words();
        String name = words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
        if (count(run, deltas, Judgement.SAME) == deltas.size()) {
            return "%s: the same in %s.".formatted(name, run.counted(deltas.size()));
        }
        return "%s: close in %s of %s.".formatted(name, close(run, deltas), run.counted(deltas.size()))
                + bias(run, deltas, metrics)
                + largest(run, deltas.get(0).metric());
    }

    /** Groups that each have too few repeats can still show a bias together, by their signs (the sign test). */
    private static String bias(RunComparison run, List<Delta> deltas, int metrics) {
        int higher =
                (int) deltas.stream().filter(it -> it.difference().value() > 0).count();
        int lower =
                (int) deltas.stream().filter(it -> it.difference().value() < 0).count();
        double pValue = 2 * BinomialDistribution.of(higher + lower, 0.5).cumulativeProbability(Math.min(higher, lower));
        if (pValue > Difference.RISK / metrics) {
            return "";
        }
        List<Double> changes = deltas.stream()
                .map(delta -> delta.difference().change())
                .filter(Double::isFinite)
                .toList();
        return " It is %s on %s in %s of them, which is more than chance%s."
                .formatted(
                        higher > lower ? "higher" : "lower",
                        RunClock.isOfBench(run.run().manifest()) ? "the simulator" : "Maelstrom",
                        Math.max(higher, lower),
                        Spread.of(changes)
                                .map(it -> " (median " + Delta.inWords(it.median()) + ")")
                                .orElse(""));
    }

    /** The largest difference that is more than chance, or else the largest one that is not close. */
    private static String largest(RunComparison run, Metric metric) {
        return Stream.of(Judgement.DIFFERENT, Judgement.UNDECIDED)
                .flatMap(judgement -> Conclusion.largestFirst(run, judgement))
                .filter(delta -> delta.metric() == metric && delta.matters(run.criteria()))
                .findFirst()
                .map(delta -> " The largest difference (%s, in %s) %s."
                        .formatted(
                                delta.changeInWords(),
                                delta.cell(),
                                run.judgement(delta) == Judgement.DIFFERENT ? "is more than chance" : "may be chance"))
                .orElse("");
    }

    private static List<Delta> comparable(RunComparison run) {
        return run.deltas()
                .filter(it ->
                        run.judgement(it) != Judgement.NOT_COMPARABLE && run.judgement(it) != Judgement.NOT_JUDGED)
                .toList();
    }

    private static long close(RunComparison run, List<Delta> deltas) {
        return deltas.stream().filter(delta -> !delta.matters(run.criteria())).count();
    }

    private static long count(RunComparison run, List<Delta> deltas, Judgement judgement) {
        return deltas.stream()
                .filter(delta -> run.judgement(delta) == judgement)
                .count();
    }
}
