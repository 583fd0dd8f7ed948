package dev.glomers.runner.search.compat;

import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.stored.AnomalyKinds;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CsvText;
import java.util.List;

/**
 * Matches the names that earlier releases gave to failures, which files of known failures and archives still contain.
 * Those releases used a kind's {@linkplain AnomalyKind#storedName stored name}, or one of three general names. The
 * lists record which stored names each general name stood for. They are complete: a kind that is added later does not
 * belong here, since no such file can mean it.
 */
public final class FormerKinds {
    private static final List<String> WORKLOAD = List.of(
            "repeated",
            "unwanted",
            "lost",
            "unexpected",
            "duplicated",
            "disordered",
            "long-fork",
            "impossible-read",
            "unexpected-key",
            "nil-balance",
            "wrong-total",
            "negative-value",
            "empty-read",
            "missed-own-write",
            "nonmonotonic-read",
            "invalid-history");
    private static final List<String> ERRORS = List.of(
            "too-low", "too-high", "wrong-sum", "wrong-echo", "two-leaders", "causal-reverse", "invalid-history");
    /** The other kinds that had the name {@code failures}, as every failure of a workload with keys did. */
    private static final List<String> OTHERS = List.of("not-linearizable", "missing", "returned", "disputed", "forked");

    private FormerKinds() {}

    /**
     * Whether an entry with this kind is about a failure with the name {@code found}. Either may be old.
     */
    public static boolean matches(String entry, String found) {
        // Reports used to offer a kind with the apostrophe that keeps a spreadsheet from reading a formula.
        String known = CsvText.unguarded(entry);
        String former = storedName(found);
        if (known.equals(found) || known.equals(former) || storedName(known).equals(found)) {
            return true;
        }
        return switch (known) {
            case "workload" -> WORKLOAD.contains(former);
            case "errors" -> ERRORS.contains(former);
            case "failures" -> WORKLOAD.contains(former) || ERRORS.contains(former) || OTHERS.contains(former);
            default -> namedOutage(known, found);
        };
    }

    /** A system that never came back used to have the name, and the signature, of what the checkers made of it. */
    public static boolean namedOutage(String known, String found) {
        return List.of(Checks.STATS, CellStatus.UNKNOWN.label()).contains(known)
                && found.equals(EvidenceGap.Kind.NO_FINAL_READ.label());
    }

    private static String storedName(String name) {
        return AnomalyKinds.named(name).map(AnomalyKind::storedName).orElse(name);
    }
}
