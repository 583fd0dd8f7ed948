package dev.glomers.bench.nemesis.episode;

import java.util.List;

/**
 * How a test in episodes begins. That matters, since some things happen only once in the life of a system, such as the
 * creation of its files or the promotion of its only standby.
 */
public enum Opening {
    /** After a few ops, the leader is cut off or stopped until the others have taken over. */
    FAILOVER,
    /** A node crashes during or after one of the very first writes. */
    YOUNG,
    /** Followers crash first, while they still have their leader. Without replicas, this is like {@link #YOUNG}. */
    FOLLOWERS,
    /** The first fault hits the leader, after many ops in changing mixes. Other nodes then recover from that state. */
    AGED;

    private static final List<Opening> CYCLE = List.of(YOUNG, FAILOVER, YOUNG, FOLLOWERS, AGED);

    /** The openings take turns, so that even a short hunt has all of them. */
    public static Opening of(long testSeed) {
        return CYCLE.get(Math.floorMod(testSeed, CYCLE.size()));
    }
}
