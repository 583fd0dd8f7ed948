package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node under test. Each start begins a new life, which a kill ends.
 *
 * <p>As in Maelstrom, the node is muted after the first message from or to an id that does not exist, or the first line
 * on stdout that is not a message. Then everything that it sends later in that life is ignored.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/process.clj">maelstrom.process</a>
 */
public final class TestNode implements AskedNode {
    /** The supervisor logs this, with the status and a period, before it starts the node's command again. */
    private static final String RESTART_LINE = "The restart policy applies to the exit status ";

    /** A few failures are usual for a service that exits until its database is up. */
    private static final int FAILURES_OF_A_CRASH_LOOP = 10;

    private final String id;
    private final Network network;
    private final NodeContext context;
    private final NodeObservations observed = new NodeObservations();
    private final MachineState machine = new MachineState();
    private final AtomicInteger failedRuns = new AtomicInteger();
    private volatile @Nullable String awaitedText;
    private boolean isServer;
    private long startedNanos;
    private @Nullable ClientListener client;
    private @Nullable NodeLife life;
    /** The first crash at each place, in any life. */
    private final Map<String, NodeFailure> crashes = new LinkedHashMap<>();

    private @Nullable NodeProblem crashProblem;
    private boolean hasLastLifeExitedAfterDiskError;

    /** What the last power failure, corruption or kill has done to the files, as a clause. Empty if it has done nothing. */
    private String lastDiskDamage = "";

    /** The {@link #lastDiskDamage} when the current life began. */
    private String diskDamageAtStart = "";

    @FunctionalInterface
    public interface Program {
        /** Begins a life. If the program can't be started, the exception's message is for the user. */
        RunningNode start(NodeLife life) throws IOException;

        /** Called after the node has handled a message, and after its end. */
        default void handled(boolean mayHaveWrittenFiles) {}

        /** Empty unless the node is a process whose disk is simulated, or whose changes of files are watched. */
        default Optional<? extends NodeDisk> disk() {
            return Optional.empty();
        }
    }

    /** @param problems takes the problems of this node, for example that it was muted or has died */
    public TestNode(
            String id,
            EventLoop loop,
            Network network,
            NodeTime time,
            NodeLog log,
            NodeProblem.Listener problems,
            Program program) {
        this.id = id;
        this.network = network;
        this.context = new NodeContext(id, loop, network, time, machine, line -> watch(log, line), problems, program);
    }

    private void watch(NodeLog log, String line) {
        log.line(line);
        if (line.contains(RESTART_LINE)) {
            failedRuns.addAndGet(line.endsWith(RESTART_LINE + "0.") ? 0 : 1);
            return;
        }
        String text = awaitedText;
        if (text != null && line.contains(text)) {
            awaitedText = null;
        }
    }

    /** How often the node's command has exited with an error, after which its restart policy applied. */
    public int failedRuns() {
        return failedRuns.get();
    }

    /** Looks for this text in the node's log from now on. */
    public void awaitInLog(String text) {
        awaitedText = text;
    }

    /** Whether the text of {@link #awaitInLog} has not appeared yet. */
    public boolean awaitsLog() {
        return awaitedText != null;
    }

    /** Treats the node's stdout as part of its log, and not as messages. */
    public TestNode asServer() {
        isServer = true;
        return this;
    }

    /** Makes this server a client of the other nodes, whose exit is no crash. Call this before the node starts. */
    public void becomeClient(ClientListener listener) {
        client = listener;
    }

    /** Whether this is a client that has not begun yet or has exited, which the end of a fault must not start. */
    public boolean isIdleClient() {
        return client != null && !isRunning() && !client.isDown();
    }

    /** Writes a message to the stdin of a running node, without the network. A paused node gets it later. */
    public void tell(Message message) {
        if (life != null) {
            life.receive(Packet.of(message));
        }
    }

    /**
     * Makes the id of a node that starts later known to the network. Messages to the node are then lost until it
     * starts, like those to a killed node, and their senders are not muted.
     */
    public void reserveId() {
        network.attach(id, packet -> {});
        network.markDead(id);
    }

