package dev.glomers.runner.engine;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.Ulimit;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.runner.support.Unpacker;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs each test in a container without network, capabilities or new privileges, with a read-only root file system, as
 * an ordinary user, and with limits on memory, processes and CPU. The store is in a volume. It is copied out through
 * {@link Unpacker}, and deleted with the container.
 */
public final class DockerEngine implements Engine {
    private static final String NO_NEW_PRIVILEGES = "no-new-privileges";
    private static final String RUN_LABEL = "glomers.run";
    private static final long MAX_PROCESSES = 4096;
    private static final long MAX_STORE_BYTES = 2L << 30;
    private static final int MAX_STORE_FILES = 20_000;
    /** Keeps a node that logs without end from filling the disk. */
    private static final long MAX_FILE_BYTES = 1L << 30;

    /** In the working directory. Docker's own log takes a tenth of the CPU time of a test that prints each op. */
    private static final String CONSOLE = "console.txt";

    private static final long MAX_CONSOLE_BYTES = 64L << 20;

    private static final long NANOS_PER_CPU = 1_000_000_000L;
    private static final int EXIT_NOT_FOUND = 44;
    private static final int EXIT_TERMINATED = 143;

    private final String imageName;
    private final GlomersImage image;
    private final Maelstrom maelstrom;
    private final ImageContents contents;
    private final Optional<NodeJarImage> withNodeJar;
    private final ContainerCpu cpu = new ContainerCpu();
    private @Nullable GlomersImage imageOfTests;

    /**
     * Also removes containers that killed runs left behind.
     *
     * @param nodeJar the jar from which our programs must run; empty if the tests use none of them
     */
    public DockerEngine(String imageName, GlomersImage image, MemoryLimits memoryLimits, Optional<Path> nodeJar) {
        this.imageName = imageName;
        this.image = image;
        this.maelstrom = new Maelstrom(image.harness(), memoryLimits, this::askForFaults);
        if (!DryRun.isActive()) {
            Docker.orphans().forEach(orphan -> Docker.remove(orphan.id()));
        }
        this.contents = ImageContents.of(imageName, image, host());
        contents.patchProblem().ifPresent(maelstrom::omitPatch);
        this.withNodeJar = nodeJar.map(jar -> new NodeJarImage(image, jar, sha256(jar)))
                .filter(added -> !contents.nodeJar().equals(Optional.of(added.sha256())));
    }

    private static String sha256(Path jar) {
        try {
            return JarHash.of(jar);
        } catch (IOException e) {
            throw new UncheckedIOException(jar + " can't be read: " + e.getMessage(), e);
        }
    }

    /** The name of the image in which tests run, if the given one has another {@code node.jar} than the runner. */
    public Optional<String> imageWithNodeJar() {
        return withNodeJar.map(NodeJarImage::name);
    }

    /** Builds the image with the runner's jar when it is first needed, so a dry run builds nothing. */
    private synchronized GlomersImage imageOfTests() {
        if (imageOfTests == null) {
            imageOfTests = withNodeJar.map(NodeJarImage::get).orElse(image);
        }
        return imageOfTests;
    }

    @Override
    public String name() {
        return "docker";
    }

    @Override
    public Optional<Maelstrom> maelstrom() {
        return Optional.of(maelstrom);
    }

    private String askForFaults() {
        List<String> command = new ArrayList<>(List.of("env", "MAELSTROM_OPTIONS=-XX:TieredStopAtLevel=1"));
        maelstrom.patch().variables().forEach((name, value) -> command.add(name + "=" + value));
        command.add(ImagePaths.MAELSTROM);
        command.addAll(Maelstrom.QUESTION);
        return CommandContainer.run(image, command, host())
                .map(CommandContainer.Ended::output)
                .orElse("");
    }

    @Override
    public SortedMap<String, String> provenance() {
        SortedMap<String, String> facts = maelstrom.provenance(contents.patch());
        if (withNodeJar.isPresent()) {
            // If this fails, it does so before a run is created.
            imageOfTests();
            facts.put("image-with-node-jar", withNodeJar.get().name());
        }
        withNodeJar
                .map(NodeJarImage::sha256)
                .or(contents::nodeJar)
                .ifPresent(hash -> facts.put("node-jar-sha256", hash));
        if (isSeeded()) {
            contents.benchJar().ifPresent(hash -> facts.put("bench-jar-sha256", hash));
        }
        facts.put("jdk", contents.jdk().orElse("none in the image"));
        facts.put("image", imageName);
        facts.put("image-digest", image.id());
        Optional.ofNullable(image.labels().get(GlomersImage.TARBALL_LABEL))
                .ifPresent(hash -> facts.put("maelstrom-sha256", hash));
        return facts;
    }

