package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Main;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Variant;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The program of {@code measurements/calibrate-sentences}. It holds the sentences of small runs against one large run. */
public final class SentenceCalibration {
    private static final int RUN_SEEDS = 10;
    private static final int SEED_OF_LARGE_RUN = 1000;
    private static final int REPEATS_OF_LARGE_RUN = 50;

    private enum Judgement {
        CONFIRMED,

        /** In the large run, the change has the other direction or is below 5 %. */
        CONTRADICTED
    }

    private final Path folder;
    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    private SentenceCalibration(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) {
        SentenceCalibration calibration = new SentenceCalibration(Path.of(arguments[0]));
        List<Judgement> all = new ArrayList<>();
        ExperimentFiles.in(Path.of(arguments[1])).forEach(matrix -> all.addAll(calibration.measure(matrix)));
        calibration.printCounts("all", all);
        System.exit(all.isEmpty() || all.contains(Judgement.CONTRADICTED) ? 1 : 0);
    }

    private List<Judgement> measure(Path matrix) {
        List<CellGroup> truth = CellGroup.of(
                run(matrix, SEED_OF_LARGE_RUN, REPEATS_OF_LARGE_RUN).cells());
        List<Judgement> judgements = new ArrayList<>();
        for (int seed = 1; seed <= RUN_SEEDS; seed++) {
            for (CaseAnswer answer : CaseAnswer.of(Variation.of(run(matrix, seed, 1)))) {
                for (Contest contest : answer.contests()) {
                    answer.summary()
                            .metrics()
                            .forEach(metric -> judgements.addAll(judge(contest, metric, answer.family(), truth)));
                }
            }
        }
        printCounts(ExperimentFiles.nameOf(matrix), judgements);
        return judgements;
    }

    /** Sentences rest on the clear differences from the best alternative. */
    private List<Judgement> judge(Contest contest, Metric metric, ComparisonFamily family, List<CellGroup> truth) {
        List<Judgement> judgements = new ArrayList<>();
        List<Alternative> ranked = contest.ranked(metric);
        for (Alternative other : ranked) {
            Alternative best = ranked.get(0);
            MetricChange claimed = other.changeFrom(best, metric, family);
            if (claimed.isClear()) {
                MetricChange actual = ChangeRule.USUAL
                        .judge(metric, within(truth, best.cells()), within(truth, other.cells()))
                        .orElseThrow();
                boolean isConfirmed = actual.exceedsThreshold() && actual.isRise() == claimed.isRise();
                Judgement judgement = isConfirmed ? Judgement.CONFIRMED : Judgement.CONTRADICTED;
                judgements.add(judgement);
                out.println("  %s: %s loses to %s in %s at %s"
                        .formatted(judgement, other.name(), best.name(), metric.label(), contest.label()));
            }
        }
        return judgements;
    }

    private static List<CellRecord> within(List<CellGroup> truth, List<CellRecord> setting) {
        String id = new CellGroup(setting).id();
        return truth.stream().filter(group -> group.id().equals(id)).findFirst().orElseThrow().cells().stream()
                .filter(Variant::isMeasured)
                .toList();
    }

    private Run run(Path matrix, int seed, int leastRepeats) {
        // In one archive for all runs, each would write the index of all earlier ones again.
        Path results = folder.resolve(ExperimentFiles.nameOf(matrix) + "-" + seed);
        if (finished(results).isEmpty()) {
            // Failed cells are part of some matrices, so the exit code says nothing.
            Main.commandLine(new PrintWriter(Writer.nullWriter()), out)
                    .execute(
                            "run",
                            matrix.toString(),
                            "--engine=embedded",
                            "--seed=" + seed,
                            "--repeats=" + leastRepeats,
                            "--results=" + results,
                            "--fresh");
        }
        return Archive.read(finished(results)
                .orElseThrow(() -> new IllegalStateException("the run of " + matrix + " did not finish")));
    }

    private static Optional<Path> finished(Path results) {
        return Archive.open(results).runs().stream()
                .filter(run -> !Archive.isUnfinished(run, Archive.manifest(run)))
                .findFirst();
    }

    private void printCounts(String name, List<Judgement> judgements) {
        out.println("%s: %s clear differences, %s contradicted"
                .formatted(name, judgements.size(), Collections.frequency(judgements, Judgement.CONTRADICTED)));
    }
}
