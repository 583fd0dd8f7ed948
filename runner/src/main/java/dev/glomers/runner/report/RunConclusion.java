package dev.glomers.runner.report;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.report.analysis.BestValues;
import dev.glomers.runner.report.analysis.ScalingSeries;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The results of a run in words, the most important first, and how many cells have which mark. */
public record RunConclusion(
        String headline, List<String> sentences, List<MissedExpectation> misses, Map<StatusMark, Integer> marks) {
    public record MissedExpectation(CellRecord cell, String words) {}

    static RunConclusion of(Variation variation) {
        List<CellRecord> cells = variation.cells();
        Optional<NodeTable> nodes = NodeTable.of(variation);
        Optional<TunedRun> tuned = TunedRun.of(variation.run());
        // The page of each node shows what it missed, and a tuning tries what lies beyond the limits.
        List<MissedExpectation> misses = nodes.isPresent() || tuned.isPresent() ? List.of() : misses(cells);
        List<String> sentences = new ArrayList<>(tuned.map(TunedRun::sentences).orElse(List.of()));
        if (variation.run().manifest().end() == null) {
            sentences.add("This run is incomplete: it was interrupted, or is still running.");
        }
        if (variation.run().manifest().argv().contains(RunSummary.QUICK)) {
            sentences.add("This is a quick run: --quick shortened its tests.");
        }
        Map<StatusMark, Integer> marks = StatusMark.count(cells);
        sentences.add(statusCounts(cells, marks));
        long disturbed =
                cells.stream().filter(cell -> cell.grade() == Grade.DISTURBED).count();
        if (disturbed > 0) {
            sentences.add(
                    "Other programs kept the machine busy during %s, so limits that were missed there are not judged."
                            .formatted(Plural.of(disturbed, "cell")));
        }
        if (tuned.isEmpty()) {
            sentences.add(repetitions(variation));
            sentences.add(BestValues.sentence(variation, Metric.MSGS_PER_OP, "Fewest messages between servers"));
            sentences.add(BestValues.sentence(variation, Metric.STABLE_P50, "Lowest median stable latency"));
            sentences.add(BestValues.sentence(variation, Metric.STABLE_MAX, "Lowest maximum stable latency"));
            sentences.add(ScalingSeries.sentence(variation));
        }
        sentences.removeIf(String::isEmpty);
        String headline;
        if (tuned.isPresent()) {
            headline = tuned.get().headline();
        } else if (nodes.isPresent()) {
            headline = nodes.get().headline();
        } else {
            headline = headline(cells, misses.size());
        }
        return new RunConclusion(headline, sentences, misses, marks);
    }

    /** Counts the cells by status: {@code 5 cells: 4 valid (1 misses its expectations), 1 invalid.} */
    private static String statusCounts(List<CellRecord> cells, Map<StatusMark, Integer> marks) {
        List<String> counts = new ArrayList<>();
        new CellGroup(cells).statuses().forEach((status, count) -> {
            String note = status == CellStatus.VALID ? missed(marks) : "";
            counts.add(UnitFormat.count(count) + " " + status.label().replace('-', ' ') + note);
        });
        return "%s: %s.".formatted(Plural.of(cells.size(), "cell"), String.join(", ", counts));
    }

    private static String missed(Map<StatusMark, Integer> marks) {
        int over = marks.getOrDefault(StatusMark.OVER, 0);
        return over == 0 ? "" : " (" + over + (over == 1 ? " misses its" : " miss their") + " expectations)";
    }

    private static String headline(List<CellRecord> cells, int missed) {
        int all = cells.stream().mapToInt(cell -> cell.expectations().size()).sum();
        long withoutResults = cells.stream()
                .filter(cell -> cell.expectations().isEmpty())
                .filter(cell -> cell.status() == CellStatus.NOT_RUN || cell.status() == CellStatus.UNREADABLE)
                .count();
        long met = cells.stream().filter(cell -> cell.grade() == Grade.MET).count();
        long graded = cells.stream().filter(cell -> cell.grade() != Grade.NONE).count();
        // The bar below it shows cells, too.
        String meet = graded == 1 ? " meets its expectations." : " meet their expectations.";
        String headline = UnitFormat.count(met) + " of " + Plural.of(graded, "cell") + meet;
        if (all == 0) {
            headline = "This experiment has no expectations.";
        } else if (missed == 0) {
            headline = all == 1
                    ? "The one expectation is met."
                    : (all == 2 ? "Both" : "All " + UnitFormat.count(all)) + " expectations are met.";
        }
        String verb = withoutResults == 1 ? " has" : " have";
        return headline + (withoutResults == 0 ? "" : " " + Plural.of(withoutResults, "cell") + verb + " no results.");
    }

    private static List<MissedExpectation> misses(List<CellRecord> cells) {
        List<MissedExpectation> misses = new ArrayList<>();
        for (CellRecord cell : cells) {
            for (CellRecord.ExpectationResult expectation : cell.expectations()) {
                if (!expectation.met()) {
                    String words = CheckedExpectation.of(cell, expectation).describe();
                    misses.add(new MissedExpectation(
                            cell, cell.grade() == Grade.DISTURBED ? words + ", not judged" : words));
                }
            }
        }
        return misses;
    }

    /** {@code 2 of 3 groups of repeats passed every time; least often 3c: 5/6, 83 % (44–97).} Empty without any. */
    private static String repetitions(Variation variation) {
        List<CellGroup> repeated = variation.groups().stream()
                .filter(group -> group.isRepeated() && !group.passRate().isEmpty())
                .toList();
        List<CellGroup> failed = new ArrayList<>(repeated);
        failed.removeIf(group -> !group.passRate().hasFailures());
        String count = UnitFormat.count(repeated.size() - failed.size());
        String leastOften = failed.stream()
                .min(comparing(group -> group.passRate().fraction()))
                .map(worst -> "; least often " + variation.groupLabel(worst) + ": " + worst.passRate())
                .orElse("");
        return CellGroup.areRepeated(variation.groups())
                ? "%s of %s of repeats passed every time%s."
                        .formatted(count, Plural.of(repeated.size(), "group"), leastOften)
                : "";
    }
}
