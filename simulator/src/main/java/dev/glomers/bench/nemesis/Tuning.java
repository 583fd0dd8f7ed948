package dev.glomers.bench.nemesis;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The weights and probabilities of the search, each with its reason. Only even choices, such as the toss of a coin, are not
 * listed. A weight counts relative to its alternatives, and a row that ends in {@code ONE_IN} happens once in so many times.
 *
 * <p>To measure what a part contributes, override its rows with a system property, as {@code measurements/measure mutants} does:
 * {@code -Dglomers.search=rotation=0,takeover=12}. The value 0 switches a part off. Plans do not record the property, so it
 * is only for maintainers.
 *
 * <p>A new value gives seeds other histories. A stored scenario still replays, but a failure that is stored only as a plan
 * with a seed may then pass.
 */
public enum Tuning {
    // The tests of a hunt for real servers.

    /** This share of a test has no faults if they would not wait for ops to succeed. That leaves it evidence. */
    WARMUP_SHARE(0.25),

    // Crash storms.

    /** Switch: some tests of a store are crash storms, which try many more crashes for their CPU time than episodes do. */
    STORMS(1),
    /** A storm has this multiple of the user's time limit, and so about the restarts of an average test in episodes. */
    STORM_LENGTH(2),
    /** The share of its restarts that a storm uses on a system that starts slowly, where they are nearly all of the cost. */
    STORM_SHARE_FOR_SLOW_START(0.5),
    /**
     * A longer start is slow. A test must not depend on CPU time, so virtual time stands in for the cost. Syncs and reads of the
     * clock advance it: small native stores are ready within 30 ms, and those in a JVM after 100 ms or more.
     */
    STORM_SLOW_START_MILLIS(70),
    /** No fault begins after this share of the time limit, which leaves time for the last ops. */
    STORM_SHARE_WITH_FAULTS(0.8),
    /** So many ops must succeed after the last fault, as evidence of the recovery. */
    STORM_LAST_OPS(8),
    /** A fault that has found no point within so many intervals of the nemesis happens anyway. */
    STORM_INTERVALS_OF_WAIT(2),
    /** A node lives for 1 to so many ops, on average. Longer lives reach more work, such as a compaction, but cost more. */
    STORM_MAX_OPS(8),
    /** The weight of a power failure, where a kill has 1. It can leave all that a kill leaves, and much else. */
    STORM_POWER_FAILURES(4),
    /** All replicas crash together, so that none can repair what another has lost. */
    STORM_ALL_REPLICAS_ONE_IN(2),
    /** The next crash waits until an op has succeeded, or the points of a long recovery would hide those of usual work. */
    STORM_FULL_RECOVERY_ONE_IN(4),

    // Sweeps of partitions.

    /** A sweep lasts so many intervals of the nemesis. Longer ones would save little more, and cost more to shrink. */
    SWEEP_INTERVALS(80),
    /** Hunts have sweeps if a node needs this much CPU time to start. A JVM does, and a small native server does not. */
    SWEEP_START_COST_MILLIS(250),
    /** A node gets at most so many requests in an interval, which lets each side of a partition read and write. */
    SWEEP_OPS_PER_NODE(10),
    /** A partition that is like an earlier one outlasts the system's timeouts by as much as the first did. */
    SWEEP_STANDOFF_ONE_IN(4),
    /** Halves come so often for each turn of another shape. Only there can the nodes on both sides support each other. */
    SWEEP_TURNS_OF_HALVES(3),
    /** If both sides of a partition answer, it goes on for so many writes, and then for as many reads on each side. */
    SWEEP_OPS_OF_CONFRONTATION(3),

    // The first fault of an episode: weights among the faults of the test.

