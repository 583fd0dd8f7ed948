package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;

/**
 * Results of 3 and 5 nodes, 10 and 100 ms of latency, with and without partitions, whose true effects a test chooses.
 */
final class SyntheticMatrix {
    /** The standard deviations of the logarithm of a figure. They are about those of the broadcast programs. */
    private static final double NOISE = 0.03;

    private static final double NOISE_OF_PARTITIONS = 0.25;
    /** How much of the noise two cells with the same {@code seed} have in common. */
    private static final double CORRELATION = 0.9;

    private SyntheticMatrix() {}

    /** @param noise a random factor around 1 for each metric */
    record Setting(int nodes, int latency, boolean isPartitioned, Map<Metric, Double> noise) {
        double noisy(Metric metric, double figure) {
            return figure * noise.getOrDefault(metric, 1.0);
        }
    }

    /** @param repetition {@code repeat} for independent cells, or {@code seed} for cells that share their seeds */
    static Run run(long seed, String repetition, int repetitions, BiConsumer<Setting, SampleCells> truth) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        double correlation = repetition.equals("seed") ? CORRELATION : 0;
        List<SampleCells> cells = new ArrayList<>();
        for (int number = 1; number <= repetitions; number++) {
            double[] ofSeed = Metric.key().stream()
                    .mapToDouble(any -> random.nextGaussian())
                    .toArray();
            for (int corner = 0; corner < 8; corner++) {
                boolean isPartitioned = corner % 2 == 1;
                Map<Metric, Double> noise = new EnumMap<>(Metric.class);
                for (Metric metric : Metric.key()) {
                    double deviation = Math.sqrt(correlation) * ofSeed[noise.size()]
                            + Math.sqrt(1 - correlation) * random.nextGaussian();
                    noise.put(metric, StrictMath.exp(deviation * (isPartitioned ? NOISE_OF_PARTITIONS : NOISE)));
                }
                Setting setting = new Setting(corner < 4 ? 3 : 5, corner % 4 < 2 ? 10 : 100, isPartitioned, noise);
                SampleCells cell = SampleCells.at(Map.of(
                        "node-count",
                        Integer.toString(setting.nodes()),
                        "latency",
                        Integer.toString(setting.latency()),
                        "nemesis",
                        isPartitioned ? "partition" : "none",
                        repetition,
                        Integer.toString(number)));
                cell.seeded(correlation > 0 ? number : cells.size());
                truth.accept(setting, cell);
                cells.add(cell);
            }
        }
        List<CellRecord> records = cells.stream().map(SampleCells::record).toList();
        return new Run(Path.of("trial"), SampleRuns.manifest("trial", "What matters?", List.of()), records);
    }
}
