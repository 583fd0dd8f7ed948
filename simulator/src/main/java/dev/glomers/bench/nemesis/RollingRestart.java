package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.ReplicaRestart;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.node.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A deployment. One node after the other is stopped as by {@code docker stop}, started again, and awaited until it is
 * ready. The op that begins the fault does all that, and its completion lists the {@link ReplicaRestart}s. Its value is
 * {@code {node :exited}}, or {@code :killed} for a node that outlasted its grace period.
 */
final class RollingRestart implements FaultDefinition {
    private static final Keyword EXITED = Keyword.of("exited");
    private static final Keyword SKIPPED = Keyword.of("skipped");

    /** About as long as an engine takes to replace a container. Without a gap, no connection would be refused. */
    private static final Duration REPLACEMENT = Duration.ofMillis(200);

    /** Another fault may keep a node from becoming ready, and cannot end while the nemesis waits. */
    private static final Duration PATIENCE_DURING_FAULTS = Duration.ofSeconds(3);

    @Override
    public Faults create(Fault fault, FaultContext test, Seed seed) {
        Targets targets = new Targets(test.victims().of(fault), seed.fork("targets").stream());
        // At the time 0, no request is in flight yet.
        return Faults.momentary(
                fault,
                ops -> Generators.staggerLate(seed.fork("interval"), test.intervalSeconds(), ops),
                seed,
                draw -> targets.draw(true, draw),
                (op, done) -> new Rollout(test, targets.of(op.value()), done).next());
    }

    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        return aim.atNodes(fault, kind -> kind);
    }

    @Override
    public Optional<NoEffect> explainNoEffect(List<Op> completions) {
        Sentences reason =
                new Sentences("processes on the real clock cannot be stopped gracefully", "use it in virtual time");
        return NodeResults.anyIs(completions, NodeResults.NOT_SUPPORTED)
                ? Optional.of(new NoEffect(reason, false))
                : Optional.empty();
    }

    /** One rolling restart. As an orchestrator does, it stops at the first node that does not become ready. */
    private static final class Rollout {
        private final FaultContext test;
        private final Iterator<String> waiting;
        private final Consumer<Object> done;
        private final Map<String, Keyword> results = new LinkedHashMap<>();
        private final List<Object> restarts = new ArrayList<>();

        Rollout(FaultContext test, List<String> nodes, Consumer<Object> done) {
            this.test = test;
            this.waiting = nodes.iterator();
            this.done = done;
            nodes.forEach(id -> results.put(id, SKIPPED));
        }

        void next() {
            if (!waiting.hasNext()) {
                finish();
                return;
            }
            String id = waiting.next();
            long signalNanos = test.nowNanos();
            if (!test.node(id).isRunning()) {
                results.put(id, NodeResults.NOT_RUNNING);
                next();
            } else if (!test.node(id)
                    .stopGracefully(test.cluster().gracePeriod(id), status -> replace(id, signalNanos, status))) {
                results.put(id, NodeResults.NOT_SUPPORTED);
                next();
            }
        }

        private void replace(String id, long signalNanos, OptionalInt status) {
            long endNanos = test.nowNanos();
            results.put(id, status.isPresent() ? EXITED : NodeResults.KILLED);
            test.loop()
                    .schedule(
                            REPLACEMENT.toNanos(),
                            () -> start(id, isReady -> {
                                restarts.add(
                                        new ReplicaRestart(id, signalNanos, endNanos, status, test.nowNanos(), isReady)
                                                .toEdn());
                                if (isReady) {
                                    next();
                                } else {
                                    finish();
                                }
                            }));
        }

        private void start(String id, Consumer<Boolean> ready) {
            test.cluster().start(id, result -> {
                if (!test.node(id).isRunning()) {
                    ready.accept(false);
                } else if (isDisturbed(id)) {
                    awaitBriefly(id, ready);
                } else {
                    test.cluster().whenReady(id, isReady -> {
                        if (!isReady && test.node(id).isRunning()) {
                            test.node(id)
                                    .warn(
                                            NodeProblem.Type.SLOW_RESTART,
                                            new Sentences(
                                                    "did not become ready in time after a rolling restart had started it again",
                                                    ""));
                        }
                        ready.accept(isReady);
                    });
                }
            });
        }

        private void awaitBriefly(String id, Consumer<Boolean> ready) {
            boolean[] hasGivenUp = {false};
            Timer giveUp = test.loop().schedule(PATIENCE_DURING_FAULTS.toNanos(), () -> {
                hasGivenUp[0] = true;
                ready.accept(false);
            });
            test.cluster().whenReady(id, isReady -> {
                if (!hasGivenUp[0]) {
                    giveUp.cancel();
                    ready.accept(isReady);
                }
            });
        }

        /** Whether a node is down or paused, or a partition cuts one of this node's links. */
        private boolean isDisturbed(String id) {
            Network network = test.network();
            boolean isNodeOut = test.victims().all().stream()
                    .map(test::node)
                    .anyMatch(node -> node.isPaused() || !node.isRunning() && !node.isIdleClient());
            return isNodeOut
                    || Stream.concat(test.victims().all().stream(), Stream.of(Network.ALL_CLIENTS))
                            .anyMatch(peer -> network.isPartitioned(id, peer) || network.isPartitioned(peer, id));
        }

        private void finish() {
            done.accept(
                    restarts.isEmpty() ? results : new Faults.Annotated(results, Map.of(ReplicaRestart.KEY, restarts)));
        }
    }
}
