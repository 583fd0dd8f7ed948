package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Preemptions show races between threads, reproduce, shrink, and leave correct nodes valid. */
class RacesIT {
    private static final Path SOURCES =
            Path.of("../experiments/hunts/races").toAbsolutePath().normalize();
    private static final String IDS = "test -w unique-ids --node-count 1 --concurrency 4 --rate 100 --time-limit 4";

    @TempDir
    static Path built = Path.of("");

    @TempDir
    Path directory;

    @BeforeAll
    static void buildNodeInC() throws Exception {
        needs(Need.VIRTUAL_TIME);
        build(
                "cc",
                "-g",
                "-O2",
                "-pthread",
                "-o",
                "ids",
                SOURCES.resolve("ids.c").toString());
    }

    private static void build(String... command) throws IOException, InterruptedException {
        needs(Need.program(command[0]));
        assertEquals(
                0,
                new ProcessBuilder(command)
                        .directory(built.toFile())
                        .inheritIO()
                        .start()
                        .waitFor());
    }

    private BenchRun test(String flags, String arguments) {
        return BenchRun.of(directory, IDS + " --bin " + built.resolve("ids") + " " + flags + " -- " + arguments);
    }

    /** The sites depend on the compiler and on the processor, so no single seed fails everywhere. */
    private Stream<BenchRun> failures(String commandLine) {
        return IntStream.rangeClosed(1, 10)
                .mapToObj(seed -> BenchRun.of(directory, commandLine.replace("SEED", "--preempt --seed " + seed)))
                .filter(run -> run.exitCode() != Bench.VALID);
    }

    private BenchRun firstFailure(String commandLine) {
        return failures(commandLine)
                .findFirst()
                .orElseThrow(() -> new AssertionError("Ten seeds have passed: " + commandLine));
    }

    private String workers(String mode) throws IOException {
        Files.writeString(directory.resolve("w.yaml"), """
                services: {app: {command: [/usr/bin/python3, "%s", %s]}}
                workload: {requests: {generate: {http: POST /next, result: $reply}}, check: unique-ids}
                """.formatted(
                        Path.of("src/test/resources/nodes/workers.py").toAbsolutePath(), mode));
        return "test -w w.yaml --system w.yaml --concurrency 4 --rate 100 --time-limit 2 SEED";
    }

    @Test
    @Tag("long")
    void workerProcessesThatShareAFileLoseAnUpdateUnlessTheyUseATransaction() throws IOException {
        needs(Need.PYTHON);
        BenchRun racy = firstFailure(workers("autocommit"));
        assertEquals(Bench.INVALID, racy.exitCode(), racy::toString);
        assertTrue(racy.text("results.edn").contains("duplicate"), racy::toString);

        BenchRun correct = BenchRun.of(directory, workers("transaction").replace("SEED", "--preempt --seed 1"));
        assertEquals(Bench.VALID, correct.exitCode(), correct::toString);
    }

