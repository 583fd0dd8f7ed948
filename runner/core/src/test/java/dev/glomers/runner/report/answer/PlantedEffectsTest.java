package dev.glomers.runner.report.answer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.effects.ChangeRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants known effects in noisy matrices, adds seeds until the findings are decided, and holds their sentences against the truth. */
final class PlantedEffectsTest {
    private static final int TRIALS = Integer.getInteger("glomers.seeds", 6);
    private static final Metric METRIC = Metric.STABLE_P50;
    private static final int VALUES = 3;
    private static final int SETTINGS = 4;
    /** The standard deviation of the logarithm of a figure. */
    private static final double NOISE = 0.1;
    /** That of a count of messages, which a single test can measure. */
    private static final double STEADY_NOISE = 0.03;

    private enum Axis {
        NUMBER("latency", "10", "20", "30"),
        FAULT("nemesis", "none", "partition", "pause"),
        DESIGN("strategy", "a", "b", "c");

        private final String parameter;
        private final String values;

        Axis(String parameter, String... values) {
            this.parameter = parameter;
            this.values = String.join(" ", values);
        }

        String value(int index) {
            return values.split(" ", -1)[index];
        }
    }

    private enum Planted {
        NONE,
        PEAK,
        REVERSAL,
        CHECKERBOARD,
        /** 0 against 30 in one setting, beside settings in which all values have 1,000. */
        ZEROS,
        /** The last value is sometimes 40 times as slow, and the middle one always is 5 times as slow. */
        NOISY_LEVEL;

        /** The mean without noise. Settings 0 and 1 have 3 nodes, and settings 0 and 2 have the lower rate. */
        double truth(int value, int setting) {
            return switch (this) {
                case NONE -> 100 * (1 + setting);
                case PEAK -> value == 1 ? 1000 : 100;
                case REVERSAL -> 100 << (setting < 2 ? value : 2 - value);
                case CHECKERBOARD -> 100 << (setting == 0 || setting == 3 ? value : 2 - value);
                case ZEROS -> setting > 0 ? 1000 : value == 0 ? 0 : 30;
                case NOISY_LEVEL -> List.of(100, 500, 1400).get(value);
            };
        }

        double measure(int value, int setting, SplittableRandom random, double noise) {
            double figure =
                    this == NOISY_LEVEL && value == 2 ? random.nextInt(3) == 0 ? 4000 : 100 : truth(value, setting);
            return figure * Math.exp(noise * random.nextGaussian());
        }

        /** What the sentence must say. */
        String pattern(Axis axis) {
            return switch (this) {
                case NONE -> "about the same|no clear";
                case PEAK ->
                    List.of(
                                    "peaks at \\S+ ms with 20 ms",
                                    "^Under partition.* rises",
                                    "^[ac] .* and [ac] .*lowest.* for b")
                            .get(axis.ordinal());
                case REVERSAL, CHECKERBOARD ->
                    axis == Axis.DESIGN
                            ? "^The winner (changes|may change)"
                            : "rises .*, but falls|falls .*, but rises";
                case ZEROS ->
                    "(from 0 to \\S+ ms with 3 nodes and 1 request/s)|^a has a lower .* with 3 nodes and 1 request/s \\(0 against";
                case NOISY_LEVEL ->
                    List.of("rises|peaks", "rises.* under partition|^Under partition.* rises", "^a ")
                            .get(axis.ordinal());
            };
        }
    }

    /** Begins with so many repeats, and adds those that the finding asks for if it may. */
    private static Finding finding(Planted planted, Axis axis, long seed, int mostRepeats, double noise) {
        SplittableRandom random = new SplittableRandom(seed);
        ReportChoice choice = new ReportChoice(List.of(METRIC.label()), axis.parameter);
        List<CellRecord> cells = new ArrayList<>();
        List<List<Integer>> wanted = new ArrayList<>();
        IntStream.range(0, VALUES * SETTINGS).forEach(index -> wanted.add(List.of(index / SETTINGS, index % SETTINGS)));
        Map<String, List<Integer>> positions = new TreeMap<>();
        Map<String, Integer> repeats = new TreeMap<>();
        while (true) {
            int before = cells.size();
            for (List<Integer> position : wanted) {
                int done = repeats.getOrDefault(position.toString(), 0);
                int target = Math.min(mostRepeats, ChangeRule.nextLook(done));
                for (int repeat = done; repeat < target; repeat++) {
                    CellRecord cell = cell(
                            axis, position, repeat, planted.measure(position.get(0), position.get(1), random, noise));
                    positions.put(cell.id(), position);
                    cells.add(cell);
                }
                repeats.put(position.toString(), target);
            }
            Run run = new Run(Path.of("trial"), SampleRuns.manifest("trial", "Which?", List.of()), List.copyOf(cells));
            Answer answer = Answer.of(Variation.of(run, choice)).get(0);
            if (cells.size() == before) {
                return answer.findings().get(0);
            }
            wanted.clear();
            answer.undecided()
                    .forEach(it -> wanted.add(positions.get(it.cells().get(0).id())));
        }
    }

