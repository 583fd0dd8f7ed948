package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Traffic.Tick;
import dev.glomers.bench.nemesis.Traffic.Window;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What the history says was done to nodes and messages, against what these saw. */
class FaultEffectIT {
    private final Traffic traffic = new Traffic();

    private List<Window> windows(Fault fault, long seed) {
        Outcome outcome = traffic.run(fault.label(), seed);
        outcome.assertValid();
        List<Window> windows = Traffic.windows(outcome.history(), fault).stream()
                .filter(window -> window.toNanos() - window.fromNanos() > 4 * Traffic.SLACK)
                .toList();
        assertTrue(windows.size() > 4, windows::toString);
        return windows;
    }

    private static Predicate<Tick> touches(Window window) {
        List<String> hit = window.hit();
        return tick -> window.holds(tick) && (hit.contains(tick.src()) || hit.contains(tick.dest()));
    }

    private static Predicate<Tick> passesBy(Window window) {
        Predicate<Tick> touches = touches(window);
        return tick -> window.holds(tick) && !touches.test(tick);
    }

    /** Messages received for each that was sent. */
    private double share(Predicate<Tick> which) {
        return (double) traffic.received(which).count() / traffic.sent(which).count();
    }

    @Test
    void lossDropsItsShareOfTheMessagesOfItsTargetsOnly() {
        for (Window window : windows(Fault.LOSS, 3)) {
            if (!window.hit().isEmpty()) {
                assertEquals(1 - window.percent() / 100.0, share(touches(window)), 0.08, window::toString);
            }
            if (traffic.sent(passesBy(window)).findAny().isPresent()) {
                assertEquals(1, share(passesBy(window)), window::toString);
            }
        }
    }

    @Test
    void duplicateDeliversItsShareTwiceAtDifferentTimes() {
        for (Window window : windows(Fault.DUPLICATE, 3)) {
            if (!window.hit().isEmpty()) {
                assertEquals(1 + window.percent() / 100.0, share(touches(window)), 0.08, window::toString);
                long twice = traffic.received(touches(window)).count()
                        - traffic.sent(touches(window)).count();
                long apart = traffic.received(touches(window)).distinct().count()
                        - traffic.sent(touches(window)).count();
                // Each copy has its own hop, and reaches the idle reader only after it.
                assertEquals(
                        1, (double) apart / twice, 0.1, () -> apart + " apart, " + twice + " came twice: " + window);
            }
            if (traffic.sent(passesBy(window)).findAny().isPresent()) {
                assertEquals(1, share(passesBy(window)), window::toString);
            }
        }
    }

    @Test
    void slowDelaysMessagesByItsMeanAndLosesNone() {
        for (Window window : windows(Fault.SLOW, 3)) {
            if (window.hit().isEmpty()) {
                continue;
            }
            Map<?, ?> delay = (Map<?, ?>) ((List<?>) window.value()).get(2);
            double meanMs = ((Number) Objects.requireNonNull(delay.get(Keyword.of("mean-ms")))).doubleValue();
            double found = traffic.received(touches(window))
                    .mapToDouble(tick -> (tick.handledNanos() - tick.atNanos()) / 1e6)
                    .average()
                    .orElseThrow();
            // What is due first blocks what comes after it, so they may be later than their own delay.
            assertTrue(found > 0.9 * meanMs && found < 1.7 * meanMs + 10, () -> found + " ms on average, in " + window);
            // What came after the test's end is not seen.
            if (window.toNanos() < 17e9) {
                assertEquals(1, share(touches(window)), window::toString);
            }
        }
    }

    @Test
    void aOneWayPartitionDropsFromTheNamedSendersToTheNamedReceiversOnly() {
        int inOneDirection = 0;
        for (Window window : windows(Fault.PARTITION_ONE_WAY, 3)) {
            Map<?, ?> drops = (Map<?, ?>) ((List<?>) window.value()).get(1);
            Predicate<Tick> dropped = tick -> window.holds(tick)
                    && drops.get(tick.dest()) instanceof Set<?> senders
                    && senders.contains(tick.src());
            Predicate<Tick> back =
                    tick -> dropped.test(new Tick(tick.dest(), tick.src(), 0, 0, tick.atNanos(), tick.handledNanos()));
            assertEquals(0, traffic.received(dropped).count(), window::toString);
            assertEquals(1, share(tick -> window.holds(tick) && !dropped.test(tick)), window::toString);
            inOneDirection += traffic.received(back).findAny().isPresent() ? 1 : 0;
        }
        assertTrue(inOneDirection > 2);
    }

    @Test
    void aKilledNodeNeitherSendsNorReceivesAndStartsANewLife() {
        for (Window window : windows(Fault.KILL, 3)) {
            List<String> hit = window.hit();
            assertEquals(
                    0,
                    traffic.sent(tick -> window.holds(tick) && hit.contains(tick.src()))
                            .count(),
                    window::toString);
            assertEquals(
                    0,
                    traffic.received(tick -> hit.contains(tick.dest())
                                    && tick.handledNanos() > window.fromNanos() + Traffic.SLACK
                                    && tick.handledNanos() < window.toNanos() - Traffic.SLACK)
                            .count(),
                    window::toString);
            for (String node : window.hit()) {
                long before = lastLife(node, window.fromNanos());
                traffic.sent(tick -> tick.src().equals(node) && tick.atNanos() > window.toNanos() + Traffic.SLACK)
                        .findFirst()
                        .ifPresent(tick -> {
                            assertEquals(before + 1, tick.life(), window::toString);
                            assertEquals(0, tick.number() / 40, "it counts from the beginning");
                        });
            }
        }
    }

    private int lastLife(String node, long untilNanos) {
        return traffic.sent(tick -> tick.src().equals(node) && tick.atNanos() < untilNanos - Traffic.SLACK)
                .mapToInt(Tick::life)
                .max()
                .orElse(1);
    }

    @Test
    void aPausedNodeHandlesItsMessagesAfterThePause() {
        for (Window window : windows(Fault.PAUSE, 3)) {
            for (String node : window.hit()) {
                Predicate<Tick> toNode =
                        tick -> window.holds(tick) && tick.dest().equals(node);
                assertEquals(
                        0,
                        traffic.sent(tick -> window.holds(tick) && tick.src().equals(node))
                                .count(),
                        window::toString);
                assertTrue(
                        traffic.received(toNode)
                                .allMatch(tick -> tick.handledNanos() > window.toNanos() - Traffic.SLACK),
                        window::toString);
                if (traffic.sent(toNode).findAny().isPresent()) {
                    assertEquals(1, share(toNode), window::toString);
                }
            }
        }
    }

    @Test
    void everyCompletedOpNamesItsNodesAndResults() {
        List<Op> ops = Traffic.nemesisOps(
                traffic.run(String.join(",", Fault.labels()), 5).history());
        for (Fault fault : Fault.values()) {
            assertTrue(ops.stream().anyMatch(op -> op.f().equals(fault.begins())), fault::label);
            assertTrue(ops.stream().anyMatch(op -> op.f().equals(fault.ends())), fault::label);
        }
        for (Op op : ops) {
            if (op.f().equals("start") || op.f().equals("resume")) {
                assertEquals(
                        List.of("n0", "n1", "n2", "n3", "n4"),
                        List.copyOf(((Map<?, ?>) Objects.requireNonNull(op.value())).keySet()));
            }
        }
    }
}
