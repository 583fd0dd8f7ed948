package dev.glomers.runner.released;

import dev.glomers.bench.cli.Bench;
import dev.glomers.runner.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Prints flags.txt, which has each command with its flags. {@code .ci/save-release} runs this class beside the jar of
 * any release, so it uses only what they all have.
 */
final class FlagListing {
    private static final Pattern COMMAND_IN_HELP = Pattern.compile("(?m)^  ([a-z]+)  ");
    private static final Pattern FLAGS_IN_HELP = Pattern.compile("(?m)^ {2,6}(--?\\w[\\w-]*(?:, --?\\w[\\w-]*)*)");

    private FlagListing() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Method commandLine = Main.class.getDeclaredMethod("commandLine", PrintWriter.class, PrintWriter.class);
        commandLine.setAccessible(true);
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        printWithSubcommands("glomers", (CommandLine) commandLine.invoke(null, nowhere, nowhere));

        // Not every release gives out the parser of bench.
        for (String command : inHelpOfBench(COMMAND_IN_HELP, "--help")) {
            print("bench " + command, inHelpOfBench(FLAGS_IN_HELP, command, "--help"));
        }
    }

    private static void printWithSubcommands(String name, CommandLine command) {
        print(name, command.getCommandSpec().optionsMap().keySet());
        command.getSubcommands().forEach((word, subcommand) -> printWithSubcommands(name + " " + word, subcommand));
    }

    private static void print(String command, Collection<String> flags) {
        System.out.println(command);
        new TreeSet<>(flags).forEach(flag -> System.out.println("  " + flag));
    }

    private static List<String> inHelpOfBench(Pattern names, String... line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Bench.run(List.of(line), Path.of("."), new PrintStream(output, true, StandardCharsets.UTF_8));
        String help = output.toString(StandardCharsets.UTF_8);
        List<String> found = names.matcher(help)
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(", ")))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalStateException("Found no " + names + " in this help:\n" + help);
        }
        return found;
    }
}
