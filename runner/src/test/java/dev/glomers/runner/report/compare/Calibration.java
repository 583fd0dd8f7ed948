package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Main;
import dev.glomers.runner.support.statistics.Estimate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The program of {@code benchmarks/calibrate-compare}. Each version runs once with a pool of seeds, and each comparison
 * draws its repeats from that pool. Comparisons of the same two versions share no seed among their first five repeats.
 * Further repeats are a random sample of the rest of the pool, so those are shared. So are all repeats of matrices.
 */
public final class Calibration {
    private static final int POOL = 200;
    private static final int COMPARISONS = 100;
    private static final int OWN_SEEDS = 5;
    private static final String NONE = "nemesis=none";
    private static final String PARTITION = "nemesis=partition";
    private static final List<String> BOTH = List.of(NONE, PARTITION);

    private static final String EXPERIMENT = """
            question: How often is a comparison wrong?
            workload: %s
            node: {program: %1$s, args: {%s}}
            options: {node-count: 3, concurrency: 2n, rate: 30, latency: 10, time-limit: 10, nemesis-interval: 2}
            matrix: {nemesis: [none, partition]}
            repeats: %s
            """;

    private static final String MATRIX = """
            question: How often is a comparison of a matrix wrong?
            workload: %s
            node: {program: %1$s, args: {%s}}
            options: {concurrency: 2n, rate: 30, time-limit: 10, nemesis-interval: 2}
            # Two nearly equal latencies make settings depend on each other as much as they can.
            matrix: {node-count: [3, 5], latency: [10, 11, 50], nemesis: [none, partition]}
            seeds: 101..120
            """;

    private static final String COUNTERS = """
            question: How often is a regression in every setting found?
            workload: %s
            node: {program: %1$s, args: {%s}}
            options: {rate: 25, time-limit: 15, nemesis-interval: 3, nemesis: partition}
            matrix: {node-count: [3, 5, 7], latency: [10, 50, 100]}
            seeds: 101..130
            """;

    private record Version(String name, String program, String arguments, String experiment) {
        Version(String name, String program, String arguments) {
            this(name, program, arguments, EXPERIMENT);
        }

        static Version counter(int millis) {
            return new Version("counter-" + millis, "g-counter", "max-latency: " + millis + "ms", COUNTERS);
        }

        Version inMatrix() {
            return new Version(name + "-matrix", program, arguments, MATRIX);
        }
    }

    private static final Version RAFT = new Version("raft", "lin-kv", "strategy: raft");
    private static final Version EPOCH = new Version("epoch", "broadcast", "strategy: epoch");

    private record Change(Version base, Version other) {
        static Change of(Version base, String argument, String value) {
            String arguments = base.arguments() + ", " + argument + ": " + value;
            return new Change(base, new Version(base.name() + "-" + argument + "-" + value, base.program(), arguments));
        }

        Change inMatrix() {
            return new Change(base.inMatrix(), other.inMatrix());
        }
    }

    /** Each is one millisecond away from the default. */
    private static final List<Change> HARMLESS = List.of(
            Change.of(RAFT, "election-timeout", "799ms"),
            Change.of(RAFT, "heartbeat-interval", "251ms"),
            Change.of(EPOCH, "max-latency", "599ms"));

    private static final List<Change> HARMLESS_IN_MATRIX = List.of(
            HARMLESS.get(0).inMatrix(),
            HARMLESS.get(2).inMatrix(),
            new Change(Version.counter(1100), Version.counter(1099)));

    /** The counter then sends 23 % more messages. */
    private static final Change REGRESSION_IN_MATRIX = new Change(Version.counter(1100), Version.counter(850));

    /** Which tests of a comparison of matrices have the same seeds. */
    private enum SameSeeds {
        ALL,
        /** The two runs had different seeds. */
        IN_A_RUN,
        /** Each setting draws its own, as in a run with {@code --unpaired}. */
        IN_A_SETTING
    }

    private record Regression(Change change, Metric metric, String group) {}

    /** The values were chosen so that the metric's mean over the whole pool rises by about 20 %. */
    private static final List<Regression> REGRESSIONS = BOTH.stream()
            .flatMap(group -> Stream.of(
                    new Regression(Change.of(RAFT, "batch-delay", "16ms"), Metric.OP_P50, group),
                    new Regression(Change.of(EPOCH, "max-latency", "480ms"), Metric.MSGS_PER_OP, group)))
            .toList();

    private record Method(int repeats, boolean hasSameSeeds, boolean addsSeeds) {
        @Override
        public String toString() {
            return repeats + (hasSameSeeds ? "" : ", other seeds") + (addsSeeds ? ", --add-seeds" : "");
        }
    }

