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

    final Actors actors;
    final RequestGraph graph;
    final Points points;

    /** The requests that have succeeded at some time. */
    final Set<String> working = new TreeSet<>();

    /** The whole results of the last round's reads of shared data, which save the next round a request for each. */
    final Map<String, @Nullable Object> lastShared = new TreeMap<>();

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
