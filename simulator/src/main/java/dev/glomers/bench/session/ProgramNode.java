package dev.glomers.bench.session;

import dev.glomers.bench.client.ReportedLine;
import dev.glomers.bench.sim.ClientListener;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.PeerTraffic;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One node of a client program, in all of its lives. */
final class ProgramNode implements ClientListener {
    private static final int OUTPUT_LINES = 8;
    private static final int LINE_LENGTH = 200;

    private enum State {
        UNSTARTED,
        WORKING,
        /** The program has asked for the end of the faults, and has no answer yet. */
        WAITING,
        /** The program has its answer, so its operations are final. */
        FINISHING,
        KILLED,
        EXITED
    }

    private final String id;
    private final TestNode node;
    private final EventLoop loop;
    private final ReportedOps ops;
    private final boolean reportsOperations;
    private final Runnable onChange;
    private final Deque<String> output = new ArrayDeque<>();
    private State state = State.UNSTARTED;
    private long startNanos;
    private @Nullable Sentences mistake;

    /** @param onChange is called when the program begins to wait, exits, or makes a mistake */
    ProgramNode(String id, Cluster cluster, ReportedOps ops, boolean reportsOperations, Runnable onChange) {
        this.id = id;
        this.node = cluster.node(id);
        this.loop = cluster.loop();
        this.ops = ops;
        this.reportsOperations = reportsOperations;
        this.onChange = onChange;
    }

    @Override
    public void started() {
        state = State.WORKING;
        startNanos = loop.nowNanos();
        output.clear();
    }

    @Override
    public boolean printed(String text) {
        ReportedLine line = ReportedLine.read(text);
        if (mistake != null || line instanceof ReportedLine.Text) {
            return false;
        }
        Optional<Sentences> problem = Optional.empty();
        if (line instanceof ReportedLine.Heal) {
            problem = awaitHealing();
        } else if (!reportsOperations) {
            // Such a program may print any JSON. A test that ignored its operations could pass wrongly, though.
            if (!(line instanceof ReportedLine.Operation operation
                    && operation.f().isString())) {
                return false;
            }
            problem = Optional.of(new Sentences("the workload has no operations", "add operations and check to it"));
        } else if (line instanceof ReportedLine.Operation operation) {
            problem = ops.add(operation, state == State.FINISHING);
        } else if (line instanceof ReportedLine.Malformed malformed) {
            problem = Optional.of(malformed.why());
        }
        problem.ifPresent(why -> {
            String quoted = "The line: " + QuotedOutput.of(text, LINE_LENGTH);
            mistake = new Sentences(why.cause(), why.fix(), quoted)
                    .after("The client " + id + " printed a line for the test, but ");
            onChange.run();
        });
        return problem.isEmpty();
    }

    private Optional<Sentences> awaitHealing() {
        if (state != State.WORKING) {
            return Optional.of(new Sentences(
                    "it has asked to heal before", "print heal once, when all threads of the program have stopped"));
        }
        state = State.WAITING;
        onChange.run();
        return Optional.empty();
    }

    /** Answers the program if it waits for that. */
    void announceHealing() {
        if (state == State.WAITING) {
            state = State.FINISHING;
            node.tell(new Message("c0", id, Json.body("heal_ok")));
        }
    }

    @Override
    public void logged(String line) {
        if (!line.isBlank()) {
            if (output.size() == OUTPUT_LINES) {
                output.removeFirst();
            }
            output.addLast(QuotedOutput.of(line.strip(), LINE_LENGTH));
        }
    }

    @Override
    public void exited(int status) {
        end((long) status, "the client exited");
        onChange.run();
    }

    /** Ends the program's part of the history, if the program is still running. */
    void timeOut() {
        if (isRunning()) {
            end(ProgramOps.TIMEOUT, "the test ended");
        }
    }

    private void end(Object status, String why) {
        state = State.EXITED;
        ops.abandonAll(why);
        ops.addExit(status, status.equals(0L) ? List.of() : List.copyOf(output));
    }

    @Override
    public void killed() {
        // After a mistake, the test ends without a history.
        if (isRunning() && mistake == null) {
            state = State.KILLED;
            ops.abandonAll("the client was killed");
        }
    }

    @Override
    public boolean isDown() {
        return state == State.KILLED;
    }

    boolean isRunning() {
        return isBusy() || isWaiting();
    }

    /** Whether the program runs, and does not wait for the test. */
    boolean isBusy() {
        return state == State.WORKING || state == State.FINISHING;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    /** When the program was last started, on the event loop. */
    long startNanos() {
        return startNanos;
    }

    /** A line that the program has got wrong. */
    Optional<Sentences> mistake() {
        return Optional.ofNullable(mistake);
    }

    /** Says if the times of the program's operations cannot be right, so that a check could blame a correct system. */
    Optional<Sentences> wrongTimes() {
        if (!ops.areMostInstant() || node.peerTraffic() == PeerTraffic.NONE) {
            return Optional.empty();
        }
        return Optional.of(new Sentences(
                "The client " + id + " uses the network, but reported almost all successful operations at the moment"
                        + " of their invocations, so their times cannot be right",
                "print invoke before the request and the completion after it, and flush stdout after each line"));
    }
}
