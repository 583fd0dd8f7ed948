package dev.glomers.bench.explain.compat;

import java.util.List;

/**
 * The less exact names that earlier releases gave to a failure. Known failures, regression tests and the finds of hunts still
 * have them. One such name stands for several of today's signatures, so it cannot be migrated, but only matched.
 */
public final class FormerSignatures {
    private FormerSignatures() {}

    /** All crashes with the same last words had one signature, whatever error they followed. */
    public static String withoutOrigin(String signature) {
        return signature.split(", following: ", 2)[0];
    }

    /** Whether the other signatures name a failure. Those of an older find may be less exact, or only the failure's name. */
    public static boolean areSame(String name, List<String> signatures, List<String> others) {
        return others.indexOf(name) == 0
                || signatures.stream().anyMatch(each -> others.contains(each) || others.contains(withoutOrigin(each)));
    }

    /**
     * Whether a regression test from before signatures means a failure.
     *
     * @param bug the name in its file
     * @param name the name of the whole failure
     * @param kinds those of the failure's anomalies
     */
    public static boolean names(String bug, String name, List<String> kinds) {
        return name.equals(bug) || kinds.contains(bug);
    }
}
