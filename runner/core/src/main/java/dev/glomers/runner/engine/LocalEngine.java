package dev.glomers.runner.engine;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.os.OrphanedProcesses;
import dev.glomers.bench.process.os.ProcessFamily;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs tests on a Maelstrom that is installed on this machine. */
public final class LocalEngine implements Engine {
    private static final File NOTHING = new File("/dev/null");
    private static final String PROCESSORS = "-XX:ActiveProcessorCount=";

    /** The {@code java} command reads this variable, for Maelstrom and also for nodes in Java. */
    private static final String JAVA_OPTIONS = "JDK_JAVA_OPTIONS";

    private final Path executable;
    private final Optional<Path> jar;
    private final Path nodeLauncher;
    private final Path patchDirectory;
    private final Maelstrom maelstrom;
    private final int processors;
    /** Whether nodes run from a {@link NodeCopy}. There is only one place for it, so their tests take turns. */
    private final boolean copiesNodes;

    /**
     * Also kills processes that killed runs left behind. If a script only starts a jar, we start that, to set its heap.
     */
    public LocalEngine(
            Path executable,
            Optional<Path> jar,
            Path nodeLauncher,
            Path patchDirectory,
            String harness,
            MemoryLimits memoryLimits,
            int processors) {
        this.executable = executable;
        this.jar = jar;
        this.nodeLauncher = nodeLauncher;
        this.patchDirectory = patchDirectory;
        this.maelstrom = new Maelstrom(harness, memoryLimits, this::askForFaults);
        noteOfImage(MaelstromPatch.PROBLEM_FILE).ifPresent(maelstrom::omitPatch);
        this.processors = processors;
        this.copiesNodes = isInImage() && NodeCopy.hasPlace();
        OrphanedProcesses.end();
    }

    @Override
    public String name() {
        return "local";
    }

    @Override
    public Optional<Maelstrom> maelstrom() {
        return Optional.of(maelstrom);
    }

    /** Maelstrom lacks the option {@code network}, but this engine implements it. */
    @Override
    public List<String> features() {
        return Stream.concat(Engine.super.features().stream(), Stream.of(TestOption.NETWORK.label()))
                .toList();
    }

    /** In virtual time in our image, a test needs the conditions of the docker engine, and has the container's network. */
    @Override
    public RealClockIsolation isolation(TestPlan plan) {
        boolean isNeeded = plan.hasProcesses() && !isBench() && !(isTraced() && isInImage());
        return isNeeded && plan.network() != NetworkMode.HOST ? RealClockIsolation.best() : RealClockIsolation.NONE;
    }

    private String askForFaults() {
        ProcessBuilder process = new ProcessBuilder(
                        command(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), Maelstrom.QUESTION))
                .redirectErrorStream(true)
                .redirectInput(NOTHING);
        process.environment().putAll(maelstrom.patch().variables());
        try {
            return new String(process.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // The tests will fail with the reason.
            return "";
        }
    }

    @Override
    public SortedMap<String, String> provenance() {
        SortedMap<String, String> facts = maelstrom.provenance(patchSha256());
        facts.remove(MemoryLimits.NODES_FACT);
        facts.put("maelstrom", executable.toString());
        noteOfImage("SHA256").ifPresent(hash -> facts.put("maelstrom-sha256", hash));
        return facts;
    }

    /** Outside our image, Maelstrom's own JVM has the inherited variables, so they change the histories of our programs too. */
    @Override
    public List<Object> conditions() {
        String variables = isInImage() ? "" : inheritedVariables().toString();
        return List.of(Engine.super.conditions(), Checksum.ofSecret(variables));
    }

