package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MeaningfulChange;
import dev.glomers.runner.support.statistics.Contrast;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Spread;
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

/**
 * Ranks the values of the compared parameter by the medians of valid cells with the same other parameters. Values tie
 * if their difference is small, or within the noise of their seeds.
 *
 * @param figures for each setting, the measurements of each value's repetitions
 */
public record BestValues(
        Variation variation, Parameter compared, Metric metric, Map<List<String>, Map<String, List<Double>>> figures) {
    private static final double SIGNIFICANCE = 0.05;

    private static BestValues of(Variation variation, Parameter compared, Metric metric) {
        Map<List<String>, Map<String, List<Double>>> measurements = new LinkedHashMap<>();
        List<CellRecord> valid = new ArrayList<>(variation.cells());
        valid.removeIf(cell -> cell.status() != CellStatus.VALID);
        CellGroup.by(valid, it -> Parameter.valuesOf(it, variation.settings())).forEach((setting, rivals) -> {
            Map<String, List<Double>> byValue = new LinkedHashMap<>();
            for (String value : compared.values()) {
                Stream<CellRecord> same =
                        rivals.stream().filter(it -> compared.of(it).equals(value));
                byValue.put(value, new CellGroup(same.toList()).figures(metric));
            }
            byValue.values().removeIf(List::isEmpty);
            if (byValue.size() > 1) {
                measurements.put(setting, byValue);
            }
        });
        return new BestValues(variation, compared, metric, measurements);
    }

    /** {@code Fewest messages between servers: star in every setting, 4.9 × fewer than the next.} May be empty. */
    public static String sentence(Variation variation, Metric metric, String what) {
        if (variation.compared().isEmpty() || variation.named() || !variation.suitsCharts()) {
            return "";
        }
        BestValues best = of(variation, variation.compared().get(), metric);
        return best.figures.isEmpty() ? "" : what + ": " + best.describe() + ".";
    }

    private String describe() {
        Set<String> everywhere = best(setting -> true);
        if (everywhere.size() == compared.values().size()) {
            return "no clear difference between " + names(everywhere);
        }
        if (!everywhere.isEmpty()) {
            String where = figures.size() == 1 ? "" : " in every setting";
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
            if (figures.keySet().stream().anyMatch(isHere)) {
                parts.add("%s where %s is %s".formatted(names(winners), parameter.name(), value));
            }
        }
        return Optional.of(String.join(", ", parts));
    }

    /** How often each value is best, alone or with others. */
    private String byCount() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        compared.values().forEach(value -> counts.put(value, 0));
        figures.values().forEach(byValue -> best(byValue).forEach(value -> counts.merge(value, 1, Integer::sum)));
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .map(count -> compared.describe(count.getKey()) + " in " + count.getValue())
                .collect(joining(", ", "of " + figures.size() + " settings, ", ", ties counted for each"));
    }

    /** The values that are best in all of these settings. */
    private Set<String> best(Predicate<List<String>> settings) {
        Set<String> best = new LinkedHashSet<>(compared.values());
        figures.forEach((setting, byValue) -> {
            if (settings.test(setting)) {
                best.retainAll(best(byValue));
            }
        });
        return best;
    }

    private List<String> best(Map<String, List<Double>> byValue) {
        List<Double> least = Collections.min(byValue.values(), comparing(BestValues::median));
        return byValue.entrySet().stream()
                .filter(rival -> !isClearlyAbove(rival.getValue(), least))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isClearlyAbove(List<Double> rival, List<Double> least) {
        Optional<Estimate> difference =
                Contrast.of(List.of(new Contrast.Term(1, "rival", rival), new Contrast.Term(-1, "least", least)));
        boolean mayBeNoise = difference.isPresent() && difference.get().pValue() > SIGNIFICANCE;
        return !mayBeNoise && MeaningfulChange.between(metric, median(least), median(rival));
    }

    private static double median(List<Double> repetitions) {
        return Spread.of(repetitions).orElseThrow().median();
    }

    private String names(Set<String> values) {
        return values.stream().map(compared::describe).collect(joining(" and "));
    }

    /** How far the best is ahead of the next one, as a median over all settings. */
    private String lead() {
        List<Double> factors = new ArrayList<>();
        for (Map<String, List<Double>> byValue : figures.values()) {
            List<Double> sorted =
                    byValue.values().stream().map(BestValues::median).sorted().toList();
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
