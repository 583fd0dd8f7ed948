package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.nemesis.DiskMoments;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.FileCall;
import dev.glomers.bench.sim.NodeDisk;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Names the points in one node's work with files. An update ends when the node sends something, or rests. */
final class FilePoints implements NodeDisk.Listener {
    private static final long REST_NANOS = 20_000_000;
    private static final int MAX_FILES = 1_000;

    private final String node;
    private final String role;
    private final EventLoop loop;
    private final Visit.Listener listener;

    /** The shapes of recent paths, which are dear to compute for each write. A scratch file has none. */
    private final Map<String, Optional<String>> shapes = new LinkedHashMap<>();

    private final Map<Point, Integer> countsInUpdate = new LinkedHashMap<>();
    private final Set<String> synced = new TreeSet<>();
    private Optional<Point> lastChange = Optional.empty();
    private long lastNanos;
    private int changesInStart;
    private boolean isInStart = true;

    FilePoints(String node, String role, EventLoop loop, Visit.Listener listener) {
        this.node = node;
        this.role = role;
        this.loop = loop;
        this.listener = listener;
    }

    @Override
    public void starts() {
        isInStart = true;
        changesInStart = 0;
        endUpdate();
    }

    @Override
    public void sends() {
        isInStart = false;
        endUpdate();
    }

    @Override
    public boolean holds(FileCall call, String file, boolean canHold) {
        return visit(Point.Kind.of(call), file, canHold ? Visit.AT_ONCE : Visit.TOO_LATE);
    }

    @Override
    public void syncs(String file, long nanos) {
        visit(Point.Kind.IN_SYNC, file, Math.max(Visit.AT_ONCE, DiskMoments.lateIn(nanos)));
    }

    private boolean visit(Point.Kind kind, String file, long delayNanos) {
        String shape = shapeOf(file).orElse(null);
        // A runtime that starts may fill any cache outside the storage directory.
        if (shape == null || isInStart && Shapes.isOutsideStorage(shape)) {
            return false;
        }
        if (loop.nowNanos() > lastNanos + REST_NANOS) {
            endUpdate();
        }
        lastNanos = loop.nowNanos();
        boolean isSync = kind == Point.Kind.SYNC || kind == Point.Kind.IN_SYNC;
        if (isSync && synced.size() < MAX_FILES) {
            synced.add(shape);
        }
        Point first = new Point(role, kind, shape, 1);
        boolean repeats = lastChange.equals(Optional.of(first));
        if (kind == Point.Kind.CREATE && !repeats && countsInUpdate.containsKey(first)) {
            // The node does the same again for the next request of a batch.
            endUpdate();
        }
        Optional<Point> after =
                lastChange.filter(last -> !isSync && !repeats && last.kind().takesAway());
        lastChange = isSync || isMinor(shape) ? lastChange : Optional.of(first);
        Point point = first.withOccurrence(countsInUpdate.merge(first, 1, Integer::sum));
        int change = isInStart && !isSync ? ++changesInStart : 0;
        return listener.injects(new Visit(node, point, after, isInStart, change, isMinor(shape), delayNanos));
    }

    private void endUpdate() {
        countsInUpdate.clear();
        lastChange = Optional.empty();
    }

    /** A lock has no data. A node that syncs its data shows which files it does not care about. */
    private boolean isMinor(String shape) {
        return Shapes.isNamedLikeLock(shape)
                || !synced.isEmpty()
                        && !synced.contains(shape)
                        && (Shapes.isOutsideStorage(shape) || Shapes.isNamedLikeLog(shape));
    }

    private Optional<String> shapeOf(String file) {
        if (shapes.size() > MAX_FILES) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(
                file, path -> Shapes.isScratch(path) ? Optional.empty() : Optional.of(Shapes.ofFile(path)));
    }
}
