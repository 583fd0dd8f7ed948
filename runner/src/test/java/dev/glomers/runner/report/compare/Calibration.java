package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Main;
import dev.glomers.runner.report.effects.Variant;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The program of {@code measurements/measure calibrate-compare}. Each version runs once with a pool of seeds, and each comparison
 * draws its repeats from that pool, so the comparisons are not independent.
 */
public final class Calibration {
    private static final int DRAWS = 200;
    private static final int PROMISED_REPEATS = 5;
    private static final double MOST_FALSE_ALARMS = 0.02;
    private static final double FEWEST_FOUND = 0.9;

    private final PrintWriter out;
    private final Run pool;
    private final List<Edit> harmless = new ArrayList<>();
    private final List<Edit> regressions = new ArrayList<>();

    /** The tests of two versions of a node, in the same order. */
    private record Edit(List<CellRecord> before, List<CellRecord> after) {}

    private Calibration(Run pool, PrintWriter out) {
        this.pool = pool;
        this.out = out;
        for (List<CellRecord> ofCase :
                CellGroup.by(pool.cells(), CellRecord::name).values()) {
            List<List<CellRecord>> versions =
                    Variant.of(ofCase).stream().map(Calibration::withoutVersion).toList();
            for (int i = 1; i < versions.size(); i++) {
                (i == 1 ? harmless : regressions).add(new Edit(versions.get(0), versions.get(i)));
            }
        }
    }

    /** The arguments are the archive and the experiment. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        Archive archive = Archive.open(Path.of(arguments[0]));
        if (finished(archive).isEmpty()) {
            Main.commandLine(new PrintWriter(Writer.nullWriter()), out)
                    .execute("run", arguments[1], "--engine=simulator", "--seed=2027", "--results=" + arguments[0]);
        }
        Path run = finished(archive)
                .orElseThrow(() -> new IllegalStateException("the run of " + arguments[1] + " did not finish"));
        System.exit(new Calibration(Archive.read(run), out).measure() ? 0 : 1);
    }

    private static Optional<Path> finished(Archive archive) {
        return archive.runs().stream()
                .filter(run -> !Archive.isUnfinished(run, Archive.manifest(run)))
                .findFirst();
    }

    /** The tests as they would be if the version were in the node's code, and not among the parameters. */
    private static List<CellRecord> withoutVersion(Variant version) {
        List<CellRecord> tests = new ArrayList<>();
        for (CellRecord test : version.cells()) {
            SortedMap<String, String> parameters = new TreeMap<>(test.parameters());
            parameters.keySet().removeAll(Variant.identity(test).keySet());
            tests.add(new CellRecord(
                    test.id(),
                    test.name(),
                    parameters,
                    test.status(),
                    test.grade(),
                    test.expectations(),
                    test.metrics(),
                    test.seed(),
                    test.engine(),
                    test.harness(),
                    test.argv(),
                    test.exitCode(),
                    test.start(),
                    test.duration(),
                    test.explanation(),
                    test.warnings(),
                    test.tries(),
                    test.basis(),
                    test.replay(),
                    test.maelstromVerdict(),
                    List.of(),
                    test.areNodesToBlame(),
                    null));
        }
        return tests;
    }

    private boolean measure() {
        out.println("Over all seeds:");
        harmless.forEach(edit -> describe("harmless", edit));
        regressions.forEach(edit -> describe("regression", edit));
        boolean isCalibrated = true;
        for (boolean hasSameSeeds : List.of(true, false)) {
            for (int repeats : List.of(1, 3, PROMISED_REPEATS, 10)) {
                out.println(
                        "Repeats: " + repeats + (hasSameSeeds ? ", with the same seeds" : ", with different seeds"));
                double falseAlarms = shareThatFails("harmless changes", harmless, repeats, hasSameSeeds);
                double found = shareThatFails("regressions", regressions, repeats, hasSameSeeds);
                if (hasSameSeeds && repeats == PROMISED_REPEATS) {
                    isCalibrated = falseAlarms <= MOST_FALSE_ALARMS && found >= FEWEST_FOUND;
                }
            }
        }
        return isCalibrated;
    }

    private void describe(String kind, Edit edit) {
        ComparisonReport report = gate(edit.before(), edit.after());
        Conclusion conclusion = report.conclusion(report.runs().get(0));
        out.println("  " + edit.before().get(0).name() + ", " + kind + ": " + conclusion.headline());
        conclusion.findings().forEach(finding -> out.println("    " + finding));
    }

    private double shareThatFails(String kind, List<Edit> edits, int repeats, boolean hasSameSeeds) {
        List<Long> counts = edits.stream()
                .map(edit -> failures(edit, repeats, hasSameSeeds))
                .toList();
        double share = counts.stream().mapToLong(Long::longValue).average().orElseThrow() / DRAWS;
        out.printf(Locale.ROOT, "  %.1f %% of the %s fail the gate: %s of %d each%n", 100 * share, kind, counts, DRAWS);
        return share;
    }

    private long failures(Edit edit, int repeats, boolean hasSameSeeds) {
        List<Long> seeds = new ArrayList<>(
                edit.before().stream().map(CellRecord::seed).distinct().toList());
        Random random = new Random(repeats);
        long failures = 0;
        for (int draw = 0; draw < DRAWS; draw++) {
            Collections.shuffle(seeds, random);
            List<Long> ofBase = seeds.subList(0, repeats);
            List<Long> ofRun = hasSameSeeds ? ofBase : seeds.subList(repeats, 2 * repeats);
            failures +=
                    gate(with(ofBase, edit.before()), with(ofRun, edit.after())).regressions() > 0 ? 1 : 0;
        }
        return failures;
    }

    private static List<CellRecord> with(List<Long> seeds, List<CellRecord> tests) {
        return tests.stream().filter(test -> seeds.contains(test.seed())).toList();
    }

    /** As {@code glomers compare --threshold 5%}. */
    private ComparisonReport gate(List<CellRecord> before, List<CellRecord> after) {
        Run base = new Run(pool.directory(), pool.manifest(), before);
        Run run = new Run(pool.directory(), pool.manifest(), after);
        return ComparisonReport.of(base, "base", List.of(run), Metric.key(), OptionalDouble.of(0.05));
    }
}