    /** The text of a file that the build of our image has left beside Maelstrom. */
    private Optional<String> noteOfImage(String name) {
        try {
            return Optional.of(Files.readString(executable.resolveSibling(name)).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Empty if a script of the user starts Maelstrom, since that may load anything. */
    private Optional<String> patchSha256() {
        if (jar.isEmpty() && !isInImage()) {
            return Optional.empty();
        }
        try {
            return Optional.of(MaelstromPatch.sha256(patchDirectory));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether this runner and this Maelstrom are those of our image. */
    private boolean isInImage() {
        return executable.equals(Path.of(ImagePaths.MAELSTROM))
                && nodeLauncher.equals(Path.of(ImagePaths.NODE_LAUNCHER));
    }

    @Override
    public Optional<Path> mountedDirectory(TestPlan plan) {
        return copiesNodes ? ContainerLaunch.mounts(plan).map(NodeMounts::root) : Optional.empty();
    }

    @Override
    public List<String> argv(PreparedTest test) {
        return MaelstromCommand.argv(
                test, nodeLauncher, mountedDirectory(test.plan()).isPresent(), isSeeded());
    }

    /** The archive keeps the option {@code network} for reruns, but Maelstrom would reject it. */
    private List<String> argvOfHarness(PreparedTest test) {
        TestOption network = TestOption.NETWORK;
        return argv(isBench() ? test : test.withPlan(test.plan().with(network, network.defaultValue())));
    }

    @Override
    public HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException {
        TestPlan plan = test.plan();
        boolean needsIsolation = plan.network() == NetworkMode.ISOLATED && plan.hasProcesses() && !isBench();
        if (needsIsolation && isolation(plan) == RealClockIsolation.NONE) {
            return new HarnessOutcome.Failed(
                    "with network: isolated, Maelstrom needs the tracer, and must not run inside our image in virtual"
                            + " time. Run glomers doctor, or use --engine simulator");
        }
        HarnessOutcome outcome =
                mountedDirectory(plan).isPresent() ? runWithCopy(test, attempt) : runHarness(test, attempt);
        attempt.used().ifPresent(files -> collectUsedFiles(test.plan(), attempt, files));
        return outcome;
    }

    private synchronized HarnessOutcome runWithCopy(PreparedTest test, Attempt attempt) throws InterruptedException {
        try {
            try {
                NodeCopy.make(ContainerLaunch.mounts(test.plan()).orElseThrow());
                return runHarness(test, attempt);
            } finally {
                NodeCopy.remove();
            }
        } catch (IOException e) {
            return new HarnessOutcome.Failed("the node can't be copied to " + ImagePaths.USER_NODE + ": " + e);
        }
    }

    private void collectUsedFiles(TestPlan plan, Attempt attempt, UsedFiles files) {
        Optional<NodeMounts> mounts = mountedDirectory(plan).flatMap(directory -> ContainerLaunch.mounts(plan));
        Tracer.collect(
                attempt.directory().resolve(Tracer.USED_FILES),
                files,
                path -> mounts.flatMap(all -> all.onHost(path))
                        .or(() -> Optional.of(path).filter(any -> !isInImage() || !ImageConditions.isOfTest(path))));
        if (!isTraced() && plan.hasProcesses()) {
            files.noteGap();
        }
        files.add(jar.orElse(executable).toAbsolutePath(), UsedFiles.Use.READ);
    }

    private HarnessOutcome runHarness(PreparedTest test, Attempt attempt) throws InterruptedException {
        return maelstrom.run(test.plan().seed(), (usual, freeCore) -> {
            try {
                List<String> tracer = new ArrayList<>(usual);
                if (isTraced() && attempt.used().isPresent() && test.plan().hasProcesses()) {
                    tracer.addAll(Tracer.listingOptions(argv(test)));
                }
                int exitCode =
                        isTraced() && isInImage() ? runInImage(test, attempt, tracer) : run(test, attempt, tracer);
                return outcome(exitCode, attempt);
            } catch (TimeoutException e) {
                return new HarnessOutcome.TimedOut(attempt.store(), TracerReport.lastSeen(attempt.directory()));
            } catch (IOException e) {
                return new HarnessOutcome.Failed(executable + " can't be run: " + e.getMessage());
            }
        });
    }

    private static HarnessOutcome outcome(int exitCode, Attempt attempt) {
        String killed = "SIGKILL ended the engine, as the kernel does when memory is short; --jobs 1 leaves more"
                + " to each test";
        return exitCode == Maelstrom.EXIT_KILLED
                ? new HarnessOutcome.OutOfMemory(killed, attempt.store())
                : new HarnessOutcome.Ended(exitCode, attempt.store());
    }

    /** Returns the harness's exit code. */
    private int run(PreparedTest test, Attempt attempt, List<String> tracer)
            throws IOException, InterruptedException, TimeoutException {
        // The simulator in Maelstrom's place needs our own variables, and withholds them from its nodes.
        Map<String, String> variables = isBench() && !isTraced() ? System.getenv() : inheritedVariables();
        ProcessBuilder process = process(attempt, attempt.directory(), variables);
        if (Maelstrom.needsStorage(test)) {
            Path storage = Files.createDirectories(
                    attempt.directory().resolve("storage").toAbsolutePath());
            process.environment().put(Maelstrom.STORAGE, storage.toString());
        }
        List<String> command = new ArrayList<>(tracer);
        command.addAll(command(test, process.environment()));
        return await(test, process.command(command), attempt);
    }

    /**
     * Runs a test in virtual time under the same {@link ImageConditions} as the docker engine, so that it has the same
     * history.
     */
    private int runInImage(PreparedTest test, Attempt attempt, List<String> tracer)
            throws IOException, InterruptedException, TimeoutException {
        if (!Files.isWritable(Path.of(ImagePaths.WORK))) {
            throw new IOException(ImagePaths.WORK + " can't be written; with --read-only, add --tmpfs /work:mode=1777");
        }
        try (ImageDirectory directory = ImageDirectory.create()) {
            ProcessBuilder process = process(attempt, directory.path(), inheritedVariables());
            process.environment().putAll(ImageConditions.variables(maelstrom, test, directory.path()));
            List<String> command = new ArrayList<>(ImageConditions.beforeTracer(test.plan()));
            command.addAll(tracer);
            command.addAll(List.of("-f", directory.writeHosts(test).toString()));
            command.addAll(ImageConditions.command());
            command.addAll(ImageConditions.arguments(test.plan(), argvOfHarness(test), directory.path()));
            try {
                return await(test, process.command(command), attempt);
            } finally {
                directory.moveOutputTo(attempt.directory());
            }
        }
    }

    /** Maelstrom passes its whole environment on to the nodes, so it gets only what they inherit. */
    private static Map<String, String> inheritedVariables() {
        return InheritedVariables.of(System.getenv());
    }

    private ProcessBuilder process(Attempt attempt, Path directory, Map<String, String> variables) {
        ProcessBuilder process = new ProcessBuilder()
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(attempt.console().toFile())
                .redirectInput(NOTHING);
        InheritedVariables.replace(process.environment(), variables);
        process.environment()
                .put(Maelstrom.HEAP, Long.toString(maelstrom.memory().harness()));
        process.environment().putAll(maelstrom.patch().variables());
        return process;
    }

    private int await(PreparedTest test, ProcessBuilder process, Attempt attempt)
            throws IOException, InterruptedException, TimeoutException {
        ProcessFamily family = ProcessFamily.start(isolation(test.plan()).prefix(), process);
        try {
            if (!family.root().waitFor(attempt.limit().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TimeoutException();
            }
            return family.root().exitValue();
        } finally {
            // A node may have started processes that nobody stopped.
            family.end();
        }
    }

    /** The command line. Changes the environment if that is the only way to set options of Maelstrom's JVM. */
    private List<String> command(PreparedTest test, Map<String, String> environment) {
        List<String> options = new ArrayList<>();
        if (!isSeeded()) {
            options.addAll(processorOptions(isTraced() ? 1 : processors, environment));
        }
        if (isTraced()) {
            options.addAll(TracedJvm.harnessOptions(maelstrom.memory().harness()));
            environment.merge(
                    "JAVA_TOOL_OPTIONS", String.join(" ", TracedJvm.EVERYWHERE), (users, ours) -> users + " " + ours);
        }
        List<String> argv = argvOfHarness(test);
        if (jar.isEmpty() && !options.isEmpty()) {
            return command(List.of(), onlyForHarness(options, argv, environment));
        }
        options.add("-Xmx" + maelstrom.memory().harness() + "m");
        // Otherwise, Maelstrom would never end.
        options.add("-XX:+ExitOnOutOfMemoryError");
        return command(options, argv);
    }

    /** @param options for the JVM of a jar; a script gets none */
    private List<String> command(List<String> options, List<String> argv) {
        List<String> command = new ArrayList<>();
        if (jar.isEmpty()) {
            command.add(executable.toString());
        } else {
            command.addAll(List.of("java", "-Djava.awt.headless=true"));
            command.addAll(options);
            if (maelstrom.patch().isOn()) {
                command.add("-Xbootclasspath/a:" + patchDirectory);
            }
            command.addAll(List.of("-jar", jar.get().toString()));
        }
        command.addAll(argv);
        return command;
    }

    /**
     * With one processor, Jepsen's analysis of kafka and transactions waits forever, so it gets two unless the user
     * sets their number.
     */
    static List<String> processorOptions(int processors, Map<String, String> environment) {
        boolean isSet = Stream.of("JAVA_TOOL_OPTIONS", JAVA_OPTIONS, "_JAVA_OPTIONS")
                .anyMatch(name -> environment.getOrDefault(name, "").contains(PROCESSORS));
        return processors > 1 || isSet ? List.of() : List.of(PROCESSORS + 2);
    }

    /**
     * Sets options for the JVM of the harness alone: returns arguments with a shell that restores the environment of
     * its nodes.
     */
    static List<String> onlyForHarness(List<String> options, List<String> argv, Map<String, String> environment) {
        String before = environment.getOrDefault(JAVA_OPTIONS, "");
        environment.put(JAVA_OPTIONS, (before + " " + String.join(" ", options)).strip());

        String restore = before.isEmpty() ? "unset " + JAVA_OPTIONS : "export " + JAVA_OPTIONS + "=\"$0\"";
        // shell: runs a fixed script; the node's command stays a list of arguments
        return MaelstromCommand.throughShell(argv, List.of("-c", restore + "; exec \"$@\"", before));
    }
}
