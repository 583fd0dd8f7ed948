package dev.glomers.runner.report.analysis;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Change;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Curve;
import dev.glomers.runner.report.effects.Effect;
import dev.glomers.runner.report.effects.Effect.Interaction;
import dev.glomers.runner.report.effects.Failures;
import dev.glomers.runner.report.effects.HarnessEffect;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.PassRate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Describes one effect in a sentence. */
public final class EffectWords {
    private static final MathContext TWO_DIGITS = new MathContext(2);
    /** From this factor on, a change is a multiple, and no longer a percentage. */
    private static final double MIN_MULTIPLE = 2.05;
    /** From this factor up to {@link #MIN_MULTIPLE}, a metric doubles. */
    private static final double MIN_DOUBLING = 1.95;
    /** A larger fall would be rounded to 100 %. */
    private static final double MIN_RATIO_IN_PERCENT = 0.01;

    /** A shorter time is mostly the delay of the harness, and so no base for a factor. */
    private static final double MIN_BASE_MS = 2 * HarnessEffect.OWN_DELAY_MS;

    /** A time that grows by more has gained a wait of another kind, such as a timeout or the length of a fault. */
    private static final double MAX_FACTOR_OF_TIME = 20;

    private static final int MAX_POINTS_LISTED = 6;

    private EffectWords() {}

    /** Whether a factor describes the change. Otherwise the base is too small, and only the difference means anything. */
    public static boolean hasMeaningfulRatio(Metric metric, Change change) {
        if (!change.hasRatio() || change.offset() > 0 || change.ratio() < MIN_RATIO_IN_PERCENT) {
            return false;
        }
        return switch (metric.unit()) {
            case MILLIS -> change.before() >= MIN_BASE_MS && change.ratio() <= MAX_FACTOR_OF_TIME;
            case RATIO -> true;
            case COUNT, FRACTION -> false;
        };
    }

    /**
     * {@code From 3 to 5 nodes, messages per operation rise 2.5 times (1.2 → 3).} An interaction adds where this holds.
     */
    public static String of(Effect effect) {
        if (effect.interaction().isEmpty()) {
            return capitalized(clause(effect, effect.change())) + ".";
        }
        Interaction interaction = effect.interaction().get();
        Change stronger = interaction.stronger().change();
        Change weaker = interaction.weaker().change();
        if (weaker.isAlwaysZero()) {
            return "%s %s, and %s 0 %s."
                    .formatted(
                            capitalized(clause(effect, stronger)),
                            at(interaction.with(), interaction.stronger().value()),
                            effect.isOfFault() || !isPlural(effect.metric()) ? "it stays at" : "they stay at",
                            at(interaction.with(), interaction.weaker().value()));
        }
        String otherwise = weaker.estimate().isPresent() ? "not clearly" : "not consistently";
        if (interaction.weaker().isFound()) {
            boolean isOpposite = weaker.isRise() != stronger.isRise();
            String verb = verb(effect, weaker) + (effect.isOfFault() ? " " + name(effect.metric()) : "");
            otherwise = (isOpposite ? verb + " " : "") + amount(effect.metric(), weaker);
        }
        return "%s %s, but %s %s."
                .formatted(
                        capitalized(clause(effect, stronger)),
                        at(interaction.with(), interaction.stronger().value()),
                        otherwise,
                        at(interaction.with(), interaction.weaker().value()));
    }

    /** The effect, and why it says little about the system. */
    static String of(Effect effect, HarnessEffect cause) {
        String reason = switch (cause) {
            case HELD_REQUESTS ->
                "That is too short for a round trip between nodes, and probably comes from the harness, which holds a"
                        + " request behind a slower message to the same node. On the simulator, overtaking: true turns"
                        + " this off.";
            case MORE_CLIENTS -> "That may come from the harness, which adds clients with each node.";
            case REQUESTED_RATE -> "That is the rate which the harness asks for, and not the system's limit.";
        };
        return of(effect) + " " + reason;
    }

    /** {@code Without faults, messages per operation grow about linearly: 1, 2 and 3 with 3, 5 and 7 nodes.} */
    static String of(Effect effect, Curve curve, Curve.Shape shape, boolean namesNemesis) {
        String where = namesNemesis ? underNemesis(curve.nemesis()) + ", " : "";
        // The curve has one nemesis, so it hides only an interaction with another condition.
        boolean hidesInteraction = effect.interaction()
                .filter(it -> it.with().option() != TestOption.NEMESIS)
                .isPresent();
        if (hidesInteraction || curve.values().size() > MAX_POINTS_LISTED) {
            return of(effect) + " " + capitalized(where + "the growth is about " + of(shape) + ".");
        }
        Metric metric = effect.metric();
        List<String> points = IntStream.range(0, curve.values().size())
                .mapToObj(place -> measurement(metric, curve.y(place)))
                .toList();
        String adverb = of(shape) + (shape == Curve.Shape.LINEAR ? "ly" : "ally");
        return capitalized("%s%s %s about %s: %s%s %s."
                .formatted(
                        where,
                        name(metric),
                        isPlural(metric) ? "grow" : "grows",
                        adverb,
                        list(points, "and"),
                        unitAfterAll(metric),
                        at(curve.condition(), list(curve.values(), "and"))));
    }

