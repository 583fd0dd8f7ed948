package dev.glomers.bench.session;

import dev.glomers.bench.explain.stacks.Stacks;
import dev.glomers.bench.process.LogTail;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.bench.support.store.SyscallRecords;
import dev.glomers.bench.workload.generator.Interpreter.OpLog;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Passes what happens in a session on to its observers, and decides where the nodes' files go. */
final class SessionRecorder implements OpLog, NetworkLog, AutoCloseable {
    private final List<SessionObserver> observers;
    private final SessionSetup setup;
    private final SortedMap<String, LogTail> stderr = new TreeMap<>();
    private final SortedMap<String, List<NodeLog>> nodeLogs = new TreeMap<>();
    private final TemporaryDirectory scratch = new TemporaryDirectory();

    SessionRecorder(List<SessionObserver> observers, SessionSetup setup) {
        this.observers = observers;
        this.setup = setup;
    }

    @Override
    public void op(Op op) {
        for (SessionObserver observer : observers) {
            observer.op(op);
        }
    }

    @Override
    public void sent(Packet packet) {
        for (SessionObserver observer : observers) {
            observer.sent(packet);
        }
    }

    @Override
    public void received(Packet packet) {
        for (SessionObserver observer : observers) {
            observer.received(packet);
        }
    }

    @Override
    public void line(String line) {
        observers.forEach(observer -> observer.line(line));
    }

    void found(Anomaly anomaly) {
        observers.forEach(observer -> observer.found(anomaly));
    }

    void observed(List<Observation> soFar) {
        observers.forEach(observer -> observer.observed(soFar));
    }

    void info(String line) {
        observers.forEach(observer -> observer.info(line));
    }

    void warn(String line) {
        warnOf("", line);
    }

    void warnOf(String node, String line) {
        observers.forEach(observer -> observer.warn(node, line));
    }

    void show(Warning warning, String at) {
        observers.forEach(observer -> observer.show(warning, at));
    }

    boolean acceptsStartCost(int seconds) {
        return observers.stream().anyMatch(observer -> observer.acceptsStartCost(seconds));
    }

    void startCosts(Duration cpuTime) {
        observers.forEach(observer -> observer.startCosts(cpuTime));
    }

    boolean windsDownAt(double seconds) {
        for (SessionObserver observer : observers) {
            if (observer.windsDownAt(seconds)) {
                return true;
            }
        }
        return false;
    }

    void timeBegins() {
        observers.forEach(SessionObserver::timeBegins);
    }

    void history(History history) throws IOException {
        for (SessionObserver observer : observers) {
            observer.history(history);
        }
    }

    void checkingBegins(Scene scene) throws IOException {
        for (SessionObserver observer : observers) {
            observer.checkingBegins(scene);
        }
    }

    NodeLog nodeLog(String id) throws IOException {
        List<NodeLog> logs = nodeLogs.computeIfAbsent(id, node -> new ArrayList<>());
        if (logs.isEmpty()) {
            openLogs(id, logs);
        }
        return line -> {
            String masked = Secrets.maskOutput(line);
            logs.forEach(log -> log.line(masked));
        };
    }

    private void openLogs(String id, List<NodeLog> logs) throws IOException {
        for (SessionObserver observer : observers) {
            logs.add(observer.nodeLog(id));
        }
        if (setup.wantsAllWarnings) {
            logs.add(stderr.computeIfAbsent(id, node -> new LogTail())::add);
        }
    }

    /** The last error that the runtime of each node has logged. Empty unless the session wants all warnings. */
    SortedMap<String, Panic> panics() {
        SortedMap<String, Panic> panics = new TreeMap<>();
        stderr.forEach((node, tail) -> tail.panic().ifPresent(panic -> panics.put(node, panic)));
        return panics;
    }

    /** The directory for the storage of a process. The node creates it if it needs it. */
    Path nodeStorage(String id) throws IOException {
        return setup.store.isPresent()
                ? setup.store.get().nodeStorage(id)
                : scratch.path().resolve(id);
    }

    /** The file for the assertions of a process. Its directory exists. */
    Path nodeAssertions(String id) throws IOException {
        Path sibling = setup.store.isPresent() ? setup.store.get().nodeLog(id) : nodeStorage(id);
        return sibling.resolveSibling(id + ".assertions.jsonl");
    }

    /** Where the tracers record the syscalls of the nodes. Empty if they should not. */
    Optional<SyscallRecords> syscallRecords() {
        return setup.store.filter(store -> setup.recordsSyscalls).map(store -> new SyscallRecords(store.directory()));
    }

    /** Keeps the stacks of a node. Returns a sentence that says where they are, or an empty text without a store. */
    String keepStacks(String node, Stacks stacks) throws IOException {
        if (setup.store.isEmpty() || stacks.processes().isEmpty()) {
            return "";
        }
        String file = "stacks/" + node + ".txt";
        Files.createDirectories(setup.store.get().directory().resolve("stacks"));
        setup.store.get().write(file, stacks.text());
        return "All stacks are in " + file + " in the test's store.";
    }

    @Override
    public void close() {
        scratch.close();
    }
}