    public void start() throws NodeFailure {
        startAfter(0);
    }

    /** Begins a life after a delay. The node is on the network at once, and its messages wait. */
    public void startAfter(long delayNanos) throws NodeFailure {
        if (life != null) {
            // The node crashed, and may have left processes behind.
            kill();
        }
        startedNanos = context.loop().nowNanos() + delayNanos;
        diskDamageAtStart = lastDiskDamage;
        lastDiskDamage = "";
        machine.powerOn(context.time().clockNanos(startedNanos));
        try {
            NodeLife begun = new NodeLife(context, observed, isServer, client, startedNanos);
            life = begun;
            network.attach(id, begun);
            network.holdUntil(id, startedNanos);
            network.connections().begin(id, begun);
            if (client != null) {
                client.started();
            }
        } catch (IOException e) {
            throw new NodeFailure("", String.valueOf(e.getMessage()));
        }
    }

    /** Tells that the node is ready after a restart, and returns how many messages have waited for it. */
    public int redeliver() {
        return network.redeliver(id);
    }

    /**
     * Ends the node without a warning. Messages on their way to it are lost, unless the network keeps them, but those
     * from it arrive.
     */
    public void kill() {
        network.markDead(id);
        network.connections().end(id);
        endLife();
    }

    /**
     * Stops a running node as {@code docker stop} does: sends its stop signal, resumes it if it is paused, and kills it
     * after the grace period. A Java protocol can't handle a signal, so it is killed at once.
     *
     * @param done takes the exit status once the node has ended, or nothing if it was killed
     * @return false, without any effect, if nodes of this kind can't be stopped so
     */
    public boolean stopGracefully(Duration gracePeriod, Consumer<OptionalInt> done) {
        NodeLife stopping = Objects.requireNonNull(life, "Only a running node can be stopped");
        if (stopping.node().losesUnsyncedChanges()) {
            kill();
            done.accept(OptionalInt.empty());
            return true;
        }
        // Only processes in virtual time have a machine, and a tracer that delivers the signal.
        if (!stopping.node().hasMachine()) {
            return false;
        }
        Runnable end = () -> {
            if (stopping.equals(life)) {
                OptionalInt status =
                        stopping.hasExited() ? OptionalInt.of(stopping.node().exitStatus()) : OptionalInt.empty();
                if (status.isEmpty()) {
                    warn(
                            NodeProblem.Type.ODD_EXIT,
                            new Sentences(
                                    "did not exit within " + Seconds.shown(gracePeriod.toNanos())
                                            + " of the stop signal, and had to be killed",
                                    "exit on that signal, or set the service's stop-signal, stop-grace-period or init-process"));
                }
                kill();
                machine.countRollingRestart();
                done.accept(status);
            }
        };
        context.loop().schedule(gracePeriod.toNanos(), end);
        // The node reports its exit in the middle of its own step.
        stopping.expectExit(() -> context.loop().schedule(0, end));
        stopping.doNowOrLater(stopping.node()::requestStop);
        stopping.setPaused(false);
        return true;
    }

    /** Warns the user about this node: {@code slept too long}. */
    public void warn(NodeProblem.Type type, Sentences whatItDid) {
        context.problems().report(new NodeProblem(type, id, whatItDid));
    }

    /** The current life's program. Empty before the first start, and after a kill. */
    public Optional<RunningNode> running() {
        return Optional.ofNullable(life).map(NodeLife::node);
    }

    public Optional<NodeDisk> disk() {
        return context.program().disk().map(NodeDisk.class::cast);
    }

    /** Notes that one of the node's files is corrupt. From now on, an exit of the node is no crash. */
    public void noteCorruption() {
        observed.hasCorruptFile = true;
    }

    /** Notes what a fault has done to the files, so that the report of a crash in the next life can mention it. */
    public void noteDiskEvents(List<DiskEvent> events, long faultNanos) {
        List<DiskEvent> damage =
                events.stream().filter(event -> !event.kind().isError()).toList();
        if (!damage.isEmpty()) {
            lastDiskDamage = DiskWords.clause(damage, faultNanos);
        }
    }

