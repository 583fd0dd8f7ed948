package dev.glomers.checkers.elle;

import dev.glomers.checkers.AnomalyKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The kinds of anomalies of transactions, under Elle's names. {@link ConsistencyModels} says which model prohibits
 * which.
 */
public final class ElleKinds {
    public static final AnomalyKind ABORTED_READ =
            new AnomalyKind("G1a", "A read returned a value that a failed operation wrote (aborted read).");
    public static final AnomalyKind INTERMEDIATE_READ = new AnomalyKind(
            "G1b", "A transaction read a value that another one overwrote before it committed (intermediate read).");
    public static final AnomalyKind INTERNAL =
            new AnomalyKind("internal", "A read contradicts an earlier read or write of the same transaction.");
    public static final AnomalyKind FUTURE_READ =
            new AnomalyKind("future-read", "A transaction read a value that it only wrote later.");
    public static final AnomalyKind LOST_UPDATE = new AnomalyKind(
            "lost-update", "Several transactions read the same version of a key, and all of them wrote to that key.");
    public static final AnomalyKind DIRTY_UPDATE =
            new AnomalyKind("dirty-update", "A committed transaction built on the write of a failed one.");
    public static final AnomalyKind INCOMPATIBLE_ORDER =
            new AnomalyKind("incompatible-order", "Two reads of a list differ, and neither is a prefix of the other.");
    public static final AnomalyKind DUPLICATE_ELEMENTS =
            new AnomalyKind("duplicate-elements", "A read of a list shows an element more than once.");
    public static final AnomalyKind CYCLIC_VERSIONS =
            new AnomalyKind("cyclic-versions", "The values of a register have no order that fits all transactions.");
    public static final AnomalyKind MISMATCHED_ANSWER = new AnomalyKind(
            "mismatched-answer", "The response to a transaction does not match the micro-operations of its request.");
    public static final AnomalyKind UNWRITTEN_VALUE =
            new AnomalyKind("unwritten-value", "A transaction read a value that no transaction wrote.");
    public static final AnomalyKind READ_YOUR_WRITES = new AnomalyKind(
            "missed-own-write", "A process did not see its own earlier write, which violates read-your-writes.");
    public static final AnomalyKind MONOTONIC_READS = new AnomalyKind(
            "nonmonotonic-read", "A process no longer saw a value that it had read, which violates monotonic reads.");
    public static final AnomalyKind CYCLE_SEARCH_TIMEOUT = new AnomalyKind(
            "cycle-search-timeout",
            "The dependencies have a cycle, but the search gave up before it could classify the cycle.");
    public static final AnomalyKind EMPTY_TRANSACTION_GRAPH = new AnomalyKind(
                    "empty-transaction-graph", "No transaction depends on another one, so there is nothing to judge.")
            .in(AnomalyKind.Category.PROGRESS);

    /** The families of anomalies, the clearest first. A failure is named after its clearest anomaly. */
    private enum Family {
        /** A single transaction shows the anomaly. */
        DIRECT,
        G0,
        G1,
        G_SINGLE,
        G_NONADJACENT,
        G2,
        /** There is a cycle, but the search did not find it. */
        UNSEEN_CYCLE,
        /** The history may only have ended too early. */
        INCONCLUSIVE
    }

    private static final Map<String, AnomalyKind> BY_NAME = new TreeMap<>();
    private static final Map<AnomalyKind, Family> FAMILIES = new LinkedHashMap<>();

    static {
        AnomalyKind.declaredBy(ElleKinds.class).forEach(kind -> BY_NAME.put(kind.name(), kind));
        FAMILIES.put(ABORTED_READ, Family.G1);
        FAMILIES.put(INTERMEDIATE_READ, Family.G1);
        FAMILIES.put(CYCLE_SEARCH_TIMEOUT, Family.UNSEEN_CYCLE);
        declareCycle(Family.G0, "G0", "only overwrite each other's writes (dirty write)");
        declareCycle(Family.G1, "G1c", "read or overwrite each other's writes (cyclic information flow)");
        declareCycle(Family.G_SINGLE, "G-single-item", "have exactly one anti-dependency (read skew)");
        declareCycle(
                Family.G_NONADJACENT, "G-nonadjacent-item", "have several anti-dependencies, no two of them adjacent");
        declareCycle(Family.G2, "G2-item", "have adjacent anti-dependencies (write skew)");
        for (CycleExistence existence : CycleExistence.ALL) {
            String model = ConsistencyModels.friendly(existence.model());
            declare(
                    Family.UNSEEN_CYCLE,
                    existence.anomaly(),
                    "The dependencies have a cycle that " + model + " prohibits.");
        }
    }

    private ElleKinds() {}

    private static void declareCycle(Family family, String name, String transactions) {
        String cycle = "The transactions of a dependency cycle " + transactions;
        declare(family, name, cycle + ".");
        declare(family, name + "-process", cycle + ", given the order within each process.");
        declare(family, name + "-realtime", cycle + ", given their order in real time.");
    }

    private static void declare(Family family, String name, String description) {
        AnomalyKind kind = new AnomalyKind(name, description);
        BY_NAME.put(name, kind);
        FAMILIES.put(kind, family);
    }

    /** All kinds, ordered by name. */
    public static List<AnomalyKind> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** The kind with this name. Other versions of Elle have names that are not declared here. */
    public static AnomalyKind named(String name) {
        AnomalyKind kind = BY_NAME.get(name);
        return kind == null ? AnomalyKind.undeclared(name) : kind;
    }

    /** Orders kinds by their family, and then by name. Kinds that Elle does not have count as direct anomalies. */
    public static Comparator<AnomalyKind> clearestFirst() {
        return Comparator.comparing(ElleKinds::family).thenComparing(AnomalyKind::name);
    }

    private static Family family(AnomalyKind kind) {
        return kind.category() == AnomalyKind.Category.SAFETY
                ? FAMILIES.getOrDefault(kind, Family.DIRECT)
                : Family.INCONCLUSIVE;
    }
}
