package dev.glomers.checkers.elle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The options of Elle that change a verdict.
 *
 * @param models {@code :consistency-models}: the history must satisfy all of these, named as in {@link
 *     ConsistencyModels}. If the list is empty, only {@code anomalies} are prohibited
 * @param anomalies {@code :anomalies}: prohibited in addition to those that the models prohibit, including anomalies
 *     that imply them; named as in {@link ConsistencyModels}
 */
public record ElleOptions(List<String> models, List<String> anomalies, Set<Assumption> assumptions) {
    /** What to assume about the data. All but the last are for registers: lists show their order themselves. */
    public enum Assumption {
        /**
         * {@code :wfr-keys?}: a transaction that reads and then writes a register has read an earlier value. On by
         * default, as in Maelstrom; off by default in Elle.
         */
        WRITES_FOLLOW_READS,
        /**
         * {@code :sequential-keys?}: each register is sequentially consistent, so a process never reads older values
         * than before.
         */
        SEQUENTIAL_KEYS,
        /**
         * {@code :linearizable-keys?}: each register is linearizable, so a read never returns a value that was
         * overwritten before it began.
         */
        LINEARIZABLE_KEYS,
        /**
         * A key that a transaction found missing must stay missing until it writes the key; any other value is {@code
         * internal}. Elle does this since 0.2.7.
         */
        NOTHING_IS_A_VALUE
    }

    public ElleOptions {
        models = List.copyOf(models);
        anomalies = List.copyOf(anomalies);
        EnumSet<Assumption> on = EnumSet.noneOf(Assumption.class);
        on.addAll(assumptions);
        assumptions = Collections.unmodifiableSet(on);
    }

    /** These models, with the assumptions of Maelstrom 0.2.4. */
    public static ElleOptions of(Collection<String> models) {
        return new ElleOptions(List.copyOf(models), List.of(), EnumSet.of(Assumption.WRITES_FOLLOW_READS));
    }

    /** Prohibits further anomalies. */
    public ElleOptions withoutAnomalies(Collection<String> further) {
        List<String> all = new ArrayList<>(anomalies);
        all.addAll(further);
        return new ElleOptions(models, all, assumptions);
    }

    public ElleOptions assuming(Assumption assumption) {
        Set<Assumption> more = new LinkedHashSet<>(assumptions);
        more.add(assumption);
        return new ElleOptions(models, anomalies, more);
    }

    public ElleOptions notAssuming(Assumption assumption) {
        Set<Assumption> fewer = new LinkedHashSet<>(assumptions);
        fewer.remove(assumption);
        return new ElleOptions(models, anomalies, fewer);
    }

    boolean assumes(Assumption assumption) {
        return assumptions.contains(assumption);
    }
}
