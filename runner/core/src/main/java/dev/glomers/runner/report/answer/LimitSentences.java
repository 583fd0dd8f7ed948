package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the {@link Choice} of a case. A value meets the limits in a setting if each of its tests there does.
 *
 * @param limits {@code msgs-per-op < 20}
 * @param cost the metric by which the best value is chosen; empty if the answer is a range
 * @param eligible the values that may be chosen
 */
record LimitSentences(
        Dimension axis, List<Contest> settings, List<String> limits, Optional<Metric> cost, List<Integer> eligible) {
    private static final int MAX_CLAUSES = 4;

    /** Empty without limits, and if the axis is neither one to choose on nor a number along which a limit is crossed. */
    static Optional<Choice> of(CaseSummary summary, List<Contest> settings) {
        Dimension axis = summary.by();
        List<Bound> bounds = summary.cells().stream()
                .flatMap(LimitSentences::bounds)
                .distinct()
                .toList();
        if (bounds.isEmpty() || axis.size() < 2 || !summary.isComparable()) {
            return Optional.empty();
        }
        Optional<Metric> cost = cost(summary, bounds);
        boolean isMissed = summary.cells().stream()
                .anyMatch(cell -> !Alternative.missedLimits(cell).isEmpty());
        if (cost.isEmpty() && !(axis.isNumeric() && isMissed)) {
            return Optional.empty();
        }
        // A program that is wrong in one setting is no choice in any other.
        List<Integer> eligible = IntStream.range(0, axis.size())
                .filter(value -> cost.isEmpty()
                        || settings.stream().allMatch(it -> it.at(value).failures() == 0))
                .boxed()
                .toList();
        List<String> limits = bounds.stream().map(LimitSentences::text).toList();
        return Optional.of(new LimitSentences(axis, settings, limits, cost, eligible).choice());
    }

    /** A limit on lost values is one of correctness, which no sweep is meant to cross. */
    private static Stream<Bound> bounds(CellRecord test) {
        return test.expectations().stream()
                .flatMap(result -> Bound.of(result).stream())
                .filter(bound -> !bound.metric().countsViolations());
    }

    private static String text(Bound bound) {
        return SafeText.visible(bound.metric().label() + " " + bound.text());
    }

    /** The first metric without a limit, or else the first one. A number with one limited metric has no trade-off. */
    private static Optional<Metric> cost(CaseSummary summary, List<Bound> bounds) {
        Predicate<Metric> isLimited = metric -> bounds.stream().anyMatch(bound -> bound.metric() == metric);
        List<Metric> metrics = summary.metrics().stream()
                .filter(it -> !it.countsViolations()
                        && !new CellGroup(summary.cells()).figures(it).isEmpty())
                .toList();
        boolean isChoice = summary.by().isNumeric()
                ? summary.by().isOfPrograms()
                        && (metrics.size() > 1 || metrics.stream().noneMatch(isLimited))
                : summary.comparesDesigns();
        return metrics.stream().filter(any -> isChoice).min(comparing(isLimited::test));
    }

    /** The values that meet the limits in a setting: the cheapest first, or else in the order of the axis. */
    private List<Alternative> passing(Contest setting) {
        Stream<Alternative> passing = eligible.stream().map(setting::at).filter(Alternative::meetsLimits);
        return cost.map(metric -> passing.filter(it -> it.has(metric))
                        .sorted(comparingDouble(it -> (metric.lessIsBetter() ? 1 : -1) * it.mean(metric))))
                .orElse(passing)
                .toList();
    }

    private Choice choice() {
        Map<List<Integer>, List<Contest>> byAnswer = CellGroup.by(settings, this::answer);
        boolean hasGaps = byAnswer.containsKey(List.<Integer>of());
        if (hasGaps && byAnswer.size() == 1) {
            return new Choice("No " + kind() + " meets " + theLimits() + ".", "", Optional.empty(), false, List.of());
        }
        List<String> clauses = new ArrayList<>();
        byAnswer.forEach((answer, own) -> {
            boolean isRest = clauses.size() == byAnswer.size() - 1 && !hasGaps;
            String where = isRest ? Contest.whereRest(own, settings) : Contest.where(own, settings);
            if (!answer.isEmpty()) {
                clauses.add((clauses.isEmpty() ? words(answer) : shortWords(answer))
                        + (settings.size() > 1 ? " " + where : ""));
            }
        });
        boolean namesEachSetting = clauses.size() <= MAX_CLAUSES
                && byAnswer.values().stream()
                                .filter(own -> Contest.name(own, settings).isEmpty())
                                .count()
                        <= 1;
        String sentence = namesEachSetting ? listing(clauses) : summary(byAnswer.keySet());
        if (hasGaps) {
            sentence += " No %s meets %s %s."
                    .formatted(
                            kind(),
                            limits.size() > 1 ? "the limits" : "the limit",
                            Contest.where(byAnswer.getOrDefault(List.<Integer>of(), List.of()), settings));
        }
        List<String> entries = settings.stream().map(this::entry).toList();
        Optional<AnswerTable> map = byAnswer.size() == 1
                ? Optional.empty()
                : Optional.of(
                        SettingMap.of(heading(), settings, entries, "close to a limit, which more repeats may miss"));
        String details = Stream.of(reason(byAnswer.size() > 1), misses(), map.isPresent() ? "" : doubt())
                .filter(it -> !it.isEmpty())
                .collect(joining(" "));
        return new Choice(
                sentence,
                details,
                map,
                true,
                settings.stream().flatMap(this::undecided).toList());
    }

    private String listing(List<String> clauses) {
        String subject = cost.isPresent()
                ? "Choose "
                : Amounts.capitalized(theLimits()) + (limits.size() > 1 ? " hold " : " holds ");
        return subject + (clauses.size() == 2 ? String.join(", and ", clauses) : Enumeration.and(clauses)) + ".";
    }

    /** For answers that only the map can assign to their settings. */
    private String summary(Set<List<Integer>> answers) {
        if (cost.isEmpty()) {
            return "The range within " + theLimits() + " depends on the setting.";
        }
        List<String> values = answers.stream()
                .flatMap(List::stream)
                .sorted()
                .map(value -> shortWords(List.of(value)))
                .toList();
        return "Choose %s%s, depending on the setting."
                .formatted(axis.isNumeric() ? axis.name() + " " : "", Enumeration.or(values));
    }

    /** The value to choose, or all values that meet the limits; empty if none does. */
    private List<Integer> answer(Contest setting) {
        return passing(setting).stream()
                .limit(cost.isPresent() ? 1 : axis.size())
                .map(Alternative::index)
                .toList();
    }

    /** {@code flush-interval 350ms} for a choice, and {@code up to 25 nodes} for a range. */
    private String words(List<Integer> answer) {
        int first = answer.get(0);
        int last = answer.get(answer.size() - 1);
        if (cost.isPresent()) {
            return axis.labels().get(first);
        }
        if (answer.size() == axis.size()) {
            return "throughout";
        }
        if (last - first + 1 == answer.size() && (first == 0 || last == axis.size() - 1)) {
            return first == 0 ? "up to " + axis.words(last) : "from " + axis.words(first) + " on";
        }
        return "only " + axis.where(answer);
    }

    /** The same where the axis has been named already. */
    private String shortWords(List<Integer> answer) {
        return cost.isPresent() && axis.isNumeric()
                ? SafeText.visible(axis.values().get(answer.get(0)))
                : words(answer);
    }

    private String entry(Contest setting) {
        List<Integer> answer = answer(setting);
        if (answer.isEmpty()) {
            return "none";
        }
        return shortWords(answer) + (edges(setting).anyMatch(LimitSentences::isClose) ? SettingMap.DOUBT : "");
    }

    private String heading() {
        return cost.isEmpty() ? "within " + theLimits() : (axis.isNumeric() ? axis.name() : "design") + " to choose";
    }

    private String kind() {
        return axis.isNumeric() ? "value of " + axis.name() : "design";
    }

    private String theLimits() {
        return limits.size() == 1 ? "the limit " + limits.get(0) : "the limits";
    }

    private String reason(boolean differs) {
        if (cost.isEmpty()) {
            return "";
        }
        Metric metric = cost.get();
        String values = axis.isNumeric() ? "value" : "design";
        if (!differs && settings.stream().allMatch(it -> passing(it).size() == 1)) {
            return "No other " + values + " meets " + theLimits() + ".";
        }
        String figure = settings.size() > 1
                ? ""
                : ": " + Amounts.of(metric, passing(settings.get(0)).get(0).mean(metric));
        String reason = differs
                ? "In each setting, that is the %s with the %s among those that meet %s."
                        .formatted(values, Amounts.best(metric), theLimits())
                : "Of the %ss that meet %s, it has the %s%s."
                        .formatted(values, theLimits(), Amounts.best(metric), figure);
        Optional<Integer> everywhere = passing(settings.get(0)).stream()
                .map(Alternative::index)
                .filter(value ->
                        differs && settings.stream().allMatch(it -> it.at(value).meetsLimits()))
                .findFirst();
        return reason
                + everywhere
                        .map(value -> " If one must serve all settings, choose "
                                + axis.labels().get(value) + ".")
                        .orElse("");
    }

    /** The limits that the other values miss, if there is only one setting. */
    private String misses() {
        List<String> sentences = new ArrayList<>();
        CellGroup.by(
                        settings.size() == 1 ? settings.get(0).alternatives() : List.<Alternative>of(),
                        LimitSentences::missed)
                .forEach((missed, values) -> {
                    if (!missed.isEmpty()) {
                        sentences.add("%s, tests miss %s."
                                .formatted(
                                        Amounts.capitalized(axis.where(values.stream()
                                                .map(Alternative::index)
                                                .toList())),
                                        limits.size() == 1 ? "it" : Enumeration.and(missed)));
                    }
                });
        return String.join(" ", sentences);
    }

    private static List<String> missed(Alternative value) {
        return value.cells().stream()
                .flatMap(test -> Alternative.missedLimits(test).stream())
                .flatMap(result -> Bound.of(result).stream())
                .map(LimitSentences::text)
                .distinct()
                .toList();
    }

    private String doubt() {
        List<Alternative> edges = settings.stream().flatMap(this::edges).toList();
        int repeats = edges.stream().mapToInt(it -> it.cells().size()).min().orElseThrow();
        if (repeats < ChangeRule.FEWEST_REPEATS) {
            return "This rests on only " + Amounts.repeats(repeats) + ".";
        }
        return edges.stream()
                .filter(LimitSentences::isClose)
                .findFirst()
                .map(it -> Amounts.capitalized(axis.where(it.index()))
                        + ", tests come so close to a limit that more repeats may miss it.")
                .orElse("");
    }

    /** The configurations that the answer rests on: the chosen one, or the ends of the range. */
    private Stream<Alternative> edges(Contest setting) {
        List<Integer> answer = answer(setting);
        return answer.stream()
                .filter(value ->
                        cost.isPresent() || value > 0 && !answer.contains(value - 1) || !answer.contains(value + 1))
                .map(setting::at);
    }

    /** Whether a test is closer to a limit than the repeats are to each other. */
    private static boolean isClose(Alternative value) {
        return value.cells().size() < ChangeRule.MOST_REPEATS
                && bounds(value.cells().get(0))
                        .filter(bound -> value.has(bound.metric()))
                        .anyMatch(bound -> {
                            Sample sample = value.sample(bound.metric());
                            double margin = Math.min(
                                    Math.abs(bound.value() - sample.min()), Math.abs(bound.value() - sample.max()));
                            return margin < sample.max() - sample.min();
                        });
    }

    /** One miss is a proof, so only values that meet the limits are in doubt. So is their order, if it matters. */
    private Stream<Alternative> undecided(Contest setting) {
        List<Alternative> passing = passing(setting);
        Stream<Alternative> rivals = cost
                .filter(any -> passing.size() > 1)
                .map(metric -> Gap.of(
                        metric,
                        List.of(setting),
                        passing.get(0).index(),
                        passing.get(1).index(),
                        1))
                .filter(gap -> gap.change().isOpen())
                .stream()
                .flatMap(Gap::configurations);
        return Stream.concat(
                edges(setting).filter(it -> it.cells().size() < ChangeRule.FEWEST_REPEATS || isClose(it)), rivals);
    }
}
