package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.NodeEnd;
import dev.glomers.bench.process.ProcessReport;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.races.NodeThreads;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.bench.process.tracer.TracerCommand.GuestAction;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.RunningNode.Crash;
import dev.glomers.bench.sim.RunningNode.Silence;
import dev.glomers.bench.sim.Segment;
import dev.glomers.node.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One life of a node that runs as a process in virtual time, in any language. This class keeps the node's tracer in
 * step with the event loop: it sends a command for each message and each deadline of the node, and reads events until
 * the node is idle again.
 *
 * <p>If the node's next input is certain, the command is sent early, and the node runs ahead in parallel with the
 * others. Its events then wait in the pipe, and each step is read only when the event loop has reached its time. So the
 * history is the same as without running ahead. A node stops running ahead when it first uses an IP socket, because a
 * segment may arrive at any time from then on.
 */
public final class TracedNode implements RunningNode, NodeThreads.Tracer {
    /** A node that does not read its stdin is killed once more input than this is waiting. */
    private static final long MAX_UNREAD_BYTES = 64L << 20;

    /**
     * A muted node may print without end, so it runs at most once in this interval. A node that has sent segments is
     * exempt, because its peers would notice the delay.
     */
    private static final long MUTED_INTERVAL_NANOS = 1_000_000_000;

    /**
     * Only messages that fit into the pipe are sent early. Writing a longer one could block while the tracer is waiting
     * for its events to be read, which would be a deadlock.
     */
    private static final int MAX_EARLY_BYTES = 4_000;

    /** A node gets this long to exit after the end of its input. */
    private static final long EXIT_NANOS = 2_000_000_000;

    /** Commands are numbered in the order of sending. The start of the tracer counts as the first. */
    private static final long START_COMMAND = 1;

    private static final long NO_COMMAND = 0;
    private static final int RUNNING = -1;

    private final TracedProgram program;
    private final NodeLife life;
    private final TracerProcess tracer;
    private final ProcessReport report;
    private final TracedNodeEvents events;

    /** Present if the node shares volumes. It then never runs at the same time as one of these. */
    private final Optional<VolumePeers> peers;

    /** Empty for a server, which gets no messages on its stdin. */
    private final Optional<StdinReads> reads;

    /** The offset that the tracer knows. A paused node learns of a new one only when it continues. */
    private Duration clockOffset;

    private boolean awaitsPeers;
    private boolean willWakeUp;

    private long sentCommands = START_COMMAND;
    private long completedCommands;
    private long receivedInputs;
    private List<Packet> lastInput = List.of();

    /** The command that has already carried the next message, or {@link #NO_COMMAND}. */
    private long earlyCommand = NO_COMMAND;

    /** The node has been allowed to run ahead up to this time. */
    private long aheadUntilNanos;

    /** Wakes the node at {@link #deadlineNanos}. It is null if the node only waits for input. */
    private @Nullable Timer deadlineTimer;

    private long deadlineNanos;

    /** False before the first step has been read, and while a step is being read. */
    private boolean isBetweenSteps;

    private int exitStatus = RUNNING;

    /** Whether the node has exited by itself, and not because the test was interrupted. */
    private boolean hasExited;

    /** Present once the node belongs to a replay that can be stopped. */
    private @Nullable Consumer<DebugReport> debugger;

    TracedNode(
            TracedProgram program,
            NodeLife life,
            TracerProcess tracer,
            Optional<VolumePeers> peers,
            Optional<StdinReads> reads) {
        this.reads = reads;
        this.peers = peers;
        this.program = program;
        this.life = life;
        this.tracer = tracer;
        this.clockOffset = life.machine().clockOffset();
        this.report = new ProcessReport(program.node());
        this.events = new TracedNodeEvents(program, life, report);
    }

    /** Waits until the node is idle for the first time. */
    void awaitStart() {
        awaitCompletion(START_COMMAND);
    }

    @Override
    public void expect(Packet message, long atNanos) {
        if (!mayRunAhead()) {
            return;
        }
        byte[] line = input(List.of(message));
        if (line.length <= MAX_EARLY_BYTES) {
            aheadUntilNanos = atNanos;
            earlyCommand = send(new TracerCommand.Input(atNanos, line, true));
        }
    }

