package dev.glomers.bench.process.races;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The lines of Java that the threads of one node have passed, from which preemptions are drawn. */
final class JavaSites {
    /** A line that has not run for this long probably belongs to the start, or to a role that the node has lost. */
    private static final long RECENT_NANOS = 1_000_000_000;

    /** Much code runs only for the first request. */
    private static final int MIN_STEPS = 2;

    private final Map<Integer, Line> bySlot = new LinkedHashMap<>();
    private long lastNanos = -1;

    private static final class Line {
        final String location;
        final String[] names; // Its packages, its class, and its method with the line.
        int steps; // The steps of the node that have passed it.
        int passes; // Its passes in the last of these.
        long lastNanos;

        Line(String location) {
            this.location = location;
            this.names = location.split("\\.", -1);
        }
    }

    void name(int slot, String location) {
        if (Preemption.isJavaLine(location)) {
            bySlot.put(slot, new Line(location));
        }
    }

    /** Notes a step of the node that has passed a site. */
    void pass(int slot, int passes, long nowNanos) {
        Line line = bySlot.get(slot);
        if (line != null && passes > 0) {
            line.steps++;
            line.passes = passes;
            line.lastNanos = nowNanos;
            lastNanos = nowNanos;
        }
    }

    boolean hasPassAfter(long nanos) {
        return lastNanos > nanos;
    }

    Optional<Preemption> draw(RandomGenerator random, long millis, long nowNanos) {
        List<Line> recent = bySlot.values().stream()
                .filter(line -> line.steps >= MIN_STEPS && nowNanos - line.lastNanos <= RECENT_NANOS)
                .toList();
        if (recent.isEmpty()) {
            return Optional.empty();
        }
        Line line = random.nextBoolean() ? recent.get(random.nextInt(recent.size())) : drawByName(recent, random);
        return Optional.of(new Preemption(line.location, millis, random.nextInt(line.passes), 0));
    }

    /** Draws a package, then a class, then a line, so that a large library does not crowd out a small program. */
    private static Line drawByName(List<Line> lines, RandomGenerator random) {
        List<Line> left = lines;
        for (int depth = 0; left.size() > 1; depth++) {
            Map<String, List<Line>> byName = new LinkedHashMap<>();
            for (Line line : left) {
                String name = depth < line.names.length ? line.names[depth] : line.location;
                byName.computeIfAbsent(name, first -> new ArrayList<>()).add(line);
            }
            left = List.copyOf(byName.values()).get(random.nextInt(byName.size()));
        }
        return left.get(0);
    }
}