    private static CellRecord cell(Axis axis, List<Integer> position, int repeat, double figure) {
        int setting = position.get(1);
        return SampleCells.at(Map.of(
                        axis.parameter,
                        axis.value(position.get(0)),
                        "node-count",
                        setting < 2 ? "3" : "5",
                        "rate",
                        Integer.toString(1 + setting % 2),
                        "repeat",
                        Integer.toString(repeat)))
                .seeded(repeat)
                .with(METRIC, figure)
                .record();
    }

    /** Whether a clear gap has no such direction in truth, or a dependence or an equality is claimed that does not hold. */
    private static boolean claimsFalsely(Finding finding, Planted planted) {
        boolean hasWrongGap = finding.statement().stated().stream()
                .filter(Gap::isClear)
                .anyMatch(gap -> {
                    double truth = gap.settings().stream()
                            .mapToInt(finding.contests()::indexOf)
                            .mapToDouble(
                                    setting -> planted.truth(gap.to(), setting) - planted.truth(gap.from(), setting))
                            .sum();
                    return Math.signum(truth) != (gap.isRise() ? 1 : -1);
                });
        boolean hasWrongDependence = finding.details().contains("The factor");
        boolean hasWrongEquality = planted != Planted.NONE
                && finding.statement().stated().isEmpty()
                && finding.sentence().contains("same");
        boolean hasWrongForm = finding.sentence().contains("linearly") && planted != Planted.NOISY_LEVEL;
        return hasWrongGap || hasWrongDependence || hasWrongEquality || hasWrongForm;
    }

    private static void assertFiguresAreInTheTable(Finding finding) {
        List<String> table = finding.table().rows().stream()
                .flatMap(row -> row.entries().stream())
                .map(AnswerTable.Entry::value)
                .toList();
        Pattern.compile("\\d[\\d,.]*(?=( (to|against) [\\d,.]+)? ms(?! of latency|, the))")
                .matcher(finding.sentence() + " " + finding.details().replaceAll("goes from \\d+ to \\d+ ms", ""))
                .results()
                .map(MatchResult::group)
                .forEach(figure ->
                        assertTrue(table.contains(figure), figure + " is not in the table: " + finding.sentence()));
    }

    @Test
    void withSeedsAsNeededEachPlantedEffectIsNamedAndFewClaimsAreFalse() {
        List<String> wrong = new ArrayList<>();
        List<String> missed = new ArrayList<>();
        int findings = 0;
        for (Planted planted : Planted.values()) {
            for (Axis axis : Axis.values()) {
                for (int trial = 0; trial < TRIALS; trial++) {
                    Finding finding = finding(planted, axis, ++findings, ChangeRule.MOST_REPEATS, NOISE);
                    String text =
                            "seed %s, %s: %s %s".formatted(findings, planted, finding.sentence(), finding.details());
                    assertFiguresAreInTheTable(finding);
                    if (claimsFalsely(finding, planted)) {
                        wrong.add(text);
                    }
                    if (!Pattern.compile(planted.pattern(axis))
                                    .matcher(finding.sentence())
                                    .find()
                            || finding.sentence().contains("chance")) {
                        missed.add(text);
                    }
                }
            }
        }
        String result = "Of %s findings, %s make a false claim, and %s miss the effect."
                .formatted(findings, wrong.size(), missed.size());
        System.out.println(result);
        assertTrue(wrong.size() <= 0.03 * findings, () -> result + "\n" + String.join("\n", wrong));
        assertTrue(missed.size() <= 0.02 * findings, () -> result + "\n" + String.join("\n", missed));
    }

    @ParameterizedTest
    @EnumSource(names = {"PEAK", "REVERSAL", "CHECKERBOARD", "ZEROS"})
    void oneRepeatNamesALargeEffectWithAReservation(Planted planted) {
        for (Axis axis : Axis.values()) {
            Finding finding = finding(planted, axis, 1, 1, STEADY_NOISE);

            assertTrue(
                    Pattern.compile(planted.pattern(axis))
                            .matcher(finding.sentence())
                            .find(),
                    finding.sentence());
            assertTrue(finding.sentence().endsWith("With only one repeat, this may be chance."), finding.sentence());
        }
    }
}