    /** A reset takes no time, so a test can try it at many points. */
    FIRST_RESET(8),
    /** Restarts are expensive, and also follow other faults. */
    FIRST_RESTART_IN_CLUSTER(1),
    /** A pause is cheap, and exposes expired leases. */
    FIRST_PAUSE_OF_REPLICA(4),
    /** A partition of several victims is as cheap, and has several shapes to try. */
    FIRST_PARTITION_OF_GROUP(6),
    /** The other faults that need no restart. */
    FIRST_OTHER_IN_CLUSTER(2),
    /** On a single node, a disk error is followed by crashes, so its episode tests both. */
    FIRST_DISK_ERROR_ALONE(7),
    /** It has more outcomes than a kill. */
    FIRST_POWER_FAILURE_ALONE(4),
    /** Most bugs of a single node are in its recovery. */
    FIRST_RESTART_ALONE(2),
    /** A single node has no peer that could overtake it. */
    FIRST_OTHER_ALONE(1),

    // The course of a test in episodes.

    /** Switch: the first episode is a scripted one, for what happens only once in the life of a system. */
    OPENINGS(1),
    /** Switch: half of the tests of replicas end with a failover whose damage no write can hide. */
    FINAL_FAILOVER(1),
    /** Switch: some tests tear no writes, since a server that refuses a torn file hides its other losses. */
    TESTS_WITHOUT_TEARS(1),
    /** Switch: half of the work between episodes has a mix in which rare requests are frequent. */
    SKEWED_LOAD(1),
    /** The clocks are ahead during an episode, so that its end sets them back for good. */
    CLOCKS_AHEAD_ONE_IN(3),
    /** So many of four pauses stop a replica within an op that runs alone, and so holds its locks. */
    STALLS_OF_REPLICA_IN_FOUR(3),
    /** The same for a node without a replica that could take its locks. */
    STALLS_OF_OTHER_IN_FOUR(1),

    // The target of a fault.

    /** The first fault of an episode is kept to the leader, which has the most state to lose. */
    AT_LEADER_ONE_IN(4),
    /** A fault ignores where the awaited event has happened, since the peers of that node matter too. */
    NOT_AT_ACTIVE_NODE_ONE_IN(3),
    /** A fault may also hit a node that already has another one. */
    AT_AFFECTED_NODE_ONE_IN(4),
    /** The weight of one node, where all nodes, a majority and a minority each have 1. The others can then go on. */
    ONE_NODE(7),
    /** The same for lost, duplicated and late messages, which can affect many nodes without ending all progress. */
    ONE_NODE_FOR_MESSAGES(1),
    /** A crash or a pause that is aimed at one node of a cluster also hits others, as when a rack fails. */
    WITH_PEERS_ONE_IN(2),
    /** The weight of isolating one node of a group, which is the shortest way to a failover. It also follows other faults. */
    SPLIT_ONE(2),
    /** The weight of two halves, in which a deposed leader keeps a follower. */
    SPLIT_HALVES(4),
    /** The weight of two halves with a node that can vote in both. */
    SPLIT_BRIDGE(3),
    /** The weight of one link, so that nodes disagree about who is up, and of all links with another service. */
    SPLIT_OTHER(2),
    /** The weight of isolating a victim that has no group. */
    PARTITION_ONE(3),
    /** The same for two halves. */
    PARTITION_HALVES(2),
    /** The same for one link. */
    PARTITION_LINK(2),
    /** The same for a bridge. */
    PARTITION_BRIDGE(1),
    /** A reset leaves the peer with a half-open connection. */
    ONE_SIDED_RESET_ONE_IN(3),

    // The moment of a fault.

