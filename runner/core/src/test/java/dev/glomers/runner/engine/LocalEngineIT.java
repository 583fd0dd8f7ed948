package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.Cells;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The local engine with shell scripts in Maelstrom's place. */
final class LocalEngineIT {
    @TempDir
    private Path folder = Path.of("");

    private static final PreparedTest TASK = PreparedTest.of(TestPlan.builder(WorkloadLoader.find("echo", Path.of("")))
            .equalNodes(new Launch.InThisJvm(List.of("echo", "--loud", "yes"), () -> node -> {}), List.of("n0"))
            .seed(7)
            .build());

    private static final MemoryLimits MEMORY = MemoryLimits.shareOf(8192);
    private static final Path PATCH = Path.of("/patch");

    private MaelstromPatch patch = MaelstromPatch.DEFAULT;

    private LocalEngine engine(String script) throws IOException {
        return engine(script, 2);
    }

    private LocalEngine engine(String script, int processors) throws IOException {
        Path executable = folder.resolve("maelstrom");
        Files.writeString(executable, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(executable, PosixFilePermissions.fromString("rwx------"));
        return new LocalEngine(
                executable,
                Optional.empty(),
                Path.of("/glomers/node/bin/node"),
                PATCH,
                "maelstrom 0.2.4",
                MEMORY,
                processors);
    }

    private Attempt attempt(Duration limit) throws IOException {
        Path work = Files.createDirectories(folder.resolve("work"));
        return new Attempt("cell", "run", work, folder.resolve("console.txt"), limit, () -> {});
    }

    @Test
    @Tag("short")
    void theHarnessGetsItsArgumentsAndItsStoreIsFound() throws Exception {
        LocalEngine engine = engine("""
            mkdir -p store/echo/20260101T000000.000Z
            echo "$@" > store/echo/20260101T000000.000Z/argv
            ln -s echo/20260101T000000.000Z store/latest
            echo hello
            exit 2
            """);

        HarnessOutcome.Ended ended =
                assertInstanceOf(HarnessOutcome.Ended.class, engine.run(TASK, attempt(Duration.ofSeconds(30))));

        assertEquals(2, ended.exitCode());
        assertEquals(
                "test -w echo --bin /glomers/node/bin/node --node-count 1 -- echo --loud yes\n",
                Files.readString(ended.store().orElseThrow().resolve("argv")));
        assertEquals("hello\n", Files.readString(folder.resolve("console.txt")));
    }

    @Test
    void aHarnessThatTheKernelKilledRanOutOfMemory() throws Exception {
        LocalEngine engine = engine("mkdir -p store/echo/20260101T000000.000Z; kill -9 $$");

        HarnessOutcome.OutOfMemory killed =
                assertInstanceOf(HarnessOutcome.OutOfMemory.class, engine.run(TASK, attempt(Duration.ofSeconds(30))));

        assertTrue(killed.store().isPresent());
    }

    @Test
    void aMaelstromSaysOnceWhichFaultsItHas() throws Exception {
        LocalEngine engine = engine("""
            echo "$@" >> "$(dirname "$0")/asked"
            echo 'Failed to validate "--nemesis ?": Must be one of kill, partition, pause'
            exit 254
            """);

        assertEquals(List.of("kill", "partition", "pause", "network"), engine.features());
        assertEquals(List.of("kill", "partition", "pause", "network"), engine.features());

        assertEquals("test --nemesis ?\n", Files.readString(folder.resolve("asked")));
        assertEquals(List.of("partition", "network"), engine("exit 1").features());
    }

    @Test
    void ourProgramsGetStorageOnlyIfTheyAreKilled() throws Exception {
        LocalEngine engine = engine("echo ${GLOMERS_STORAGE-none}; cd ${GLOMERS_STORAGE-.}");
        engine.run(TASK, attempt(Duration.ofSeconds(30)));
        assertEquals("none\n", Files.readString(folder.resolve("console.txt")));

        PreparedTest killing = TASK.withPlan(TASK.plan().with(TestOption.NEMESIS, "partition,kill"));
        engine.run(killing, attempt(Duration.ofSeconds(30)));
        assertEquals(folder.resolve("work/storage") + "\n", Files.readString(folder.resolve("console.txt")));
    }

    @Test
    void theTarballThatAMaelstromIsFromIsAFact() throws Exception {
        LocalEngine engine = engine("exit 0");
        assertFalse(engine.provenance().containsKey("maelstrom-sha256"));

        Files.writeString(folder.resolve("SHA256"), "301ec71d\n");

        assertEquals("301ec71d", engine.provenance().get("maelstrom-sha256"));
    }

    @Test
    void theHeapIsGivenToALauncherThatKnowsItAndToTheJarOfOneThatDoesNot() throws Exception {
        LocalEngine knowing = engine("echo heap $MAELSTROM_HEAP_MIB");
        knowing.run(TASK, attempt(Duration.ofSeconds(30)));
        assertEquals("heap 3072\n", Files.readString(folder.resolve("console.txt")));

        LocalEngine plain = new LocalEngine(
                Path.of("/m"),
                Optional.of(folder.resolve("no.jar")),
                Path.of("/node"),
                PATCH,
                "maelstrom 0.2.4",
                MEMORY,
                2);
        plain.run(TASK, attempt(Duration.ofSeconds(30)));
        assertTrue(
                Files.readString(folder.resolve("console.txt")).contains("Unable to access jarfile"),
                "the jar was not started");
    }

    @Test
    void onOneProcessorTheJarIsToldOfTwo() throws Exception {
        assertTrue(jvmOptions(TASK, 1).contains("-XX:ActiveProcessorCount=2"));
        assertFalse(jvmOptions(TASK, 2).contains("ActiveProcessorCount"));
    }

    @Test
    void theJarGetsOurPatch() throws Exception {
        assertTrue(jvmOptions(TASK, 2).contains("-Xbootclasspath/a:" + PATCH));
    }

    @Test
    void withoutThePatchTheJarGetsNoneOfItsFiles() throws Exception {
        patch = MaelstromPatch.requested(true, Map.of());

        String options = jvmOptions(TASK, 2);

        assertTrue(options.contains("-Xmx3072m"), options);
        assertFalse(options.contains("-Xbootclasspath"), options);
    }

    /** What the JVM of a jar in Maelstrom's place was started with. */
    private String jvmOptions(PreparedTest task, int processors) throws Exception {
        Path jar = folder.resolve("maelstrom.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, JvmOptions.class.getName());
        String file = JvmOptions.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream compiled =
                        Objects.requireNonNull(JvmOptions.class.getClassLoader().getResourceAsStream(file))) {
            out.putNextEntry(new ZipEntry(file));
            compiled.transferTo(out);
        }
        LocalEngine engine = new LocalEngine(
                Path.of("/m"), Optional.of(jar), Path.of("/node"), PATCH, "maelstrom 0.2.4", MEMORY, processors);
        engine.maelstrom().orElseThrow().use(patch);
        engine.run(task, attempt(Duration.ofSeconds(30)));
        return Files.readString(folder.resolve("console.txt"));
    }

    /** A program that prints the options of its JVM. */
    static final class JvmOptions {
        private JvmOptions() {}

        public static void main(String[] arguments) {
            System.out.println(ManagementFactory.getRuntimeMXBean().getInputArguments());
        }
    }

    @Test
    void aScriptThatStartsMaelstromIsToldOfTwoProcessorsButItsNodesAreNot() throws Exception {
        Path node = folder.resolve("a=b node");
        Files.writeString(node, "#!/bin/sh\necho \"node: $* ${JDK_JAVA_OPTIONS-unset}\"\n");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwx------"));
        // Like Maelstrom, it starts what stands behind --bin with what stands behind --.
        LocalEngine engine = engine("""
            echo "harness: $JDK_JAVA_OPTIONS"
            bin=$5
            while [ "$1" != -- ]; do shift; done
            shift
            exec "$bin" "$@"
            """, 1);
        for (List<String> arguments : List.of(List.<String>of(), List.of("--loud", "yes"))) {
            PreparedTest test = Cells.of("a", "kafka", new NodeSpec.Command(node, arguments), Map.of("rate", "1"))
                    .test(7);
            engine.run(test, attempt(Duration.ofSeconds(30)));
            assertEquals(
                    "harness: -XX:ActiveProcessorCount=2\nnode: " + String.join(" ", arguments) + " unset\n",
                    Files.readString(folder.resolve("console.txt")));
        }
    }

    @Test
    void javaOptionsOfTheUserReachTheHarnessAndItsNodes() {
        Map<String, String> environment = new TreeMap<>(Map.of("JDK_JAVA_OPTIONS", "-Xss1m"));
        List<String> argv = List.of("test", "--bin", "/node", "--", "loud");

        assertEquals(
                List.of(
                        "test",
                        "--bin",
                        "/bin/sh",
                        "--",
                        "-c",
                        "export JDK_JAVA_OPTIONS=\"$0\"; exec \"$@\"",
                        "-Xss1m",
                        "/node",
                        "loud"),
                LocalEngine.onlyForHarness(LocalEngine.processorOptions(1, environment), argv, environment));
        assertEquals(Map.of("JDK_JAVA_OPTIONS", "-Xss1m -XX:ActiveProcessorCount=2"), environment);
        assertEquals(List.of(), LocalEngine.processorOptions(1, environment), "a number that is set stays");
    }

    @Test
    void aHarnessThatIsTheBenchGetsTheSeed() {
        LocalEngine engine =
                new LocalEngine(Path.of("/m"), Optional.empty(), Path.of("/node"), PATCH, "bench 1.0.0", MEMORY, 2);

        assertTrue(engine.argv(TASK).containsAll(List.of("--seed", "7")), engine.argv(TASK)::toString);
    }

    @Test
    void atTheTimeLimitTheWholeTreeIsKilled() throws Exception {
        LocalEngine engine = engine("""
            trap '' TERM INT HUP
            sh -c 'trap "" TERM INT HUP; echo $$ > node.pid; while :; do sleep 1; done' &
            while [ ! -s node.pid ]; do :; done
            touch started
            while :; do sleep 1; done
            """);

        assertInstanceOf(HarnessOutcome.TimedOut.class, engine.run(TASK, attempt(Duration.ofSeconds(2))));

        assertDead();
    }

    @Test
    void anOrphanOfAHarnessThatEndedIsKilledToo() throws Exception {
        LocalEngine engine = engine("""
            sh -c 'echo $$ > node.pid; while :; do sleep 1; done' &
            while [ ! -s node.pid ]; do :; done
            exit 0
            """);

        assertInstanceOf(HarnessOutcome.Ended.class, engine.run(TASK, attempt(Duration.ofSeconds(30))));

        assertDead();
    }

    @Test
    void anInterruptKillsTheTreeToo() throws Exception {
        LocalEngine engine = engine("""
            sh -c 'echo $$ > node.pid; while :; do sleep 1; done' &
            while :; do sleep 1; done
            """);
        Attempt attempt = attempt(Duration.ofSeconds(50));
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        Thread runner =
                new Thread(() -> thrown.set(assertThrows(InterruptedException.class, () -> engine.run(TASK, attempt))));
        runner.start();
        while (!Files.exists(folder.resolve("work/node.pid")) || Files.size(folder.resolve("work/node.pid")) == 0) {
            Thread.sleep(10);
        }
        runner.interrupt();
        runner.join();

        assertInstanceOf(InterruptedException.class, thrown.get());
        assertDead();
    }

    @Test
    void aHarnessThatIsNotThereIsTheEnginesFailure() throws Exception {
        LocalEngine engine = new LocalEngine(
                folder.resolve("none"), Optional.empty(), Path.of("/node"), PATCH, "maelstrom 0.2.4", MEMORY, 2);

        HarnessOutcome harnessOutcome = engine.run(TASK, attempt(Duration.ofSeconds(5)));

        // With setsid in between, it is setsid that says so, by its exit code.
        assertTrue(
                harnessOutcome instanceof HarnessOutcome.Failed
                        || harnessOutcome instanceof HarnessOutcome.Ended ended && ended.exitCode() == 127,
                harnessOutcome::toString);
    }

    private void assertDead() throws IOException {
        long pid =
                Long.parseLong(Files.readString(folder.resolve("work/node.pid")).strip());
        boolean isAlive = ProcessHandle.of(pid)
                .map(handle -> handle.isAlive() && !isZombie(pid))
                .orElse(false);
        assertFalse(isAlive, "process " + pid + " is alive");
    }

    /** In a container without an init process nobody buries orphans. */
    private static boolean isZombie(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") Z ");
        } catch (IOException e) {
            return true;
        }
    }
}
