package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Creates small random runs from a long one. Each has some ops of one period of time, on the keys of the failure, and
 * the faults of that period. The delays of messages are drawn anew.
 */
final class Samples {
    /** This op tells a kafka client what to poll. Without it, polls return nothing. */
    private static final String ASSIGN = "assign";

    private final ScenarioRun run;
    private final QuietEnding quietEnding;
    private final List<Event> events;
    /** The indexes of the ops that a sample can contain. */
    private final List<Integer> ops = new ArrayList<>();

    Samples(ScenarioRun run, QuietEnding quietEnding, Set<String> blamedKeys) {
        this.run = run;
        this.quietEnding = quietEnding;
        List<Event> all = run.scenario().events();
        List<Event> before = all.subList(0, quietEnding.begin(all));
        List<Object> keys = OpSteps.keys(before).stream()
                .filter(key -> blamedKeys.contains(Edn.write(key)))
                .toList();
        this.events = keys.isEmpty() ? before : OpSteps.withKeys(keys, before);
        for (int i = 0; i < events.size(); i++) {
            if (!isAlwaysKept(events.get(i))) {
                ops.add(i);
            }
        }
    }

    int ops() {
        return ops.size();
    }

    /** @param wanted the number of ops in each sample, at most {@link #ops} */
    Stream<ScenarioRun> draw(int wanted, int count) {
        long first = run.plan().seed();
        return LongStream.range(first, first + count).mapToObj(seed -> draw(wanted, seed));
    }

    /** @param seed determines the selection, and is also the run's seed */
    private ScenarioRun draw(int wanted, long seed) {
        RandomGenerator random = new Seed(seed).fork("sample").stream();
        // The nodes need a second before the first op.
        List<Event> drawn = ScenarioCompaction.closer(events(wanted, random), 0, 0, 1000, QuietEnding.ANY);
        List<Event> whole = quietEnding.after(drawn, run.scenario().events());
        return run.with(whole).withMessages(List.of()).withSeed(seed);
    }

    private List<Event> events(int wanted, RandomGenerator random) {
        int length = wanted;
        while (length < ops.size() && random.nextBoolean()) {
            length = Math.min(2 * length, ops.size());
        }
        int first = random.nextInt(ops.size() - length + 1);
        int begin = ops.get(first);
        int end = ops.get(first + length - 1);
        List<Event> drawn = new ArrayList<>(stillInForce(events.subList(0, begin)));
        int left = length;
        int missing = wanted;
        for (Event event : events.subList(begin, end + 1)) {
            if (isAlwaysKept(event)) {
                drawn.add(event);
            } else if (random.nextInt(left--) < missing) {
                drawn.add(event);
                missing--;
            }
        }
        return drawn;
    }

    /** Whether an event is in every sample: faults, and what kafka clients need to read anything. */
    static boolean isAlwaysKept(Event event) {
        return event.isFault() || event.f().equals(ASSIGN);
    }

    /** The last assign of each client, and the faults that have not ended. */
    private static List<Event> stillInForce(List<Event> events) {
        Map<Integer, Event> lastAssigns = new TreeMap<>();
        events.stream()
                .filter(event -> event.f().equals(ASSIGN))
                .forEach(event -> lastAssigns.put(event.client(), event));
        return Stream.concat(lastAssigns.values().stream(), Event.unended(events).values().stream())
                .sorted(Comparator.comparing(Event::timeNanos))
                .toList();
    }
}