    @Override
    public int cores() {
        DockerDaemon daemon = Docker.daemon();
        // This process may use fewer cores than the machine has.
        return daemon.isHere() ? Math.min(daemon.cores(), Engine.super.cores()) : daemon.cores();
    }

    /** Why {@code virtual-time}, with this path in the image, can't trace programs; empty if it can. Takes a second. */
    public Optional<String> tracerProblem(String tracer) {
        List<String> command = new ArrayList<>(List.of(tracer));
        command.addAll(Tracer.RULES);
        command.add("true");
        Optional<CommandContainer.Ended> ended = CommandContainer.run(image, command, host());
        if (ended.isEmpty()) {
            return Optional.of("the image has no tracer; build it again with glomers image build");
        }
        if (ended.get().exitCode() == Tracer.EXIT_BAD_USAGE) {
            return Optional.of(
                    "the image's tracer is older than this Glomers; build it again with glomers image build");
        }
        String refused =
                "containers may not trace programs here, which Docker allows since version 19.03 on Linux 4.8 or newer";
        return ended.get().exitCode() == 0 ? Optional.empty() : Optional.of(refused);
    }

    /** Whether the image has a program such as {@code python3}. Takes a second. */
    public boolean hasProgram(String program) {
        // shell: runs a fixed script; the program's name is an argument
        return finds(List.of("/bin/sh", "-c", "command -v \"$0\" || exit " + EXIT_NOT_FOUND, program));
    }

    /** Whether a Python of the image has a package or a module. Takes a second. */
    public boolean hasPythonModule(String python, String module) {
        String code = "import importlib.util, sys; sys.exit(0 if importlib.util.find_spec(sys.argv[1]) else "
                + EXIT_NOT_FOUND + ")";
        // shell: Python runs a fixed script; the name of the module is an argument
        return finds(List.of(python, "-c", code, module));
    }

    private boolean finds(List<String> command) {
        // If there is no exit code, the run will report what is wrong with the daemon or the image.
        return CommandContainer.run(image, command, host())
                .map(ended -> ended.exitCode() != EXIT_NOT_FOUND)
                .orElse(true);
    }

    @Override
    public boolean runsHere() {
        return cpu.isHere();
    }

    @Override
    public LoadMonitor.Helpers helpers() {
        return cpu;
    }

    @Override
    public Optional<Path> mountedDirectory(TestPlan plan) {
        return ContainerLaunch.nodeDirectory(plan);
    }

    @Override
    public List<String> argv(PreparedTest test) {
        return MaelstromCommand.argv(test, Path.of(ImagePaths.NODE_LAUNCHER), true, isSeeded());
    }

    /** The working directory of the harness. */
    private String directory() {
        return isTraced() ? ImageConditions.directory(0).toString() : image.workingDirectory();
    }

    @Override
    public HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException {
        Optional<String> tooNew =
                ContainerLaunch.javaRelease(test.plan()).flatMap(release -> contents.refusal(release, imageName));
        if (tooNew.isPresent()) {
            return new HarnessOutcome.Failed(tooNew.get());
        }
        Optional<UsedFiles> used =
                attempt.used().filter(files -> isTraced() && test.plan().hasProcesses());
        HarnessOutcome outcome = run(test, attempt, used.isPresent() ? Tracer.listingOptions(argv(test)) : List.of());
        Optional<NodeMounts> mounts = ContainerLaunch.mounts(test.plan());
        // The digest of the image stands for all other files.
        used.ifPresent(files -> Tracer.collect(
                attempt.directory().resolve(Tracer.USED_FILES),
                files,
                path -> mounts.flatMap(all -> all.onHost(path))));
        return outcome;
    }

    private HarnessOutcome run(PreparedTest test, Attempt attempt, List<String> tracerOptions)
            throws InterruptedException {
        return maelstrom.run(test.plan().seed(), (tracer, freeCore) -> {
            String script = "mkdir -p \"$0\" && cd \"$0\" && exec \"$@\" >" + CONSOLE + " 2>&1";
            // shell: runs a fixed script; the command stays a list of arguments
            List<String> harness = new ArrayList<>(List.of("/bin/sh", "-c", script, directory()));
            if (isTraced()) {
                harness.addAll(ImageConditions.beforeTracer(test.plan()));
            }
            harness.addAll(tracer);
            harness.addAll(tracerOptions);
            harness.addAll(isTraced() ? ImageConditions.command() : List.of(ImagePaths.MAELSTROM));
            // Copying the store and removing the container mostly wait for the daemon and its disk.
            Attempt freeing = attempt.whenEnded(() -> {
                freeCore.run();
                attempt.ended().run();
            });
            return run(freeing, container(test, attempt, harness), !tracerOptions.isEmpty());
        });
    }

