package dev.glomers.bench.nemesis;

import dev.glomers.bench.client.sql.PreparedStatements;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TcpGate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Names the {@link Point}s that the nodes of a test pass, and stops a node at one of them. */
public final class Points implements TcpGate {
    /** Longer payloads are mostly values. */
    private static final int MAX_PAYLOAD_LENGTH = 16_000;

    private final NodeControl cluster;
    private final Map<String, String> roles;
    private final UnaryOperator<String> labels;
    private final Map<String, PreparedStatements> prepared = new TreeMap<>();

    /** The last request of each connection, until its reply. */
    private final Map<String, Passage> unanswered = new TreeMap<>();

    private final Map<Point, Integer> counts = new LinkedHashMap<>();
    private @Nullable Consumer<Passage> listener;
    private @Nullable Trap trap;
    private @Nullable MessagePoints messages;

    /** A node has passed a point on a connection to this server. */
    public record Passage(Point point, String node, String server, String connection, Statement statement) {}

    /** Waits for a node to reach a point, and keeps the node there until it is closed. */
    public final class Trap implements AutoCloseable {
        private final Point point;
        private final List<Runnable> releases = new ArrayList<>();
        private boolean hasCaught;

        private Trap(Point point) {
            this.point = point;
        }

        public boolean hasCaught() {
            return hasCaught;
        }

        @Override
        public void close() {
            trap = null;
            releases.forEach(Runnable::run);
            releases.clear();
        }
    }

    /**
     * It must become the gate of the network before the nodes connect, since they prepare their statements only once.
     *
     * @param roles the name of each node's role
     * @param labels gives the text of a payload, or an empty string for an unknown protocol
     */
    public Points(NodeControl cluster, Map<String, String> roles, UnaryOperator<String> labels) {
        this.cluster = cluster;
        this.roles = roles;
        this.labels = labels;
    }

    /** Lets a trigger follow the nodes of a test, which must not have started yet. */
    public static void connect(PointTrigger trigger, FaultContext test, UnaryOperator<String> labels) {
        Map<String, String> roles = new LinkedHashMap<>();
        test.victims().roles().forEach((role, nodes) -> nodes.forEach(node -> roles.put(node, role)));
        roles.keySet().retainAll(test.victims().all());
        Points points = new Points(test.cluster(), roles, labels);
        test.network().connections().setGate(points);
        trigger.follow(test, points::reportTo);
    }

    /** Reports all points of files and messages from now on. The result must see the packets of the network. */
    private NetworkLog reportTo(Visit.Listener visits) {
        roles.forEach((node, role) -> cluster.node(node)
                .disk()
                .ifPresent(disk -> disk.setListener(new FilePoints(node, role, cluster.loop(), visits))));
        messages = new MessagePoints(roles, visits);
        return messages;
    }

    /** Counts occurrences from now on, and tells the listener of each message when it arrives. */
    public void watch(Consumer<Passage> newListener) {
        counts.clear();
        unanswered.clear();
        listener = newListener;
    }

    public void stopWatching() {
        listener = null;
    }

    /** Requires {@link #watch}. There is one trap at a time. */
    public Trap trapAt(Point point) {
        Trap set = new Trap(point);
        trap = set;
        roles.forEach((node, role) -> {
            if (point.kind() == Point.Kind.FILE_CHANGE && role.equals(point.role())) {
                cluster.node(node).disk().ifPresent(disk -> {
                    disk.watch(new DiskMoment.Change(point.occurrence(), false), nanos -> set.hasCaught = true);
                    set.releases.add(disk::stopWatching);
                });
            }
        });
        return set;
    }

    /** The changes of files in a node's last update. A mock has none. */
    public List<Point> latestFileChanges(String node) {
        List<Integer> lengths = !roles.containsKey(node)
                ? List.of()
                : cluster.node(node).disk().map(NodeDisk::updateLengths).orElse(List.of());
        return IntStream.rangeClosed(1, lengths.isEmpty() ? 0 : lengths.get(lengths.size() - 1))
                .mapToObj(number -> new Point(roles.getOrDefault(node, node), Point.Kind.FILE_CHANGE, "", number))
                .toList();
    }

    @Override
    public boolean admits(Data data, Runnable release) {
        if (messages != null) {
            report(data, messages);
            return true;
        }
        if (!roles.containsKey(data.isRequest() ? data.sender() : data.receiver())) {
            return true;
        }
        Passage passage = (data.isRequest() ? request(data) : reply(data)).orElse(null);
        Consumer<Passage> told = listener;
        if (passage == null || told == null) {
            return true;
        }
        if (trap == null || !trap.point.equals(passage.point)) {
            told.accept(passage);
            return true;
        }
        trap.hasCaught = true;
        trap.releases.add(() -> told.accept(passage));
        trap.releases.add(release);
        return false;
    }

    private void report(Data data, MessagePoints named) {
        if (data.isRequest()) {
            statementIn(data).ifPresent(statement -> named.requested(data, statement));
        } else {
            statementsOf(data).received(payload(data));
            named.answered(data);
        }
    }

    /** Empty if the request only prepares a statement. */
    private Optional<Statement> statementIn(Data data) {
        String payload = payload(data);
        Optional<List<String>> executed = statementsOf(data).sent(payload);
        if (executed.filter(List::isEmpty).isPresent()) {
            return Optional.empty();
        }
        String text = executed.map(all -> String.join("; ", all)).orElseGet(() -> labels.apply(payload));
        return Optional.of(text.isEmpty() && executed.isEmpty() ? Statement.UNREADABLE : new Statement(text));
    }

    private Optional<Passage> request(Data data) {
        Statement statement = statementIn(data).orElse(null);
        if (listener == null || statement == null) {
            return Optional.empty();
        }
        Point first = new Point(roles.getOrDefault(data.sender(), ""), Point.Kind.REQUEST, statement.shape(), 1);
        Point point = first.withOccurrence(counts.merge(first, 1, Integer::sum));
        Passage passage = new Passage(point, data.sender(), data.receiver(), data.connection(), statement);
        unanswered.put(data.connection(), passage);
        return Optional.of(passage);
    }

    private Optional<Passage> reply(Data data) {
        statementsOf(data).received(payload(data));
        return Optional.ofNullable(unanswered.remove(data.connection())).map(asked -> {
            Point point =
                    new Point(asked.point.role(), Point.Kind.REPLY, asked.point.shape(), asked.point.occurrence());
            return new Passage(point, asked.node, asked.server, asked.connection, asked.statement);
        });
    }

    private PreparedStatements statementsOf(Data data) {
        return prepared.computeIfAbsent(data.connection(), first -> new PreparedStatements());
    }

    private static String payload(Data data) {
        return new String(data.segment().beginning(MAX_PAYLOAD_LENGTH), StandardCharsets.ISO_8859_1);
    }
}
