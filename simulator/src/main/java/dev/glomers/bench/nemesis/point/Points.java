package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.client.traffic.Access;
import dev.glomers.bench.client.traffic.Command;
import dev.glomers.bench.client.traffic.Effect;
import dev.glomers.bench.client.traffic.Traffic;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.NodeControl;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TcpGate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Names the {@link Point}s that the nodes of a test pass, and stops a node at one of them. */
public final class Points implements TcpGate {
    private final NodeControl cluster;
    private final Map<String, String> roles;
    private final Traffic traffic = new Traffic();
    private final List<Effect> effects = new ArrayList<>();
    private final Map<String, String> unreadable = new TreeMap<>();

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
     */
    public Points(NodeControl cluster, Map<String, String> roles) {
        this.cluster = cluster;
        this.roles = roles;
    }

    /** Lets a trigger follow the nodes of a test, which must not have started yet. */
    public static void connect(PointTrigger trigger, FaultContext test) {
        Map<String, String> roles = new LinkedHashMap<>();
        test.victims().roles().forEach((role, nodes) -> nodes.forEach(node -> roles.put(node, role)));
        roles.keySet().retainAll(test.victims().all());
        Points points = new Points(test.cluster(), roles);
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
        effects.clear();
        unanswered.clear();
        listener = newListener;
    }

    public void stopWatching() {
        listener = null;
    }

    /** What the databases have acknowledged as committed during the last {@link #watch}, in order. */
    public List<Effect> effects() {
        return List.copyOf(effects);
    }

    /** The roles of the servers whose traffic could not be read during any watch, each with what it uses, such as TLS. */
    public Map<String, String> unreadable() {
        return Collections.unmodifiableMap(unreadable);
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
            messages.arrives(data);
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

    @Override
    public void connects(Data syn) {
        traffic.opened(syn.connection());
    }

    private Optional<Passage> request(Data data) {
        Command command =
                traffic.sent(data.connection(), data.segment().bytes()).orElse(null);
        // Whether a pool opens or tests a connection differs between rounds, so that must not shift the occurrences.
        if (listener == null || command == null || command.access() == Access.NONE) {
            return Optional.empty();
        }
        traffic.obstacle(data.connection())
                .ifPresent(what -> unreadable.put(roles.getOrDefault(data.receiver(), data.receiver()), what));
        Statement statement = Statement.of(command);
        Point first = new Point(roles.getOrDefault(data.sender(), ""), Point.Kind.REQUEST, statement.shape(), 1);
        Point point = first.withOccurrence(counts.merge(first, 1, Integer::sum));
        Passage passage = new Passage(point, data.sender(), data.receiver(), data.connection(), statement);
        unanswered.put(data.connection(), passage);
        return Optional.of(passage);
    }

    private Optional<Passage> reply(Data data) {
        List<Effect> committed =
                traffic.received(data.connection(), data.segment().bytes());
        if (listener != null) {
            effects.addAll(committed);
        }
        return Optional.ofNullable(unanswered.remove(data.connection())).map(asked -> {
            Point point =
                    new Point(asked.point.role(), Point.Kind.REPLY, asked.point.shape(), asked.point.occurrence());
            return new Passage(point, asked.node, asked.server, asked.connection, asked.statement);
        });
    }
}