    private HarnessOutcome run(Attempt attempt, CommandContainer container, boolean listsFiles)
            throws InterruptedException {
        ContainerCpu.Counted counted = cpu.new Counted();
        try {
            container.start();
            counted.begin(container);
            HarnessOutcome outcome = watch(container, counted, attempt);
            if (listsFiles) {
                copyOut(container.getContainerId(), Tracer.USED_FILES, attempt);
            }
            return outcome;
        } catch (RuntimeException | IOException | TimeoutException e) {
            // A daemon that stops causes many kinds of exceptions.
            if (Thread.currentThread().isInterrupted() || isCausedByInterrupt(e)) {
                throw new InterruptedException();
            }
            return failed(Docker.rootMessage(e));
        } finally {
            counted.end();
            container.stop();
            counted.gone();
        }
    }

    private static HarnessOutcome failed(String message) throws InterruptedException {
        return Docker.staysUp()
                ? new HarnessOutcome.Failed("Docker: " + message)
                : new HarnessOutcome.Failed(
                        "the Docker daemon at " + Docker.daemon().address() + " no longer answers (" + message
                                + "); start it again, then resume the run",
                        true);
    }

    /** The Docker client sometimes wraps an InterruptedException, and clears the thread's flag. */
    private static boolean isCausedByInterrupt(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof InterruptedException
                        || cause instanceof InterruptedIOException
                        || cause instanceof ClosedByInterruptException);
    }

    private CommandContainer container(PreparedTest test, Attempt attempt, List<String> harness) {
        HostConfig host = host();
        ContainerLaunch.mounts(test.plan()).ifPresent(mounts -> mount(mounts, host));
        List<String> argv =
                isTraced() ? ImageConditions.arguments(test.plan(), argv(test), Path.of(directory())) : argv(test);
        CommandContainer container = new CommandContainer(imageOfTests(), harness, host)
                .withCommand(argv.toArray(String[]::new))
                .withEnv(inheritedVariables(test.plan()))
                .withLabel(RUN_LABEL, attempt.runId())
                .withLabel(Docker.CELL_LABEL, attempt.label())
                .withEnv(Maelstrom.HEAP, Long.toString(maelstrom.memory().harness()));
        host.withExtraHosts(ImageConditions.hosts(test).stream()
                .map(node -> node.name() + ":" + node.address())
                .toArray(String[]::new));
        maelstrom.patch().variables().forEach(container::addEnv);
        if (isTraced()) {
            ImageConditions.variables(maelstrom, test, Path.of(directory())).forEach(container::addEnv);
        } else if (Maelstrom.needsStorage(test)) {
            container.addEnv(Maelstrom.STORAGE, "/tmp/storage");
        }
        return container;
    }

    /** The variables of this process for the user's nodes. The image has its own for its user and its programs. */
    private static Map<String, String> inheritedVariables(TestPlan plan) {
        Map<String, String> variables = plan.hasProcesses() ? InheritedVariables.of(System.getenv()) : new TreeMap<>();
        variables.keySet().removeIf(name -> !InheritedVariables.isPortable(name));
        ContainerLaunch.mounts(plan)
                .ifPresent(mounts -> variables.replaceAll((name, value) -> inContainer(value, mounts)));
        return variables;
    }

    /** Translates a value that is the path of a mounted file, or a list with such paths. */
    private static String inContainer(String value, NodeMounts mounts) {
        return Stream.of(value.split(":", -1))
                .map(part -> part.startsWith(mounts.root().toString()) && mounts.has(Path.of(part))
                        ? mounts.inContainer(Path.of(part)).toString()
                        : part)
                .collect(Collectors.joining(":"));
    }

    private HostConfig host() {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode("none")
                .withReadonlyRootfs(true)
                .withTmpFs(Map.of("/tmp", "rw,exec,nosuid,nodev,size=512m,mode=1777"))
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of(NO_NEW_PRIVILEGES))
                .withInit(true)
                .withUlimits(List.of(new Ulimit("fsize", MAX_FILE_BYTES, MAX_FILE_BYTES)))
                .withLogConfig(
                        new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "64m", "max-file", "1")));
        // Some daemons reject limits that they don't support.
        Set<DockerDaemon.Limit> limits = Docker.daemon().limits();
        long memory = maelstrom.memory().whole() << 20;
        if (limits.contains(DockerDaemon.Limit.MEMORY)) {
            host.withMemory(memory);
        }
        if (limits.containsAll(List.of(DockerDaemon.Limit.MEMORY, DockerDaemon.Limit.SWAP))) {
            host.withMemorySwap(memory);
        }
        if (limits.contains(DockerDaemon.Limit.PROCESSES)) {
            host.withPidsLimit(MAX_PROCESSES);
        }
        if (limits.contains(DockerDaemon.Limit.CORES)) {
            host.withNanoCPUs(NANOS_PER_CPU * cores());
        }
        return host;
    }

    private static void mount(NodeMounts mounts, HostConfig host) {
        // The older kind of bind would create an empty directory if the daemon doesn't have this one.
        host.withMounts(mounts.sources().stream()
                .map(source -> new Mount()
                        .withType(MountType.BIND)
                        .withSource(source.toString())
                        .withTarget(mounts.inContainer(source).toString())
                        .withReadOnly(true))
                .toList());
        if (Docker.daemon().hasSelinux()) {
            // Otherwise, SELinux denies access to these files. The mount options z and Z would change their labels
            // permanently, and other services might lose access.
            host.withSecurityOpts(List.of(NO_NEW_PRIVILEGES, "label=disable"));
        }
    }

    private HarnessOutcome watch(CommandContainer container, ContainerCpu.Counted counted, Attempt attempt)
            throws InterruptedException, IOException, TimeoutException {
        boolean hasEnded = container.awaitEnd(attempt.limit());
        if (!hasEnded) {
            Docker.client().killContainerCmd(container.getContainerId()).exec();
        }
        counted.end();
        ContainerState state = container.state();
        if (!hasEnded || !isKilled(state)) {
            attempt.ended().run();
        }
        container.writeLog(attempt.console());
        copyConsole(container.getContainerId(), attempt.console());
        Optional<Path> store =
                copyOut(container.getContainerId(), "store", attempt) ? attempt.store() : Optional.empty();
        return hasEnded
                ? ended(state, store, attempt)
                : new HarnessOutcome.TimedOut(store, TracerReport.lastSeen(attempt.directory()));
    }

    private HarnessOutcome ended(ContainerState state, Optional<Path> store, Attempt attempt)
            throws InterruptedException {
        int exitCode = Math.toIntExact(state.getExitCodeLong());
        boolean isKilled = isKilled(state);
        if (!Boolean.TRUE.equals(state.getOOMKilled())) {
            return isKilled
                    ? failed("another program killed the container, with exit code " + exitCode)
                    : new HarnessOutcome.Ended(exitCode, store);
        }
        String why = "the container ran out of its " + maelstrom.memory().whole() + " MiB of memory";
        // A harness that goes on after the kernel has killed a node blames that node, so its verdict does not count.
        String victim = isKilled ? "the engine" : "a process in it";
        attempt.used().ifPresent(UsedFiles::noteChance);
        return new HarnessOutcome.OutOfMemory(
                why + ", so " + victim + " was killed; --node-memory allows its nodes more", store);
    }

    /**
     * The daemon may be shutting down, and then no other cell should start. It may stop waiting before the container
     * ends.
     */
    private static boolean isKilled(ContainerState state) {
        long exitCode = state.getExitCodeLong();
        return exitCode == Maelstrom.EXIT_KILLED
                || exitCode == EXIT_TERMINATED
                || Boolean.TRUE.equals(state.getRunning());
    }

    private TarArchiveInputStream open(String id, String name) {
        return new TarArchiveInputStream(
                Docker.client()
                        .copyArchiveFromContainerCmd(id, directory() + "/" + name)
                        .exec(),
                "UTF-8");
    }

    /** Appends what the harness printed, or the end of it. */
    private void copyConsole(String id, Path console) throws IOException {
        try (TarArchiveInputStream tar = open(id, CONSOLE);
                OutputStream out = Files.newOutputStream(console, StandardOpenOption.APPEND)) {
            TarArchiveEntry entry = tar.getNextEntry();
            if (entry != null) {
                tar.skipNBytes(Math.max(0, entry.getRealSize() - MAX_CONSOLE_BYTES));
                tar.transferTo(out);
            }
        } catch (DockerException e) {
            // The shell could not create it, and Docker's log says why.
        }
    }

    /** Returns whether the container had this file or directory. */
    private boolean copyOut(String id, String name, Attempt attempt) throws IOException {
        try (TarArchiveInputStream tar = open(id, name)) {
            new Unpacker(MAX_STORE_BYTES, MAX_STORE_FILES).unpack(tar, attempt.directory());
            return true;
        } catch (DockerException e) {
            return false;
        }
    }
}
