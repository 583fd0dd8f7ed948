package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.LineSplitter;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.os.Uninterrupted;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A running tracer and the pipes to it. The owner must kill it when the node's life ends. */
final class TracerProcess {
    private final Process process;
    private final Supplier<Duration> age = SearchBudget.stopwatch();
    private final OutputStream commands;
    private final LineSplitter events;

    /** These events came while {@link #requestThreads} or {@link #awaitFirstStep} waited. */
    private final Deque<byte[]> postponed = new ArrayDeque<>();

    /** How a tracer has ended: its own exit code, and what it wrote to stderr. */
    record Exit(int code, String message) {}

    /** Starts the tracer, which runs its node until that is idle for the first time. */
    TracerProcess(ProcessBuilder builder) throws IOException {
        process = builder.start();
        TestThreads.add(process);
        commands = process.getOutputStream();
        events = new LineSplitter(process.getInputStream(), TracerProtocol.MAX_LINE_BYTES);
    }

    /** Waits until the node is idle for the first time or has exited, and keeps its events. */
    void awaitFirstStep() {
        for (byte[] line = readLine(); line != null; line = readLine()) {
            postponed.add(line);
            if (TracerProtocol.endsStep(line)) {
                return;
            }
        }
    }

    /** Sends a command without waiting for its events. */
    void send(TracerCommand command) {
        try {
            TracerProtocol.write(command, commands);
            commands.flush();
        } catch (IOException e) {
            // The tracer has exited. The caller learns that from nextEvent.
        }
    }

    /** Waits for the next event. Returns null if the tracer has exited. */
    @Nullable
    TracerEvent nextEvent() {
        byte[] line = nextLine();
        return line == null ? null : TracerProtocol.parse(line);
    }

    /** The CPU time of the tracer and of the node's running processes. Unlike a request, this does not disturb them. */
    Duration cpuTime() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Leaves out the tracer itself, and includes the processes that have ended, such as a compiler. */
    Optional<Duration> cpuTimeOfNodeAbove(Duration limit) {
        // One thread runs at a time, so a younger node saves the costly search of all processes.
        if (age.get().compareTo(limit) <= 0) {
            return Optional.empty();
        }
        return process.children()
                .map(ProcessCpu::ofTree)
                .reduce(Duration::plus)
                .filter(time -> time.compareTo(limit) > 0);
    }

    /** Asks for the node's CPU time, and discards all events before the response. Returns null if there is none. */
    TracerEvent.@Nullable CpuTime requestCpuTime() {
        send(new TracerCommand.ReportCpu());
        for (byte[] line = nextLine(); line != null; line = nextLine()) {
            if (TracerProtocol.isCpuTime(line)) {
                return (TracerEvent.CpuTime) TracerProtocol.parse(line);
            }
        }
        return null;
    }

    /** Asks for the node's threads, and keeps the events before the response. Empty if the tracer has exited. */
    List<StoppedProcess> requestThreads() {
        send(new TracerCommand.Inspect());
        List<String> threads = new ArrayList<>();
        for (byte[] line = readLine(); line != null; line = readLine()) {
            String text = new String(line, UTF_8);
            if (text.equals(DebugProtocol.END_OF_THREADS)) {
                return DebugProtocol.parseThreads(threads);
            } else if (text.startsWith(DebugProtocol.THREAD)) {
                threads.add(text);
            } else {
                postponed.add(line);
            }
        }
        return List.of();
    }

    private byte @Nullable [] nextLine() {
        return postponed.isEmpty() ? readLine() : postponed.remove();
    }

    private byte @Nullable [] readLine() {
        try {
            return events.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the tracer has exited. Call it after {@link #nextEvent} has returned null. */
    Exit awaitExit() {
        try {
            String message = new String(process.getErrorStream().readAllBytes(), UTF_8).strip();
            return new Exit(process.onExit().join().exitValue(), message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Kills the tracer, and with it the node. Its remaining events stay readable. The signal is SIGTERM, because the
     * process is the tracer's reaper, which has to collect the CPU time of the node.
     */
    void kill() {
        process.toHandle().destroy();
    }

    /** Does the same as {@link #kill}, and waits until the tracer is gone. */
    void killAndWait() {
        kill();
        while (process.isAlive()) {
            Uninterrupted.run(process::waitFor);
        }
        unregister();
    }

    /**
     * Does the same as {@link #kill}, and leaves the wait to the test's directory. Linux takes some 50 ms to close a
     * tracer's packet sockets, and so does that for all nodes of a test at once.
     */
    void killInBackground(TemporaryDirectory temporary) {
        kill();
        temporary.addDyingUser(process);
        unregister();
    }

    /** Stops counting the tracer among the processes of this test's thread. Call it once the node has exited. */
    void unregister() {
        TestThreads.remove(process);
    }
}
