package dev.glomers.runner.report.answer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.effects.MeanScale;
import dev.glomers.runner.report.effects.MetricChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Both sides of the rule for "clear", with three repeats: how often a finding claims a difference that does not exist, and
 * how often it finds one of 2.5 times or more. The real noise is that of {@code glomers run matrix --seed 2 --repeats 36}.
 */
final class FalseClaimsIT {
    private static final int REPORTS = Integer.getInteger("glomers.seeds", 400);
    private static final int REPEATS = 3;
    private static final double LARGE = Math.log(2.5);

    /** The logarithm of a metric, by level, setting and seed. */
    private record Logs(String axis, List<String> levels, double[][][] values) {
        Finding finding() {
            List<CellRecord> cells = new ArrayList<>();
            for (int level = 0; level < values.length; level++) {
                for (int setting = 0; setting < values[level].length; setting++) {
                    for (int seed = 0; seed < REPEATS; seed++) {
                        cells.add(SampleCells.cell("c" + cells.size())
                                .with(Map.of(axis, levels.get(level), "rate", "" + (setting + 1), "seed", "" + seed))
                                .seeded(seed)
                                .with(Metric.MSGS_PER_OP, Math.exp(values[level][setting][seed]))
                                .record());
                    }
                }
            }
            Run run = new Run(Path.of("trial"), SampleRuns.manifest("trial", "Which?", List.of()), cells);
            return Answer.of(Variation.of(run, new ReportChoice(List.of("msgs-per-op"), axis)))
                    .get(0)
                    .findings()
                    .get(0);
        }

        /** Whether the sentence, or the second one, says that anything differs. */
        boolean claimsADifference() {
            Statement statement = finding().statement();
            return statement.effect().filter(MetricChange::isClear).isPresent()
                    || statement.axis().isPresent();
        }

        /** The effects against the first level. */
        List<MetricChange> effects() {
            return finding().comparison().orElseThrow().effects(0);
        }
    }

    private interface Value {
        double of(int level, int setting, int seed);
    }

    private static Logs logs(String axis, List<String> levels, int settings, Value value) {
        double[][][] values = new double[levels.size()][settings][REPEATS];
        for (int level = 0; level < levels.size(); level++) {
            for (int setting = 0; setting < settings; setting++) {
                for (int seed = 0; seed < REPEATS; seed++) {
                    values[level][setting][seed] = value.of(level, setting, seed);
                }
            }
        }
        return new Logs(axis, levels, values);
    }

    private static void assertBothSides(String name, int wrong, int found) {
        String result = "%s: %s of %s reports make a false claim, and %s find the large effect"
                .formatted(name, wrong, REPORTS, found);
        System.out.println(result);
        assertTrue(wrong <= 0.05 * REPORTS && found >= 0.95 * REPORTS, result);
    }

    /** The last level is 20 times as noisy as the others, or a metric has two values of which one is a fifth larger. */
    @ParameterizedTest
    @CsvSource({
        "equal, 2, 6",
        "equal, 4, 1",
        "unequal, 2, 6",
        "unequal, 4, 1",
        "unequal, 4, 3",
        "unequal, 8, 6",
        "two values, 2, 6",
        "two values, 4, 1",
        "two values, 4, 3",
        "two values, 8, 6"
    })
    void simulatedNoise(String kind, int levels, int settings) {
        SplittableRandom random = new SplittableRandom(1);
        List<String> designs =
                IntStream.range(0, levels).mapToObj(level -> "d" + level).toList();
        Value noise = (level, setting, seed) -> switch (kind) {
            case "equal" -> 0.1 * random.nextGaussian();
            case "unequal" -> (level == levels - 1 ? 0.1 : 0.005) * random.nextGaussian();
            default -> random.nextBoolean() ? Math.log(1.2) : 0;
        };
        int wrong = 0;
        int found = 0;
        for (int report = 0; report < REPORTS; report++) {
            wrong += logs("strategy", designs, settings, noise).claimsADifference() ? 1 : 0;
            Logs withEffect = logs(
                    "strategy",
                    designs,
                    settings,
                    (level, setting, seed) -> noise.of(level, setting, seed) + (level == levels - 1 ? LARGE : 0));
            found += withEffect.effects().get(levels - 1).isClear() ? 1 : 0;
        }
        assertBothSides(kind + " noise, " + levels + " levels, " + settings + " settings", wrong, found);
    }

    /** The means of all 36 repeats are the truth. For false claims, the effects are taken out, and the noise stays. */
    @ParameterizedTest
    @CsvSource({
        "broadcast, stable-latency.p95, nemesis",
        "broadcast, op-latency.p95, nemesis",
        "designs, msgs-per-op, strategy",
        "designs, stable-latency.p95, strategy",
        "lin-kv, op-latency.p50, latency",
        "g-counter, msgs-per-op, node-count"
    })
    void theNoiseOfTheMatrix(String name, String metric, String axis) throws IOException {
        // A row has the case, the metric, the level, the setting, and the value of each seed.
        Map<String, List<String[]>> rows = CellGroup.by(
                Files.readAllLines(Path.of("src/test/resources/matrix-noise.csv")).stream()
                        .filter(line -> line.startsWith(name + "," + metric + ","))
                        .map(line -> line.split(",", -1))
                        .toList(),
                row -> row[2]);
        List<String> levels = List.copyOf(rows.keySet());
        List<Double> values = rows.values().stream()
                .flatMap(List::stream)
                .flatMap(row -> Stream.of(row).skip(4))
                .map(Double::valueOf)
                .toList();
        double shift = MeanScale.of(Metric.of(metric).orElseThrow(), values).shift();
        double[][][] all = rows.values().stream()
                .map(ofLevel -> ofLevel.stream()
                        .map(row -> Stream.of(row)
                                .skip(4)
                                .mapToDouble(it -> Math.log(Double.parseDouble(it) + shift))
                                .toArray())
                        .toArray(double[][]::new))
                .toArray(double[][][]::new);
        int settings = all[0].length;
        Value truth = (level, setting, any) ->
                Arrays.stream(all[level][setting]).average().orElseThrow();
        List<Integer> large = IntStream.range(1, levels.size())
                .filter(level -> IntStream.range(0, settings)
                        .allMatch(at -> Math.abs(truth.of(level, at, 0) - truth.of(0, at, 0)) >= LARGE))
                .boxed()
                .toList();
        SplittableRandom random = new SplittableRandom(1);
        int wrong = 0;
        int found = 0;
        for (int report = 0; report < REPORTS; report++) {
            int[] seeds =
                    random.ints(0, all[0][0].length).distinct().limit(REPEATS).toArray();
            Value drawn = (level, setting, seed) -> all[level][setting][seeds[seed]];
            Value withoutEffects =
                    (level, setting, seed) -> drawn.of(level, setting, seed) - truth.of(level, setting, seed);
            wrong += logs(axis, levels, settings, withoutEffects).claimsADifference() ? 1 : 0;
            List<MetricChange> effects = logs(axis, levels, settings, drawn).effects();
            found += large.stream().allMatch(level -> effects.get(level).isClear()) ? 1 : 0;
        }
        assertBothSides(name + ", " + metric + ", " + large.size() + " large effects", wrong, found);
    }
}
