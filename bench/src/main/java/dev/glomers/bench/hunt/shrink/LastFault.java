package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.scenario.Event;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a run with many faults at points. The one that does the harm may come long after the blamed ops, as when it
 * loses a whole file. So this finds the last fault that the failure needs, and tries it without the others. Unlike a time,
 * a point means the same in a run that has changed.
 */
record LastFault(SmallestRun search) {
    /** A fault and its sequel seldom have more parts. */
    private static final int MAX_KEPT_FAULTS = 3;

    /** Each trial of the fault alone has this many times the ops of the one before. */
    private static final int GROWTH = 3;

    private static final Keyword WAIT_MS = Keyword.of("wait-ms");
    private static final long MIN_WAIT_MS = 1000;
    private static final long MAX_WAIT_MS = 600_000;

    void isolate() {
        RankedEvents whole = search.ranked(0);
        Timeline timeline = whole.timeline();
        List<List<Integer>> faults = whole.faults().stream()
                .filter(fault -> whole.isInTime(fault.get(0)))
                .sorted(Comparator.comparing(fault -> fault.get(0)))
                .toList();
        if (faults.size() <= MAX_KEPT_FAULTS
                || faults.stream()
                        .allMatch(fault -> timeline.event(fault.get(0)).point().isEmpty())) {
            return;
        }
        int needed = countNeeded(whole, faults);
        if (search.takeAny(alone(whole, faults.get(needed - 1)))) {
            removeOpsAfterInjection();
            return;
        }
        search.takeAny(IntStream.rangeClosed(1, Math.min(MAX_KEPT_FAULTS, needed - 1))
                .mapToObj(kept -> withFaults(whole, faults, needed - kept, needed)));
    }

    /** Bisects the number of faults. Until the first one that is left out, each trial is the original test. */
    private int countNeeded(RankedEvents whole, List<List<Integer>> faults) {
        // Unless the final reads show the failure, the faults after it have been left out already.
        int tooFew = whole.ending(true).isEmpty() ? faults.size() - 1 : 0;
        int enough = faults.size();
        while (enough - tooFew > 1 && search.continues()) {
            int count = (tooFew + enough) / 2;
            if (search.takeAny(Stream.of(withFaults(whole, faults, 0, count)))) {
                enough = count;
            } else {
                tooFew = count;
            }
        }
        return enough;
    }

    /** The run until the fault with the index {@code end}, without the faults before {@code first}. */
    private static ScenarioRun withFaults(RankedEvents whole, List<List<Integer>> faults, int first, int end) {
        Timeline timeline = whole.timeline();
        int limit = end < faults.size() ? faults.get(end).get(0) : Integer.MAX_VALUE;
        Stream<Integer> others = timeline.indexes()
                .filter(i -> i < limit && whole.isInTime(i))
                .filter(i -> !timeline.event(i).isFault() || timeline.event(i).isPreemption());
        List<Integer> kept = Stream.concat(
                        others, faults.subList(first, end).stream().flatMap(List::stream))
                .filter(i -> !timeline.isOfEnding(i))
                .toList();
        return timeline.run().with(timeline.withEnding(timeline.events(kept), whole.ending(true)));
    }

    /** Runs with ever more of the first ops. The first third of them builds some state, and the fault waits during the rest. */
    private Stream<ScenarioRun> alone(RankedEvents whole, List<Integer> fault) {
        Timeline timeline = whole.timeline();
        Event begin = timeline.event(fault.get(0));
        List<Event> ops = timeline.indexes()
                .filter(i -> !timeline.isOfEnding(i))
                .map(timeline::event)
                .filter(event -> !event.isFault())
                .toList();
        List<ScenarioRun> runs = new ArrayList<>();
        for (int before = GROWTH;
                begin.point().isPresent()
                        && before < Math.min(ops.size(), search.get().ops());
                before *= GROWTH) {
            List<Event> events = new ArrayList<>(ops.subList(0, Math.min(ops.size(), GROWTH * before)));
            Period wait = new Period(
                    events.get(before).timeNanos(),
                    events.get(events.size() - 1).timeNanos());
            events.add(before, waiting(begin, wait));
            fault.stream().skip(1).forEach(end -> events.add(timeline.event(end).at(wait.untilNanos())));
            runs.add(timeline.run().with(timeline.withEnding(events, whole.ending(true))));
        }
        return runs.stream();
    }

    private static Event waiting(Event fault, Period wait) {
        Map<Keyword, @Nullable Object> point = new LinkedHashMap<>(fault.extra());
        point.put(
                WAIT_MS,
                Math.min(
                        MAX_WAIT_MS,
                        MIN_WAIT_MS + Duration.ofNanos(wait.nanos()).toMillis()));
        return new Event(0, wait.fromNanos(), fault.client(), fault.f(), fault.value(), point, fault.aim());
    }

    private void removeOpsAfterInjection() {
        Timeline timeline = search.ranked(0).timeline();
        search.takeAny(timeline.faults().stream().limit(1).map(fault -> {
            long injectionNanos = timeline.period(fault.get(0)).untilNanos();
            return timeline.run()
                    .with(timeline.indexes()
                            .filter(i -> timeline.isOfEnding(i)
                                    || timeline.event(i).isFault()
                                    || timeline.event(i).timeNanos() <= injectionNanos)
                            .map(timeline::event)
                            .toList());
        }));
    }
}
