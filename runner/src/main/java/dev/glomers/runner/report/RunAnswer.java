package dev.glomers.runner.report;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.advice.Plural;
import dev.glomers.checkers.advice.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.statistics.Spread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The results of a run in words, the most important first, and how many cells have which mark. */
public record RunAnswer(
        String headline, List<String> sentences, List<MissedExpectation> misses, Map<StatusMark, Integer> marks) {
    public record MissedExpectation(CellRecord cell, String words) {}

    static RunAnswer of(Variation variation) {
        List<CellRecord> cells = variation.cells();
        Optional<NodeTable> nodes = NodeTable.of(variation);
        Optional<TunedRun> tuned = TunedRun.of(variation.run());
        // The page of each node shows what it missed, and a tuning tries what lies beyond the limits.
        List<MissedExpectation> misses = nodes.isPresent() || tuned.isPresent() ? List.of() : misses(cells);
        List<String> sentences = new ArrayList<>(tuned.map(TunedRun::sentences).orElse(List.of()));
        if (variation.run().manifest().end() == null) {
            sentences.add("This run is incomplete: it was interrupted, or is still running.");
        }
        Map<StatusMark, Integer> marks = StatusMark.count(cells);
        List<String> counts = new ArrayList<>();
        new CellGroup(cells)
                .statuses()
                .forEach((status, count) -> counts.add(UnitFormat.count(count) + " "
                        + status.label().replace('-', ' ') + (status == CellStatus.VALID ? missed(marks) : "")));
        sentences.add("%s: %s.".formatted(Plural.of(cells.size(), "cell"), String.join(", ", counts)));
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
            sentences.add(BestValues.sentence(variation, Metric.STABLE_MAX, "Lowest maximal stable latency"));
            sentences.add(ScalingSeries.sentence(variation));
        }
        sentences.removeIf(String::isEmpty);
        String headline = tuned.map(TunedRun::headline)
                .or(() -> nodes.map(NodeTable::headline))
                .orElseGet(() -> headline(cells, misses.size()));
        return new RunAnswer(headline, sentences, misses, marks);
    }

    private static String missed(Map<StatusMark, Integer> marks) {
        int over = marks.getOrDefault(StatusMark.OVER, 0);
        return over == 0 ? "" : " (" + over + (over == 1 ? " misses its" : " miss their") + " expectations)";
    }

    private static String headline(List<CellRecord> cells, int missed) {
        int all = cells.stream().mapToInt(cell -> cell.expectations().size()).sum();
        long without = cells.stream()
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
        String verb = without == 1 ? " has" : " have";
        return headline + (without == 0 ? "" : " " + Plural.of(without, "cell") + verb + " no results.");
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

    /** {@code 2 of 3 repeated cells passed every time; least often 3c: 5/6, 83 % (44–97).} Empty without any. */
    private static String repetitions(Variation variation) {
        List<CellGroup> repeated = variation.groups().stream()
                .filter(group -> group.isRepeated() && !group.passRate().isEmpty())
                .toList();
        List<CellGroup> failed = new ArrayList<>(repeated);
        failed.removeIf(group -> !group.passRate().hasFailures());
        String count = UnitFormat.count(repeated.size() - failed.size());
        String least = failed.stream()
                .min(comparing(group -> group.passRate().fraction()))
                .map(worst -> "; least often " + variation.groupLabel(worst) + ": " + worst.passRate())
                .orElse("");
        return CellGroup.areRepeated(variation.groups())
                ? "%s of %s passed every time%s.".formatted(count, Plural.of(repeated.size(), "repeated cell"), least)
                : "";
    }

    /** The best values of the compared parameter, by the medians of valid cells with the same other parameters. */
    record BestValues(
            Variation variation, Parameter compared, Metric metric, Map<List<String>, Map<String, Double>> medians) {
        private static BestValues of(Variation variation, Parameter compared, Metric metric) {
            Map<List<String>, Map<String, Double>> medians = new LinkedHashMap<>();
            List<CellRecord> valid = new ArrayList<>(variation.cells());
            valid.removeIf(cell -> cell.status() != CellStatus.VALID);
            CellGroup.by(valid, it -> Parameter.valuesOf(it, variation.settings()))
                    .forEach((setting, rivals) -> {
                        Map<String, Double> figures = new LinkedHashMap<>();
                        for (String value : compared.values()) {
                            Stream<CellRecord> same =
                                    rivals.stream().filter(it -> compared.of(it).equals(value));
                            new CellGroup(same.toList()).median(metric).ifPresent(median -> figures.put(value, median));
                        }
                        if (figures.size() > 1) {
                            medians.put(setting, figures);
                        }
                    });
            return new BestValues(variation, compared, metric, medians);
        }

        /** {@code Fewest messages between servers: star in every setting, 4.9 × fewer than the next.} May be empty. */
        static String sentence(Variation variation, Metric metric, String what) {
            if (variation.compared().isEmpty() || variation.named() || !variation.suitsCharts()) {
                return "";
            }
            BestValues best = of(variation, variation.compared().get(), metric);
            return best.medians.isEmpty() ? "" : what + ": " + best.describe() + ".";
        }

        private String describe() {
            Set<String> everywhere = best(setting -> true);
            if (!everywhere.isEmpty()) {
                String where = medians.size() == 1 ? "" : " in every setting";
                return names(everywhere) + where + (everywhere.size() == 1 ? lead() : "");
            }
            return variation.settings().stream()
                    .flatMap(parameter -> byValue(parameter).stream())
                    .findFirst()
                    .orElseGet(this::byCount);
        }

        /** The winners for each value of this parameter; empty if it does not decide who wins. */
        private Optional<String> byValue(Parameter parameter) {
            int place = variation.settings().indexOf(parameter);
            List<String> parts = new ArrayList<>();
            for (String value : parameter.values()) {
                Predicate<List<String>> isHere = setting -> setting.get(place).equals(value);
                Set<String> winners = best(isHere);
                if (winners.isEmpty()) {
                    return Optional.empty();
                }
                if (medians.keySet().stream().anyMatch(isHere)) {
                    parts.add("%s where %s is %s".formatted(names(winners), parameter.name(), value));
                }
            }
            return Optional.of(String.join(", ", parts));
        }

        /** How often each value is best, alone or with others. */
        private String byCount() {
            Map<String, Integer> counts = new LinkedHashMap<>();
            compared.values().forEach(value -> counts.put(value, 0));
            medians.values().forEach(figures -> best(figures).forEach(value -> counts.merge(value, 1, Integer::sum)));
            return counts.entrySet().stream()
                    .filter(count -> count.getValue() > 0)
                    .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                    .map(count -> compared.describe(count.getKey()) + " in " + count.getValue())
                    .collect(joining(", ", "of " + medians.size() + " settings, ", ", ties counted for each"));
        }

        /** The values that are best in all of these settings. */
        private Set<String> best(Predicate<List<String>> settings) {
            Set<String> best = new LinkedHashSet<>(compared.values());
            medians.forEach((setting, figures) -> {
                if (settings.test(setting)) {
                    best.retainAll(best(figures));
                }
            });
            return best;
        }

        private static List<String> best(Map<String, Double> figures) {
            double least = Collections.min(figures.values());
            return figures.entrySet().stream()
                    .filter(figure -> figure.getValue() == least)
                    .map(Map.Entry::getKey)
                    .toList();
        }

        private String names(Set<String> values) {
            return values.stream().map(compared::describe).collect(joining(" and "));
        }

        /** How far the best is ahead of the next one, as a median over all settings. */
        private String lead() {
            List<Double> factors = new ArrayList<>();
            for (Map<String, Double> figures : medians.values()) {
                List<Double> sorted = figures.values().stream().sorted().toList();
                if (sorted.get(0) > 0) {
                    factors.add(sorted.get(1) / sorted.get(0));
                }
            }
            String less = metric.unit() == Metric.Unit.MILLIS ? "lower" : "fewer";
            return Spread.of(factors)
                    .filter(spread -> spread.median() > 1)
                    .map(spread -> UnitFormat.threeDigits(Math.rint(spread.median() * 10) / 10))
                    .map(factor -> ", %s × %s than the next".formatted(factor, less))
                    .orElse("");
        }
    }
}
