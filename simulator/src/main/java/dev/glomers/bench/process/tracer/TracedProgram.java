package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.OneCore;
import dev.glomers.bench.process.os.ProcessFamily;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.races.NodeThreads;
import dev.glomers.bench.process.volume.TestVolumes;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.sim.MachineState;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Starts a node as a process in virtual time, with a new tracer for each of its lives. Call {@link #writeHosts} before
 * the first node of a test starts.
 *
 * @param storage the directory whose files survive a crash of the node
 * @param temporary the test's temporary directory, which also holds the node's /tmp
 * @param seeds gives each life the seed of its random numbers
 * @param disk empty if the disk is neither simulated nor watched, which makes each write faster
 */
public record TracedProgram(
        NodeCommand node,
        Path storage,
        TemporaryDirectory temporary,
        RandomGenerator seeds,
        Optional<TracedDisk> disk,
        Settings settings,
        Monitoring monitoring,
        Observers observers)
        implements TestNode.Program {
    /**
     * Says how the tracer runs the node.
     *
     * @param mayRunAhead whether the node may handle a message as soon as nothing can arrive before it, so that nodes
     *     work in parallel. It must be false if the node can be killed, paused or delayed
     * @param network what the node can reach
     * @param user runs the node, in place of the current user
     * @param preempts whether threads may be preempted
     * @param container present if the node runs in an image; it needs a user
     * @param jvms how the node's JVMs start
     * @param date what the node's wall clock shows when the test begins
     */
    public record Settings(
            boolean mayRunAhead,
            NetworkAccess network,
            Optional<UserAccount> user,
            boolean preempts,
            Optional<InImage> container,
            JvmStarts jvms,
            Instant date) {}

    /** What all nodes of a test that run in images have in common. */
    public record InImage(TestVolumes volumes, VolumePeers peers) {}

    /**
     * Receives what the tracer finds out about the node.
     *
     * @param cpu collects the CPU time of the node's lives
     * @param sockets collects what all nodes of the test do with sockets
     * @param threads preempts the threads of the node
     * @param onBusyLoop is called if the node exceeds its compute limit, with the words that follow its name in a sentence
     */
    public record Observers(NodeCpu cpu, SocketUse sockets, NodeThreads threads, Consumer<String> onBusyLoop) {}

    /** Writes the lines that the test adds to the {@code /etc/hosts} of all nodes. */
    public static void writeHosts(TemporaryDirectory temporary, String hosts, NetworkAccess network)
            throws IOException {
        NodeMachine.writeHosts(temporary, hosts, network);
    }

    @Override
    public RunningNode start(NodeLife life) throws IOException {
        if (settings.container().isEmpty()) {
            ProcessFamily.checkProgram(node.executable().toString());
        }
        // The last life of the node may still hold locks on its files.
        temporary.awaitDyingUsers();
        long seed = seeds.nextLong(Long.MAX_VALUE);
        TracerProcess tracer = new TracerProcess(process(life, seed));
        Optional<VolumePeers> peers = settings.container()
                .filter(image -> !image.volumes().sharedTargets(life.id()).isEmpty())
                .map(InImage::peers);
        if (peers.isPresent()) {
            // No other node may run meanwhile, or real time would decide what each finds in a shared volume.
            tracer.awaitFirstStep();
        }
        Optional<StdinReads> reads = life.isServer() ? Optional.empty() : Optional.of(new StdinReads(seed));
        TracedNode started = new TracedNode(this, life, tracer, peers, reads);
        peers.ifPresent(others -> others.join(started));
        disk.ifPresent(simulated -> simulated.attach(started));
        observers.threads().attach(started);
        // The wait is scheduled, so that all nodes of the test start in parallel.
        life.schedule(0, started::awaitStart);
        return started;
    }

    private ProcessBuilder process(NodeLife life, long seed) throws IOException {
        NodeMachine machine = new NodeMachine(life.id(), node.addresses().get(0), settings.network(), temporary);
        Path ownStorage = machine.give(temporary.createWhileUsed(storage), "storage");
        Optional<Path> assertions = node.assertions();
        NodeCommand deployed = node.afterRollingRestarts(life.machine().rollingRestarts());
        NodeCommand onMachine = assertions.isEmpty()
                ? deployed
                : deployed.withAssertionsIn(machine.give(assertions.get(), "assertions"));
        List<String> command = tracerCommand(life, seed, ownStorage);
        command.addAll(settings.jvms().tracerFlags(machine));
        if (settings.preempts()) {
            Collections.addAll(command, "-J", javaAgent(machine));
        }
        command.addAll(machine.tracerFlags(ownStorage));
        Map<String, String> environment = new TreeMap<>();
        if (settings.preempts()) {
            // These runtimes would start one thread where a node sees one processor, and all tasks would pause with it.
            environment.put("GOMAXPROCS", "4");
            environment.put("TOKIO_WORKER_THREADS", "4");
        }
        if (settings.container().isPresent()) {
            requireOwnDirectories(machine);
            TestVolumes volumes = settings.container().get().volumes();
            disk.ifPresent(simulated -> simulated.noteImage(volumes.sharedTargets(life.id())));
            UserAccount user = settings.user().orElseThrow();
            Collections.addAll(command, "-A", user.userId() + ":" + user.groupId());
            command.addAll(volumes.prepare(
                    life.id(),
                    new TestVolumes.NodeDirectories(storage, ownStorage, machine.directory()),
                    advice -> life.warnEvenAfterEnd(NodeProblem.Type.ENVIRONMENT, advice)));
            command.addAll(onMachine.words(ownStorage));
            environment.put("HOME", user.home());
            environment.put("HOSTNAME", machine.hostName());
            return onMachine.containedProcess(command, ownStorage, environment);
        }
        environment.put("TMPDIR", machine.temporaryDirectory().toString());
        if (settings.user().isPresent()) {
            UserAccount user = settings.user().get();
            Collections.addAll(command, "-U", user.userId() + ":" + user.groupId());
            user.addTo(environment);
            user.takeOver(storage);
            if (assertions.isPresent()) {
                letAllUsersCreateFilesIn(assertions.get().resolveSibling(""));
            }
        }
        command.addAll(onMachine.words(ownStorage));
        monitoring.noteWorkingDirectory(onMachine.directory());
        return onMachine.reproducibleProcess(command, ownStorage, environment);
    }

    /** Returns the option for the agent that preempts the threads of a JVM. */
    private String javaAgent(NodeMachine machine) throws IOException {
        Path directory = Files.createDirectories(temporary.path().resolve("java-agent"));
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("755", 8));
        Path inNode = machine.give(directory.resolve("file"), "agent").resolveSibling("");
        return observers.threads().prepareJavaAgent(directory, inNode);
    }

    private static void requireOwnDirectories(NodeMachine machine) throws IOException {
        if (!machine.hasOwnDirectories()) {
            String problem = NamespaceSupport.ofThisMachine().problem();
            throw new IOException("A service in an image needs namespaces of its own. "
                    + (problem.isEmpty() ? "Set the option network to isolated." : problem));
        }
    }

    /** The nodes of a test may run as different users. As in {@code /tmp}, each can delete only its own files. */
    private static void letAllUsersCreateFilesIn(Path directory) throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("1777", 8));
    }

    /**
     * Returns the tracer and its options, which {@code tracer/README.md} describes.
     *
     * @param ownStorage the node's path of its storage
     */
    private List<String> tracerCommand(NodeLife life, long seed, Path ownStorage) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(TracerProgram.ours().file().toString(), "-n"));
        Collections.addAll(command, "-s", Long.toString(seed));
        Collections.addAll(command, "-t", Long.toString(life.nowNanos()), "-p", "0");
        Collections.addAll(command, "-e", Long.toString(settings.date().getEpochSecond()));
        Collections.addAll(command, "-b", Integer.toString(OneCore.next()));
        Collections.addAll(command, "-a", node.addresses().get(0));
        command.addAll(monitoring.tracerFlags(temporary));
        command.addAll(EngineRules.tracerFlags(!life.isServer()));
        Collections.addAll(command, "-T", ownStorage.toString());
        command.addAll(tracerFlags(life.machine()));
        if (disk.isPresent()) {
            command.addAll(disk.get().tracerFlags(ownStorage));
            Collections.addAll(command, "-B", Integer.toString(disk.get().powerFailures()));
        }
        return command;
    }

    private List<String> tracerFlags(MachineState machine) {
        List<String> flags = new ArrayList<>();
        Collections.addAll(flags, "-O", Long.toString(machine.clockOffset().toNanos()));
        machine.rebootNanos().ifPresent(nanos -> Collections.addAll(flags, "-Z", Long.toString(nanos)));
        long dateNanos = TimeUnit.SECONDS.toNanos(settings.date().getEpochSecond());
        machine.lastRunWallNanos()
                .ifPresent(nanos -> Collections.addAll(flags, "-W", Long.toString(dateNanos + nanos)));
        if (machine.isDiskFull()) {
            Collections.addAll(flags, "-F", "disk-full");
        }
        return flags;
    }
}
