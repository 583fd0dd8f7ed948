package dev.glomers.bench.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.tracer.DebugReport;
import dev.glomers.bench.process.tracer.NetworkNeeded;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.session.EndlessNodes;
import dev.glomers.bench.sim.Seconds;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A command of the user that runs inside a node. The whole system goes on while the command works or waits for a
 * response, and stands still while it waits for input.
 */
public final class Guest {
    private static final long MAX_WAIT_NANOS = 60_000_000_000L;

    /** Supplies the input of an interactive command. */
    public interface Input {
        /**
         * Waits for the next line, which comes without its line break. Empty at the end of the input.
         *
         * @param hasPrompt whether the output ends within a line. Without a terminal, many programs show no prompt
         */
        Optional<String> nextLine(boolean hasPrompt) throws IOException;
    }

    private final StoppableRun replay;
    private final String id;
    private final TracedNode node;
    private final OutputStream output;
    private OptionalInt exitCode = OptionalInt.empty();
    private boolean waitsForInput;
    private boolean hasPrompt;

    Guest(StoppableRun replay, String id, TracedNode node, OutputStream output) {
        this.replay = replay;
        this.id = id;
        this.node = node;
        this.output = output;
    }

    /** Runs the command to its end, and returns its exit code. */
    public int run(List<String> words, Optional<Input> input) throws IOException, InterruptedException {
        replay.listen(this::accept);
        try {
            node.startGuest(words, input.isPresent());
            for (awaitGuest(); exitCode.isEmpty(); awaitGuest()) {
                Optional<String> line = input.orElseThrow().nextLine(hasPrompt);
                hasPrompt = false;
                waitsForInput = false;
                line.ifPresentOrElse(text -> node.writeToGuest((text + "\n").getBytes(UTF_8)), node::endInputOfGuest);
            }
            return exitCode.getAsInt();
        } catch (NetworkNeeded e) {
            throw new DebugException("The command needs a network, but the nodes of this test have none.");
        } catch (EndlessNodes e) {
            throw new DebugException("The command was given up: " + e.getMessage());
        } finally {
            replay.listen(report -> {});
        }
    }

    private void awaitGuest() throws InterruptedException {
        StoppableLoop loop = replay.loop();
        long endNanos = loop.nowNanos() + MAX_WAIT_NANOS;
        while (exitCode.isEmpty() && !waitsForInput) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            } else if (!replay.traced(id).equals(Optional.of(node))) {
                throw new DebugException(id + " has ended or was killed, and the command with it.");
            } else if (loop.nextDueNanos() > endNanos) {
                throw new DebugException("The command was given up, because it had not ended after "
                        + Seconds.shown(MAX_WAIT_NANOS) + " of virtual time.");
            }
            loop.runNextTask();
        }
    }

    private void accept(DebugReport report) {
        if (report instanceof DebugReport.GuestOutput written) {
            try {
                output.write(written.bytes());
                output.flush();
                hasPrompt = written.bytes()[written.bytes().length - 1] != '\n';
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else if (report instanceof DebugReport.GuestExited exited) {
            exitCode = OptionalInt.of(exited.code());
        } else if (report instanceof DebugReport.GuestReads) {
            waitsForInput = true;
        }
    }
}
