package dev.glomers.runner.archive.compat;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Up to version 1.7, a run had no {@code identity.json}. Only the hashes in its provenance stand for its files. */
public final class FormerIdentities {
    private FormerIdentities() {}

    /** @param ofGlomers the facts whose hashes are those of Glomers and the engine, and not of the user's files */
    public static SortedMap<String, String> files(Map<String, String> provenance, Set<String> ofGlomers) {
        SortedMap<String, String> hashes = new TreeMap<>(provenance);
        hashes.keySet().removeAll(ofGlomers);
        hashes.values().removeIf(value -> !value.matches("[0-9a-f]{64}"));
        return hashes;
    }
}
