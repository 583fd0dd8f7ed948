package dev.glomers.bench.cli.common;

import dev.glomers.bench.plan.TestOption;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Lays out the {@code --help} of {@code glomers} and {@code bench}. Picocli's own layout breaks lines inside paths and
 * flags, so that examples cannot be copied. This layout breaks lines only at spaces outside of backticks.
 *
 * <p>The description of a command consists of paragraphs with empty lines between them, and the first paragraph is its
 * summary. The footer has example commands, which are printed as they are. A command's own flags come first, and
 * shared ones follow under their {@link HelpHeading}.
 */
public final class HelpText {
    /** Fits into a terminal with 80 columns. */
    private static final int WIDTH = 79;

    private static final String SECTION = "help";
    private static final String OWN_FLAGS = "Options";
    private static final String TEST_OPTIONS = "Test options";
    private static final String DESCRIPTION_INDENT = "      ";

    /** A word, which may contain spaces between backticks. */
    private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)+");

    private HelpText() {}

    /** Gives this layout to a command and to the subcommands that it already has. */
    public static void applyTo(CommandLine command) {
        command.setHelpSectionKeys(List.of(SECTION));
        command.setHelpSectionMap(Map.of(SECTION, help -> of(help.commandSpec(), subcommands(help.commandSpec()))));
    }

    /** Gives one command a help with a layout of its own. */
    public static void replace(CommandSpec command, CommandLine.IHelpSectionRenderer help) {
        command.usageMessage().sectionKeys(List.of(SECTION)).sectionMap(Map.of(SECTION, help));
    }

    /** The help of a command, with this text as the list of its subcommands. */
    public static String of(CommandSpec command, String overview) {
        StringBuilder text = new StringBuilder("Usage: " + synopsis(command) + "\n");
        for (String paragraph : paragraphs(command.usageMessage().description())) {
            text.append('\n').append(wrap("", paragraph));
        }
        text.append(overview);
        text.append(entries("Arguments", arguments(command)));
        text.append(flagsByHeading(command));

        Map<String, String> exitCodes = command.usageMessage().exitCodeList();
        if (!exitCodes.isEmpty()) {
            text.append("\nExit codes:\n");
            exitCodes.forEach((code, meaning) -> text.append(wrap("  %-5s".formatted(code), meaning)));
        }
        if (!examples(command).isEmpty()) {
            text.append("\nExamples:\n").append(examples(command).indent(2));
        }
        return text.toString();
    }

    private static String flagsByHeading(CommandSpec command) {
        Map<String, List<OptionSpec>> groups = flags(command).stream()
                .collect(Collectors.groupingBy(HelpText::heading, TreeMap::new, Collectors.toList()));
        List<OptionSpec> own = Objects.requireNonNullElse(groups.remove(OWN_FLAGS), List.of());
        List<OptionSpec> testOptions = Objects.requireNonNullElse(groups.remove(TEST_OPTIONS), List.of());

        StringBuilder text = new StringBuilder(entries(OWN_FLAGS, own));
        groups.forEach((heading, flags) -> text.append(entries(heading, flags)));
        // The whole list would bury the other flags, so only one command prints it.
        if (testOptions.size() == TestOption.values().length && !command.name().equals("test")) {
            String reference = "Flags such as --node-count and --nemesis change the test. `"
                    + command.root().name() + " test --help` describes them.";
            return text + "\n" + TEST_OPTIONS + ":\n" + wrap("  ", reference);
        }
        return text + entries(TEST_OPTIONS, testOptions);
    }

    private static String heading(OptionSpec flag) {
        if (flag.userObject() instanceof Field field) {
            HelpHeading heading = field.getDeclaringClass().getAnnotation(HelpHeading.class);
            return heading == null ? OWN_FLAGS : heading.value();
        }
        return TestOption.of(flag.longestName().substring("--".length())).isPresent() ? TEST_OPTIONS : OWN_FLAGS;
    }

    private static String subcommands(CommandSpec command) {
        StringBuilder text = new StringBuilder(command.subcommands().isEmpty() ? "" : "\nCommands:\n");
        command.subcommands().forEach((name, subcommand) -> {
            text.append(summary(name, subcommand.getCommandSpec().usageMessage().description()));
        });
        return text.toString();
    }

    /** Returns the lines that stand for a command in a list of commands. */
    public static String summary(String name, String[] description) {
        return wrap("  %-12s".formatted(name), paragraphs(description).get(0));
    }

    private static String entries(String heading, List<? extends ArgSpec> entries) {
        StringBuilder text = new StringBuilder(entries.isEmpty() ? "" : "\n" + heading + ":\n");
        for (ArgSpec entry : entries) {
            text.append("  ").append(label(entry)).append('\n');
            text.append(wrap(DESCRIPTION_INDENT, String.join(" ", entry.description())));
        }
        return text.toString();
    }

    /** Returns the form of a command line, such as {@code glomers merge DIR... [OPTIONS]}. */
    private static String synopsis(CommandSpec command) {
        String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return custom[0];
        }
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        if (!command.subcommands().isEmpty()) {
            words.add("COMMAND");
        }
        for (PositionalParamSpec argument : arguments(command)) {
            words.add(argument.arity().min() == 0 ? "[" + label(argument) + "]" : label(argument));
        }
        words.add("[OPTIONS]");
        return String.join(" ", words);
    }

    /** Returns how a flag or an argument is written, such as {@code -j, --jobs N} or {@code RUN...}. */
    public static String label(ArgSpec entry) {
        if (!(entry instanceof OptionSpec flag)) {
            return entry.paramLabel() + (entry.isMultiValue() ? "..." : "");
        }
        String names = String.join(", ", flag.names());
        if (flag.arity().max() == 0) {
            return names;
        }
        return names + " " + (flag.arity().min() == 0 ? "[" + flag.paramLabel() + "]" : flag.paramLabel());
    }

    /** Returns the visible positional arguments. */
    public static List<PositionalParamSpec> arguments(CommandSpec command) {
        return command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .toList();
    }

    /** Returns the visible flags in alphabetical order. */
    public static List<OptionSpec> flags(CommandSpec command) {
        return command.options().stream()
                .filter(flag -> !flag.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .toList();
    }

    /** Splits a description at its empty lines, and returns each paragraph as one line. */
    public static List<String> paragraphs(String[] description) {
        return Stream.of(String.join("\n\n", description).split("\n\n", -1))
                .map(paragraph -> paragraph.strip().replace('\n', ' '))
                .toList();
    }

    /** Returns the example commands as a shell script, or the empty string if there are none. */
    public static String examples(CommandSpec command) {
        return String.join("\n", command.usageMessage().footer()).strip();
    }

    /** Code stays in one piece if a line has room for it. */
    private static List<String> words(String prose, int room) {
        return WORD.matcher(prose)
                .results()
                .map(MatchResult::group)
                .flatMap(word -> word.length() > room ? Stream.of(word.split(" +")) : Stream.of(word))
                .toList();
    }

    /** Wraps prose that follows a prefix. The other lines are indented by the width of the prefix. */
    public static String wrap(String prefix, String prose) {
        StringBuilder text = new StringBuilder(prefix);
        int column = prefix.length();
        for (String word : words(prose, WIDTH - prefix.length())) {
            if (column > prefix.length()) {
                boolean fits = column + 1 + word.length() <= WIDTH;
                text.append(fits ? " " : "\n" + " ".repeat(prefix.length()));
                column = fits ? column + 1 : prefix.length();
            }
            text.append(word);
            column += word.length();
        }
        return text.append('\n').toString();
    }
}
