import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.search.hunt.HuntRun;
import dev.glomers.runner.search.hunt.TestFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs one hunt for each line of its input, until the first failure and without any files. It is compiled against the
 * build that it measures, so it may use only what all builds since 1.4.0 have.
 *
 * <p>A request has an experiment's path, the value of {@code --hunt}, the first seed, the number of seeds, the budget in
 * milliseconds of CPU time, and whether to repeat the last test's plan. The response has the CPU time, the number of
 * finished tests, and the failure's signature if there is one. Tabs separate the fields.
 */
public final class Hunter implements HuntRun.Watcher {
    private static final long BUDGET_CHECK_MS = 100;

    private final HuntRun run;
    private final Duration cpuAtStart;
    private Duration cpuAtVerdict;
    private long tests;
    private String failure = "";

    private Hunter(Engine engine, List<Cell> cells, String method, long firstSeed, long seeds) {
        // A hunt's own budget of CPU time would count from the start of the JVM.
        HuntRun.Limits limits = new HuntRun.Limits(firstSeed, seeds, Duration.ofHours(1), 1, OptionalInt.of(1));
        run = new HuntRun(engine, cells, limits, HuntRun.HuntPart.WHOLE, method, this);
        cpuAtStart = ProcessCpu.total();
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        RepeatingEngine engine = new RepeatingEngine();
        Map<String, List<Cell>> experiments = new HashMap<>();
        Scanner requests = new Scanner(System.in, StandardCharsets.UTF_8).useDelimiter("[\t\n]");
        while (requests.hasNext()) {
            List<Cell> cells = experiments.computeIfAbsent(requests.next(), Hunter::read);
            Hunter hunter = new Hunter(engine, cells, requests.next(), requests.nextLong(), requests.nextLong());
            long budgetMs = requests.nextLong();
            engine.repeats = requests.nextBoolean();
            System.out.println(hunter.hunt(budgetMs));
        }
        System.exit(0);
    }

    private static List<Cell> read(String file) {
        ExperimentReader.ReadResult result = new ExperimentReader(Home.find().experiments()).read(Path.of(file));
        if (result instanceof ExperimentReader.ReadResult.Accepted accepted) {
            return accepted.experiment().cells();
        }
        throw new IllegalArgumentException(result.toString());
    }

    private String hunt(long budgetMs) throws InterruptedException, ExecutionException {
        FutureTask<HuntRun.Result> hunt = new FutureTask<>(run::execute);
        new Thread(hunt).start();
        while (true) {
            try {
                hunt.get(BUDGET_CHECK_MS, TimeUnit.MILLISECONDS);
                Duration end = failure.isEmpty() ? ProcessCpu.total() : cpuAtVerdict;
                return end.minus(cpuAtStart).toMillis() + "\t" + tests + "\t" + failure;
            } catch (TimeoutException e) {
                // This reading is cheap but leaves out running nodes, so a hunt may stop late, and never early.
                if (ProcessCpu.ofFinishedWork().minus(cpuAtStart).toMillis() > budgetMs) {
                    run.stop();
                }
            }
        }
    }

    /** A test with a known failure does not run again, neither for its files nor as a replay. */
    @Override
    public Optional<String> whyKnown(TestFailure test, Signature signature) {
        if (cpuAtVerdict == null) {
            cpuAtVerdict = ProcessCpu.total();
        }
        return Optional.of("planted");
    }

    @Override
    public List<String> faultsOfKnown(TestFailure test) {
        return List.of();
    }

    @Override
    public Optional<Path> evidence(HuntFailure find) {
        return Optional.empty();
    }

    @Override
    public void found(HuntFailure find) {
        System.err.println("seed " + find.seed() + " " + find.conditions() + ": " + find.explanation());
    }

    /** The name of {@link #ended} up to 1.5. Each build declares only one of the two, so neither is marked as an override. */
    public void played(HuntRecord.TestRow test, long count, int failed) {
        ended(test, count, failed);
    }

    public void ended(HuntRecord.TestRow test, long count, int failed) {
        tests = count;
        failure = test.signature().replaceAll("\\s+", " ");
        if (failure.isEmpty()) {
            cpuAtVerdict = null;
        } else {
            run.stop();
        }
    }

    /** The simulator, which can run its last plan in place of the next. A seed lacks what the hunt had learned. */
    private static final class RepeatingEngine implements Engine {
        private final Engine simulator = new EmbeddedEngine(StoreDetail.FOR_HUNT);
        private PreparedTest last;
        private boolean repeats;

        @Override
        public HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException {
            last = repeats ? last : test;
            HarnessOutcome outcome = simulator.run(last, attempt);
            if (outcome instanceof HarnessOutcome.Failed failed) {
                // A failure of Glomers itself must not count as a find.
                throw new IllegalStateException(failed.reason());
            }
            return outcome;
        }

        @Override
        public String name() {
            return simulator.name();
        }

        @Override
        public boolean isBench() {
            return true;
        }

        @Override
        public boolean isVirtual(boolean hasProcesses) {
            return simulator.isVirtual(hasProcesses);
        }

        @Override
        public List<String> argv(PreparedTest test) {
            return simulator.argv(test);
        }
    }
}
