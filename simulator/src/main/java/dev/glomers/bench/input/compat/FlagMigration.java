package dev.glomers.bench.input.compat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Brings stored flags into the current form. It removes {@code --first-boot}, which had no effect, follows {@link
 * MovedExamples}, names services with {@code --system}, and adds the fault model and the date that their release left unstated.
 * In each method, relative paths start in the given directory.
 */
public final class FlagMigration {
    private FlagMigration() {}

    /**
     * Migrates the {@code test} line of a scenario with format 1. Only its comments tell a file of Glomers from that of a
     * user, which means today's model and date.
     *
     * @param text the scenario with its comments; empty if they are unknown
     */
    public static List<String> ofScenario(List<String> stored, String text, Path directory) {
        List<String> flags = withCurrentNames(stored, directory);
        if (text.contains("#: written-by ")) {
            return withModel(withPolls(flags));
        }
        boolean isGenerated =
                text.isEmpty() || text.contains("# Events: time in ms, who, what.") || text.contains("#: bug ");
        return isGenerated ? withModel(withFirstDate(withPolls(flags))) : flags;
    }

    /**
     * Migrates the flags in the record of a test or of a hunt's failure.
     *
     * @param harness the name and the version of what ran the test, such as {@code bench 1.3.0}
     */
    public static List<String> ofRecord(List<String> stored, String harness, Path directory) {
        List<String> flags = withCurrentNames(stored, directory);
        return withModel(harness.matches("bench (0|1\\.[0-3])\\..*") ? withFirstDate(flags) : flags);
    }

    /** Migrates the flags of a {@link LegacyStore}. */
    public static List<String> ofStore(List<String> stored, Path directory) {
        return withModel(withFirstDate(withCurrentNames(stored, directory)));
    }

    private static List<String> withCurrentNames(List<String> stored, Path directory) {
        List<String> words = new ArrayList<>(stored);
        List<String> own = ofTest(words);
        own.removeIf("--first-boot"::equals);
        for (int i = 0; i < own.size(); i++) {
            String[] parts = own.get(i).split("=", 2);
            String value = parts.length == 2 ? parts[1] : i + 1 < own.size() ? own.get(i + 1) : "";
            if (parts[0].equals("--bin") && DisguisedNodes.isSystem(value)) {
                own.set(i, own.get(i).replaceFirst("--bin", "--system"));
            }
        }
        words.replaceAll(word -> word.contains("/") ? MovedExamples.current(word, directory) : word);
        return words;
    }

    private static List<String> withModel(List<String> flags) {
        return has(flags, "--fault-model") ? flags : with(flags, "--fault-model", FormerModels.UNSTATED);
    }

    /** The option strict also let the clients of kafka begin at the committed offsets. */
    private static List<String> withPolls(List<String> flags) {
        boolean isKafka = Collections.indexOfSubList(ofTest(flags), List.of("-w", "kafka")) >= 0;
        return isKafka && has(flags, "--strict") && !has(flags, "--poll-from-committed")
                ? Stream.concat(Stream.of("--poll-from-committed"), flags.stream())
                        .toList()
                : flags;
    }

    /** Only processes in virtual time have a date. */
    private static List<String> withFirstDate(List<String> flags) {
        boolean hasProcesses = has(flags, "--bin") || has(flags, "--system");
        boolean isOnRealClock = ofTest(flags).contains("--clock=real")
                || Collections.indexOfSubList(ofTest(flags), List.of("--clock", "real")) >= 0;
        boolean isStated = has(flags, "--date") || has(flags, "--fault-model");
        return hasProcesses && !isOnRealClock && !isStated ? with(flags, "--date", FormerModels.FIRST_DATE) : flags;
    }

    private static boolean has(List<String> flags, String flag) {
        return ofTest(flags).stream().anyMatch(word -> word.equals(flag) || word.startsWith(flag + "="));
    }

    private static List<String> with(List<String> flags, String flag, String value) {
        return Stream.concat(Stream.of(flag, value), flags.stream()).toList();
    }

    /** A view of the words before {@code --}. The others are the node's. */
    private static List<String> ofTest(List<String> words) {
        return words.subList(0, words.contains("--") ? words.indexOf("--") : words.size());
    }
}
