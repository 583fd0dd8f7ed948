package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.scenario.Event;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Cuts the events of a run at its end or at its beginning, and keeps what the check needs to see the failure.
 *
 * @param needsFinalOps whether the failure shows only in the final reads
 */
record Excerpts(List<Event> events, QuietEnding quietEnding, boolean needsFinalOps) {
    private static final Keyword FINAL = Keyword.of("final?");

    static boolean isFinal(Event event) {
        return !event.isFault() && Boolean.TRUE.equals(event.extra().get(FINAL));
    }

    /** The index of the first event that only lets the check see the failure. */
    private int ending() {
        int firstFinal = IntStream.range(0, events.size())
                .filter(i -> needsFinalOps && isFinal(events.get(i)))
                .findFirst()
                .orElse(events.size());
        return Math.min(firstFinal, quietEnding.begin(events));
    }

    /** The indexes of the ops that an excerpt can leave out. */
    private List<Integer> ops() {
        return IntStream.range(0, ending())
                .filter(i -> !Samples.isAlwaysKept(events.get(i)))
                .boxed()
                .toList();
    }

    int opCount() {
        return ops().size();
    }

    /** The number of those ops that begin at this time or earlier. */
    int opCountUntil(long timeNanos) {
        return (int) ops().stream()
                .filter(i -> events.get(i).timeNanos() <= timeNanos)
                .count();
    }

    /**
     * The run until the op after the first ones would begin. Since the run is deterministic, it is the same until then.
     * If an ending follows, the faults that are in force at that point end first.
     */
    List<Event> first(int count) {
        List<Integer> ops = ops();
        int ending = ending();
        List<Event> begun = events.subList(0, count < ops.size() ? ops.get(count) : ending);
        List<Event> kept = new ArrayList<>(begun);
        if (ending == events.size()) {
            return kept;
        }
        List<Event> ends = Event.faults(events).stream()
                .filter(fault -> begun.contains(fault.get(0)))
                .flatMap(List::stream)
                .toList();
        events.subList(begun.size(), ending).stream().filter(ends::contains).forEach(kept::add);
        if (quietEnding.begin(events) == ending) {
            return quietEnding.after(kept, events);
        }
        kept.addAll(events.subList(ending, events.size()));
        return kept;
    }

    /** Only the last ops, with all faults and the ending, at their own times. */
    List<Event> last(int count) {
        List<Integer> ops = ops();
        int from = ops.get(ops.size() - count);
        return IntStream.range(0, events.size())
                .filter(i -> i >= from || Samples.isAlwaysKept(events.get(i)))
                .mapToObj(events::get)
                .toList();
    }
}
