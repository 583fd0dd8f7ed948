package dev.glomers.bench.serial;

import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.Nearest;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts between pairs and the events of a scenario. Two events with the same time are a pair. A scenario names neither
 * the set-up nor a point, so it tests all points of whatever the application has become.
 */
public final class PairEvents {
    private static final long MILLISECOND_NANOS = 1_000_000;
    private static final Keyword EQUAL = Keyword.of("equal");
    private static final Keyword OWN = Keyword.of("own");

    private PairEvents() {}

    public static List<Event> of(List<Pair> pairs) {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i++) {
            Pair pair = pairs.get(i);
            events.add(new Event(0, i * MILLISECOND_NANOS, 0, pair.request(Side.A), null, Map.of(), null));
            if (!pair.isSingle()) {
                Map<Keyword, @Nullable Object> variant =
                        Edn.map(EQUAL.name(), pair.hasEqualValues(), OWN.name(), pair.own());
                variant.values().removeAll(List.of(false, ""));
                events.add(new Event(
                        0,
                        i * MILLISECOND_NANOS,
                        1,
                        pair.request(Side.B),
                        variant.isEmpty() ? null : variant,
                        Map.of(),
                        null));
            }
        }
        return events;
    }

    public static List<Pair> pairsIn(Scenario scenario) {
        return byTime(scenario).stream().map(PairEvents::pairOf).toList();
    }

    private static Collection<List<Event>> byTime(Scenario scenario) {
        return scenario.events().stream()
                .collect(Collectors.groupingBy(Event::timeNanos, TreeMap::new, Collectors.toList()))
                .values();
    }

    private static Pair pairOf(List<Event> events) {
        Map<?, ?> variant = ResultMap.fields(events.get(events.size() - 1).value());
        return new Pair(
                events.stream().map(Event::f).toList(),
                Boolean.TRUE.equals(variant.get(EQUAL)),
                Objects.toString(variant.get(OWN), ""));
    }

    /** @throws ScenarioException if the events are no pairs of this workload */
    static void check(Scenario scenario, RequestGraph graph) {
        for (List<Event> events : byTime(scenario)) {
            for (int i = 0; i < events.size(); i++) {
                Event event = events.get(i);
                Optional<String> problem = problem(event, i, graph);
                if (problem.isPresent()) {
                    throw new ScenarioException(new TextPosition(scenario.name(), event.line(), 1), problem.get());
                }
            }
        }
    }

    private static Optional<String> problem(Event event, int position, RequestGraph graph) {
        if (event.isFault()) {
            return Optional.of("the check serial aims its faults itself, so remove this line");
        }
        if (!graph.requests().containsKey(event.f())) {
            return Optional.of(("this workload has no request " + event.f() + ". "
                            + Nearest.hint(event.f(), graph.requests().keySet()))
                    .strip());
        }
        if (position > 1) {
            return Optional.of("a pair has two requests, so give this one another time");
        }
        List<String> setUp = graph.setUpOf(List.of(event.f()));
        boolean isVariant = position == 1
                && event.value() instanceof Map<?, ?> variant
                && variant.entrySet().stream()
                        .allMatch(entry -> OWN.equals(entry.getKey())
                                ? entry.getValue() instanceof String own && setUp.contains(own)
                                : EQUAL.equals(entry.getKey()) && entry.getValue() instanceof Boolean);
        return event.value() == null || isVariant
                ? Optional.empty()
                : Optional.of(
                        "only the second request of a pair can have a value: {:equal true}, or {:own \"NAME\"} with a request of its set-up");
    }
}