    /** Whether the node is down because it exited after an injected I/O error, which is a correct reaction. */
    public boolean hasExitedAfterDiskError() {
        return life == null ? hasLastLifeExitedAfterDiskError : life.hasExited() && life.hasSeenDiskError();
    }

    /** Whether an I/O error or a corruption has given the node a reason to exit, and the node has done so. */
    public boolean hasExitedForItsDisk() {
        return hasExitedAfterDiskError() || observed.hasCorruptFile && hasCrashed();
    }

    /**
     * Has the node lose changes that it has not synced, even if it is down. The caller must then kill a running node.
     * Returns false if nodes of this kind can't have a power failure.
     *
     * @param loss decides which changes survive on a {@link NodeDisk}
     */
    public boolean cutPower(NodeDisk.Loss loss) {
        disk().ifPresent(disk -> disk.cutPower(loss));
        boolean isPossible = disk().isPresent() || life == null || life.node().losesUnsyncedChanges();
        if (isPossible) {
            machine.powerOff();
            network.connections().cutPower(id);
        }
        return isPossible;
    }

    /** Sets how far the wall clock is ahead, also for later lives. Returns false if nodes of this kind have none. */
    public boolean setClockOffset(Duration offset) {
        machine.setClockOffset(offset);
        return changeMachine(node -> node.setClockOffset(offset));
    }

    /** Fills or frees the disk, also for later lives. Returns false if nodes of this kind have none. */
    public boolean setDiskFull(boolean isFull) {
        machine.setDiskFull(isFull);
        return changeMachine(node -> node.setDiskFull(isFull));
    }

    private boolean changeMachine(Consumer<RunningNode> change) {
        NodeLife now = life;
        if (now != null && now.node().hasMachine()) {
            now.doNowOrLater(() -> change.accept(now.node()));
        }
        return now == null ? disk().isPresent() : now.node().hasMachine();
    }

    /**
     * Holds back the TCP data that arrives from now on. The result delivers all of it at once. Otherwise a node never has
     * two inputs at a time, since it handles each one in no virtual time.
     */
    public Runnable gatherData() {
        return life == null ? () -> {} : life.gatherData();
    }

    /** Pauses or resumes the node. It first handles the messages and timers that have waited during a pause. */
    public void setPaused(boolean isPaused) throws NodeFailure {
        if (life == null) {
            return;
        }
        if (isPaused) {
            network.allowLateReplies(id);
        }
        try {
            life.node().setSuspended(isPaused);
        } catch (IOException e) {
            String what = isPaused ? "paused" : "resumed";
            throw new NodeFailure(id, "Node " + id + " could not be " + what + ": " + e.getMessage());
        }
        life.setPaused(isPaused);
    }

    /** Ends the node, and removes it from the network. Returns its first crash at each place, in all lives. */
    public List<NodeFailure> stop() {
        int failures = failedRuns.getAndSet(0);
        if (failures >= FAILURES_OF_A_CRASH_LOOP) {
            warn(
                    NodeProblem.Type.ODD_EXIT,
                    Sentences.withHint(
                            "exited with an error " + failures
                                    + " times, and its restart policy started it again each time",
                            "read the node's log, since the test may have run without this service"));
        }
        network.detach(id);
        endLife();
        return List.copyOf(crashes.values());
    }

    private void endLife() {
        NodeLife ended = life;
        if (ended == null) {
            return;
        }
        life = null;
        ended.end();
        boolean hadExited = ended.node().hasExited() && !ended.isStopping();
        ended.node().kill();
        context.program().handled(true);
        hasLastLifeExitedAfterDiskError = hadExited && ended.hasSeenDiskError();
        if (client != null) {
            if (!hadExited) {
                client.killed();
            }
        } else if (hadExited && !ended.hasSeenDiskError() && !observed.hasCorruptFile) {
            RunningNode.Crash how =
                    ended.node().crash(ended.whyMuted().map(Sentences::text).orElse(""));
            NodeProblem problem = new NodeProblem(NodeProblem.Type.CRASHED, id, NodeLife.fitting(how.why(), isServer));
            crashProblem = Objects.requireNonNullElse(crashProblem, problem);
            String damage = diskDamageAtStart.isEmpty()
                    ? ""
                    : "\n\nBefore " + id + " was started again, " + diskDamageAtStart + ".";
            crashes.putIfAbsent(how.place(), new NodeFailure(problem.warning(), how.output() + damage, how.place()));
        }
    }