    @Override
    public void expectNothingBefore(long nanos) {
        if (mayRunAhead() && areAllCommandsComplete() && deadlineTimer != null && deadlineNanos < nanos) {
            aheadUntilNanos = nanos;
            send(new TracerCommand.RunBefore(nanos));
        }
    }

    private boolean mayRunAhead() {
        return program.settings().mayRunAhead()
                && peers.isEmpty()
                && debugger == null
                && !events.usesSockets()
                && !events.isMuted()
                && exitStatus == RUNNING;
    }

    @Override
    public void receive(Segment segment) {
        awaitStart();
        if (events.usesSockets()) {
            execute(new TracerCommand.Deliver(life.nowNanos(), segment));
        } else if (segment.kind() == Segment.Kind.CONNECT && exitStatus == RUNNING) {
            // The node's kernel would do the same, but the node may already have run past this moment.
            life.send(segment.answer(Segment.Kind.REFUSED));
        } else if (segment.kind() == Segment.Kind.DATAGRAM && !segment.isForGroup() && exitStatus == RUNNING) {
            life.send(segment.answer(Segment.Kind.UNREACHABLE));
        }
    }

    @Override
    public void receiveTogether(List<Segment> segments) {
        awaitCompletion(sentCommands);
        for (Segment segment : segments) {
            sendWithoutResponse(new TracerCommand.Deposit(life.nowNanos(), segment));
        }
        if (exitStatus == RUNNING) {
            execute(new TracerCommand.Advance(life.nowNanos()));
        }
    }

    @Override
    public void receive(Packet message) {
        receiveInOneRead(List.of(message));
    }

    @Override
    public boolean readsLate(Packet message) {
        return reads.isPresent() && reads.get().isLate(message);
    }

    @Override
    public void receiveInOneRead(List<Packet> messages) {
        awaitStart();

        for (Packet message : messages) {
            report.told(message.stdinLine());
        }
        if (earlyCommand == NO_COMMAND) {
            awaitCompletion(sentCommands);
        }
        receivedInputs++;
        lastInput = messages;
        long command = earlyCommand == NO_COMMAND
                ? send(new TracerCommand.Input(life.nowNanos(), input(messages), false))
                : earlyCommand;
        earlyCommand = NO_COMMAND;
        awaitCompletion(command);
    }

    private byte[] input(List<Packet> messages) {
        return reads.isPresent() ? reads.get().input(messages) : messages.get(0).stdinLine();
    }

    private void onDeadline() {
        deadlineTimer = null;
        if (areAllCommandsComplete()) {
            execute(new TracerCommand.Advance(life.nowNanos()));
        } else if (events.isMuted() || life.nowNanos() < aheadUntilNanos) {
            // The node has run ahead, so the step for this deadline needs no command.
            readStep();
        }
    }

    /** Gives the node a step after this delay, if it waits for something that a node with shared volumes can do. */
    void wakeIfWaiting(long delayNanos) {
        // The events of the first step may still be unread.
        if (willWakeUp || (!awaitsPeers && completedCommands >= START_COMMAND)) {
            return;
        }
        willWakeUp = true;
        life.schedule(delayNanos, () -> {
            willWakeUp = false;
            awaitStart();
            if (awaitsPeers && exitStatus == RUNNING) {
                execute(new TracerCommand.Advance(life.nowNanos()));
            }
        });
    }

    /** Completes all earlier commands, and then this one. */
    private void execute(TracerCommand command) {
        awaitCompletion(sentCommands);
        awaitCompletion(send(command));
    }

    /** Returns the number of the command. */
    private long send(TracerCommand command) {
        tracer.send(command);
        return ++sentCommands;
    }

    private boolean areAllCommandsComplete() {
        return completedCommands == sentCommands;
    }

    /**
     * Reads steps until this command is complete. Later commands may be sent meanwhile: if the node sends a message to
     * itself, the network calls {@link #expect} in the middle of a step.
     */
    private void awaitCompletion(long command) {
        while (completedCommands < Math.min(command, sentCommands) && exitStatus == RUNNING) {
            readStep();
        }
    }

