package dev.glomers.bench.input.compat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Brings the flags in a scenario, a record or a store without a plan into the current form. */
public final class FlagMigration {
    private FlagMigration() {}

    /**
     * Removes {@code --first-boot}, which had no effect, and follows {@link MovedExamples}.
     *
     * @param directory where relative paths start
     */
    public static List<String> current(List<String> stored, Path directory) {
        List<String> words = new ArrayList<>(stored);
        // The words after -- are the node's.
        words.subList(0, words.contains("--") ? words.indexOf("--") : words.size())
                .removeIf("--first-boot"::equals);
        words.replaceAll(word -> word.contains("/") ? MovedExamples.current(word, directory) : word);
        return words;
    }
}
