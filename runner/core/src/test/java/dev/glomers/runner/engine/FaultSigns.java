package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultHits;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.runner.engine.CounterTrace.Event;
import dev.glomers.runner.engine.CounterTrace.Message;
import dev.glomers.runner.engine.CounterTrace.Window;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/** Checks that a fault has done what the manual says, and nothing else, from what the nodes have seen on either engine. */
record FaultSigns(Fault fault, CounterTrace trace) {
    private static final List<String> PROCESSES = List.of("node", "child", "orphan");

    /** A message that the fault of this window applied to. */
    private record Hit(Window window, Message message) {
        double parameter(String name) {
            Object value = Edn.at(window.begun().value(), 2, name);
            return ((Number) Objects.requireNonNull(value, name)).doubleValue();
        }
    }

    void assertShown() {
        switch (fault) {
            case PARTITION, PARTITION_ONE_WAY -> assertLinksCut();
            case LOSS -> assertShareHasCopies(0);
            case DUPLICATE -> assertShareHasCopies(2);
            case SLOW -> assertDelayed();
            case PAUSE -> assertPaused();
            case KILL -> assertKilled();
            default -> throw new IllegalArgumentException("Maelstrom has no " + fault);
        }
    }

    /** The messages that a window applies to, of which there must be many. Each of the others must arrive once. */
    private List<Hit> hits(BiPredicate<Window, Message> applies) {
        List<Window> windows = trace.windows(fault);
        List<Hit> hits = new ArrayList<>();
        for (Message message : trace.messages()) {
            List<Window> possible = windows.stream()
                    .filter(window -> window.mayHave(message.time()) && applies.test(window, message))
                    .toList();
            if (possible.isEmpty()) {
                assertEquals(1, message.delays().size(), message::toString);
            }
            possible.stream()
                    .filter(window -> window.surelyHas(message.time()))
                    .forEach(window -> hits.add(new Hit(window, message)));
        }
        assertTrue(hits.size() > 50, hits.size() + " messages were hit");
        return hits;
    }

    private static boolean drops(Window window, String src, String dest) {
        return Edn.at(window.begun().value(), 1) instanceof Map<?, ?> grudge
                && grudge.get(dest) instanceof Collection<?> senders
                && senders.contains(src);
    }

    private List<String> victims(Window window) {
        return FaultHits.nodesHit(fault, window.begun());
    }

    private boolean touchesVictim(Window window, Message message) {
        return victims(window).contains(message.src()) || victims(window).contains(message.dest());
    }

    private void assertLinksCut() {
        for (Hit hit : hits((window, message) -> drops(window, message.src(), message.dest()))) {
            assertEquals(List.of(), hit.message.delays(), hit::toString);
            assertEquals(fault == Fault.PARTITION, drops(hit.window, hit.message.dest(), hit.message.src()));
        }
    }

    private void assertShareHasCopies(int copies) {
        double expected = 0;
        int found = 0;
        for (Hit hit : hits(this::touchesVictim)) {
            int arrived = hit.message.delays().size();
            assertTrue(arrived == 1 || arrived == copies, hit::toString);
            expected += hit.parameter("percent") / 100;
            found += arrived == copies ? 1 : 0;
        }
        assertTrue(expected > 25, "too few messages to tell");
        assertEquals(expected, found, 3 * Math.sqrt(expected));
    }

    /** A message can also wait behind a slower one, which raises the mean a little. */
    private void assertDelayed() {
        double meanRatio = hits(this::touchesVictim).stream()
                .mapToDouble(hit -> hit.message.delays().get(0) * 1000 / hit.parameter("mean-ms"))
                .average()
                .orElseThrow();
        assertTrue(0.9 < meanRatio && meanRatio < 2, "the delays were " + meanRatio + " times their parameter");

        List<Window> windows = trace.windows(fault);
        double calm = windows.get(windows.size() - 1).to() + 3;
        assertTrue(trace.messages().stream()
                .filter(message -> message.time() > calm)
                .allMatch(message -> message.delays().get(0) < 0.005));
    }

    /** No process of a victim does anything during the fault, each does afterwards, and the other nodes go on. */
    private void assertAllProcessesStop() {
        List<Window> windows = trace.windows(fault).stream()
                .filter(window -> window.to() - window.from() > 0.3)
                .toList();
        assertTrue(windows.stream().anyMatch(window -> !victims(window).isEmpty()));
        for (Window window : windows) {
            for (String node :
                    trace.events().stream().map(Event::node).distinct().toList()) {
                for (String process : PROCESSES) {
                    List<Double> ticks = trace.eventsOf(node)
                            .filter(event -> event.is("tick", process))
                            .map(Event::time)
                            .toList();
                    String which = process + " of " + node + " in " + window;
                    assertEquals(!victims(window).contains(node), ticks.stream().anyMatch(window::surelyHas), which);
                    assertTrue(ticks.stream().anyMatch(time -> time > window.to()), which);
                }
            }
        }
    }

    private void assertPaused() {
        assertAllProcessesStop();
        for (Hit hit : hits((window, message) -> victims(window).contains(message.dest()))) {
            assertEquals(1, hit.message.delays().size(), hit::toString);
            assertFalse(
                    hit.window.surelyHas(
                            hit.message.time() + hit.message.delays().get(0)),
                    hit::toString);
        }
    }

    private void assertKilled() {
        assertAllProcessesStop();
        for (Hit hit : hits((window, message) -> victims(window).contains(message.dest()))) {
            assertEquals(List.of(), hit.message.delays(), hit::toString);
        }
        List<Window> windows = trace.windows(fault);
        assertTrue(windows.get(0).from() > 0.9, "the first kill must wait for some work");
        // The log has all lives, and each begins with init.
        for (String node : trace.events().stream().map(Event::node).distinct().toList()) {
            long kills = windows.stream()
                    .filter(window -> victims(window).contains(node))
                    .count();
            assertEquals(
                    1 + kills,
                    trace.eventsOf(node)
                            .filter(event -> event.is("first", "init"))
                            .count(),
                    node);
        }
        assertTrue(trace.events().stream().anyMatch(event -> event.is("recovered") && !event.is("recovered", "0")));
    }
}