    /** Handles events until the node is idle or has exited. */
    private void readStep() {
        isBetweenSteps = false;
        life.machine().noteRun(life.nowNanos() + clockOffset.toNanos());
        TestThreads.await(life.id());
        try {
            while (!isBetweenSteps) {
                if (Thread.currentThread().isInterrupted()) {
                    // Otherwise a node that prints without end would keep this loop running.
                    tracer.kill();
                }
                TracerEvent event = tracer.nextEvent();
                if (event == null) {
                    onTracerExit(tracer.awaitExit());
                } else if (event instanceof TracerEvent.Idle idle) {
                    onIdle(idle);
                } else if (event instanceof TracerEvent.Exited exited) {
                    onNodeExit(exited.status());
                } else if (event instanceof TracerEvent.OfDebugger ofDebugger) {
                    onDebugReport(ofDebugger.report());
                } else if (event instanceof TracerEvent.Acted acted) {
                    peers.orElseThrow().wakeOthers(this, Math.max(0, acted.untilNanos() - life.nowNanos()));
                } else if (event instanceof TracerEvent.Awaits awaits) {
                    awaitsPeers = awaits.isWaiting();
                } else {
                    events.accept(event);
                }
            }
        } finally {
            TestThreads.stopWaiting();
        }
    }

    private void onDebugReport(DebugReport debugReport) {
        Objects.requireNonNull(debugger, "the node has no debugger").accept(debugReport);
        if (debugReport instanceof DebugReport.Stopped) {
            tracer.send(new TracerCommand.Resume());
        }
    }

    private void onIdle(TracerEvent.Idle idle) {
        isBetweenSteps = true;
        if (idle.completesCommand()) {
            completedCommands++;
        }
        if (events.usesSockets()) {
            forgetCommandsToRunAhead();
        }
        checkIsInStep(idle);
        program.observers().threads().afterStep();
        scheduleDeadline(idle.nextDeadlineNanos());
        lastInput.forEach(message -> message.setLeftInStdin(idle.unreadBytes() > 0));
        if (idle.unreadBytes() > MAX_UNREAD_BYTES) {
            report.endedForUnreadInput(idle.unreadBytes());
            tracer.kill();
            onNodeExit(NodeEnd.KILLED);
        }
    }

    /** The tracer has ended its command with this step, and ignores those that were sent early. */
    private void forgetCommandsToRunAhead() {
        sentCommands = completedCommands;
        earlyCommand = NO_COMMAND;
    }

    /** A step must be read at its own time and after the same messages, or else running ahead has changed the run. */
    private void checkIsInStep(TracerEvent.Idle idle) {
        boolean isInStep = idle.stepNanos() == life.nowNanos() && idle.inputLines() == receivedInputs;
        if (!isInStep && !events.isMuted() && completedCommands > START_COMMAND) {
            throw new IllegalStateException("a node did at " + life.nowNanos() + " ns, after " + receivedInputs
                    + " inputs, what it should do at " + idle.stepNanos() + " ns, after " + idle.inputLines());
        }
    }

    /** Keeps the timer if the deadline is unchanged. A negative time means that the node has no deadline. */
    private void scheduleDeadline(long nanos) {
        if (deadlineTimer != null && nanos != deadlineNanos) {
            deadlineTimer.cancel();
            deadlineTimer = null;
        }
        deadlineNanos = nanos;
        if (deadlineTimer == null && nanos >= 0) {
            boolean isThrottled = events.isMuted() && !events.hasSentSegments();
            long delayNanos = Math.max(nanos - life.nowNanos(), isThrottled ? MUTED_INTERVAL_NANOS : 0);
            deadlineTimer = life.schedule(delayNanos, this::onDeadline);
        }
    }

