package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How often the rule is wrong if seeds are added until it has decided. The real noise is that of
 * {@code glomers run matrix --seed 2 --repeats 36}, from which each trial draws its seeds with replacement. Values are
 * arrays by level, setting and seed.
 */
final class RuleAccuracyTest {
    private static final int TRIALS = Integer.getInteger("glomers.seeds", 1_000);
    private static final int SEEDS = ChangeRule.MOST_REPEATS;
    private static final double EFFECT = 1.5;
    private static final double[] TWO_VALUES = {1, 1.002, 1.2, 1.202};

    private final SplittableRandom random = new SplittableRandom(1);

    private interface Trial {
        double[][][] draw();
    }

    /** A row of the file has the case, the metric, the level, the setting, and the value of each seed. */
    private static double[][][] matrix(String name, String metric) throws IOException {
        List<String[]> rows = Files.readAllLines(Path.of("src/test/resources/matrix-noise.csv")).stream()
                .filter(line -> line.startsWith(name + "," + metric + ","))
                .map(line -> line.split(",", -1))
                .toList();
        return CellGroup.by(rows, row -> row[2]).values().stream()
                .map(level -> level.stream()
                        .map(row -> Stream.of(row)
                                .skip(4)
                                .mapToDouble(Double::parseDouble)
                                .toArray())
                        .toArray(double[][]::new))
                .toArray(double[][][]::new);
    }

    /** Scales each setting to the same typical value, so that only its noise is left. */
    private static double[] withoutEffect(double[] values, Metric metric) {
        double shift = ChangeRule.resolution(metric);
        double typical = Math.exp(
                Arrays.stream(values).map(it -> Math.log(it + shift)).average().orElseThrow());
        return Arrays.stream(values)
                .map(it -> (it + shift) * 1_000 / typical - shift)
                .toArray();
    }

    private static double[] times(double factor, double[] values) {
        return Arrays.stream(values).map(it -> factor * it).toArray();
    }

    private static MetricChange untilDecided(
            ChangeRule rule, Metric metric, double[][] before, double[][] after, Predicate<MetricChange> isOpen) {
        for (int look = ChangeRule.FEWEST_REPEATS; ; look = ChangeRule.nextLook(look)) {
            List<Contrast> settings = new ArrayList<>();
            for (int at = 0; at < before.length; at++) {
                settings.add(new Contrast(
                        ChangeRuleTest.sample(0, Arrays.stream(before[at], 0, look)),
                        ChangeRuleTest.sample(0, Arrays.stream(after[at], 0, look))));
            }
            MetricChange change = rule.judge(metric, settings);
            if (look == SEEDS || !isOpen.test(change)) {
                return change;
            }
        }
    }

