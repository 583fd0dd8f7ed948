package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.LineSplitter.Unended;
import dev.glomers.bench.process.ProcessReport;
import dev.glomers.bench.process.tracer.SocketUse.Endpoint;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.Sentences;
import java.util.Optional;

/**
 * Passes on what a traced node does during its steps: its output, its traffic, and the tracer's observations. The
 * events that end a step are handled by {@link TracedNode}.
 */
final class TracedNodeEvents {
    private static final String SLEPT_IN_KERNEL =
            "waited for something that virtual time can't control, such as a FIFO or the network, so another"
                    + " run with the same seed may differ";

    private static final String REAL_STATE =
            "asked for something that Glomers does not simulate, such as the timestamps of packets or the table in"
                    + " /proc/net/tcp, so another run with the same seed may differ";

    private static final String SPUN_FOR_HELD_THREAD =
            "kept computing while one of its threads was preempted, probably to wait for it. Glomers interrupted that, so"
                    + " another run with the same seed may differ";

    private final TracedProgram program;
    private final NodeLife life;
    private final ProcessReport report;
    private Unended partialLine = Unended.NOTHING;
    private boolean usesSockets;
    private boolean hasSentSegments;
    private Optional<TracerEvent.Cause> cause = Optional.empty();
    private boolean writesFiles;
    private boolean isMuted;

    TracedNodeEvents(TracedProgram program, NodeLife life, ProcessReport report) {
        this.program = program;
        this.life = life;
        this.report = report;
    }

    /**
     * Handles one event. The network may call back into the node before this method returns.
     *
     * @throws NetworkNeeded if the test has to start again with another kind of network
     */
    void accept(TracerEvent event) {
        SocketUse sockets = program.observers().sockets();
        if (event instanceof TracerEvent.Output output) {
            partialLine = Unended.NOTHING;
            program.disk().ifPresent(TracedDisk::noteMessage);
            report.printed(output.line());
            isMuted = isMuted || !life.printed(output.line(), output.hasLineBreak());
        } else if (event instanceof TracerEvent.PartialOutput partial) {
            partialLine = new Unended(partial.bytes(), QuotedOutput.of(partial.beginning()));
        } else if (event instanceof TracerEvent.Log log) {
            String line = program.temporary().withoutName(log.line());
            report.logged(line);
            life.log(line);
        } else if (event instanceof TracerEvent.Sent sent) {
            hasSentSegments = true;
            program.disk().ifPresent(TracedDisk::noteMessage);
            sockets.noteSent();
            life.send(sent.segment());
        } else if (event instanceof TracerEvent.Listens listens) {
            sockets.addListener(new Endpoint(life.id(), listens.kind(), listens.address()));
        } else if (event instanceof TracerEvent.ReachesOutside outside) {
            sockets.addDestination(new Endpoint(life.id(), outside.kind(), outside.address()));
        } else if (event instanceof TracerEvent.LooksUpName) {
            sockets.addLookup(life.id());
        } else if (event instanceof TracerEvent.UsesSockets) {
            usesSockets = true;
            sockets.noteIpSocket();
        } else if (event instanceof TracerEvent.NeedsNetwork) {
            throw new NetworkNeeded(life.id());
        } else if (event instanceof TracerEvent.WantsArchive) {
            throw new JvmStarts.ArchiveWanted();
        } else if (event instanceof TracerEvent.OfDisk ofDisk) {
            program.disk().ifPresent(disk -> disk.accept(ofDisk.report(), life));
        } else if (event instanceof TracerEvent.OfThreads ofThreads) {
            program.observers().threads().accept(ofThreads.report());
        } else if (event instanceof TracerEvent.WritesFiles) {
            writesFiles = true;
        } else if (event instanceof TracerEvent.Cause next) {
            cause = Optional.of(next);
        } else if (event instanceof TracerEvent.Nondeterminism reason) {
            noteNondeterminism(reason);
        } else {
            throw new IllegalStateException("virtual-time sent " + event + " in the middle of a step");
        }
    }

    private void noteNondeterminism(TracerEvent.Nondeterminism reason) {
        Optional<TracerEvent.Cause> known = cause;
        cause = Optional.empty();
        if (reason == TracerEvent.Nondeterminism.SPUN_FOR_HELD_THREAD) {
            program.observers().threads().noteSpin();
        }
        program.monitoring().noteChance();
        String where = known.map(this::describe).orElse("");
        switch (reason) {
            case BUSY_LOOP -> {
                String limit = Seconds.shown(program.monitoring().computeLimit().toNanos());
                String thread =
                        known.map(each -> ", in " + each.threadInWords()).orElse("");
                program.observers().onBusyLoop().accept("used " + limit + " of CPU time without a pause" + thread);
            }
            case REAL_CONNECTION -> program.observers().sockets().noteRealTime(where);
            case SLEPT_IN_KERNEL ->
                life.warn(NodeProblem.Type.NONDETERMINISM, new Sentences(SLEPT_IN_KERNEL, "", where));
            case SPUN_FOR_HELD_THREAD ->
                life.warn(NodeProblem.Type.NONDETERMINISM, new Sentences(SPUN_FOR_HELD_THREAD, "", where));
            case REAL_STATE -> life.warn(NodeProblem.Type.NONDETERMINISM, new Sentences(REAL_STATE, "", where));
        }
    }

    private String describe(TracerEvent.Cause known) {
        return "It first happened on " + life.id() + " at " + Seconds.shown(known.timeNanos()) + ", in "
                + known.threadInWords()
                + (known.syscall().isEmpty() ? "." : ", in the system call " + known.syscall() + ".");
    }

    /** Returns the end of the node's stdout that has no line break yet. */
    Unended partialLine() {
        return partialLine;
    }

    /** Returns whether the node has used an IP socket. */
    boolean usesSockets() {
        return usesSockets;
    }

    /** Returns whether the node has sent anything through a socket to another machine. */
    boolean hasSentSegments() {
        return hasSentSegments;
    }

    /** Returns whether the node has opened any file for writing. */
    boolean writesFiles() {
        return writesFiles;
    }

    /** Returns whether the test has stopped accepting the node's output. */
    boolean isMuted() {
        return isMuted;
    }
}
