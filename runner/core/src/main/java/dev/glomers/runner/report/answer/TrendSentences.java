package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how a metric follows a numeric axis. */
record TrendSentences(Comparison comparison) {
    /** A value between the two ends that is above or below both. The gaps lead from the ends to it. */
    private record Turn(Gap fromFirst, Gap fromLast) {
        List<Gap> gaps() {
            return List.of(fromFirst, fromLast);
        }

        Gap weaker() {
            return Collections.min(gaps(), Gap.BY_WEIGHT);
        }
    }

    Statement statement() {
        Effect ends = comparison.effect(comparison.first(), comparison.last());
        Effect.Shape shape = ends.shape();
        if (shape == Effect.Shape.REVERSES) {
            return ends.statement(condition(ends.overall()));
        }
        Optional<Turn> common = turn(comparison.settings()).filter(this::isInMostSettings);
        if (common.isPresent()) {
            return statement(common.get());
        }
        if (shape == Effect.Shape.GENERAL) {
            return trend(ends);
        }
        return comparison.settings().stream()
                .flatMap(setting -> turn(List.of(setting)).stream())
                .max(comparing(Turn::weaker, Gap.BY_WEIGHT))
                .map(this::statement)
                .orElseGet(() -> shape == Effect.Shape.LOCAL ? local(ends) : flat(ends));
    }

    /** {@code As the node count goes from 5 to 25}. */
    private String condition(Gap gap) {
        return "As " + comparison.axis().noun() + " goes from "
                + comparison.axis().range(gap.from(), gap.to());
    }

    private Optional<Turn> turn(List<Contest> settings) {
        List<Integer> ascending = comparison.ascending(settings);
        return Stream.of(ascending.get(0), ascending.get(ascending.size() - 1))
                .filter(value -> value != comparison.first() && value != comparison.last())
                .map(value -> new Turn(
                        comparison.gap(comparison.first(), value, settings),
                        comparison.gap(comparison.last(), value, settings)))
                .filter(turn -> turn.gaps().stream().allMatch(Gap::isShown))
                .max(comparing(Turn::weaker, Gap.BY_WEIGHT));
    }

    private boolean isInMostSettings(Turn turn) {
        long agreeing = comparison.settings().stream()
                .filter(setting -> turn.gaps().stream()
                        .map(gap -> comparison.gap(gap.from(), gap.to(), List.of(setting)))
                        .allMatch(gap -> gap.matters()
                                && gap.isRise() == turn.fromFirst().isRise()))
                .count();
        return 2 * agreeing > comparison.settings().size();
    }

    private Statement statement(Turn turn) {
        Gap gap = turn.fromFirst();
        String scope = gap.scope().replaceFirst("^,? ", "");
        String clause = "the %s %s %s, against %s and %s."
                .formatted(
                        comparison.metric().quantity(),
                        gap.isRise() ? "peaks at" : "dips to",
                        figure(gap.change().after(), gap.to()),
                        figure(gap.change().before(), gap.from()),
                        figure(
                                turn.fromLast().change().before(),
                                turn.fromLast().from()));
        return Statement.of(Amounts.capitalized(scope.isEmpty() ? clause : scope + ", " + clause), turn.gaps());
    }

    private String figure(double mean, int value) {
        return Amounts.of(comparison.metric(), mean) + " " + comparison.axis().where(value);
    }

    private Statement trend(Effect ends) {
        Gap overall = ends.overall();
        List<Gap> setbacks = setbacks(overall.isRise());
        Statement statement = curve(setbacks)
                .map(curve -> "%s, the %s %s %s%s."
                        .formatted(
                                condition(overall),
                                comparison.metric().quantity(),
                                overall.verb(),
                                curve.words(comparison.axis(), overall.change()),
                                overall.scope()))
                .map(sentence -> Statement.of(sentence, List.of(overall)))
                .orElseGet(() -> ends.statement(condition(overall)));
        return Dependence.of(comparison, ends).addTo(withException(statement, setbacks), "");
    }

    private Statement local(Effect ends) {
        return withException(
                ends.statement(condition(ends.overall())),
                setbacks(ends.stated().get(0).isRise()));
    }

    /** In each setting, the largest step against the trend, if it has any. */
    private List<Gap> setbacks(boolean isRising) {
        List<Gap> setbacks = new ArrayList<>();
        for (Contest setting : comparison.settings()) {
            List<Contest> own = List.of(setting);
            List<Gap> steps = new ArrayList<>();
            int furthest = comparison.first();
            for (int value : comparison.values()) {
                double step = comparison.mean(value, own) - comparison.mean(furthest, own);
                if (isRising ? step < 0 : step > 0) {
                    steps.add(comparison.gap(furthest, value, own));
                } else {
                    furthest = value;
                }
            }
            steps.stream().max(Gap.BY_WEIGHT).ifPresent(setbacks::add);
        }
        return setbacks;
    }

    private Statement withException(Statement statement, List<Gap> setbacks) {
        Statement needing =
                statement.needing(setbacks.stream().filter(Gap::matters).toList());
        return setbacks.stream()
                .filter(Gap::isShown)
                .max(Gap.BY_WEIGHT)
                .map(gap -> needing.adding("But it %s%s as %s goes from %s%s."
                        .formatted(
                                gap.movement(),
                                gap.scope(),
                                comparison.axis().noun(),
                                comparison.axis().range(gap.from(), gap.to()),
                                gap.isClear() ? "" : ", which may be chance")))
                .orElse(needing);
    }

    /** The form of the mean, if each setting has it too. */
    private Optional<Curve> curve(List<Gap> setbacks) {
        List<Double> xs = comparison.values().stream()
                .map(comparison.axis().numbers()::get)
                .toList();
        return Curve.through(xs, means(comparison.settings()))
                .filter(curve -> setbacks.isEmpty()
                        && comparison.settings().stream().allMatch(it -> curve.hasFormOf(xs, means(List.of(it)))));
    }

    private List<Double> means(List<Contest> settings) {
        return comparison.values().stream()
                .map(value -> comparison.mean(value, settings))
                .toList();
    }

    /** The ends show no change, but two other values may. */
    private Statement flat(Effect ends) {
        List<Gap> spreads = comparison.spreads();
        Optional<Gap> shown = spreads.stream().filter(Gap::isShown).max(Gap.BY_WEIGHT);
        if (shown.isPresent()) {
            Gap gap = shown.get();
            Effect part = comparison.effect(Math.min(gap.from(), gap.to()), Math.max(gap.from(), gap.to()));
            return part.statement(condition(part.overall()));
        }
        Gap widest = Collections.max(spreads, Gap.BY_SIZE);
        Gap inOrder = comparison.gap(
                Math.min(widest.from(), widest.to()), Math.max(widest.from(), widest.to()), widest.settings());
        String predicate = spreads.stream().allMatch(Gap::isNegligible)
                ? Flatness.same(spreads)
                : Flatness.unclear(List.of(inOrder));
        return Statement.plain("%s, the %s %s."
                        .formatted(
                                condition(ends.overall()), comparison.metric().quantity(), predicate))
                .needing(spreads);
    }
}
