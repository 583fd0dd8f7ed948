package dev.glomers.bench.workload;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The names of Maelstrom's workloads, which {@code WorkloadFactory} creates, and of our own. */
public final class Workloads {
    /** How long the nodes have to recover from all faults before the final ops. */
    public static final int RECOVERY_SECONDS = 10;

    public static final long RECOVERY_NANOS = RECOVERY_SECONDS * 1_000_000_000L;

    /** The workloads that Maelstrom does not have. They are YAML files, which are read like those of users. */
    public static final List<String> OURS =
            List.of("bank", "fifo-queue", "leader", "lock", "log", "lww-map", "names", "or-set", "queue");

    /** Maelstrom's workloads, in the order of their names. */
    enum OfMaelstrom {
        BROADCAST,
        ECHO,
        G_COUNTER,
        G_SET,
        KAFKA,
        LIN_KV,
        PN_COUNTER,
        TXN_LIST_APPEND,
        TXN_RW_REGISTER,
        UNIQUE_IDS;

        final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

        boolean isOfChallenge() {
            return switch (this) {
                case BROADCAST, ECHO, G_COUNTER, KAFKA, TXN_RW_REGISTER, UNIQUE_IDS -> true;
                case G_SET, LIN_KV, PN_COUNTER, TXN_LIST_APPEND -> false;
            };
        }
    }

    private Workloads() {}

    public static List<String> names() {
        return Stream.of(OfMaelstrom.values()).map(workload -> workload.label).toList();
    }

    /** The names of Maelstrom's workloads and of ours. */
    public static List<String> builtInNames() {
        return Stream.concat(names().stream(), OURS.stream()).sorted().toList();
    }

    /** Whether one of the Gossip Glomers challenges has this workload. */
    public static boolean isOfChallenge(String name) {
        return Stream.of(OfMaelstrom.values())
                .anyMatch(workload -> workload.label.equals(name) && workload.isOfChallenge());
    }

    /** Whether Maelstrom does not have this workload. */
    public static boolean isOnlyOurs(String flag) {
        return !names().contains(flag);
    }
}