    public static String of(Curve.Shape shape) {
        return shape.name().toLowerCase(Locale.ROOT);
    }

    /** For a throughput that rises with the requested rate, but stays below it. */
    static String ofSaturation(Effect effect) {
        return "Throughput does not keep up with the rate: it reaches %s of the %s operations per second that were asked for."
                .formatted(measurement(effect.metric(), effect.change().after()), effect.to());
    }

    /** A change by a fault that is plausible, but within the noise. */
    static String ofUnproven(Effect effect) {
        return capitalized(clause(effect, effect.change()))
                + " in this run, but it takes more repeats to rule out chance.";
    }

    /** {@code With partitions, 1.7 % of the operations were indeterminate, compared with none without faults.} */
    static String ofIndeterminate(Effect effect) {
        Change change = effect.change();
        return "%s, %s of the operations were indeterminate, compared with %s without faults."
                .formatted(
                        capitalized(underNemesis(effect.to())),
                        change.after() == 0 ? "none" : measurement(effect.metric(), change.after()),
                        change.before() == 0 ? "none" : measurement(effect.metric(), change.before()));
    }

    /** @param tested the effects of the condition, which show over which values the aspects were measured */
    static String ofSteady(Condition condition, List<Effect> tested, List<Aspect> aspects) {
        List<String> values = condition.values();
        boolean isWholeRange = aspects.stream()
                .allMatch(aspect -> tested.stream()
                        .anyMatch(effect -> aspect.metrics().contains(effect.metric())
                                && effect.from().equals(values.get(0))
                                && effect.to().equals(values.get(values.size() - 1))));
        if (!condition.isNumeric() || !isWholeRange) {
            return "Changing %s makes little or no difference to %s."
                    .formatted(subject(condition), list(words(aspects), "or"));
        }
        boolean isPlural =
                aspects.size() > 1 || isPlural(aspects.get(0).metrics().get(0));
        return capitalized("%s, %s %s nearly constant."
                .formatted(
                        range(condition, values.get(0), values.get(values.size() - 1)),
                        list(words(aspects), "and"),
                        isPlural ? "stay" : "stays"));
    }

    static String ofUndecided(Condition condition, List<Aspect> aspects, boolean isNoiseKnown) {
        String sentence = isNoiseKnown
                ? "It takes more repeats to tell whether %s changes %s."
                : "One seed cannot tell whether %s changes %s.";
        return sentence.formatted(subject(condition), list(words(aspects), "or"));
    }

    private static List<String> words(List<Aspect> aspects) {
        return aspects.stream().map(Aspect::words).toList();
    }

    static String list(List<String> items, String conjunction) {
        int last = items.size() - 1;
        return last == 0
                ? items.get(0)
                : String.join(", ", items.subList(0, last)) + " " + conjunction + " " + items.get(last);
    }

    /** {@code With partitions, 1 of 4 cells is valid (2 invalid, 1 unknown), compared with 4 of 4 otherwise.} */
    public static String of(Failures failures) {
        PassRate here = failures.here();
        PassRate elsewhere = failures.elsewhere();
        String others = failures.notValid().entrySet().stream()
                .map(status -> UnitFormat.count(status.getValue()) + " "
                        + status.getKey().label().replace('-', ' '))
                .collect(joining(", "));
        return "%s, %s of %s %s valid (%s), compared with %s of %s otherwise."
                .formatted(
                        capitalized(at(failures.condition(), failures.value())),
                        UnitFormat.count(here.passes()),
                        Plural.of(here.total(), "cell"),
                        here.passes() == 1 || here.total() == 1 ? "is" : "are",
                        others,
                        UnitFormat.count(elsewhere.passes()),
                        UnitFormat.count(elsewhere.total()));
    }

    private static String clause(Effect effect, Change change) {
        Metric metric = effect.metric();
        // The second half of a sentence about an interaction shares the verb, and needs one that takes an amount.
        boolean doubles = effect.interaction().isEmpty()
                && hasMeaningfulRatio(metric, change)
                && change.ratio() >= MIN_DOUBLING
                && change.ratio() < MIN_MULTIPLE;
        String verb = doubles ? inflected("double", effect) : verb(effect, change);
        String amount = doubles ? beforeAndAfter(metric, change) : amount(metric, change);
        if (effect.isOfFault()) {
            return "%s %s %s %s".formatted(FaultWords.of(effect.to()), verb, name(metric), amount);
        }
        return "%s, %s %s %s"
                .formatted(range(effect.condition(), effect.from(), effect.to()), name(metric), verb, amount);
    }