    /** Switch: episodes aim their faults at injection points. */
    POINTS(1),
    /** Switch: a test prefers the points that earlier tests have tried least. */
    LEDGER(1),
    /** A fault waits for no point, since some moments have no name. */
    NO_POINT_ONE_IN(8),
    /** The same among replicas, where only such a fault can hit several nodes or one link. */
    NO_POINT_WITH_REPLICAS_ONE_IN(4),
    /** The weight of the moment at which a promise is newest, for a fault without a point. */
    MOMENT_AFTER_ACKNOWLEDGEMENT(2),
    /** The weight of a moment within an op, which is then half done. */
    MOMENT_IN_OP(3),
    /** The weight of a random kind of message or log line, which reaches work in the background. */
    MOMENT_AT_ANY_EVENT(2),
    /** The weight of the next rare message or log line, which may never come. */
    MOMENT_AT_RARE_EVENT(1),
    /** A kill restarts a node to reach the first points of its start. That costs two starts. */
    KILL_IN_START_ONE_IN(6),
    /** The same for a kill that is meant for a recovery anyway. */
    KILL_IN_RESTART_ONE_IN(2),
    /** The probability that a fault waits for rare work, such as a compaction, that has an untried point. */
    PATIENCE_FOR_UNTRIED_RARE_POINT(0.7),
    /** The same while only frequent points are untried, which are cheaper to reach. */
    PATIENCE_WITH_UNTRIED_POINTS(0.15),
    /** The same once all points are tried, when only a longer life can show new ones. */
    PATIENCE_WITHOUT_UNTRIED_POINTS(0.5),

    // The faults that an injection point gets, as a multiple of those of an ordinary point.

    /** A fault there mostly does what it does at a neighbouring point. */
    POINT_SECONDARY(0.5),
    /** Each power failure in a sync tears the data in another way. */
    POINT_IN_SYNC(2),
    /** The node has removed what it may not have replaced yet, or has made only some of its writes to a file. */
    POINT_IN_GAP(2),
    /** What a node never does in its usual work, such as installing a snapshot, is its least tested code. */
    POINT_ONLY_IN_RECOVERY(2),
    /** A program cannot safely repeat a failed sync, because the kernel has dropped the data. */
    POINT_FAILED_SYNC(2),
    /** It can safely repeat a failed write. */
    POINT_FAILED_WRITE(0.2),
    /** A query changes no data. */
    POINT_OF_QUERY(0.3),
    /** A lock or a diagnostic log has no data. */
    POINT_OF_MINOR_FILE(0.05),

    // What happens while a fault lasts: weights of DuringFault.

    /** A recovery is the same however long the node was down. */
    BRIEF(6),
    /** A short partition or pause of a replica mostly goes unnoticed. */
    BRIEF_WITHOUT_CRASH(1),
    /** The fault ends in the middle of the system's reaction, such as an election. */
    UNTIL_NOTICED(1),
    /** A lasting disk error would make the node exit, and so repair the damage. */
    UNTIL_DISK_ERROR_NOTICED(12),
    /** A fault that stops no node needs requests to affect. */
    WORK_DURING_FAULT(3),
    /** Most bugs of replication need a node that has missed writes. */
    TAKEOVER(6),
    /** A split brain shows only if both sides get requests after their timeouts. */
    STANDOFF_IN_PARTITION(6),
    /** A cut link or a bridge stops no node, so nothing else makes it outlast a timeout. */
    STANDOFF_WITHOUT_VICTIM(16),
    /** The others may evict a stopped node, or give up without a majority. */
    STANDOFF_OF_OTHER(2),
    /** It forces a catch-up from files or a snapshot, but costs a restart of each peer. */
    PEERS_RESTART(3),
    /** A new leader has state that it has not yet made durable. */
    SUCCESSOR_CRASHES(2),
    /** Nothing else outlasts the timeouts of those who depend on a paused or isolated node. */
    LONG_OUTAGE(6),
    /** A crash is noticed at once, and a takeover already outlasts the timeouts that matter most. */
    LONG_OUTAGE_OF_CRASH_OR_REPLICA(1),
    /** A restarted node finds timestamps from the future in its files. */
    CLOCK_BACK(6),
    /** It reaches the combinations of faults that have no script. */
    OVERLAP_IN_CLUSTER(2),
    /** A single node has few such combinations. */
    OVERLAP_ALONE(1),

    // What happens when a fault ends: weights of AfterFault.

