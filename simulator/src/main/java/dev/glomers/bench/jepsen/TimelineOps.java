package dev.glomers.bench.jepsen;

import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskWords;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.stored.StoredResults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes operations and faults for a timeline, in the words of explanations, and marks those that prove an anomaly. */
final class TimelineOps {
    /** An op in jepsen.log: its process, its type, its function, and the rest. */
    private static final Pattern LOGGED =
            Pattern.compile("(\\d{1,9}|:nemesis)\\t:(invoke|ok|fail|info)\\t:(\\S+)\\t(.*)");

    private final Optional<Scene> scene;
    private final Map<Integer, String> anomalies = new TreeMap<>();

    /** @param scene empty if the store does not name its nodes */
    TimelineOps(Path store, History history, Optional<Scene> scene) {
        this.scene = scene;
        for (Anomaly anomaly : anomaliesIn(store, history)) {
            anomaly.ops()
                    .forEach(op ->
                            anomalies.putIfAbsent(op.index(), anomaly.kind().name()));
        }
    }

    private static List<Anomaly> anomaliesIn(Path store, History history) {
        try {
            return history.size() > 0 && Edn.read(store.resolve("results.edn")) instanceof Map<?, ?> results
                    ? StoredResults.anomalies(results, Map.of(), history)
                    : List.of();
        } catch (IOException | EdnException e) {
            // A test that crashed or was stopped has no results.
            return List.of();
        }
    }

    static boolean isOp(LogEntry entry) {
        return entry.thread().startsWith("jepsen worker")
                && LOGGED.matcher(entry.message()).matches();
    }

    TimelineEntry of(Op op, long micros) {
        Object error = op.extra().get(Keyword.of("error"));
        String rest = Edn.write(op.value()) + (error == null ? "" : " " + Edn.write(error));
        return entry(micros, op.index(), op.process(), op.type().label(), op.f() + " " + rest + damage(op));
    }

    /** A further line for each node whose files a fault has affected. */
    private static String damage(Op op) {
        return DiskEvent.of(op).stream()
                .map(DiskEvent::node)
                .distinct()
                .map(node -> "\nOn " + node + ", " + DiskWords.clause(DiskEvent.of(op, node), op.timeNanos()) + ".")
                .collect(Collectors.joining());
    }

    /** An op of a test that ended before it wrote its history. The entry must be one for which {@link #isOp} holds. */
    TimelineEntry of(LogEntry logged, int index, long micros) {
        Matcher fields = LOGGED.matcher(logged.message());
        if (!fields.matches()) {
            throw new IllegalArgumentException("This entry is not an op: " + logged.message());
        }
        int process = fields.group(1).startsWith(":") ? Op.NEMESIS : Integer.parseInt(fields.group(1));
        return entry(
                micros,
                index,
                process,
                fields.group(2),
                fields.group(3) + " " + fields.group(4).replace('\t', ' '));
    }

    private TimelineEntry entry(long micros, int index, int process, String type, String call) {
        if (process < 0) {
            return new TimelineEntry(micros, Kind.FAULT, "", List.of(), "index " + index + ": " + call);
        }
        String mark = anomalies.containsKey(index) ? "  ← " + anomalies.get(index) : "";
        String node = scene.flatMap(known -> known.node(process)).orElse("");
        return new TimelineEntry(
                micros,
                Kind.OP,
                node,
                List.of(),
                "index " + index + ", process " + process + ": " + type + " " + call + mark);
    }
}
