package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Sends a request alone a few times, to find its {@link Footprint}. */
final class Survey {
    /** The times that a state may get to settle in each round. Only a suspect round gets more. */
    private static final List<Long> SETTLE_NANOS = Stream.of(250, 2500, 6500)
            .map(millis -> Duration.ofMillis(millis).toNanos())
            .toList();

    static final long LONGEST_SETTLE_NANOS = SETTLE_NANOS.get(SETTLE_NANOS.size() - 1);

    /** Further reads mostly show the same change again. */
    private static final int MAX_READS = 10;

    private static final int MAX_QUICK_READS = 4;
    private static final int MAX_READS_OF_CREATED = 3;

    /** If a workload has more lists that seem unrelated to a write, the first pass tries to do without them. */
    private static final int MAX_DISTANT_READS = 4;

    private static final List<Side> DONE = List.of(Side.A);

    private final Rounds test;
    private final Pair alone;
    private final String request;
    private final Comparison comparison;
    private final Set<Point> background;
    private final Depth depth;

    private record Sample(Round round, Footprint footprint) {}

    /** @param background the points that the nodes pass without any request */
    Survey(Rounds test, Pair alone, Set<Point> background, Depth depth) {
        this.depth = depth;
        this.test = test;
        this.alone = alone;
        this.request = alone.request(Side.A);
        this.comparison = test.comparisons.of(alone);
        this.background = background;
    }

    /** The result has no reads if none shows the request. */
    Footprint run() throws InterruptedException, UntriedException {
        if (test.graph.get(request).isRead()) {
            return sample(List.of(), 0).footprint;
        }
        List<String> all = test.graph.reads();
        List<String> likeliest = depth == Depth.FULL ? all : likeliestReads();
        List<String> first = likeliest.isEmpty() ? all : likeliest;
        Footprint found = survey(first);
        return found.reads().isEmpty() && !first.equals(all) ? survey(all) : found;
    }

    /** Of the long lists, only the one that the request adds to is worth its cost. */
    private List<String> likeliestReads() {
        List<String> all = test.graph.reads();
        List<String> near = test.graph.readsNear(request);
        String target = test.graph.get(request).target();
        return (all.size() - near.size() > MAX_DISTANT_READS ? near : all)
                .stream()
                        .filter(read -> depth != Depth.QUICK
                                || !test.isLongList(read)
                                || test.graph.get(read).target().equals(target))
                        .toList();
    }

    private Footprint survey(List<String> candidates) throws InterruptedException, UntriedException {
        Sample first = sample(candidates, LONGEST_SETTLE_NANOS);
        RoundRun without = test.begin(RoundPlan.serial(alone, List.of()), candidates);
        test.actors.sleep(LONGEST_SETTLE_NANOS);
        without.read();
        comparison.add(without.round());
        // The second sample tells which of the differences are only new ids.
        Sample second = sample(readsThatShow(first.round, Integer.MAX_VALUE), LONGEST_SETTLE_NANOS);
        List<String> reads = readsThatShow(second.round, depth == Depth.QUICK ? MAX_QUICK_READS : MAX_READS);
        List<Point> earlier = Stream.concat(first.footprint.before().stream(), first.footprint.after().stream())
                .map(Points.Passage::point)
                .toList();
        Footprint warm = second.footprint;
        List<Points.Passage> ofJobs = warm.after().stream()
                .filter(each -> earlier.contains(each.point())
                        && !background.contains(each.point().withOccurrence(1)))
                .toList();
        return new Footprint(
                reads,
                warm.before(),
                warm.commits(),
                ofJobs,
                warm.fileChanges(),
                warm.durationNanos(),
                reads.isEmpty() ? SETTLE_NANOS.get(0) : settleNanos(reads),
                alone.isLate());
    }

    /** @param limit does not count the reads of what the request has created */
    private List<String> readsThatShow(Round done, int limit) {
        List<Field> changed = comparison.differences(done.first(), List.of());
        // Lists are costly. One that only repeats another read matters if it has a cache of its own, which is left to
        // later passes.
        return Stream.concat(
                        changed.stream()
                                .filter(field ->
                                        depth == Depth.FULL || changed.stream().noneMatch(field::isListedFormOf))
                                .map(Field::read)
                                .distinct()
                                .sorted(Comparator.comparing(
                                        read -> test.graph.get(read).hasFixedUrl()))
                                .limit(limit),
                        done.first().readsOfCreated().stream().limit(MAX_READS_OF_CREATED))
                .distinct()
                .toList();
    }

    private Sample sample(List<String> reads, long settleNanos) throws InterruptedException, UntriedException {
        return sample(reads, settleNanos, Rounds.MAX_TRIES);
    }

    private Sample sample(List<String> reads, long settleNanos, int triesLeft)
            throws InterruptedException, UntriedException {
        RoundRun run = test.begin(RoundPlan.serial(alone, DONE), reads);
        List<Points.Passage> passages = new ArrayList<>();
        test.points.watch(passages::add);
        long startNanos = test.actors.nowNanos();
        int repetitions = test.actors.repetitions();
        Op response = run.send(Side.A);
        // The time and the messages of a new login or a rate limit are not the request's own.
        boolean wasInterrupted = test.actors.repetitions() > repetitions;
        List<Points.Passage> before = touchingData(passages);
        List<Point> commits = Commits.among(passages);
        // Behind a proxy, the node that does the work is the server of the only round trip.
        List<Point> changes = test.points.latestFileChanges(before.stream()
                .filter(each -> each.statement().isHttp())
                .map(Points.Passage::server)
                .findFirst()
                .orElse(test.actors.nodeOf(Side.A)));
        passages.clear();
        test.actors.sleep(settleNanos);
        test.points.stopWatching();
        if (response.type() == OpType.OK) {
            run.read();
        }
        Round round = run.round();
        comparison.add(round);
        if (wasInterrupted && triesLeft > 1 || test.waitsForStart(response)) {
            return sample(reads, settleNanos, triesLeft - 1);
        }
        if (response.type() != OpType.OK) {
            throw UntriedException.of(response, "alone");
        }
        return new Sample(
                round,
                new Footprint(
                        reads,
                        before,
                        commits,
                        touchingData(passages),
                        changes,
                        response.timeNanos() - startNanos,
                        settleNanos,
                        alone.isLate()));
    }

    private static List<Points.Passage> touchingData(List<Points.Passage> passages) {
        return passages.stream().filter(each -> each.statement().touchesData()).toList();
    }

    /** The shortest time after which the reads show what they show after the longest one. */
    private long settleNanos(List<String> reads) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(new RoundPlan(alone, RoundPlan.Mode.PROBE, DONE, ""), reads);
        long responseNanos = run.send(Side.A).timeNanos();
        comparison.add(run.round());
        // Each second costs CPU time in a system that polls, so a request that is done with its response should not
        // wait.
        if (depth == Depth.QUICK && !background.isEmpty() && looksDone(run)) {
            return SETTLE_NANOS.get(0);
        }
        // A worker that polls can be quick by chance.
        for (long nanos : SETTLE_NANOS.subList(background.isEmpty() ? 0 : 1, SETTLE_NANOS.size())) {
            test.actors.sleep(responseNanos + nanos - test.actors.nowNanos());
            if (looksDone(run)) {
                return nanos;
            }
        }
        return LONGEST_SETTLE_NANOS;
    }

    private boolean looksDone(RoundRun run) throws InterruptedException {
        run.read();
        return comparison.differences(run.round().last(), DONE).isEmpty();
    }
}