    /** Most bugs that such a crash shows need only the right point, so restarts are better spent on more points. */
    RETURN_AFTER_PLAIN_CRASH(3),
    /** The next write would often repair the damage. */
    RETURN_AFTER_DAMAGE(1),
    /** There is little for a further fault to build on. */
    RETURN_AFTER_MILD_FAULT(6),
    /** Reads see a lost value before a write replaces it, and cost no restart. */
    READS_AFTER_PLAIN_CRASH(4),
    /** The same where further faults are more promising. */
    READS_AFTER_RECOVERY(2),
    /** A recovery changes files too, and is seldom tested with crashes. */
    CRASH_IN_RECOVERY(2),
    /** A catch-up from restarted peers is too expensive to leave unused. */
    CRASH_IN_CATCH_UP(40),
    /** A crash in a replica's recovery may hit its start, whose many points would hide those of catching up. */
    CRASH_IN_START_OF_REPLICA_ONE_IN(4),
    /** A node may hold what it has recovered only in memory. */
    CRASH_BEFORE_WRITE(1),
    /** A recovery can leave a torn record or an unwritten page behind, which only the next one trips over. */
    CRASH_BEFORE_WRITE_ON_DAMAGE(10),
    /** The first writes after a recovery may go to files that are not durable yet. */
    CRASH_AFTER_WRITES(2),
    /** Writes behind a torn record can be lost with it. */
    CRASH_AFTER_WRITES_ON_DAMAGE(5),
    /** A node that returns alone may serve stale data. */
    ISOLATION(1),
    /** Its peers would otherwise repair a replica's files before anybody reads them. */
    ISOLATION_ON_DAMAGE(12),
    /** A replica that is behind may win the election. */
    HANDOVER_TO_REPLICA(3),
    /** A node of another role cannot take over, but must reconnect. */
    HANDOVER_TO_OTHER(1),
    /** The leader stops only when the victim has begun to catch up. */
    LATE_HANDOVER_ONE_IN(4),
    /** A faulty catch-up may show only when the node passes its log on. */
    ROTATION(5);

    private static final String PROPERTY = "glomers.search";
    private static volatile Map<Tuning, Double> overridden = parse(System.getProperty(PROPERTY, ""));

    private final double standard;

    Tuning(double standard) {
        this.standard = standard;
    }

    public double value() {
        return overridden.getOrDefault(this, standard);
    }

    public int intValue() {
        return (int) value();
    }

    public boolean isOn() {
        return value() > 0;
    }

    /** The weight of a choice that needs a condition, or 0 without it. */
    public int weightIf(boolean fits) {
        return fits ? intValue() : 0;
    }

    /** Draws whether the event of a row that ends in {@code ONE_IN} happens this time. */
    public boolean happens(RandomGenerator random) {
        return intValue() > 0 && random.nextInt(intValue()) == 0;
    }

    /** Draws one of these rows by their weights. Returns the first if all are switched off. */
    public static Tuning draw(RandomGenerator random, Tuning... choices) {
        List<Tuning> lots = Arrays.stream(choices)
                .flatMap(choice -> Collections.nCopies(choice.intValue(), choice).stream())
                .toList();
        return lots.isEmpty() ? choices[0] : lots.get(random.nextInt(lots.size()));
    }

    /** Lets a test of the search choose its parts. Until the task ends, these values apply to every simulation in this JVM. */
    static <T> T withOverrides(Map<Tuning, Double> overrides, Supplier<T> task) {
        Map<Tuning, Double> before = overridden;
        overridden = overrides;
        try {
            return task.get();
        } finally {
            overridden = before;
        }
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads the value of the system property, and throws an IllegalArgumentException if it is malformed. */
    static Map<Tuning, Double> parse(String text) {
        Map<Tuning, Double> overrides = new TreeMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Tuning row = Arrays.stream(values())
                    .filter(each -> entry.matches(each.label() + "=\\d{1,4}(\\.\\d+)?"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(PROPERTY + ": found \"" + entry
                            + "\"; expected a row of Tuning.java and a number from 0 to 9999, as in clock-back=0"));
            overrides.put(row, Double.valueOf(entry.substring(entry.indexOf('=') + 1)));
        }
        return overrides;
    }
}
