package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets the nemesis of one test wait until a node is at a {@link Point}: the one that a scenario names, or one that
 * an episode chooses. Waiting never changes a run, so a scenario repeats a fault without the ledger.
 */
public final class PointTrigger implements NetworkLog {
    /** The function of the wait before a fault of a scenario. Its value is an {@link AtPoint}. */
    public static final String AWAIT = "await-point";

    private static final int MAX_EVENTS = 20_000;
    private static final int MAX_WARNINGS = 3;
    private static final int MAX_EXAMPLES = 5;

    /** A scenario can wait for at least twice as long. */
    private static final long MAX_LEAD_NANOS = 60_000_000_000L;

    private record Wait(long sinceNanos, Predicate<Visit> ends, Timer timeout, Runnable done) {}

    /** @param earlierVisits when each node had last been at the same point */
    private record Injection(Visit visit, long nanos, long waitedSinceNanos, Map<String, Long> earlierVisits) {
        /** A time from which this is the target's first visit, even if the shrinker moves both that and the one before. */
        long sinceNanos(@Nullable FaultTarget target) {
            long since = Math.max(waitedSinceNanos, nanos - MAX_LEAD_NANOS);
            for (Map.Entry<String, Long> earlier : earlierVisits.entrySet()) {
                boolean counts = !(target instanceof FaultTarget.Nodes nodes)
                        || nodes.ids().contains(earlier.getKey());
                if (counts && earlier.getValue() > waitedSinceNanos && earlier.getValue() < nanos) {
                    since = Math.max(since, (earlier.getValue() + nanos) / 2);
                }
            }
            return since;
        }
    }

    /** For each event, when each node has last been there. All times are those of the history. */
    private final Map<String, Map<String, Long>> lastVisits = new LinkedHashMap<>();

    private final List<String> missed = new ArrayList<>();
    private @Nullable FaultContext test;
    private NetworkLog messages = NetworkLog.NONE;
    private Consumer<Visit> observer = visit -> {};
    private @Nullable Wait wait;

    /** The visit that has ended the last wait, until the next op. */
    private @Nullable Injection injection;

    /** @param source reports the visits to its argument, and returns what must see the packets for that */
    void follow(FaultContext context, Function<Visit.Listener, NetworkLog> source) {
        test = context;
        messages = source.apply(this::visited);
    }

    private FaultContext test() {
        return Objects.requireNonNull(test, "The trigger follows no nodes");
    }

    /** False if no fault of this test can wait for a point, as for Java protocols or on the real clock. */
    public boolean followsNodes() {
        return test != null;
    }

    /** Shows each visit to the observer, before any wait sees it. */
    public void observe(Consumer<Visit> newObserver) {
        observer = newObserver;
    }

    @Override
    public void received(Packet packet) {
        messages.received(packet);
    }

    /** Runs the task at the moment for a fault at the first accepted visit, or else after the timeout. */
    public void await(Predicate<Visit> accepts, long timeoutNanos, Runnable done) {
        Timer timeout = test().loop().schedule(timeoutNanos, () -> {
            setWait(null);
            done.run();
        });
        setWait(new Wait(test().nowNanos(), accepts, timeout, done));
    }

    private void setWait(@Nullable Wait next) {
        wait = next;
        test().victims()
                .all()
                .forEach(node -> test().node(node).disk().ifPresent(disk -> disk.allowHolds(next != null)));
    }

    private boolean visited(Visit visit) {
        String event = visit.point().event();
        TestNode node = test().node(visit.node());
        // A message can arrive after its sender has stopped.
        if (!node.isRunning() || node.isPaused() || lastVisits.size() >= MAX_EVENTS && !lastVisits.containsKey(event)) {
            return false;
        }
        observer.accept(visit);
        long nowNanos = test().nowNanos();
        Map<String, Long> last = lastVisits.computeIfAbsent(event, first -> new TreeMap<>());
        Wait current = wait;
        // A scenario has no time for a wait that begins between two events of one instant.
        boolean injects = current != null
                && visit.delayNanos() != Visit.TOO_LATE
                && nowNanos > Math.max(current.sinceNanos, last.getOrDefault(visit.node(), 0L) + 1)
                && current.ends.test(visit);
        if (current != null && injects) {
            injection = new Injection(visit, nowNanos, current.sinceNanos, new TreeMap<>(last));
            current.timeout.cancel();
            setWait(null);
            test().loop().schedule(visit.delayNanos(), current.done);
        }
        last.put(visit.node(), nowNanos);
        return injects;
    }

    /** Adds the waits of a scenario to the nemesis, and names the point in the completion of each fault that has one. */
    public Worker of(Worker nemesis) {
        return (op, done) -> {
            if (op.value() instanceof AtPoint point) {
                awaitNamed(point, () -> done.accept(new Completion(OpType.INFO, AWAIT, Map.of())));
                return;
            }
            Injection due = injection;
            injection = null;
            if (due == null || due.nanos + due.visit.delayNanos() != test().nowNanos()) {
                nemesis.invoke(op, done);
                return;
            }
            nemesis.invoke(op, completion -> {
                Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(completion.extra());
                FaultTarget target =
                        FaultTarget.of(op.withValue(completion.value())).orElse(null);
                extra.putAll(AtPoint.entriesOfCompletion(due.visit.point(), due.sinceNanos(target)));
                done.accept(new Completion(completion.type(), completion.value(), extra));
            });
        };
    }

    private void awaitNamed(AtPoint point, Runnable done) {
        Predicate<Visit> isThere = visit -> visit.point().event().equals(point.event())
                && (point.nodes().isEmpty() || point.nodes().contains(visit.node()));
        await(isThere, point.waitNanos(), () -> {
            if (injection == null) {
                missed.add(point.event());
            }
            done.run();
        });
    }

    /** Warns of the points of a scenario that no node has reached in time. */
    public List<String> warnings() {
        return missed.stream()
                .distinct()
                .limit(MAX_WARNINGS)
                .map(event -> "No target of a fault reached the injection point " + Edn.write(event)
                        + " in time, so that fault began when its :wait-ms was over." + hintFor(event))
                .toList();
    }

    private String hintFor(String event) {
        if (lastVisits.containsKey(event)) {
            return " It was reached at another time, or by another node.";
        }
        String verb = event.split(" ", 2)[0];
        String others = lastVisits.keySet().stream()
                .sorted(Comparator.comparing(other -> !other.startsWith(verb)))
                .limit(MAX_EXAMPLES)
                .map(Edn::write)
                .collect(Collectors.joining(", "));
        return others.isEmpty() ? "" : " The injection points that were reached include " + others + ".";
    }
}
