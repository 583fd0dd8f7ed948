package dev.glomers.bench.debug;

import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Records in memory when the ops and the log lines of a replay happened. */
public final class Timeline {
    /** Later lines are not kept, so that a node that logs without end cannot fill the memory. */
    private static final long MAX_LOGGED_CHARACTERS = 20_000_000;

    /** An entry of the history, with the moment just before it. */
    public record TimedOp(Op op, Breakpoint before) {}

    /** A line of a node's log, with the moment at which the node is idle again after writing it. */
    public record TimedLine(String node, String text, Breakpoint after) {}

    /** A node has changed to this state, in the task after this moment. */
    public record NodeChange(String node, NodeState state, Breakpoint before) {}

    public enum NodeState {
        RUNNING,
        KILLED,
        EXITED
    }

    private final StoppableLoop loop;
    private final List<TimedOp> ops = new ArrayList<>();
    private final List<TimedLine> lines = new ArrayList<>();
    private final List<NodeChange> changes = new ArrayList<>();
    private final Map<String, NodeChange> latestChanges = new TreeMap<>();
    private long loggedCharacters;
    private OptionalLong endNanos = OptionalLong.empty();
    private OptionalLong originNanos = OptionalLong.empty();

    Timeline(StoppableLoop loop) {
        this.loop = loop;
    }

    void add(Op op) {
        ops.add(new TimedOp(op, beforeLatestTask()));
    }

    void add(String node, String line) {
        loggedCharacters += line.length() + 1;
        if (hasAllLines()) {
            lines.add(new TimedLine(node, line, Breakpoint.before(loop.begunTasks(), loop.nowNanos())));
        }
    }

    /** Notes the state in which the last task has left a node. */
    void update(String id, TestNode node) {
        NodeState state =
                node.isRunning() ? NodeState.RUNNING : node.hasCrashed() ? NodeState.EXITED : NodeState.KILLED;
        NodeChange latest = latestChanges.get(id);
        if (latest == null ? state != NodeState.KILLED : latest.state() != state) {
            NodeChange change = new NodeChange(id, state, beforeLatestTask());
            changes.add(change);
            latestChanges.put(id, change);
        }
    }

    /** The starts and the ends of one node, in their order. */
    public List<NodeChange> changesOf(String node) {
        return changes.stream().filter(change -> change.node().equals(node)).toList();
    }

    void begin() {
        originNanos = OptionalLong.of(loop.nowNanos());
    }

    void end() {
        endNanos = OptionalLong.of(loop.nowNanos());
    }

    /** The time on the event loop at which the last op ended, or at which the test was given up. */
    long endNanos() {
        return endNanos.orElse(loop.nowNanos());
    }

    /** The last moment of a run that is over. A run that is given up has no {@link Breakpoint#END}. */
    public Breakpoint lastMoment() {
        return endNanos.isPresent() ? Breakpoint.END : beforeLatestTask();
    }

    private Breakpoint beforeLatestTask() {
        return Breakpoint.before(Math.max(0, loop.begunTasks() - 1), loop.nowNanos());
    }

    public List<TimedOp> ops() {
        return Collections.unmodifiableList(ops);
    }

    public History history() {
        return new History(ops.stream().map(TimedOp::op).toList());
    }

    public List<TimedLine> lines() {
        return Collections.unmodifiableList(lines);
    }

    public boolean hasAllLines() {
        return loggedCharacters <= MAX_LOGGED_CHARACTERS;
    }

    /** The time on the event loop that is 0 in the history. Empty until the nodes are ready. */
    public OptionalLong originNanos() {
        return originNanos;
    }
}