    @Test
    void aRacePassesWithoutPreemptionsAndTheBasisSaysThatRacesWereNotTested() {
        BenchRun run = test("--seed 1", "counter");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("races between threads."), run::toString);
    }

    @Test
    @Tag("short")
    void anUnprotectedCounterFailsAndShrinksToThePreemptionThatMatters() throws IOException {
        BenchRun failed = firstFailure(IDS + " --bin " + built.resolve("ids") + " SEED -- counter");
        assertTrue(failed.console().contains("the same test passes without preemptions"), failed::toString);
        BenchRun shrinking = BenchRun.of(directory, "shrink store/latest --trials 150");
        assertEquals(Bench.VALID, shrinking.exitCode(), shrinking::toString);

        List<Event> events = Scenario.read(directory.resolve("shrunk.txt")).events();
        long preemptions = events.stream().filter(Event::isPreemption).count();
        assertTrue(preemptions == 1 || preemptions == 2, events::toString);
        BenchRun replayed = BenchRun.of(directory, "test --scenario shrunk.txt");
        assertEquals(Bench.INVALID, replayed.exitCode(), replayed::toString);
        assertTrue(replayed.console().contains("was paused in from_counter (ids.c:"), replayed::toString);
        assertTrue(replayed.text("spacetime.svg").contains("ms in from_counter"));
    }

    @Test
    void aTestInWhichAThreadSpinsForAPreemptedOneStillReproduces() throws Exception {
        build(
                "cc",
                "-O2",
                "-pthread",
                "-o",
                "spin",
                Path.of("src/test/resources/nodes/spinning_ids.c")
                        .toAbsolutePath()
                        .toString());
        String line =
                IDS.replace("--time-limit 4", "--time-limit 2") + " --preempt --seed 1 --bin " + built.resolve("spin");

        BenchRun first = BenchRun.of(directory, line);
        String history = first.text("history.edn");
        BenchRun second = BenchRun.of(directory, line);

        assertEquals(Bench.VALID, first.exitCode(), first::toString);
        assertTrue(first.console().contains(" preemptions"), first::toString);
        assertFalse(first.console().contains("kept computing"), first::toString);
        assertEquals(history, second.text("history.edn"));
    }

    private static String javaNode(String arguments) throws IOException, InterruptedException {
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        if (!Files.exists(built.resolve("Ids.class"))) {
            String source = SOURCES.resolve("Ids.java").toString();
            assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", built.toString(), source));
        }
        return " --bin " + bin.resolve("java") + " -- -cp " + built + " Ids " + arguments;
    }

    @Test
    void aThreadOfAJvmIsPausedAtALineOfJava() throws Exception {
        List<String> source = Files.readAllLines(SOURCES.resolve("Ids.java"));
        int line = source.stream().map(String::strip).toList().indexOf("return counter++;") + 1;
        // The first request passes both places of that line before the preemption is armed.
        Files.writeString(directory.resolve("counter.txt"), """
                0 client 0 generate
                50 preempt n0 {:at "Ids.fromCounter:%d", :ms 20, :skip 1}
                60 client 0 generate
                65 client 1 generate
                """.formatted(line));

        BenchRun run = BenchRun.of(directory, IDS + " --scenario counter.txt" + javaNode("counter"));

        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("was paused in Ids.fromCounter (Ids.java:" + line + ")"), run::toString);
        assertTrue(run.console().contains("ran the same code"), run::toString);
    }

    @Test
    @Tag("long")
    void aThreadOfAJvmThatSpinsForAPausedOneDoesNotHang() throws IOException {
        // The tracer cannot prove that this loop waits, since it compares a counter.
        Path source = Files.writeString(directory.resolve("SpinLock.java"), """
                class SpinLock {
                    static final java.util.concurrent.Semaphore FREE = new java.util.concurrent.Semaphore(1);
                    static long counter;
                    static long next() {
                        for (long spins = 1; !FREE.tryAcquire(); spins++) if (spins % 7 == 0) Thread.onSpinWait();
                        long id = counter++;
                        FREE.release();
                        return id;
                    }
                    public static void main(String[] arguments) throws Exception {
                        Ids.serve(SpinLock::next);
                    }
                }
                """);
        String ids = SOURCES.resolve("Ids.java").toString();
        String[] sources = {"-d", directory.toString(), ids, source.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, sources));
        Files.writeString(directory.resolve("spin.txt"), """
                0 client 0 generate
                50 preempt n0 {:at "SpinLock.next:7", :ms 20}
                60 client 0 generate
                65 client 1 generate
                """);
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");

        BenchRun run = BenchRun.of(
                directory,
                IDS + " --clock virtual --seed 1 --compute-limit 20 --scenario spin.txt --bin " + java + " -- -cp "
                        + directory + " SpinLock");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("1 preemption"), run::toString);
    }

    @Test
    @Tag("long")
    void aJvmIsPreemptedAtRandomAndRepeatsFromThePreemptionsThatHappened() throws Exception {
        BenchRun failed = firstFailure(IDS + " SEED --scenario-out recorded.txt" + javaNode("counter"));
        String history = failed.text("history.edn");

        assertEquals(
                history, BenchRun.of(directory, "test --scenario recorded.txt").text("history.edn"));
        BenchRun fixed = BenchRun.of(directory, IDS + " --preempt --seed 1" + javaNode("counter fixed"));
        assertEquals(Bench.VALID, fixed.exitCode(), fixed::toString);
        assertTrue(fixed.console().contains("preemptions of threads"), fixed::toString);
    }

    @Test
    void aFailureThatAlsoHappensWithoutPreemptionsBlamesNone() throws IOException {
        test("--preempt --seed 2 --scenario-out restart.txt", "counter fixed");
        Path scenario = directory.resolve("restart.txt");
        assertTrue(Scenario.read(scenario).hasPreemptions());
        // The counter is protected, but starts again after a kill.
        Files.writeString(scenario, "5000 kill n0\n5100 start n0\n9000 client 0 generate\n", StandardOpenOption.APPEND);

        BenchRun run = BenchRun.of(directory, "test --scenario restart.txt");

        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertFalse(run.console().matches("(?s).*(a race|was paused|were preempted).*"), run::toString);
    }

    @Test
    @Tag("long")
    void theMessageOfAFailedUnitTestNamesTheRace() {
        Simulation ids = Simulation.of("unique-ids", built.resolve("ids"), "counter")
                .nodes(1)
                .clients(4)
                .rate(100)
                .timeLimit(Duration.ofSeconds(4))
                .preempt();
        String message = IntStream.rangeClosed(1, 10)
                .mapToObj(seed -> ids.seed(seed).run())
                .filter(outcome -> !outcome.isValid())
                .findFirst()
                .orElseThrow()
                .toString();

        assertTrue(message.contains("the same test passes without preemptions"), message);
    }

    @Test
    void aCorrectNodeStaysValidAndRepeatsFromItsSeedAndFromItsScenario() throws IOException {
        BenchRun first = test("--preempt --seed 2 --scenario-out recorded.txt", "lost-wake-up fixed");
        assertEquals(Bench.VALID, first.exitCode(), first::toString);
        assertTrue(Scenario.read(directory.resolve("recorded.txt")).hasPreemptions());
        assertFalse(first.console().contains("races between threads"), first::toString);
        String history = first.text("history.edn");

        assertEquals(history, test("--preempt --seed 2", "lost-wake-up fixed").text("history.edn"));
        // The scenario has neither the survey nor the preemptions that did not happen.
        assertEquals(
                history, BenchRun.of(directory, "test --scenario recorded.txt").text("history.edn"));
    }

    @Test
    void aNodeThatIsKilledBeforeItsFirstRequestIsPreemptedInItsNextLife() throws IOException {
        BenchRun run = BenchRun.of(
                directory,
                "test -w unique-ids --node-count 1 --concurrency 4 --rate 20 --time-limit 15 --preempt --seed 3"
                        + " --nemesis kill --nemesis-interval 4 --nemesis-warmup 0 --scenario-out killed.txt --bin "
                        + built.resolve("ids") + " -- counter fixed");

        assertTrue(run.text("history.edn").contains(":time 0, :type :info, :process :nemesis, :f :kill"));
        assertTrue(Scenario.read(directory.resolve("killed.txt")).hasPreemptions(), run::toString);
    }

    @Test
    void anAddressOfAnotherBuildIsHarmlessAndIsReported() throws IOException {
        Files.writeString(
                directory.resolve("stale.txt"), "0 preempt n0 {:at \"ids+0x1001\", :ms 20}\n1 client 0 generate\n");
        BenchRun run = test("--scenario stale.txt", "counter");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("line 1 of the scenario never happened"), run::toString);
    }

    @Test
    void aMalformedPreemptionNamesItsLineAndItsKey() throws IOException {
        Files.writeString(directory.resolve("bad.txt"), "seed 1\n0 preempt n0 {:at \"main 12\", :ms 20}\n");
        BenchRun run = test("--scenario bad.txt", "counter");

        assertTrue(run.console().matches("(?s).*bad.txt:2.*:at expects a file and an address.*"), run::toString);
    }

    @Test
    void aReportOfARaceDetectorFailsTheTestWithBothStacks() throws IOException {
        Path node = Path.of("src/test/resources/nodes/reports-race.sh").toAbsolutePath();
        String test = "test -w echo --node-count 1 --time-limit 1 --seed 1 --bin " + node;
        BenchRun asMaelstrom = BenchRun.of(directory, test);
        assertEquals(Bench.VALID, asMaelstrom.exitCode(), asMaelstrom::toString);
        assertTrue(asMaelstrom.warnings().toString().contains("main.count (echo.go:13)"), asMaelstrom::toString);

        BenchRun run = BenchRun.of(directory, test + " --strict");

        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        String report = run.result("data-races", "reports");
        assertTrue(report.contains("main.count (echo.go:13) < main.handle (echo.go:30)"), report);
        assertTrue(report.contains("main.reset (echo.go:18)"), report);
    }

    @Test
    @Tag("long")
    @Tag("release")
    void theCheckOfGoForConcurrentMapAccessFires() throws Exception {
        build("go", "build", "-o", "kafka", SOURCES.resolve("kafka.go").toString());
        String test = "test -w kafka --node-count 1 --concurrency 2n --rate 1000 --time-limit 10 SEED --bin "
                + built.resolve("kafka");

        // With other seeds, the missing lock gives two messages the same offset.
        assertTrue(failures(test).anyMatch(run -> run.console().contains("fatal error: concurrent map")));
    }
}
