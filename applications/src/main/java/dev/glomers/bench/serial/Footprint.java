package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a request does when it runs alone.
 *
 * @param reads those that show it; may be empty
 * @param before the round trips until its response
 * @param commits the {@link Commits} among them
 * @param after those of the jobs that it leaves behind
 * @param fileChanges those of the node that has answered it
 * @param settleNanos how long after the response the reads show their last change
 * @param isLate whether its survey has read only after caches had had time to expire
 */
record Footprint(
        List<String> reads,
        List<Points.Passage> before,
        List<Point> commits,
        List<Points.Passage> after,
        List<Point> fileChanges,
        long durationNanos,
        long settleNanos,
        boolean isLate) {
    /** That of a request without a survey. */
    static final Footprint UNKNOWN = new Footprint(List.of(), List.of(), List.of(), List.of(), List.of(), 0, 0, false);

    /** A request with more round trips is held at other ones with each seed. */
    private static final int MAX_HOLDS = 14;

    private static final int MAX_LIKELIEST_HOLDS = 3;
    private static final int HOLDS_WITHOUT_COMMIT = 2;
    private static final int MAX_HOLDS_OF_JOBS = 4;
    private static final int STAGGERED_STARTS = 5;
    private static final int QUICK_STAGGERED_STARTS = 2;

    /** Whether it seems to keep its data in a node's own memory or files. A proxy's call is one round trip. */
    boolean isLocal() {
        return statements(before).size() <= 1;
    }

    static List<Points.Passage> statements(List<Points.Passage> passages) {
        return passages.stream()
                .filter(each -> each.point().kind() == Point.Kind.REQUEST)
                .toList();
    }

    /** The round trips at which to hold it until its response. */
    List<Moment> holds(Seed seed) {
        List<Points.Passage> statements = statements(before);
        List<Points.Passage> chosen = new ArrayList<>(statements);
        // Before its first query, a request has done nothing yet, and a rollback changes nothing.
        chosen.removeIf(each -> each.statement().isRollback()
                || each.equals(statements.get(0)) && !each.statement().mayWrite());
        chosen.sort(Comparator.comparing(
                        (Points.Passage each) -> !each.statement().mayWrite())
                .thenComparing(each -> seed.fork(each.point().toString()).value()));
        List<Points.Passage> held = new ArrayList<>(statements);
        held.retainAll(chosen.subList(0, Math.min(MAX_HOLDS, chosen.size())));
        // After its last reply, a request may still update a cache in its own memory.
        before.stream()
                .filter(each -> each.point().kind() == Point.Kind.REPLY
                        && !each.statement().isRollback())
                .reduce((earlier, later) -> later)
                .ifPresent(held::add);
        return held.stream().<Moment>map(each -> new Moment.At(each.point())).toList();
    }

    /** The few holds that show most races. Of messages that cannot be read, the last ones are likeliest to write. */
    List<Moment> likeliestHolds(Seed seed) {
        List<Point> unreadable = new ArrayList<>();
        statements(before).stream()
                .filter(each -> each.statement().isUnreadable())
                .forEach(each -> unreadable.add(0, each.point()));
        if (commits.isEmpty() && unreadable.isEmpty()) {
            List<Moment> all = holds(seed);
            return all.subList(Math.max(0, all.size() - HOLDS_WITHOUT_COMMIT), all.size());
        }
        return Stream.of(commits, unreadable)
                .flatMap(points -> points.stream().limit(MAX_LIKELIEST_HOLDS))
                .<Moment>map(Moment.At::new)
                .toList();
    }

    /** The holds that can stand in for one that does not catch, the likeliest first. */
    List<Moment> spareHolds(Seed seed) {
        List<Moment> others = new ArrayList<>(holds(seed));
        Collections.reverse(others);
        return Stream.concat(commits.stream().map(Moment.At::new), others.stream())
                .distinct()
                .toList();
    }

    /** The last reply before a hold. A held reply still lets other requests send their reads over the same connection. */
    Optional<Moment> replyBefore(Moment hold) {
        return before.stream()
                .takeWhile(each -> !hold.equals(new Moment.At(each.point())))
                .filter(each -> each.point().kind() == Point.Kind.REPLY)
                .reduce((earlier, later) -> later)
                .map(each -> new Moment.At(each.point()));
    }

    /** Until then, it has locked no row that it has only read, so another request can change that row. */
    Optional<Moment> firstWrite() {
        return statements(before).stream()
                .filter(each -> each.statement().mayWrite())
                .findFirst()
                .map(each -> new Moment.At(each.point()));
    }

    /** The response, and the first round trips after it. */
    List<Moment> momentsOfJobs() {
        List<Moment> moments = new ArrayList<>(List.of(new Moment.Responded()));
        statements(after).stream().limit(MAX_HOLDS_OF_JOBS).forEach(each -> moments.add(new Moment.At(each.point())));
        return moments;
    }

    /** When else to start a second request: at times within this one, if it has no round trips to hold. */
    List<Moment> starts(Seed seed, Depth depth) {
        List<Moment> moments = new ArrayList<>();
        int count = depth == Depth.QUICK ? QUICK_STAGGERED_STARTS : STAGGERED_STARTS;
        long stepNanos = Math.max(1, durationNanos / count);
        for (int i = 0; isLocal() && i < count; i++) {
            moments.add(new Moment.After(i * stepNanos + seed.below(stepNanos)));
        }
        return moments;
    }

    /**
     * Where a kill leaves the state that a hold at this moment shows. A statement that has been sent still runs after a
     * kill, so that is at the statement before. Empty if nothing has been sent by then.
     */
    Optional<Moment> killFor(Moment hold) {
        List<Moment> all = kills();
        int index = all.indexOf(hold);
        if (index < 0 || hold instanceof Moment.Responded) {
            return Optional.of(hold);
        }
        return index == 0 ? Optional.empty() : Optional.of(all.get(index - 1));
    }

    /** All moments at which it can be killed, in their order. */
    List<Moment> kills() {
        List<Moment> moments = new ArrayList<>();
        statements(before).forEach(each -> moments.add(new Moment.At(each.point())));
        if (isLocal()) {
            fileChanges.forEach(change -> moments.add(new Moment.At(change)));
        }
        moments.addAll(momentsOfJobs());
        return moments;
    }

    /** The kill that leaves out only the last of its transactions. */
    Optional<Moment> likeliestKill() {
        if (before.isEmpty() && fileChanges.isEmpty()) {
            // It has stored nothing by then.
            return Optional.of(new Moment.Responded());
        }
        if (isLocal()) {
            // The last few changes of a commit may only clean up.
            return fileChanges.stream()
                    .skip(fileChanges.size() * 3L / 4)
                    .findFirst()
                    .map(Moment.At::new);
        }
        return statements(before).stream()
                .filter(each -> each.statement().mayWrite())
                .skip(1)
                .reduce((earlier, later) -> later)
                .flatMap(last -> killFor(new Moment.At(last.point())));
    }
}
