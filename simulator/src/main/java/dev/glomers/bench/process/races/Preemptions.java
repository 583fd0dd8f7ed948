package dev.glomers.bench.process.races;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.support.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Decides when and where the threads of a test's nodes are preempted: at random, or as a scenario says. */
public final class Preemptions {
    /** A test with more preemptions than these has not been shrunk, and most of them do not matter. */
    public static final int MAX_EXPLAINED = 4;

    /** A survey of this many single steps takes about a second of CPU time, and sees several requests. */
    private static final int SURVEY_STEPS = 70_000;

    /** A long test continues its survey, since the first requests may not reach every handler. */
    private static final int HOLDS_PER_SURVEY = 200;

    private static final int MAX_SURVEYS = 4;

    /** If no site is known by then, a fault may have stopped the surveyed node, so the other nodes are surveyed too. */
    private static final long FIRST_SITES_NANOS = 500_000_000;

    /** A thread is held for about as long as its node needs to get this many requests. */
    private static final double REQUESTS_PER_HOLD = 2;

    /** Python switches to another thread only after that has waited for 5 ms. */
    private static final double MIN_MEAN_MILLIS = 10;

    /** A request must not time out, even if it is held at several nodes. */
    private static final double MAX_MEAN_MILLIS = 40;

    /** Each location that is spared has cost an attempt at the test. */
    private static final int MAX_SPARED = 6;

    private final EventLoop loop;
    private final Map<String, NodeThreads> nodes = new LinkedHashMap<>();
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private long originNanos;
    private List<String> spared = List.of();
    private boolean mayStartAgain;

    /** Nodes that run the same program, so that one survey serves all of them. */
    private record Group(List<NodeThreads> nodes, Sites sites) {}

    public Preemptions(EventLoop loop) {
        this.loop = loop;
    }

    /** Adds a node that runs under the tracer. */
    public NodeThreads add(String id, String role, Path program) {
        Group group = groups.computeIfAbsent(role, name -> new Group(new ArrayList<>(), new Sites()));
        NodeThreads threads = new NodeThreads(id, program, loop, group.sites()::add, this::onSpin);
        group.nodes().add(threads);
        nodes.put(id, threads);
        return threads;
    }

    /** Keeps random preemptions away from these locations, at which earlier attempts have met a {@link SpinningThread}. */
    public void spare(List<String> locations) {
        spared = List.copyOf(locations);
    }

    private void onSpin(Preemption cause) {
        if (mayStartAgain) {
            // The nodes have to stop without a further exception.
            mayStartAgain = false;
            throw new SpinningThread(cause.location());
        }
    }

    /** Makes this moment the time 0 of the history. */
    public void begin() {
        originNanos = loop.nowNanos();
    }

    /** Preempts threads at random from now on, as long as clients begin ops. */
    public void drawUntil(long endNanos, Seed seed, double requestsPerSecondAndNode) {
        mayStartAgain = spared.size() < MAX_SPARED;
        double meanMillis = Math.max(
                MIN_MEAN_MILLIS, Math.min(MAX_MEAN_MILLIS, REQUESTS_PER_HOLD * 1000 / requestsPerSecondAndNode));
        groups.forEach((role, group) -> {
            Seed ofRole = seed.fork(role);
            NodeThreads surveyed = group.nodes().get(ofRole.below(group.nodes().size()));
            // The Java agent reports its sites without a survey.
            if (!surveyed.javaSites().hasPassAfter(-1)) {
                survey(surveyed, (long) (HOLDS_PER_SURVEY * meanMillis * 1e6), endNanos);
            }
            for (int i = 0; i < group.nodes().size(); i++) {
                RandomGenerator random = ofRole.fork("node " + i).stream();
                new RandomSchedule(group.nodes().get(i), group.sites(), random, meanMillis, endNanos).scheduleNext();
            }
        });
    }

    private void survey(NodeThreads node, long intervalNanos, long endNanos) {
        node.survey(SURVEY_STEPS);
        for (int i = 1; i < MAX_SURVEYS && (i + 1) * intervalNanos <= endNanos; i++) {
            loop.schedule(i * intervalNanos, () -> node.survey(SURVEY_STEPS));
        }
    }

    /** Arms a preemption of a scenario at this time of the history. Has no effect on a node in this JVM.
     *
     * @param total the number of the scenario's preemptions. Finding callers is only worth its time if there are few
     */
    public void schedule(String node, long timeNanos, Preemption preemption, int total) {
        NodeThreads threads = nodes.get(node);
        if (threads != null) {
            loop.schedule(
                    originNanos + timeNanos - loop.nowNanos(), () -> threads.arm(preemption, total <= MAX_EXPLAINED));
        }
    }

    /** Whether a process of any node has had several threads. */
    public boolean hasThreads() {
        return nodes.values().stream().anyMatch(NodeThreads::hasThreads);
    }

    /** How often the sites of a node had to be found: by a survey, or by starting a JVM with the agent. */
    public int preparations() {
        return nodes.values().stream().mapToInt(NodeThreads::preparations).sum();
    }

    /** The preemptions that have happened, in the order in which they were armed. */
    public List<HeldThread> held() {
        return nodes.values().stream()
                .flatMap(node -> node.held(originNanos).stream())
                .sorted(Comparator.comparingLong(HeldThread::armedNanos))
                .toList();
    }

    /** Arms one preemption after the other at a node. Each replaces the last one, unless that has happened. */
    private final class RandomSchedule {
        private final NodeThreads node;
        private final Sites sites;
        private final RandomGenerator random;
        private final double meanMillis;
        private final long endNanos;

        RandomSchedule(NodeThreads node, Sites sites, RandomGenerator random, double meanMillis, long endNanos) {
            this.node = node;
            this.sites = sites;
            this.random = random;
            this.meanMillis = meanMillis;
            this.endNanos = endNanos;
        }

        private double drawMillis() {
            return meanMillis * random.nextDouble(0.5, 1.5);
        }

        void scheduleNext() {
            long delayNanos = (long) (drawMillis() * 1e6);
            if (loop.nowNanos() + delayNanos < originNanos + endNanos) {
                loop.schedule(delayNanos, this::arm);
            }
        }

        private void arm() {
            if (node.javaSites().hasPassAfter(originNanos)) {
                node.javaSites()
                        .draw(random, Math.round(drawMillis()), loop.nowNanos())
                        .ifPresent(preemption -> node.arm(preemption, false));
            } else if (!sites.isEmpty()) {
                Preemption drawn = sites.draw(random, Math.round(drawMillis()));
                if (!spared.contains(drawn.location())) {
                    node.arm(drawn, false);
                }
            } else if (node.hasThreads()
                    && !node.isLifeSurveyed()
                    && loop.nowNanos() - originNanos >= FIRST_SITES_NANOS) {
                node.survey(SURVEY_STEPS);
            }
            scheduleNext();
        }
    }
}
