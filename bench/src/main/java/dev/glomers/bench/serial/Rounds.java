package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Points;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What all rounds of a test share. */
final class Rounds {
    /** A list that all rounds add to soon costs more than the rest of a round. */
    private static final int MAX_VALUES_OF_SHORT_LIST = 1000;

    final Actors actors;
    final RequestGraph graph;
    final Points points;

    /** The requests that have succeeded at some time. */
    final Set<String> working = new TreeSet<>();

    /** The whole results of the last round's reads of shared data, which save the next round a request for each. */
    final Map<String, @Nullable Object> lastShared = new TreeMap<>();

    private final Set<String> longLists = new TreeSet<>();
    private long nextUnique = RoundOps.FIRST_UNIQUE;
    private long nextRound = 1;

    Rounds(Actors actors, RequestGraph graph, Points points) {
        this.actors = actors;
        this.graph = graph;
        this.points = points;
    }

    RoundClient.Values newValues(int choice) {
        return new RoundClient.Values(nextUnique++, choice);
    }

    void noteLength(String read, @Nullable Object result) {
        if (ReadResults.countValues(result) > MAX_VALUES_OF_SHORT_LIST) {
            longLists.add(read);
        }
    }

    boolean isLongList(String read) {
        return longLists.contains(read);
    }

    /** Keeps them if there is no other read. */
    List<String> withoutLongLists(List<String> reads) {
        return longLists.containsAll(reads)
                ? reads
                : reads.stream().filter(read -> !isLongList(read)).toList();
    }

    /** Begins a round, and sends its set-up. */
    RoundRun begin(RoundPlan plan, List<String> reads) throws InterruptedException, UntriedException {
        if (actors.isSystemDown()) {
            throw new UntriedException("a node was down");
        }
        RoundRun round = new RoundRun(this, nextRound++, plan, reads);
        round.setUp();
        return round;
    }
}