    /** Handles a tracer that has exited without reporting the exit of its node. */
    private void onTracerExit(TracerProcess.Exit exit) {
        if (exit.code() == TracerProtocol.EXIT_NODE_TIMEOUT) {
            life.log(exit.message());
            program.observers().onBusyLoop().accept("did not become idle for minutes (" + exit.message() + ")");
        }
        if (exit.code() == TracerProtocol.EXIT_TRACER_FAILED) {
            throw new TracerFailure("Node " + life.id() + " could not continue: " + exit.message());
        }
        report.logged(exit.message());
        onNodeExit(NodeEnd.KILLED);
    }

    private void onNodeExit(int status) {
        isBetweenSteps = true;
        exitStatus = status;
        if (report.mayLackMemory(status)) {
            program.monitoring().noteChance();
        }
        tracer.unregister();
        peers.ifPresent(others -> others.leave(this));
        hasExited = !Thread.currentThread().isInterrupted();
        if (hasExited) {
            life.exited(report.ofEnd(status));
        }
    }

    /** Call this only just before the node ends, because it discards the steps that the node has run ahead. */
    private void recordCpuTime() {
        TracerEvent.CpuTime cpu = tracer.requestCpuTime();
        if (cpu != null) {
            program.observers().cpu().add(cpu.totalNanos(), cpu.busiestSecondNanos());
        }
    }

    /** Begins or ends a fault of the disk after the current step. Has no effect once this life has ended. */
    void changeDisk(String fault) {
        life.schedule(0, () -> {
            if (exitStatus == RUNNING) {
                execute(new TracerCommand.ChangeDisk(life.nowNanos(), fault));
            }
        });
    }

    /** Sends a power failure, and returns the tracer, which reports the losses. Null if this life has already ended. */
    @Nullable
    TracerProcess endWith(String powerFailure) {
        awaitCompletion(sentCommands);
        if (exitStatus != RUNNING) {
            // The state of the disk is complete only when the tracer is gone.
            tracer.killAndWait();
            return null;
        }
        recordCpuTime();
        send(new TracerCommand.ChangeDisk(life.nowNanos(), powerFailure));
        exitStatus = NodeEnd.KILLED;
        return tracer;
    }

    @Override
    public void survey(int steps) {
        sendWithoutResponse(new TracerCommand.Survey(steps));
    }

    @Override
    public void preempt(int id, Preemption preemption, boolean findsCallers) {
        sendWithoutResponse(new TracerCommand.Preempt(id, preemption, findsCallers));
    }

    /**
     * Returns the node's processes and their threads, in the order of their start. The run does not change. A node
     * that runs ahead is seen after the steps that it was allowed. Empty if this life has ended.
     */
    public List<StoppedProcess> inspect() {
        return exitStatus == RUNNING ? tracer.requestThreads() : List.of();
    }

    /** Creates the archives of JVMs that have {@linkplain JvmStarts#learnIn listed their classes}. The node must end next. */
    public void createArchives() {
        sendWithoutResponse(new TracerCommand.Archive());
        // This response says that the tracer has finished.
        tracer.requestCpuTime();
    }

    /** Keeps the node from running ahead, and names who gets the reports about stop points and guests. */
    public void reportTo(Consumer<DebugReport> listener) {
        debugger = listener;
    }

    /** Replaces the stop points. Call {@link #reportTo} first. */
    public void stopAt(StopPoints points) {
        sendWithoutResponse(new TracerCommand.StopAt(points));
    }

    /**
     * Starts a guest: a command that is one more process of the node, and so changes the run. Call {@link #reportTo}
     * first, and call this between two tasks of the event loop.
     */
    public void startGuest(List<String> words, boolean takesInput) {
        byte[] bytes = (String.join("\0", words) + '\0').getBytes(UTF_8);
        execute(new TracerCommand.Guest(life.nowNanos(), takesInput ? GuestAction.CONVERSE : GuestAction.START, bytes));
    }

    public void writeToGuest(byte[] input) {
        execute(new TracerCommand.Guest(life.nowNanos(), GuestAction.INPUT, input));
    }

    public void endInputOfGuest() {
        execute(new TracerCommand.Guest(life.nowNanos(), GuestAction.END, new byte[0]));
    }

    void sendWithoutResponse(TracerCommand command) {
        if (exitStatus == RUNNING) {
            tracer.send(command);
        }
    }

    @Override
    public boolean hasMachine() {
        return true;
    }

