package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.store.Store;
import dev.glomers.bench.support.store.TestLog;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The files that grow while an attempt at a test runs: jepsen.log, the logs of the nodes, and warnings.edn. */
final class StoreLogs implements AutoCloseable {
    private static final String RUNNER = "test runner";

    private final Store store;
    private final TestPlan plan;
    private final TestLog log;
    private final LogFlusher flusher;
    private final List<NodeLogFile> nodeLogs = new CopyOnWriteArrayList<>();
    private final List<Warning> kept = new ArrayList<>();

    /** @param elapsedNanos the time since the session began */
    StoreLogs(Store store, TestPlan plan, LongSupplier elapsedNanos) throws IOException {
        this.store = store;
        this.plan = plan;
        this.log = new TestLog(store.directory().resolve("jepsen.log"), elapsedNanos);
        this.flusher = new LogFlusher(this::flush);
    }

    void info(String line) {
        log.info(RUNNER, line);
    }

    void info(String source, String line) {
        log.info(source, line);
    }

    void warn(String line) {
        log.warn(RUNNER, line);
    }

    /** Adds a warning to warnings.edn at once. The threads that read stderr also call this. */
    synchronized void keep(Warning warning) {
        kept.add(warning);
        try {
            WarningsFile.add(store.directory(), warning);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized List<Warning> kept() {
        return List.copyOf(kept);
    }

    /** @param onFull is told if the node writes more than its log can take */
    NodeLogFile nodeLog(String id, Consumer<Warning> onFull) throws IOException {
        NodeLogFile file = new NodeLogFile(id, store.nodeLog(id), plan, log, full -> {
            warn(full.text());
            keep(full);
            onFull.accept(full);
        });
        nodeLogs.add(file);
        return file;
    }

    private void flush() throws IOException {
        for (NodeLogFile each : nodeLogs) {
            each.flush();
        }
        log.flush();
    }

    /** Closes the logs of all nodes, even if closing one of them fails. What comes later is not written. */
    void closeNodeLogs() throws IOException {
        IOException first = null;
        for (NodeLogFile each : nodeLogs) {
            try {
                each.close();
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    @Override
    public void close() throws IOException {
        try (log;
                flusher) {
            closeNodeLogs();
        }
    }
}
