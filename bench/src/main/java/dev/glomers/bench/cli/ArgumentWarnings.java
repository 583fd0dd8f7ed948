package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.UsageErrors;
import dev.glomers.bench.support.OptionWords;
import dev.glomers.bench.support.OptionWords.Meant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds probable mistakes in a command line of {@code bench test}. Maelstrom passes every word that is not an option to
 * the node, and reads {@code -nemesis} as {@code -n emesis}: the test runs, but not the one that the user wanted. The
 * bench does the same, with a warning.
 *
 * @see <a href="https://github.com/clojure/tools.cli/blob/v1.1.230/src/main/clojure/clojure/tools/cli.cljc">how
 *     tools.cli splits a command line</a>
 *
 * @param workloads whose names are no arguments. With {@code -w}, they can be, as of a program that has all nodes in it
 */
record ArgumentWarnings(Map<String, OptionSpec> options, OptionWords words, Collection<String> workloads, Found found) {
    private static final List<String> ON = List.of("true", "yes", "on", "1");
    private static final List<String> OFF = List.of("false", "no", "off", "0");

    /**
     * @param line the command line as Maelstrom reads it: without the value of a switch
     * @param notesBehind the same for words after {@code --}, which may be correct for the node
     */
    record Found(List<String> line, List<String> notes, List<String> notesBehind) {
        static Found nothing(List<String> line) {
            return new Found(new ArrayList<>(line), new ArrayList<>(), new ArrayList<>());
        }

        List<String> all() {
            return Stream.concat(notes.stream(), notesBehind.stream()).toList();
        }
    }

    /** @param argv with the command's name first */
    static Found in(List<String> argv, CommandSpec test, Collection<String> workloads) {
        if (argv.isEmpty() || !argv.get(0).equals(test.name())) {
            return Found.nothing(argv);
        }
        int end = argv.contains("--") ? argv.indexOf("--") : argv.size();
        boolean hasWorkload =
                argv.subList(0, end).stream().anyMatch(word -> word.startsWith("-w") || word.startsWith("--workload"));
        ArgumentWarnings warnings = new ArgumentWarnings(
                test.optionsMap(),
                new OptionWords(UsageErrors.longNames(test)),
                hasWorkload ? List.of() : workloads,
                Found.nothing(List.of()));
        warnings.readOptions(argv.subList(0, end));
        warnings.found.notes.addAll(RepeatedFlags.in(warnings.found.line, test.optionsMap()));
        warnings.readBehind(argv.subList(end, argv.size()));
        return warnings.found;
    }

    private void readOptions(List<String> argv) {
        found.line.add(argv.get(0));
        int i = 1;
        while (i < argv.size()) {
            i += read(argv, i);
        }
    }

    /** Reads the word at this index and its value. Returns how many words it read. */
    private int read(List<String> argv, int i) {
        String word = argv.get(i);
        String next = i + 1 < argv.size() ? argv.get(i + 1) : null;
        OptionSpec option = options.get(word);
        if (option != null) {
            boolean takesNext = next != null && (!isSwitch(option) || ON.contains(next) || OFF.contains(next));
            if (isSwitch(option) && takesNext) {
                found.notes.add(word + " takes no value, so " + next + " goes to the node as an argument. Write "
                        + (OFF.contains(next) ? "neither to turn it off." : word + " alone."));
            }
            return keep(argv, i, takesNext ? 2 : 1);
        }
        int equals = word.indexOf('=');
        OptionSpec assigned = equals < 0 ? null : options.get(word.substring(0, equals));
        if (assigned != null && isSwitch(assigned)) {
            String name = word.substring(0, equals);
            if (OFF.contains(word.substring(equals + 1))) {
                found.notes.add(name + " is on, whatever value it has. Leave it out to turn it off.");
            }
            found.line.add(name);
            return 1;
        }
        return keep(argv, i, assigned == null && readArgument(word, next) ? 2 : 1);
    }

    private int keep(List<String> argv, int i, int count) {
        found.line.addAll(argv.subList(i, i + count));
        return count;
    }

    private static boolean isSwitch(OptionSpec option) {
        return option.typeInfo().isBoolean();
    }

    /** Checks a word that goes to the node. Returns whether the next word belongs to it. */
    private boolean readArgument(String word, @Nullable String next) {
        Optional<Meant> meant = words.meantBy(word);
        OptionalInt dash = OptionWords.foreignDash(word);
        // A short option followed by its value, such as -n5.
        boolean isCluster = meant.isPresent()
                && word.startsWith("-")
                && !word.startsWith("--")
                && options.containsKey(word.substring(0, 2));
        String why;
        if (isCluster) {
            why = " is read as " + word.substring(0, 2) + " " + word.substring(2)
                    + (word.startsWith("-n") ? ", the id of a node" : "");
        } else if (dash.isPresent()) {
            why = " begins with " + OptionWords.nameOfDash(dash.getAsInt()) + ", so it goes to the node as an argument";
        } else if (meant.isPresent() && meant.get().dashes().isEmpty()) {
            why = " has no hyphens, so it goes to the node as an argument";
        } else {
            String visible = word.replaceAll("[\\s\\p{Z}\\p{Cf}\\\\]", "");
            if (word.isBlank()) {
                found.notes.add(
                        "A word that consists of spaces goes to the node as an argument: a \\ continues a line only"
                                + " as its last character.");
            } else if (!visible.equals(word) && options.containsKey(visible)) {
                found.notes.add(visible + " has a stray character, such as a no-break space or the \\ of a joined line,"
                        + " so it goes to the node as an argument. Type it again.");
            } else if (workloads.contains(word)) {
                found.notes.add(word + " goes to the node as an argument. Write -w " + word + " for the workload.");
            }
            return false;
        }
        found.notes.add(
                word + why + ". Write " + meant.map(it -> written(it, next)).orElse("two hyphens") + ".");
        return meant.isPresent() && takesNext(meant.get(), next);
    }

    private void readBehind(List<String> argv) {
        found.line.addAll(argv);
        for (int i = 1; i < argv.size(); i++) {
            String next = i + 1 < argv.size() ? argv.get(i + 1) : null;
            String word = argv.get(i);
            Optional<Meant> meant = words.meantBy(word);
            if (meant.isPresent() && word.equals(meant.get().written())) {
                found.notesBehind.add(word + " is after --, so it goes to the node as an argument. Write "
                        + written(meant.get(), next) + " before the --.");
            }
        }
    }

    private String written(Meant meant, @Nullable String next) {
        return takesNext(meant, next) ? meant.written() + " " + next : meant.written();
    }

    private boolean takesNext(Meant meant, @Nullable String next) {
        OptionSpec option = options.get("--" + meant.name());
        return meant.value().isEmpty()
                && next != null
                && option != null
                && !isSwitch(option)
                && !next.startsWith("-")
                && OptionWords.foreignDash(next).isEmpty()
                && !next.isBlank();
    }
}
