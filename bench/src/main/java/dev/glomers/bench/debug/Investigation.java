package dev.glomers.bench.debug;

import dev.glomers.bench.explain.stacks.Stacks;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.session.divergence.HistoryDifference;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Cut;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds a test at one moment after another. It goes on with its replay where it can, and starts a new one to go back,
 * or to undo what a guest has changed. Closing it ends the nodes.
 */
public final class Investigation implements AutoCloseable {
    private final Reference reference;
    private StoppableRun replay;
    private Breakpoint moment = Breakpoint.at(0);
    private boolean isChanged;

    /** Call {@link #goTo} first. */
    public Investigation(Reference reference) {
        this.reference = reference;
        this.replay = new StoppableRun(reference.test(), reference.isolation());
    }

    public Reference reference() {
        return reference;
    }

    public StoppableRun replay() {
        return replay;
    }

    /** Whether a guest has run in the current replay. */
    public boolean isChanged() {
        return isChanged;
    }

    /** The current time, on the axis of explanations. */
    public String now() {
        return reference.show(replay.loopNanos());
    }

    public void goTo(Breakpoint wanted) throws InterruptedException {
        if (isChanged || replay.hasPassed(wanted)) {
            replay.close();
            replay = new StoppableRun(reference.test(), reference.isolation());
            isChanged = false;
        }
        moment = wanted;
        if (!(replay.stop() instanceof StoppableRun.AtEnd)) {
            replay.runTo(wanted);
        }
        if (replay.isOver()) {
            throw new DebugException(
                    "The nodes were stopped at " + now() + ", before the test got there. Name an earlier moment.");
        }
    }

    /** Goes to a moment in one of the {@link Moments#FORMS}, and returns a description of it, which may be empty. */
    public String goTo(String text) throws InterruptedException {
        Moments.Named named = new Moments(reference).find(text, replay.loopNanos());
        goTo(named.moment());
        return named.description();
    }

    /** Returns to the latest moment of {@link #goTo}. */
    public void returnToMoment() throws InterruptedException {
        goTo(moment);
    }

    /** Where the ops so far first differ from those of the reference. */
    public Optional<HistoryDifference> differenceSoFar() {
        History actual = replay.timeline().history();
        return HistoryDifference.between(reference.history(), actual)
                .filter(difference -> difference.index() < actual.size());
    }

    /** Runs the test to its end, and returns where its history first differs from that of the reference. */
    public Optional<HistoryDifference> finish() throws InterruptedException {
        replay.finish();
        return HistoryDifference.between(reference.history(), replay.timeline().history());
    }

    static void requireNode(Reference reference, String id) {
        List<String> nodes = reference.test().plan().nodes();
        if (!nodes.contains(id)) {
            throw new DebugException(
                    "The test has no node " + id + ". Its nodes are " + String.join(", ", nodes) + ".");
        }
    }

    /** Returns a node that runs now as a process. */
    public TracedNode node(String id) {
        requireNode(reference, id);
        if (!(reference.test().plan().roleOf(id).launch() instanceof Launch.AsProcess)) {
            throw new DebugException(id + " is a Java protocol that runs inside the simulator, so it has no process."
                    + " docs/hunt.md says how to attach a Java debugger to it.");
        }
        return replay.traced(id)
                .orElseThrow(() -> new DebugException(id + " is not running at " + now() + ". " + whyDown(id)));
    }

    /** Says in whole sentences since when a node is down, and until when. */
    private String whyDown(String id) {
        List<Timeline.NodeChange> past = replay.timeline().changesOf(id);
        String since = "It has not been started yet.";
        if (!past.isEmpty()) {
            Timeline.NodeChange end = past.get(past.size() - 1);
            since = (end.state() == Timeline.NodeState.EXITED ? "It exited at " : "It was killed at ")
                    + reference.show(end.before().loopNanos()) + ".";
        }
        return since
                + reference.timeline().changesOf(id).stream()
                        .skip(past.size())
                        .filter(change -> !isChanged && change.state() == Timeline.NodeState.RUNNING)
                        .findFirst()
                        .map(start ->
                                " It starts at " + reference.show(start.before().loopNanos()) + ".")
                        .orElse("");
    }

    /** Returns the processes of a node, of which there is at least one. */
    public List<StoppedProcess> processes(String id) {
        List<StoppedProcess> all = node(id).inspect();
        if (all.isEmpty()) {
            throw new DebugException(
                    id + " has exited during its start, before it waited for the first time. A node can"
                            + " only be stopped from then on.");
        }
        return all;
    }