    /** A finding compares each level with the first. For the effects, each other level in turn is made larger. */
    private static void assertFindings(String name, Metric metric, Trial withoutEffects) {
        int wrong = 0;
        int found = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            double[][][] levels = withoutEffects.draw();
            ChangeRule rule = ChangeRule.USUAL.among(levels.length - 1L);
            boolean claims = false;
            for (int level = 1; level < levels.length; level++) {
                claims |= untilDecided(rule, metric, levels[0], levels[level], it -> !it.isDecided())
                        .isClear();
            }
            wrong += claims ? 1 : 0;
            double[][] larger = Stream.of(levels[1 + trial % (levels.length - 1)])
                    .map(setting -> times(EFFECT, setting))
                    .toArray(double[][]::new);
            MetricChange effect = untilDecided(rule, metric, levels[0], larger, it -> !it.isDecided());
            found += effect.outcome() == Outcome.WORSE ? 1 : 0;
        }
        String result = "%s: %s of findings make a false claim, and %s of the effects are found"
                .formatted(name, percent(wrong, TRIALS), percent(found, TRIALS));
        System.out.println(result);
        assertTrue(wrong <= 0.03 * TRIALS && found >= 0.98 * TRIALS, result);
    }

    private static String percent(int part, int whole) {
        return String.format(Locale.ROOT, "%.1f %%", 100.0 * part / whole);
    }

    @ParameterizedTest
    @CsvSource({
        "broadcast, stable-latency.p95",
        "broadcast, op-latency.p95",
        "designs, msgs-per-op",
        "designs, stable-latency.p95",
        "lin-kv, op-latency.p50",
        "g-counter, msgs-per-op"
    })
    void findingsOnTheNoiseOfTheMatrix(String name, String label) throws IOException {
        Metric metric = Metric.of(label).orElseThrow();
        double[][][] noise = matrix(name, label);
        for (double[][] level : noise) {
            Arrays.setAll(level, at -> withoutEffect(level[at], metric));
        }
        assertFindings(name + ", " + label, metric, () -> {
            int[] seeds = random.ints(SEEDS, 0, noise[0][0].length).toArray();
            return Stream.of(noise)
                    .map(level ->
                            Stream.of(level).map(setting -> at(seeds, setting)).toArray(double[][]::new))
                    .toArray(double[][][]::new);
        });
    }

    private static double[] at(int[] seeds, double[] values) {
        return IntStream.of(seeds).mapToDouble(seed -> values[seed]).toArray();
    }

    /** The last level is 20 times as noisy as the others, or a metric has two values of which one is a fifth larger. */
    @ParameterizedTest
    @CsvSource({"unequal, 2, 3", "unequal, 4, 1", "two values, 2, 3", "two values, 4, 1"})
    void findingsOnSimulatedNoise(String kind, int levels, int settings) {
        assertFindings(kind + ", " + levels + " levels, " + settings + " settings", Metric.MSGS_PER_OP, () -> {
            double[][][] values = new double[levels][settings][SEEDS];
            for (int level = 0; level < levels; level++) {
                double deviation = level == levels - 1 ? 0.1 : 0.005;
                for (double[] setting : values[level]) {
                    Arrays.setAll(
                            setting,
                            seed -> kind.equals("unequal")
                                    ? Math.exp(deviation * random.nextGaussian())
                                    : TWO_VALUES[random.nextInt(TWO_VALUES.length)]);
                }
            }
            return values;
        });
    }

    @ParameterizedTest
    @CsvSource({
        "designs, msgs-per-op, 0, 0",
        // Without faults, and under loss.
        "broadcast, stable-latency.p95, 0, 3",
        "broadcast, stable-latency.p95, 3, 3"
    })
    void aGateOnTheNoiseOfTheMatrix(String name, String label, int level, int setting) throws IOException {
        assertGate(
                name + ", " + label + ", level " + level,
                Metric.of(label).orElseThrow(),
                matrix(name, label)[level][setting]);
    }

    @Test
    void aGateOnTwoValues() {
        assertGate("two values", Metric.MSGS_PER_OP, TWO_VALUES);
    }

    private void assertGate(String name, Metric metric, double[] noise) {
        int passed = 0;
        int failed = 0;
        int undecided = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            MetricChange harmless = gate(metric, noise, 1);
            passed += harmless.outcome() == Outcome.WORSE || harmless.seemsWorse() ? 0 : 1;
            MetricChange regression = gate(metric, noise, 1.2);
            failed += regression.outcome() == Outcome.WORSE ? 1 : 0;
            undecided += regression.seemsWorse() ? 1 : 0;
        }
        String result =
                "%s: the gate passes %s of harmless changes, and stops changes of 20 %% as %s clear and %s undecided"
                        .formatted(name, percent(passed, TRIALS), percent(failed, TRIALS), percent(undecided, TRIALS));
        System.out.println(result);
        assertTrue(passed >= 0.97 * TRIALS && failed + undecided >= 0.95 * TRIALS, result);
    }

    /** A gate at 10 %. Each change sends a test down another path, so the two runs draw their noise independently. */
    private MetricChange gate(Metric metric, double[] noise, double factor) {
        double[][] before = {at(random.ints(SEEDS, 0, noise.length).toArray(), noise)};
        double[][] after = {times(factor, at(random.ints(SEEDS, 0, noise.length).toArray(), noise))};
        ChangeRule rule = ChangeRule.USUAL.withThreshold(OptionalDouble.of(0.1));
        return untilDecided(rule, metric, before, after, MetricChange::mayBeWorse);
    }
}
