package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.workload.Workloads;
import java.time.Duration;
import java.util.List;

/**
 * The ending that a run needs if its nodes must agree or answer in the end: all faults are over, clients invoke no ops for a
 * while, and then they read. Without this ending, correct nodes would fail, too.
 *
 * @param restNanos how long clients invoke no ops; 0 if the run can end in any way
 */
record QuietEnding(long restNanos) {
    static final QuietEnding ANY = new QuietEnding(0);

    /** The ending that a run with this failure needs. {@link #ANY} if the run does not have such an ending now. */
    static QuietEnding of(FailureKind kind, List<Event> events, Clock clock) {
        // With the usual ten seconds in real time, there would only be time for a few trials.
        long seconds = clock == Clock.REAL ? 3 : Workloads.RECOVERY_SECONDS;
        QuietEnding quietEnding = new QuietEnding(Duration.ofSeconds(seconds).toNanos());
        return (kind.isDisagreement() || kind.isUnanswered()) && quietEnding.begin(events) < events.size()
                ? quietEnding
                : ANY;
    }

    /** The index of the first op after the pause; the number of events if there is no pause that only ops follow. */
    int begin(List<Event> events) {
        for (int i = events.size() - 1; i > 0 && restNanos > 0 && !events.get(i).isFault(); i--) {
            if (events.get(i).timeNanos() - events.get(i - 1).timeNanos() >= restNanos) {
                return i;
            }
        }
        return events.size();
    }

    boolean isIn(List<Event> events) {
        if (restNanos == 0) {
            return true;
        }
        int begin = begin(events);
        return begin < events.size() && Event.unended(events.subList(0, begin)).isEmpty();
    }
}
