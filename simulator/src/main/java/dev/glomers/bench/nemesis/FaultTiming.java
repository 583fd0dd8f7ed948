package dev.glomers.bench.nemesis;

import java.util.Locale;

/** When faults begin and end. */
public enum FaultTiming {
    CLOCK,
    /** When a message passes: {@link MessageTriggers}. */
    MESSAGES,
    /** In short sequences that follow the state of the test. */
    EPISODES,
    /** As a crash storm: many crashes in quick succession, each followed at once by a restart. */
    STORM,
    /** At the same times and with the same strength for each seed, which only chooses the victims. */
    REGULAR,
    /** One partition after another, with each way to divide a cluster before any is repeated. */
    SWEEP;

    /** Whether the times and targets follow from the seed alone, whatever the nodes do. Not part of the stable API. */
    public boolean isScheduled() {
        return this == CLOCK || this == REGULAR;
    }

    /** Whether the nemesis watches the ops, steers the clients, and aims at injection points. Not part of the stable API. */
    public boolean followsTest() {
        return this == EPISODES || this == STORM || this == SWEEP;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
