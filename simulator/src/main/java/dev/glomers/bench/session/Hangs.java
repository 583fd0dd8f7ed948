package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.explain.stacks.Stacks;
import dev.glomers.bench.explain.stacks.Suspects;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.result.FinalReads;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds out from their stacks why nodes do not answer. It looks at them when the test is over but they still exist, so
 * it does not change the history.
 *
 * <p>One look cannot tell a deadlock from a long queue. So the nodes get more time, and a node only counts as hung if
 * its threads have not moved by then. Any other suspicion becomes a warning.
 */
final class Hangs {
    /** After a fault, a node may be waiting for a retransmission with a long backoff. */
    private static final int WAIT_AFTER_FAULTS_SECONDS = 60;

    /** Fewer requests can all be dropped on purpose. */
    private static final int MIN_TIMEOUTS = 3;

    // These two limits bound the time that the explanation takes.
    private static final int MAX_NODES = 8;
    private static final int MAX_PROCESSES = 64;

    private final Cluster cluster;
    private final SessionRecorder recorder;
    private final List<Hang> suspected = new ArrayList<>();
    private List<FaultInterval> faults = List.of();
    private int inspectedNodes;

    /**
     * @param node the node with the suspects, for which the silent node may be waiting
     * @param sentences name the silent node and the suspects
     * @param isDeaf whether no thread of the node could receive a request
     */
    private record Hang(
            UnansweredRequests silence,
            String node,
            String sentences,
            Suspects suspects,
            boolean isDeaf,
            String whereStacksAre) {}

    Hangs(Cluster cluster, SessionRecorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
    }

    /** Reads the stacks of the nodes that have stopped answering. Returns whether {@link #confirm} has to follow. */
    boolean findSuspects(Scene scene) throws IOException {
        TestPlan plan = cluster.plan();
        if (!plan.hasProcesses()) {
            return false;
        }
        boolean lacksFinalRead = FinalReads.haveFailed(scene);
        if (!lacksFinalRead && scene.history().clientOps().noneMatch(Timeouts::timedOut)) {
            return false;
        }
        faults = scene.effectiveFaults();
        List<UnansweredRequests> silences = UnansweredRequests.in(scene).stream()
                .filter(silence -> isResponsible(cluster.node(silence.node())))
                .toList();
        for (UnansweredRequests silence : silences) {
            explain(silence).ifPresent(suspected::add);
        }
        if (suspected.isEmpty() && !silences.isEmpty()) {
            // A node may wait for one that serves no client, such as its database.
            for (String other : plan.nodes()) {
                if (silences.stream().noneMatch(silence -> silence.node().equals(other))) {
                    explainByOther(silences.get(0), other).ifPresent(suspected::add);
                }
            }
        }
        if (lacksFinalRead || !silences.isEmpty()) {
            warnOfSpinningNode();
        }
        return !suspected.isEmpty();
    }

    /**
     * Names the first node that spins and is no suspect yet. The clients of such a server may only get errors from a node
     * in front of it. This is no failure by itself, since correct programs also have threads that busy-wait for work.
     */
    private void warnOfSpinningNode() throws IOException {
        for (String node : cluster.plan().nodes()) {
            List<StoppedProcess> spinning = tracedNode(node).stream()
                    .filter(traced -> suspected.stream().noneMatch(hang -> hang.node.equals(node)))
                    .flatMap(traced -> traced.inspect().stream())
                    .filter(Hangs::spins)
                    .limit(MAX_PROCESSES)
                    .toList();
            if (!spinning.isEmpty()) {
                Stacks stacks = Stacks.read(spinning);
                String seen =
                        "At the end of the test, node " + node + " was spinning in a loop that cannot end by itself. "
                                + Suspects.running(stacks).sentences();
                Sentences text = new Sentences(
                        seen.strip(), "", Sentences.more(remainingFault(), recorder.keepStacks(node, stacks)));
                cluster.warnings().acceptAfterEnd(new Warning(Warning.Kind.SUSPECTED_HANG, node, text));
                return;
            }
        }
    }