    /** At how many different places the node has crashed in its earlier lives. */
    public int countCrashPlaces() {
        return crashes.size();
    }

    /** When the current or last life began, on the event loop's clock. */
    public long startedNanos() {
        return startedNanos;
    }

    /** The first crash, in a form that can be combined with the crashes of other nodes. */
    public Optional<NodeProblem> crashProblem() {
        return Optional.ofNullable(crashProblem);
    }

    /** What the bench has seen of the node's communication with its peers, in all lives. */
    public PeerTraffic peerTraffic() {
        return observed.peerTraffic;
    }

    /** Whether the node has used TCP or UDP in any life. */
    public boolean usesSockets() {
        return observed.usesSockets;
    }

    /** Whether the node was muted in any life. */
    public boolean wasMuted() {
        return observed.wasMuted;
    }

    /**
     * Whether the node was muted for another reason than a reply to a client that had left, which a fault can cause.
     */
    public boolean printedBadLine() {
        return observed.printedBadLine;
    }

    /** Whether it was started, and has neither been killed nor crashed since. True for a paused node. */
    public boolean isRunning() {
        return life != null && !life.node().hasExited();
    }

    public boolean isPaused() {
        return life != null && life.isPaused();
    }

    /**
     * Whether a message may still come in this life. False if it is muted, or has exited and all its output was read.
     */
    @Override
    public boolean canSend() {
        return life != null && life.canSend();
    }

    /** Whether it ended by itself in this life, without a stop signal, and all its output was read. */
    public boolean hasCrashed() {
        return life != null && life.hasExited() && !life.isStopping();
    }

    @Override
    public List<Message> lastSent() {
        return life == null ? List.of() : life.lastSent();
    }

    @Override
    public RunningNode.Silence explainSilence(long nanos) {
        if (life == null) {
            return new RunningNode.Silence(new Sentences("it is not running", ""), false);
        }
        Optional<Sentences> whyMuted = life.whyMuted();
        return whyMuted.isEmpty() ? life.node().explainSilence(nanos) : new RunningNode.Silence(whyMuted.get(), false);
    }

    /** The last lines on the stdout of the node's current life, or an empty text. */
    public String stdoutTail() {
        return life == null ? "" : life.node().stdoutTail();
    }

    @Override
    public Optional<String> stderrTail() {
        return Optional.ofNullable(life).flatMap(current -> current.node().stderrTail());
    }

    @FunctionalInterface
    public interface NodeLog {
        /** Takes a line without its line break. Can be called from any thread. */
        void line(String line);
    }

    /** A node that could not be started, did not answer {@code init}, or crashed. The message is for the user. */
    public static final class NodeFailure extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Warning warning;
        private final String place;

        /** @param node its log may contain more details; empty if the failure belongs to no particular node */
        public NodeFailure(String node, String message) {
            super(message);
            this.warning = new Warning(Warning.Kind.CRASH, node, message);
            this.place = "";
        }

        /** @param output what the node printed, for the end of the message */
        public NodeFailure(Warning warning, String output) {
            this(warning, output, "");
        }

        public NodeFailure(Warning warning, String output, String place) {
            super(warning.text() + output);
            this.warning = warning;
            this.place = place;
        }

        /** How and where the node's program failed, for the failure's signature; empty if that is unknown. */
        public String place() {
            return place;
        }

        public Warning warning() {
            return warning;
        }

        /** The same output below another warning. */
        public NodeFailure with(Warning other) {
            return new NodeFailure(
                    other, String.valueOf(getMessage()).substring(warning.text().length()), place);
        }
    }
}