    private final Path folder;
    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    private final Map<String, Run> pools = new TreeMap<>();

    private Calibration(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Calibration calibration = new Calibration(Files.createDirectories(Path.of(arguments[0])));
        boolean isRightForMatrices = calibration.measureMatrices();
        System.exit(calibration.measureGroups() && isRightForMatrices ? 0 : 1);
    }

    private boolean measureMatrices() throws IOException {
        print(
                "%-34s %-34s %s",
                "matrices: repeats, same seeds", "harmless: with a cross, any mark", "regressions found");
        boolean isCalibrated = true;
        for (SameSeeds same : SameSeeds.values()) {
            for (int repeats : List.of(1, 3, 8)) {
                int crosses = 0;
                int marks = 0;
                int found = 0;
                for (int i = 0; i < COMPARISONS; i++) {
                    String harmless =
                            compareMatrices(HARMLESS_IN_MATRIX.get(i % HARMLESS_IN_MATRIX.size()), repeats, same, i);
                    crosses += hasCross(harmless) ? 1 : 0;
                    marks += hasCross(harmless) || harmless.contains(Judgement.IMPROVEMENT.sign()) ? 1 : 0;
                    boolean isFound = compareMatrices(REGRESSION_IN_MATRIX, repeats, same, i)
                            .lines()
                            .anyMatch(row -> hasCross(row) && row.contains(Metric.MSGS_PER_OP.words()));
                    found += isFound ? 1 : 0;
                }
                print("%-34s %-34s %s", repeats + ", " + same, crosses + ", " + marks, found);
                isCalibrated &= crosses <= 5 && (found >= 90 || repeats < 3 || same == SameSeeds.IN_A_RUN);
            }
        }
        return isCalibrated;
    }

    private static boolean hasCross(String text) {
        return text.contains(Judgement.REGRESSION.sign());
    }

    /** The comparison as a terminal shows it. */
    private String compareMatrices(Change change, int repeats, SameSeeds same, int round) throws IOException {
        Run base = sample(pool(change.base()), 0, repeats, same, round);
        Run other = sample(pool(change.other()), same == SameSeeds.IN_A_RUN ? repeats : 0, repeats, same, round);
        return ComparisonReport.of(base, "base", List.of(other), ComparisonReport.USUAL_METRICS, OptionalDouble.empty())
                .as(ComparisonReport.Format.TEXT);
    }

    private static Run sample(Run pool, int skipped, int repeats, SameSeeds same, int round) {
        List<CellRecord> cells = new ArrayList<>();
        Random ofSettings = new Random(round);
        for (CellGroup group : CellGroup.of(pool.cells())) {
            List<CellRecord> shuffled = new ArrayList<>(group.cells());
            Collections.shuffle(shuffled, same == SameSeeds.IN_A_SETTING ? ofSettings : new Random(round));
            cells.addAll(shuffled.subList(skipped, skipped + repeats));
        }
        return new Run(pool.directory(), pool.manifest(), cells);
    }

    private boolean measureGroups() throws IOException, InterruptedException {
        for (Regression it : REGRESSIONS) {
            double before = mean(pool(it.change().base()), it);
            double after = mean(pool(it.change().other()), it);
            print(
                    "%s, %s: %s rises from %.3f to %.3f (%+.1f %%)",
                    it.change().other().name(),
                    it.group(),
                    it.metric().label(),
                    before,
                    after,
                    100 * (after / before - 1));
        }
        List<Method> methods = new ArrayList<>();
        IntStream.of(1, 2, 3, 5, 8, 16, 32).forEach(repeats -> methods.add(new Method(repeats, true, false)));
        IntStream.of(1, 2, 8).forEach(repeats -> methods.add(new Method(repeats, false, false)));
        methods.add(new Method(2, true, true));
        print("%-18s %-34s %s", "repeats", "harmless: with a cross, any mark", "regressions found (of each kind)");
        boolean isCalibrated = true;
        for (Method method : methods) {
            isCalibrated &= measure(method);
        }
        return isCalibrated;
    }

