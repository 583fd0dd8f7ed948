package dev.glomers.bench.process.tracer;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.FileCall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the events of one disk until an op of the nemesis lists them, and keeps that list short. */
final class DiskEventLog {
    private static final int MAX_LOSSES = 20;

    /** A node that retries in a loop can cause any number of errors. */
    private static final int MAX_ERRORS = 1000;

    private final String node;
    private final List<DiskEvent> errors = new ArrayList<>();

    /** The calls on both sides of a kill. */
    private final List<DiskEvent> calls = new ArrayList<>();

    /** One event for each kind of loss and file. */
    private final Map<String, DiskEvent> losses = new LinkedHashMap<>();

    DiskEventLog(String node) {
        this.node = node;
    }

    void addError(DiskEvent.Kind kind, String file, long nanos) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(new DiskEvent(node, kind, file, nanos, nanos, 0));
        }
    }

    void addCall(DiskEvent.Kind kind, FileCall call, String file, long nanos) {
        calls.add(new DiskEvent(node, kind, file, nanos, nanos, 0, call));
    }

    void addLoss(DiskEvent.Kind kind, String file, long firstNanos, long lastNanos) {
        losses.merge(kind + " " + file, new DiskEvent(node, kind, file, firstNanos, lastNanos, 0), (old, next) -> {
            long first = Math.min(old.firstNanos(), firstNanos);
            return new DiskEvent(node, kind, file, first, Math.max(old.lastNanos(), lastNanos), 0);
        });
    }

    /** Returns the first errors, the latest losses and the calls, and forgets all events. */
    List<DiskEvent> take() {
        List<DiskEvent> taken = new ArrayList<>(errors);
        losses.values().stream()
                .sorted(Comparator.comparingLong(DiskEvent::lastNanos))
                .skip(Math.max(0, losses.size() - MAX_LOSSES))
                .forEach(taken::add);
        taken.addAll(calls);
        calls.clear();
        errors.clear();
        losses.clear();
        return taken;
    }
}
