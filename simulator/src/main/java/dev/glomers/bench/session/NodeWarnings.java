package dev.glomers.bench.session;

import dev.glomers.bench.sim.Network.LateReply;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.UnmatchedResponse;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Logs and collects warnings about nodes. Problems that are alike become one warning for all of their nodes, which is
 * shown when the nodes stop. If the nodes never become ready, nothing is shown, because the test's error says why.
 */
final class NodeWarnings implements Consumer<Warning>, NodeProblem.Listener {
    /** The maximal number of late replies that are logged for each node. Only the first one is shown. */
    private static final int MAX_LOGGED = 100;

    private final SessionRecorder recorder;
    private final LongSupplier elapsedNanos;
    private final List<Warning> all = new ArrayList<>();
    private final List<Warning> aboutStart = new ArrayList<>();
    private final List<Runnable> heldBack = new ArrayList<>();
    private final Map<String, Lateness> late = new TreeMap<>();
    /** Also counts the late replies that deserve no warning. */
    private final Map<String, Long> lateReplies = new TreeMap<>();

    private final Set<String> misfits = new TreeSet<>();
    /** The first problem of each kind for each node, with the time at which it occurred. */
    private final Map<NodeProblem, Long> problems = new LinkedHashMap<>();

    private long originNanos;
    private boolean isReady;
    private boolean isLive;

    private record Lateness(long replies, long maxNanos) {}

    /** @param elapsedNanos the time since the session began */
    NodeWarnings(SessionRecorder recorder, LongSupplier elapsedNanos) {
        this.recorder = recorder;
        this.elapsedNanos = elapsedNanos;
    }

    void info(String line) {
        recorder.info(line);
    }

    @Override
    public void accept(Warning warning) {
        recorder.warnOf(warning.node(), warning.text());
        all.add(warning);
        show(warning, now());
    }

    /** Adds a warning that names its own time, and that comes first because it can explain the others. */
    void acceptAfterEnd(Warning warning) {
        recorder.warn(warning.text());
        all.add(
                (int) all.stream()
                        .takeWhile(earlier -> earlier.kind() == warning.kind())
                        .count(),
                warning);
        whenReady(() -> recorder.show(warning, ""));
    }

    @Override
    public void report(NodeProblem problem) {
        recorder.warnOf(problem.node(), problem.text());
        collect(problem);
    }

    private void collect(NodeProblem problem) {
        List<NodeProblem> alike =
                problems.keySet().stream().filter(problem::isLike).toList();
        if (alike.stream().noneMatch(known -> known.node().equals(problem.node()))) {
            problems.put(problem, now());
        }
        if (alike.isEmpty() && isLive) {
            // A note is only printed. The store gets the combined warning at the end.
            show(new Warning(Warning.Kind.NOTE, problem.node(), problem.text()), now());
        }
    }

    /** Also shows the first problem of each type at once, for a user who waits for a test on the wall clock. */
    void showLive() {
        isLive = true;
    }

    /** Shows one warning for each group of problems, with the time of the first one. */
    void end() {
        for (List<NodeProblem> group : groups()) {
            show(NodeProblem.warning(group), Objects.requireNonNull(problems.get(group.get(0))));
        }
    }

    private List<List<NodeProblem>> groups() {
        return NodeProblem.groups(List.copyOf(problems.keySet()));
    }

    /** Adds a remark that is shown although the nodes have not become ready. */
    void explainStart(String sentences) {
        aboutStart.add(new Warning(Warning.Kind.NOTE, "", sentences));
    }

    void late(LateReply reply) {
        lateReplies.merge(reply.node(), 1L, Long::sum);
        if (reply.isExcused()) {
            return;
        }
        Lateness before = late.getOrDefault(reply.node(), new Lateness(0, 0));
        long replies = before.replies + 1;
        late.put(reply.node(), new Lateness(replies, Math.max(before.maxNanos, reply.lateNanos())));
        Sentences lost = new Sentences(reply.describe() + ", so the response is lost", "");
        NodeProblem problem = new NodeProblem(NodeProblem.Type.LATE_REPLY, reply.node(), lost);
        if (replies <= MAX_LOGGED) {
            recorder.warnOf(reply.node(), problem.text());
        }
        if (replies == 1) {
            collect(problem);
        }
    }

    /** Handles a reply that fits no request. Such a node usually sends many, so this only warns of its first one. */
    void misfit(UnmatchedResponse reply) {
        String node = reply.message().src();
        if (isReady && misfits.add(node)) {
            report(reply.problem());
        }
    }

    private long now() {
        return elapsedNanos.getAsLong();
    }

    /** Makes this moment the time 0 of all warnings, as it is in the history. */
    void timeBegins() {
        originNanos = now();
    }

    /** What happened while the nodes started is shown at the time 0. */
    private void show(Warning warning, long nanos) {
        whenReady(() -> recorder.show(warning, "At " + Seconds.shown(Math.max(0, nanos - originNanos)) + ": "));
    }

    private void whenReady(Runnable showing) {
        if (isReady) {
            showing.run();
        } else {
            heldBack.add(showing);
        }
    }

    /** Shows all warnings so far. From now on, shows each warning at once. */
    void begin() {
        isReady = true;
        heldBack.forEach(Runnable::run);
        heldBack.clear();
    }

    /** All warnings except those about late replies. */
    List<Warning> all() {
        List<Warning> warnings = new ArrayList<>(all);
        for (List<NodeProblem> group : groups()) {
            if (group.get(0).type() != NodeProblem.Type.LATE_REPLY) {
                warnings.add(NodeProblem.warning(group));
            }
        }
        return warnings;
    }

    /** The warnings about nodes that died. */
    List<Warning> deaths() {
        return groups().stream()
                .filter(group -> group.get(0).type() == NodeProblem.Type.DIED)
                .map(group -> NodeProblem.warning(group))
                .toList();
    }

    /** The other warnings of a test that ended early for this cause. */
    List<Warning> beside(Warning cause) {
        Stream<Warning> relevant =
                all().stream().filter(warning -> isReady || warning.kind() == Warning.Kind.REAL_CLOCK);
        return Stream.concat(relevant, aboutStart.stream())
                .filter(warning -> !warning.equals(cause))
                .toList();
    }

    long lateReplies(String node) {
        return lateReplies.getOrDefault(node, 0L);
    }

    /** One sentence about all late replies, if there were any. */
    List<Warning> lateness() {
        if (late.isEmpty()) {
            return List.of();
        }
        long replies = late.values().stream().mapToLong(Lateness::replies).sum();
        long maxNanos =
                late.values().stream().mapToLong(Lateness::maxNanos).max().orElseThrow();
        String when = maxNanos == 0
                ? "just as the client gave up"
                : "up to " + Seconds.gap(maxNanos) + " after the client had given up";
        String sentence = NodeNames.subject(late.keySet()) + (late.size() == 1 ? " was" : " were") + " late: "
                + Plural.of(replies, "response") + " came " + when;
        return List.of(new Warning(Warning.Kind.LATE_RESPONSES, "", sentence));
    }
}
