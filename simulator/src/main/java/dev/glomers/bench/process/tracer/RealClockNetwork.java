package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.ProcessFamily;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network that the nodes of one test on the real clock share, so that they reach each other but nothing else. An idle
 * process keeps its namespace alive while nodes restart. That process ends with its stdin, even if this JVM is killed.
 */
public final class RealClockNetwork implements AutoCloseable {
    private final RealClockIsolation isolation;
    private @Nullable ProcessFamily keeper;

    public RealClockNetwork(RealClockIsolation isolation) {
        this.isolation = isolation;
    }

    public RealClockIsolation isolation() {
        return isolation;
    }

    /** The words before a node's command that put it into this network. The first call creates the network. */
    public List<String> prefix() throws IOException {
        if (isolation != RealClockIsolation.LOOPBACK) {
            return isolation.prefix();
        }
        if (keeper == null) {
            // shell: the script is constant
            ProcessBuilder idle = new ProcessBuilder("/bin/sh", "-c", "echo; read -r line").redirectErrorStream(true);
            keeper = ProcessFamily.start(isolation.prefix(), idle);
            awaitNamespace(keeper.root());
        }
        return List.of(
                TracerProgram.ours().file().toString(),
                "--network-of",
                Long.toString(keeper.root().pid()));
    }

    /** A node that joined earlier would stay in this machine's network. */
    private static void awaitNamespace(Process process) throws IOException {
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null || !line.isEmpty()) {
            throw new IOException("Cannot create a network namespace for the test" + (line == null ? "" : ": " + line));
        }
    }

    @Override
    public void close() {
        if (keeper != null) {
            keeper.end();
        }
    }
}