    /**
     * Returns a process of a node.
     *
     * @param which its virtual id, its name, or a part of its command line. It may be empty if the node has only one
     *     process
     */
    public StoppedProcess process(String id, String which) throws IOException {
        List<StoppedProcess> all = processes(id);
        List<StoppedProcess> matching = new ArrayList<>();
        for (StoppedProcess each : all) {
            if (which.equals(each.name()) || which.equals(Integer.toString(each.virtualId()))) {
                matching.add(each);
            }
        }
        for (StoppedProcess each : matching.isEmpty() ? all : List.<StoppedProcess>of()) {
            if (each.commandLine().contains(which)) {
                matching.add(each);
            }
        }
        if (matching.size() == 1) {
            return matching.get(0);
        }
        String count = matching.isEmpty() ? "no process" : matching.size() + " processes";
        StringBuilder message = new StringBuilder(
                id + " has " + count + (which.isEmpty() ? "" : " like " + which) + ". Name one of these:");
        for (StoppedProcess each : matching.isEmpty() ? all : matching) {
            message.append("\n    ").append(describe(id, each));
        }
        throw new DebugException(message.toString());
    }

    /** Names a process as {@link #process} takes it, and shows its command line. */
    private static String describe(String id, StoppedProcess process) throws IOException {
        return id + ":" + process.virtualId() + "  "
                + Cut.counted(process.commandLine().replace('\n', ' '), 100);
    }

    /** @param processes each as {@link #process} takes it, with its command line */
    public record NodeStatus(String sentence, List<String> processes) {}

    /** Says of each node whether it is running, and with which processes. */
    public List<NodeStatus> status() throws IOException {
        List<NodeStatus> all = new ArrayList<>();
        for (Map.Entry<String, TestNode> node : replay.nodes().entrySet()) {
            String id = node.getKey();
            if (!node.getValue().isRunning()) {
                all.add(new NodeStatus(id + " is not running. " + whyDown(id), List.of()));
                continue;
            }
            List<String> processes = new ArrayList<>();
            for (StoppedProcess process :
                    replay.traced(id).map(TracedNode::inspect).orElse(List.of())) {
                processes.add(describe(id, process));
            }
            all.add(new NodeStatus(
                    id + (node.getValue().isPaused() ? " is paused by a fault." : " is running."), processes));
        }
        return all;
    }

    /** The nodes that have been started so far. */
    public List<String> nodes() {
        return List.copyOf(replay.nodes().keySet());
    }

    /** The stacks of all processes of a node. Empty if it has no process now. */
    public Optional<String> stacks(String id) {
        return replay.traced(id).map(node -> Stacks.read(node.inspect()).text());
    }

    /** The stacks of one {@link #process}, or of all {@link #processes} if {@code which} is empty. */
    public String stacks(String id, String which) throws IOException {
        return Stacks.read(which.isEmpty() ? processes(id) : List.of(process(id, which)))
                .text();
    }

    /** Writes a core file of a {@link #process}, and returns the name of its executable. */
    public String writeCore(String id, String which, Path file) throws IOException {
        StoppedProcess process = process(id, which);
        process.writeCore(file);
        return String.valueOf(process.executable());
    }

    /** Prepares a command in a node. The replay counts as changed from now on. */
    public Guest guest(String id, OutputStream output) {
        TracedNode node = node(id);
        if (Objects.requireNonNull(replay.nodes().get(id)).isPaused()) {
            throw new DebugException("A fault has paused " + id + " at " + now() + ", so no command can run in it."
                    + " Name another node or another moment.");
        }
        isChanged = true;
        return new Guest(replay, id, node, output);
    }

    /** Copies a node's storage, or else this path of the node, to a location that does not exist yet. Counts the files. */
    public int copy(String id, Optional<String> path, Path to) throws IOException {
        requireNode(reference, id);
        Path from = path.isPresent() ? processes(id).get(0).hostPath(path.get()) : replay.storage(id);
        if (!Files.exists(from)) {
            throw new DebugException(
                    id + " has no " + path.map(given -> "file " + given).orElse("storage") + " at " + now() + ".");
        }
        return FileTree.copy(from, to);
    }

    @Override
    public void close() {
        replay.close();
    }
}
