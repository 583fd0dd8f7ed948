package dev.glomers.bench.cli.common;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.OptionWords;
import dev.glomers.bench.support.OptionWords.Meant;
import dev.glomers.bench.support.WordWrap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains mistakes in command lines of the bench and of glomers: what was found, and what to type instead. */
public final class UsageErrors {
    private static final Pattern INSTEAD_OF_VALUE = Pattern.compile("but found '(.*)'$");

    private UsageErrors() {}

    /** How to get the usage text, which would push an explanation off the screen. */
    public static String help(ParameterException error) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        return command.qualifiedName() + " --help lists "
                + (command.subcommands().isEmpty() ? "its options" : "all commands");
    }

    /** @param meantByCommand what to do instead of an unknown command, if that is known */
    public static String explain(
            ParameterException error, List<String> line, Function<String, Optional<String>> meantByCommand) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        if (error instanceof UnmatchedArgumentException unmatched) {
            List<String> words = unmatched.getUnmatched();
            if (command.subcommands().isEmpty()) {
                // Explain an option first, because the other words may be its value.
                String option = words.stream()
                        .filter(it -> it.startsWith("-"))
                        .findFirst()
                        .orElse(words.get(0));
                return unexpected(option, words, line, command);
            }
            String word = words.get(0);
            return word.startsWith("-")
                    ? misplacedOption(word, command)
                    : unknownCommand(word, command, meantByCommand.apply(word));
        }
        if (error instanceof MissingParameterException missing) {
            return missing(missing.getMissing().get(0), command.qualifiedName(), String.valueOf(error.getMessage()));
        }
        if (error instanceof OverwrittenOptionException twice && twice.getOverwritten() instanceof OptionSpec option) {
            return option.longestName() + ": found a second time; expected once";
        }
        return error.getArgSpec() != null && error.getValue() != null
                ? badValue(error.getArgSpec(), error.getValue(), error)
                : command.qualifiedName() + ": " + error.getMessage();
    }

    private static String unknownCommand(String word, CommandSpec root, Optional<String> meant) {
        List<String> commands = commands(root).map(CommandSpec::name).distinct().toList();
        String all = String.join(", ", commands);
        // Fits into a terminal with 80 columns.
        List<String> lines = WordWrap.lines(all, "    ", 78);
        return word + ": found no such command; "
                + meant.or(() -> Nearest.to(word, commands)
                                .map(near -> "did you mean " + root.qualifiedName() + " " + near + "?"))
                        .orElse("expected one of" + (lines.size() == 1 ? " " + all : "\n" + String.join("\n", lines)));
    }

    private static String misplacedOption(String word, CommandSpec root) {
        return word + ": found no such option of " + root.name() + "; "
                + owners(word, root)
                        .map(owners -> "it is one of " + owners + ": write it after the command")
                        .or(() -> meant(word, root).map(it -> "did you mean " + it.written() + "?"))
                        .orElse("expected a command");
    }

    /** Explains a word that is no option of the command, or one argument too many. */
    private static String unexpected(String word, List<String> words, List<String> line, CommandSpec command) {
        Optional<Meant> meant = meant(word, command);
        int end = line.indexOf("--");
        if (end >= 0 && line.lastIndexOf(word) > end) {
            return word + ": found after --, where all words are arguments; "
                    + meant.map(it -> "write " + it.written() + " before it").orElse("remove --");
        }
        if (OptionWords.foreignDash(word).isPresent()) {
            String dash = OptionWords.nameOfDash(OptionWords.foreignDash(word).getAsInt());
            return word + ": found " + dash + " instead of hyphens; "
                    + meant.map(it -> "did you mean " + withValue(it, word, words) + "?")
                            .orElse("type it again");
        }
        if (word.chars().anyMatch(c -> c != ' ' && Character.isSpaceChar(c))) {
            return word + ": found a space from a web page, which does not separate words; type it again";
        }
        if (word.startsWith("-")) {
            return word + ": found no such option of " + command.qualifiedName() + "; "
                    + meant.map(it -> "did you mean " + it.written() + "?")
                            .or(() -> owners(word, root(command)).map(owners -> "it is one of " + owners))
                            .orElse("expected one of " + String.join(", ", optionNames(command)));
        }
        if (meant.isPresent()) {
            return word + ": found an option without its hyphens; did you mean " + withValue(meant.get(), word, words)
                    + "?";
        }
        boolean takesOne = command.positionalParameters().size() == 1
                && command.positionalParameters().get(0).index().max() == 0;
        return word + ": found one argument too many; expected "
                + (takesOne ? "one " + command.positionalParameters().get(0).paramLabel() : "fewer");
    }

    /** The option with the next word, if that is not matched either and may be the option's value. */
    private static String withValue(Meant meant, String word, List<String> words) {
        int next = words.indexOf(word) + 1;
        return meant.written() + (meant.value().isEmpty() && next < words.size() ? " " + words.get(next) : "");
    }

    private static CommandSpec root(CommandSpec command) {
        return command.parent() == null ? command : root(command.parent());
    }

    private static Optional<String> owners(String word, CommandSpec root) {
        String name = word.split("=", 2)[0];
        String owners = commands(root)
                .filter(command -> command.optionsMap().containsKey(name))
                .map(CommandSpec::qualifiedName)
                .distinct()
                .collect(Collectors.joining(", "));
        return Optional.of(owners).filter(names -> !names.isEmpty());
    }

    private static Stream<CommandSpec> commands(CommandSpec root) {
        return root.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden());
    }

    private static Optional<Meant> meant(String word, CommandSpec command) {
        return new OptionWords(longNames(command)).meantBy(word);
    }

    /** The long names of all options, without hyphens. */
    public static List<String> longNames(CommandSpec command) {
        return optionNames(command).stream().map(name -> name.substring(2)).toList();
    }

    private static List<String> optionNames(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .filter(name -> name.startsWith("--"))
                .toList();
    }

    private static String missing(ArgSpec missing, String command, String message) {
        if (missing instanceof OptionSpec option) {
            if (message.startsWith("Missing required option")) {
                return command + ": found no " + option.longestName() + "; expected " + option.longestName() + " "
                        + option.paramLabel();
            }
            Matcher found = INSTEAD_OF_VALUE.matcher(message);
            return option.longestName() + ": found "
                    + (found.find() ? found.group(1) + " instead of a value" : "no value") + "; expected "
                    + expected(option);
        }
        String label = missing.paramLabel();
        return command + ": found no " + label + "; "
                + (label.startsWith("RUN") ? "name one that glomers list shows" : "expected " + command + " " + label);
    }

    private static String expected(OptionSpec option) {
        return candidates(option)
                .map(names -> "one of " + String.join(", ", names))
                .or(() -> TestOption.of(option.longestName().substring(2)).map(TestOption::expected))
                .orElse(isNumber(option) ? "a whole number" : option.paramLabel());
    }

    private static String badValue(ArgSpec argument, String value, ParameterException error) {
        String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        String found = name + ": found \"" + value + "\"; ";
        Optional<List<String>> candidates = candidates(argument);
        if (candidates.isPresent()) {
            String hint = Nearest.hint(value, candidates.get());
            return found + (hint.isEmpty() ? "" : hint + "\n    ") + "expected one of "
                    + String.join(", ", candidates.get());
        }
        // A short option uses the rest of its word as its value: -jobs is -j obs.
        if (argument instanceof OptionSpec option && name.equals("-" + option.shortestName() + value)) {
            return name.substring(1) + ": found one hyphen for two; did you mean " + name + "?";
        }
        if (argument.typeInfo().isBoolean()) {
            return found + "it takes no value: write " + name + " alone";
        }
        if (error.getCause() instanceof UnexpectedValue refusal) {
            return found + "expected " + refusal.getMessage();
        }
        return found + "expected " + (isNumber(argument) ? "a whole number" : error.getMessage());
    }

    private static boolean isNumber(ArgSpec argument) {
        return List.of(int.class, long.class, Integer.class, Long.class)
                .contains(argument.typeInfo().getType());
    }

    private static Optional<List<String>> candidates(ArgSpec argument) {
        if (!argument.typeInfo().isEnum()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        argument.completionCandidates().forEach(names::add);
        return Optional.of(names);
    }
}