    private static boolean spins(StoppedProcess process) {
        return process.threads().stream().anyMatch(thread -> thread.state() == StoppedThread.State.SPINNING);
    }

    /** Lets the nodes run on, and explains those that are still stuck. Warns of the other suspects. */
    List<Explanation> confirm() throws InterruptedException {
        List<Hang> stuck =
                new ArrayList<>(suspected.stream().filter(this::mayBeForGood).toList());
        if (!stuck.isEmpty()) {
            watch(stuck);
            inspectedNodes = 0;
            stuck.removeIf(hang -> !hang.suspects.areStuckIn(stacksOf(hang.node)));
        }
        List<Hang> doubtful =
                suspected.stream().filter(hang -> !stuck.contains(hang)).toList();
        for (List<Hang> alike : groups(doubtful)) {
            cluster.warnings()
                    .acceptAfterEnd(new Warning(Warning.Kind.SUSPECTED_HANG, alike.get(0).node, describe(alike)));
        }
        List<Explanation> explanations = new ArrayList<>();
        for (List<Hang> alike : groups(stuck)) {
            Hang first = alike.get(0);
            String text = describe(alike).text();
            recorder.warn(text);
            explanations.add(new Explanation(
                            Explanation.Kind.HANG,
                            first.node,
                            text,
                            first.suspects.place(),
                            first.silence.timeouts().subList(0, 1))
                    .with(Signature.ofHang(cluster.plan().roleOf(first.node).name(), first.suspects.place())));
        }
        return explanations;
    }

    /** Correct programs also leak threads that wait for a channel, and have threads that poll. */
    private boolean mayBeForGood(Hang hang) {
        boolean isUnexplained = faults.isEmpty() && hang.silence.timeouts().size() >= MIN_TIMEOUTS;
        return remainingFault().isEmpty() && (hang.suspects.waitForLock() || hang.isDeaf || isUnexplained);
    }

    /** Runs the nodes for a while, and removes those from the list that send a late reply. */
    private void watch(List<Hang> stuck) throws InterruptedException {
        Map<String, Long> before = new TreeMap<>();
        stuck.forEach(hang -> before.put(hang.silence.node(), cluster.warnings().lateReplies(hang.silence.node())));
        int seconds = faults.isEmpty() ? Workloads.RECOVERY_SECONDS : WAIT_AFTER_FAULTS_SECONDS;
        recorder.info("Waiting up to " + seconds + " s to see whether " + String.join(", ", before.keySet())
                + " will answer");
        EventLoop loop = cluster.loop();
        long waitNanos = TimeUnit.SECONDS.toNanos(seconds);
        long endNanos = loop.nowNanos() + waitNanos;
        loop.schedule(waitNanos, () -> {});
        loop.runUntil(() -> {
            stuck.removeIf(hang ->
                    cluster.warnings().lateReplies(hang.silence.node()) > before.getOrDefault(hang.silence.node(), 0L));
            return stuck.isEmpty() || loop.nowNanos() >= endNanos;
        });
    }

    /** The stacks are from the end of the test, when a thread may be waiting only because of a fault. */
    private String remainingFault() {
        return faults.stream()
                .filter(interval -> interval.stop().isEmpty())
                .findFirst()
                .map(interval -> "The fault " + interval.fault().name() + " was active when the stacks were read.")
                .orElse("");
    }

    /** A node that is paused, muted or down has another reason for its silence. */
    private static boolean isResponsible(TestNode node) {
        return node.isRunning() && node.canSend() && !node.isPaused();
    }

