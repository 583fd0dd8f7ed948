package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.scenario.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and removes parts of ops. The value of a transaction or of a kafka op is a list of steps:
 * {@code [[:append key value] [:r key nil]]}. The value of a register op is {@code [key value]}.
 */
final class OpSteps {
    private OpSteps() {}

    /** The index of an op among all events, and that of a step in its value. */
    record Step(int event, int step) {}

    /** The steps of all ops that have more than one. */
    static List<Step> steps(List<Event> events) {
        List<Step> all = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            int count = steps(events.get(i)).size();
            for (int step = 0; count > 1 && step < count; step++) {
                all.add(new Step(i, step));
            }
        }
        return all;
    }

    /** Keeps only these steps in ops with several steps, and removes ops without remaining steps. */
    static List<Event> withSteps(Collection<Step> kept, List<Event> events) {
        Set<Step> all = new LinkedHashSet<>(kept);
        List<Event> left = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            List<List<?>> steps = steps(events.get(i));
            List<List<?>> fewer = new ArrayList<>();
            for (int step = 0; step < steps.size(); step++) {
                if (all.contains(new Step(i, step))) {
                    fewer.add(steps.get(step));
                }
            }
            if (steps.size() <= 1) {
                left.add(events.get(i));
            } else if (!fewer.isEmpty()) {
                left.add(events.get(i).withValue(fewer));
            }
        }
        return left;
    }

    static List<Object> keys(List<Event> events) {
        Set<Object> keys = new LinkedHashSet<>();
        events.forEach(event -> {
            register(event).ifPresent(keys::add);
            steps(event).forEach(step -> key(step).ifPresent(keys::add));
        });
        return List.copyOf(keys);
    }

    static List<Event> withKeys(Collection<Object> kept, List<Event> events) {
        List<Event> left = new ArrayList<>();
        for (Event event : events) {
            List<List<?>> steps = steps(event);
            List<List<?>> fewer =
                    steps.stream().filter(step -> isAmong(kept, key(step))).toList();
            if (fewer.size() < steps.size() && !fewer.isEmpty()) {
                left.add(event.withValue(fewer));
            } else if (fewer.size() == steps.size() && isAmong(kept, register(event))) {
                left.add(event);
            }
        }
        return left;
    }

    private static boolean isAmong(Collection<Object> kept, Optional<Object> key) {
        return key.isEmpty() || kept.contains(key.get());
    }

    static List<List<?>> steps(Event event) {
        List<List<?>> steps = new ArrayList<>();
        if (event.value() instanceof List<?> value) {
            for (Object each : value) {
                if (!(each instanceof List<?> step)) {
                    return Collections.emptyList();
                }
                steps.add(step);
            }
        }
        return steps;
    }

    /** A poll has no key. */
    private static Optional<Object> key(List<?> step) {
        return step.size() > 1 ? Optional.ofNullable(step.get(1)) : Optional.empty();
    }

    private static Optional<Object> register(Event event) {
        return event.value() instanceof List<?> value && !value.isEmpty() && value.get(0) instanceof Long key
                ? Optional.of(key)
                : Optional.empty();
    }
}
