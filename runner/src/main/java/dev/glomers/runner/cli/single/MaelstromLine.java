package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.support.ShellWords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Translates a pasted {@code maelstrom test} line into the arguments of {@code glomers test}. */
public final class MaelstromLine {
    private static final String TEST = "test";
    private static final String BIN = "--bin";
    private static final String WORKLOAD = "--workload";
    /** The ways to start Maelstrom: its script, its jar, and its source. */
    private static final Pattern LAUNCHER =
            Pattern.compile("([^ ]*/|[./~].*/)?maelstrom|([^ ]*/)?java .*maelstrom.*\\.jar|lein run( --)?");
    /** Jepsen's flags that have no effect without SSH and databases. */
    private static final List<String> IGNORED =
            List.of("--no-ssh", "--leave-db-running", "--logging-json", "--strict-host-key-checking");

    private final CommandSpec command;
    private final Consumer<String> warnings;
    /** The words of each flag by its long name. As in Maelstrom, the last value wins. */
    private final Map<String, String> flags = new LinkedHashMap<>();

    private final List<String> positional = new ArrayList<>();

    private MaelstromLine(CommandSpec command, Consumer<String> warnings) {
        this.command = command;
        this.warnings = warnings;
    }

    /** Removes the words that start Maelstrom, so that the line begins with {@code test}. Other lines stay as they are. */
    public static List<String> withoutLauncher(List<String> line) {
        int test = line.indexOf(TEST);
        boolean isPasted = test > 0
                && LAUNCHER.matcher(String.join(" ", line.subList(0, test))).matches();
        return isPasted ? line.subList(test, line.size()) : line;
    }

    /** Translates a line of {@code test} that has Maelstrom's flag {@code --bin}. Other lines stay as they are. */
    public static List<String> translate(List<String> line, CommandLine glomers, Consumer<String> warnings) {
        List<String> options =
                line.stream().takeWhile(word -> !word.equals("--")).toList();
        if (line.indexOf(TEST) != 0 || options.stream().noneMatch(MaelstromLine::isBin)) {
            return line;
        }
        MaelstromLine pasted = new MaelstromLine(
                Objects.requireNonNull(glomers.getSubcommands().get(TEST)).getCommandSpec(), warnings);
        Deque<String> rest = new ArrayDeque<>(options.subList(1, options.size()));
        while (!rest.isEmpty()) {
            pasted.readNext(rest);
        }
        return pasted.words(line.stream().skip(options.size() + 1L).toList());
    }

    static boolean isBin(String word) {
        return word.equals(BIN) || word.startsWith(BIN + "=");
    }

    private void readNext(Deque<String> rest) {
        String word = rest.remove();
        if (IGNORED.contains(word)) {
            warnings.accept(word + " has no effect, since it is for Jepsen's tests over SSH.");
        }
        if (word.isEmpty() || IGNORED.contains(word)) {
            return;
        }
        if (!word.startsWith("-")) {
            positional.add(word);
            return;
        }
        String[] parts = word.split("=", 2);
        OptionSpec option = command.optionsMap().get(parts[0]);
        boolean hasValue =
                parts.length == 2 || !rest.isEmpty() && !rest.element().startsWith("--");
        if (option == null || option.arity().max() == 0 || !hasValue) {
            // The parser explains what is wrong with such a word, if anything is.
            flags.put(word.startsWith("-w") ? WORKLOAD : word, word);
        } else {
            set(option, parts.length == 2 ? parts[1] : rest.remove());
        }
    }

    private void set(OptionSpec option, String value) {
        String name = option.longestName();
        // For Maelstrom, a bare name is a file in the working directory.
        String flag = name.equals(BIN) ? "--node=" + (value.contains("/") ? value : "./" + value) : name + "=" + value;
        String earlier = flags.put(option.isMultiValue() ? flag : name, flag);
        if (earlier != null && !earlier.equals(flag)) {
            warnings.accept(name + " is given more than once, so the test uses the last value, " + value + ".");
        }
    }

    /** Maelstrom passes all positional words to the node. Without a workload, the first one is Glomers' TEST. */
    private List<String> words(List<String> afterDashes) {
        List<String> words = new ArrayList<>(List.of(TEST));
        if (!flags.containsKey(WORKLOAD)) {
            words.add(positional.isEmpty() ? WORKLOAD + "=" + TestDraft.DEFAULT_WORKLOAD : positional.remove(0));
        }
        // After an unknown flag, such a word is probably its value.
        boolean areFlagsKnown = command.optionsMap()
                .keySet()
                .containsAll(flags.values().stream()
                        .map(flag -> flag.split("=", 2)[0])
                        .toList());
        if (!positional.isEmpty() && areFlagsKnown) {
            warnings.accept(
                    "As in Maelstrom, these words go to the node as its arguments: " + ShellWords.join(positional));
        }
        words.addAll(flags.values());
        if (!positional.isEmpty() || !afterDashes.isEmpty()) {
            words.add("--");
            words.addAll(positional);
            words.addAll(afterDashes);
        }
        return words;
    }
}