    private static String verb(Effect effect, Change change) {
        if (effect.isOfFault()) {
            return change.isRise() ? "raise" : "lower";
        }
        return inflected(change.isRise() ? "rise" : "fall", effect);
    }

    private static String inflected(String verb, Effect effect) {
        return effect.isOfFault() || isPlural(effect.metric()) ? verb : verb + "s";
    }

    private static boolean isPlural(Metric metric) {
        return metric == Metric.MSGS_PER_OP;
    }

    /** {@code from 3 to 7 nodes}, {@code from topology line to grid}. */
    public static String range(Condition condition, String from, String to) {
        if (condition.option() == TestOption.NEMESIS) {
            return underNemesis(to) + (from.equals(Condition.NONE) ? "" : " instead of " + FaultWords.of(from));
        }
        String unit = unit(condition);
        return unit.isEmpty()
                ? "from %s %s to %s".formatted(condition.name(), from, to)
                : "from %s to %s %s".formatted(from, to, unit);
    }

    /** The name of an axis with the values of a condition. */
    public static String axis(Condition condition) {
        return unit(condition).isEmpty() ? condition.name() : unit(condition);
    }

    /** {@code with partitions}, {@code without faults}. */
    public static String underNemesis(String nemesis) {
        return nemesis.equals(Condition.NONE) ? "without faults" : "with " + FaultWords.of(nemesis);
    }

    /** A condition as the subject of a sentence. */
    private static String subject(Condition condition) {
        return switch (condition.option()) {
            case NODE_COUNT -> "the number of nodes";
            case LATENCY -> "network latency";
            case RATE -> "the request rate";
            case NEMESIS -> "the nemesis";
            default -> "the option " + condition.name();
        };
    }

    /** {@code with 5 nodes}, {@code without faults}. */
    private static String at(Condition condition, String value) {
        if (condition.option() == TestOption.NEMESIS) {
            return underNemesis(value);
        }
        if (condition.option() == TestOption.NODE_COUNT && value.equals("1")) {
            return "with 1 node";
        }
        if (condition.option() == TestOption.RATE && value.equals("1")) {
            return "with 1 operation per second";
        }
        String unit = unit(condition);
        return unit.isEmpty() ? "with " + condition.name() + " " + value : "with " + value + " " + unit;
    }

    /** What follows a value of the most common conditions. The others are called by their names. */
    private static String unit(Condition condition) {
        return switch (condition.option()) {
            case NODE_COUNT -> "nodes";
            case LATENCY -> "ms of network latency";
            case RATE -> "operations per second";
            default -> "";
        };
    }

    private static String name(Metric metric) {
        return metric == Metric.THROUGHPUT || isPlural(metric) ? metric.words() : "the " + metric.words();
    }

    /** {@code 2.5 times (1.2 → 3)} or {@code by 40 % (5 → 3)}. Without a meaningful base, {@code by 62 ms (0.8 ms → 63 ms)}. */
    private static String amount(Metric metric, Change change) {
        String before = measurement(metric, change.before());
        String after = measurement(metric, change.after()) + unitAfterAll(metric);
        double ratio = change.ratio();
        String size;
        if (hasMeaningfulRatio(metric, change)) {
            size = ratio >= MIN_MULTIPLE
                    ? twoDigits(ratio) + " times"
                    : "by " + twoDigits(100 * Math.abs(ratio - 1)) + " %";
        } else if (metric.unit() == Metric.Unit.MILLIS && change.hasRatio()) {
            size = "by " + measurement(metric, Math.abs(change.after() - change.before()));
        } else {
            return "from %s to %s".formatted(before, after);
        }
        return size + " " + beforeAndAfter(metric, change);
    }

    private static String beforeAndAfter(Metric metric, Change change) {
        return "(%s → %s%s)"
                .formatted(
                        measurement(metric, change.before()),
                        measurement(metric, change.after()),
                        unitAfterAll(metric));
    }

    /** A unit that is too long to follow each number. */
    private static String unitAfterAll(Metric metric) {
        return metric == Metric.THROUGHPUT ? " operations per second" : "";
    }

    static String twoDigits(double measurement) {
        return UnitFormat.threeDigits(
                BigDecimal.valueOf(measurement).round(TWO_DIGITS).doubleValue());
    }

    static String measurement(Metric metric, double measurement) {
        if (metric.isUsuallyZero()) {
            return metric.unit() == Metric.Unit.FRACTION
                    ? twoDigits(100 * measurement) + " %"
                    : twoDigits(measurement / 1000) + " s";
        }
        return switch (metric.unit()) {
            // Rounded down, because a few failed operations must not look like none.
            case FRACTION -> UnitFormat.threeDigits(Math.floor(measurement * 1000 + 1e-6) / 10) + " %";
            case COUNT, RATIO -> UnitFormat.threeDigits(measurement);
            case MILLIS -> Numbers.withUnit(metric, measurement);
        };
    }

    static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