    private Optional<Hang> explain(UnansweredRequests silence) throws IOException {
        Stacks stacks = stacksOf(silence.node());
        String sentences = silence.sentence();
        Suspects suspects = Suspects.blockedOrRunning(stacks);
        boolean isWhollySilent = silence.function().isEmpty();
        if (suspects.isEmpty() && isWhollySilent && stacks.processes().size() < MAX_PROCESSES) {
            sentences += " None of its threads waits for input.";
            suspects = Suspects.notListening(stacks);
        }
        String where = isWhollySilent || !suspects.isEmpty() ? recorder.keepStacks(silence.node(), stacks) : "";
        return suspects.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hang(
                        silence,
                        silence.node(),
                        sentences + " " + suspects.sentences(),
                        suspects,
                        !Suspects.notListening(stacks).isEmpty(),
                        where));
    }

    private Optional<Hang> explainByOther(UnansweredRequests silence, String other) throws IOException {
        Stacks stacks = stacksOf(other);
        Suspects suspects = Suspects.blocked(stacks);
        String sentences = silence.sentence() + " On " + other + ": " + suspects.sentences();
        return suspects.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hang(silence, other, sentences, suspects, false, recorder.keepStacks(other, stacks)));
    }

    /** Nodes that hang in the same places share a message. */
    private static List<List<Hang>> groups(List<Hang> hangs) {
        List<List<Hang>> groups = new ArrayList<>();
        List<Hang> remaining = new ArrayList<>(hangs);
        while (!remaining.isEmpty()) {
            Suspects first = remaining.get(0).suspects;
            List<Hang> alike = remaining.stream()
                    .filter(hang -> hang.suspects.isLike(first))
                    .toList();
            remaining.removeAll(alike);
            groups.add(alike);
        }
        return groups;
    }

    private Sentences describe(List<Hang> alike) {
        Hang first = alike.get(0);
        List<String> others = alike.stream().skip(1).map(Hang::node).toList();
        String same = others.isEmpty()
                ? ""
                : NodeNames.subject(others) + (others.size() == 1 ? " stands" : " stand") + " at the same lines.";
        return new Sentences(
                first.sentences, "", Sentences.more(Sentences.more(same, remainingFault()), first.whereStacksAre));
    }

    /** Adds the suspects to the failure of a node that did not become ready. */
    NodeFailure explain(NodeFailure failure) throws IOException {
        Warning warning = failure.warning();
        Stacks stacks = stacksOf(warning.node());
        Suspects suspects = Suspects.blockedOrRunning(stacks);
        if (suspects.isEmpty()) {
            return failure;
        }
        Sentences advice = warning.advice();
        String cause = Sentences.sentence(advice.cause()) + " " + suspects.sentences();
        // The usual fixes are for a node that has read the request.
        String fix = Suspects.notListening(stacks).isEmpty() ? advice.fix() : "";
        String evidence = Sentences.more(advice.evidence(), recorder.keepStacks(warning.node(), stacks));
        return failure.with(
                new Warning(warning.kind(), warning.node(), new Sentences(cause, fix, evidence, advice.isGuess())));
    }

    /** Adds where a node computes without end. */
    EndlessNodes explain(EndlessNodes endless) {
        Stacks stacks = stacksOf(endless.node());
        Suspects suspects = Suspects.running(stacks);
        return suspects.isEmpty() ? endless : endless.with(suspects.sentences(), suspects.place(), stacks);
    }

    private Optional<TracedNode> tracedNode(String id) {
        return Optional.ofNullable(cluster.nodes().get(id))
                .filter(node -> isResponsible(node) && !Thread.currentThread().isInterrupted())
                .flatMap(TestNode::running)
                .filter(TracedNode.class::isInstance)
                .map(TracedNode.class::cast);
    }

    /** Has no processes if the node does not run under the tracer. */
    private Stacks stacksOf(String id) {
        List<StoppedProcess> processes = tracedNode(id)
                .filter(node -> ++inspectedNodes <= MAX_NODES)
                .map(TracedNode::inspect)
                .orElse(List.of());
        return Stacks.read(processes.stream().limit(MAX_PROCESSES).toList());
    }
}