    @Override
    public void setDiskFull(boolean isFull) {
        execute(new TracerCommand.SetDiskFull(life.nowNanos(), isFull));
    }

    @Override
    public void setClockOffset(Duration offset) {
        clockOffset = offset;
        execute(new TracerCommand.SetClockOffset(life.nowNanos(), offset.toNanos()));
    }

    @Override
    public boolean requestStop() {
        if (exitStatus == RUNNING) {
            execute(new TracerCommand.Stop(life.nowNanos(), program.node().stopSignal()));
        }
        return true;
    }

    @Override
    public void closeSockets() {
        killProcesses(new TracerCommand.Kill(life.nowNanos()));
    }

    @Override
    public void tearWrite(long seed) {
        killProcesses(new TracerCommand.ChangeDisk(life.nowNanos(), "tearing-kill " + seed));
    }

    /** The tracer exits after this command, so a second call has no effect. */
    private void killProcesses(TracerCommand command) {
        if (!isBetweenSteps || exitStatus != RUNNING || Thread.currentThread().isInterrupted()) {
            return;
        }
        recordCpuTime();
        send(command);
        for (TracerEvent event = tracer.nextEvent(); event != null; event = tracer.nextEvent()) {
            if (event instanceof TracerEvent.Sent sent) {
                life.send(sent.segment());
            } else if (event instanceof TracerEvent.OfDisk ofDisk && ofDisk.report() instanceof DiskReport.Torn) {
                events.accept(event);
            }
        }
    }

    @Override
    public boolean outlivesInputInChild() {
        boolean isUndisturbed =
                isBetweenSteps && debugger == null && program.disk().isEmpty() && !events.usesSockets();
        if (!isUndisturbed || inspect().size() < 2) {
            return false;
        }
        recordCpuTime();
        exitStatus = NodeEnd.KILLED;
        long endNanos = Math.max(life.nowNanos(), aheadUntilNanos);
        tracer.send(new TracerCommand.EndInput(endNanos));
        tracer.send(new TracerCommand.RunBefore(endNanos + EXIT_NANOS));
        // This discards what the node does meanwhile, which is no part of the test. Only a node that still runs
        // responds.
        return tracer.requestCpuTime() != null;
    }

    @Override
    public void kill() {
        if (deadlineTimer != null) {
            deadlineTimer.cancel();
        }
        if (peers.isPresent()) {
            releaseSharedFiles(peers.get());
        } else if (isBetweenSteps && exitStatus == RUNNING) {
            recordCpuTime();
        }
        // An idle node changes no more files, but a simulated disk goes on to work with them.
        if (isBetweenSteps && program.disk().filter(TracedDisk::isSimulated).isEmpty()) {
            tracer.killInBackground(program.temporary());
        } else {
            tracer.killAndWait();
        }
        if (exitStatus == RUNNING) {
            exitStatus = NodeEnd.KILLED;
        }
    }

    /** Lets the tracer kill the node, because only it knows when the node's locks and sockets are gone. */
    private void releaseSharedFiles(VolumePeers others) {
        // The first step has ended, even if its events are unread.
        isBetweenSteps |= completedCommands < START_COMMAND;
        closeSockets();
        others.leave(this);
    }

    @Override
    public Duration cpuTime() {
        return tracer.cpuTime();
    }

    @Override
    public Optional<Duration> cpuTimeAbove(Duration limit) {
        return tracer.cpuTimeOfNodeAbove(limit);
    }

    @Override
    public boolean mayWriteFiles() {
        return events.writesFiles();
    }

    @Override
    public boolean hasExited() {
        return hasExited;
    }

    @Override
    public int exitStatus() {
        return exitStatus;
    }

    @Override
    public Crash crash(String whyMuted) {
        return report.ofCrash(exitStatus, whyMuted);
    }

    @Override
    public Silence explainSilence(long nanos) {
        return report.ofSilence(events.partialLine(), nanos, 0, 0);
    }

    @Override
    public Optional<String> stderrTail() {
        return Optional.of(report.stderr());
    }

    @Override
    public String stdoutTail() {
        return report.stdout();
    }
}