    private boolean measure(Method method) throws IOException, InterruptedException {
        int crosses = 0;
        int marks = 0;
        int[] found = new int[REGRESSIONS.size()];
        for (int i = 0; i < COMPARISONS; i++) {
            int round = i / HARMLESS.size();
            List<String> groups =
                    List.of(BOTH, List.of(NONE), List.of(PARTITION)).get(round % 3);
            List<Judgement> judged = compare(HARMLESS.get(i % HARMLESS.size()), groups, round, method).stream()
                    .map(ChangedMetric::judgement)
                    .toList();
            boolean hasCross = judged.contains(Judgement.REGRESSION);
            crosses += hasCross ? 1 : 0;
            marks += hasCross || judged.contains(Judgement.IMPROVEMENT) || judged.contains(Judgement.NEW_FAILURE)
                    ? 1
                    : 0;
            int kind = i % REGRESSIONS.size();
            found[kind] += isFound(REGRESSIONS.get(kind), i / REGRESSIONS.size(), method) ? 1 : 0;
        }
        int allFound = IntStream.of(found).sum();
        print(
                "%-18s %-34s %s %s",
                method,
                crosses + ", " + marks,
                allFound,
                IntStream.of(found).boxed().toList());
        return crosses <= 5 && (!method.addsSeeds() || allFound >= 90);
    }

    /** Only a cross at the metric and the group that are 20 % worse counts. */
    private boolean isFound(Regression regression, int round, Method method) throws IOException, InterruptedException {
        return compare(regression.change(), BOTH, round, method).stream()
                .filter(row -> row.cell().equals(regression.group()))
                .filter(row -> row.figure().startsWith(regression.metric().words()))
                .anyMatch(row -> row.judgement() == Judgement.REGRESSION);
    }

    private List<ChangedMetric> compare(Change change, List<String> groups, int round, Method method)
            throws IOException, InterruptedException {
        List<Integer> seeds = seeds(round);
        List<Integer> otherSeeds = new ArrayList<>(seeds);
        Collections.rotate(otherSeeds, method.hasSameSeeds() ? 0 : POOL / 2);
        Draw base = new Draw(pool(change.base()), seeds);
        Draw other = new Draw(pool(change.other()), otherSeeds);
        groups.forEach(group -> List.of(base, other).forEach(draw -> draw.repeats.put(group, method.repeats())));
        ComparisonReport report = ComparisonReport.of(
                base.run(), "base", List.of(other.run()), ComparisonReport.USUAL_METRICS, OptionalDouble.empty());
        if (method.addsSeeds()) {
            report = MoreSeeds.untilDecided(report, MoreSeeds.USUAL_LIMIT, (run, lacking, repeats) -> {
                Draw draw = run.directory().equals(base.pool.directory()) ? base : other;
                lacking.forEach(group -> draw.repeats.put(group.id(), repeats));
                return Optional.of(draw.run());
            });
        }
        RunComparison runs = report.runs().get(0);
        return Stream.of(runs.changedVerdicts(), runs.overallFigures(), runs.allFigures())
                .flatMap(List::stream)
                .toList();
    }

    /** The order in which a comparison takes the repeats of the pool. */
    private static List<Integer> seeds(int round) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, POOL).boxed().toList());
        Collections.rotate(order, -OWN_SEEDS * round);
        Collections.shuffle(order.subList(OWN_SEEDS, POOL), new Random(round));
        return order;
    }

    /** The part of a pool that a comparison has seen. */
    private static final class Draw {
        private final Run pool;
        private final List<Integer> order;
        private final Map<String, Integer> repeats = new TreeMap<>();

        Draw(Run pool, List<Integer> order) {
            this.pool = pool;
            this.order = order;
        }

        Run run() {
            List<CellRecord> cells = CellGroup.of(pool.cells()).stream()
                    .flatMap(group -> order.stream()
                            .limit(repeats.getOrDefault(group.id(), 0))
                            .map(group.cells()::get))
                    .toList();
            return new Run(pool.directory(), pool.manifest(), cells);
        }
    }

    private static double mean(Run pool, Regression regression) {
        return Estimate.mean(CellGroup.of(pool.cells()).stream()
                .filter(group -> group.id().equals(regression.group()))
                .flatMap(group -> group.figures(regression.metric()).stream())
                .toList());
    }

    private Run pool(Version version) throws IOException {
        Run known = pools.get(version.name());
        if (known != null) {
            return known;
        }
        Archive archive = Archive.open(folder);
        if (archive.runsOf(version.name()).stream().allMatch(run -> Archive.isUnfinished(run, Archive.manifest(run)))) {
            print("Running %s", version.name());
            String text = version.experiment().formatted(version.program(), version.arguments(), POOL);
            Path file = Files.writeString(folder.resolve(version.name() + ".yaml"), text);
            int exitCode = Main.commandLine(new PrintWriter(Writer.nullWriter()), out)
                    .execute("run", file.toString(), "--results", folder.toString(), "--fresh");
            if (exitCode != 0) {
                throw new IllegalStateException("the run of " + file + " ended with " + exitCode);
            }
        }
        Run run = Archive.read(archive.runsOf(version.name()).get(0));
        pools.put(version.name(), run);
        return run;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void print(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
    }
}
