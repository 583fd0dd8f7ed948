package dev.glomers.bench.plan;

import java.util.ArrayList;
import java.util.List;

/** Adapts the flags of a test to the commands in which the strict checks are not the default. */
public final class StrictFlags {
    private static final String ON = "--" + TestOption.STRICT.label();
    private static final String OFF = TestOption.STRICT.negatedFlag().orElseThrow();

    private StrictFlags() {}

    /** The command {@code bench} applies the strict checks only if it is told to. */
    public static List<String> forBench(List<String> words) {
        List<String> all = new ArrayList<>(words);
        List<String> flags = flagsIn(all);
        if (!flags.remove(OFF) && !flags.contains(ON)) {
            flags.add(ON);
        }
        return all;
    }

    /** Maelstrom has no strict checks to turn on or off. */
    public static List<String> forMaelstrom(List<String> words) {
        List<String> all = new ArrayList<>(words);
        flagsIn(all).removeAll(List.of(ON, OFF));
        return all;
    }

    /** A view without the node's arguments. */
    private static List<String> flagsIn(List<String> words) {
        return words.subList(0, words.contains("--") ? words.indexOf("--") : words.size());
    }
}
