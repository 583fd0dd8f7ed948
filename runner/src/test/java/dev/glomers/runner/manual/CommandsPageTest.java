package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates docs/reference/commands.md from picocli's models of {@code glomers} and {@code bench}. */
final class CommandsPageTest {
    private static final String PAGE = "reference/commands.md";
    private static final int TERMINAL_WIDTH = 80;

    /** The page describes the flags that these classes declare once, under this title. */
    private record SharedFlags(String title, Set<String> classes) {
        List<OptionSpec> of(CommandSpec command) {
            return HelpText.flags(command).stream()
                    .filter(flag -> flag.userObject() instanceof Field field
                            && classes.contains(field.getDeclaringClass().getSimpleName()))
                    .toList();
        }
    }

    private static final List<SharedFlags> OF_GLOMERS = List.of(
            new SharedFlags("Choosing the node", Set.of("NodeOption")),
            new SharedFlags("Selecting cells", Set.of("CellSelection")),
            new SharedFlags("Changing a single test", Set.of("TestArguments")),
            new SharedFlags("Choosing the engine", Set.of("EngineChoice", "ClockOption", "MemoryOption")),
            new SharedFlags("Sharding and resuming", Set.of("ShardOption", "ResumeOption")),
            new SharedFlags("Choosing the archive", Set.of("ArchiveOption")));

    private static final List<SharedFlags> OF_BENCH =
            List.of(new SharedFlags("Shared flags of bench", Set.of("TestFlags")));

    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    private final CommandSpec glomers = Main.commandLine(NOWHERE, NOWHERE).getCommandSpec();
    private final CommandSpec bench = Bench.commandLine().getCommandSpec();

    @Test
    void thePageDescribesEveryCommandOfGlomers() throws IOException {
        List<List<String>> index = new ArrayList<>();
        StringBuilder sections = new StringBuilder();
        for (CommandSpec command : commandsUnder(glomers)) {
            String name = command.qualifiedName();
            index.add(List.of(link(code(name), name), CommandMarkdown.summary(command)));
            sections.append("## ").append(name).append("\n\n").append(section(command, OF_GLOMERS));
        }
        GeneratedSection.check(
                PAGE, "commands", GeneratedSection.table(List.of("command", "purpose"), index) + sections);
        GeneratedSection.check(PAGE, "shared flags", sharedSections(glomers, OF_GLOMERS));
        GeneratedSection.check(PAGE, "exit codes", CommandMarkdown.exitCodes(glomers));
    }

    @Test
    void thePageDescribesEveryCommandOfBench() throws IOException {
        StringBuilder text = new StringBuilder(CommandMarkdown.introduction(bench));
        for (CommandSpec command : commandsUnder(bench)) {
            text.append("### ").append(command.qualifiedName()).append("\n\n").append(section(command, OF_BENCH));
        }
        text.append(sharedSections(bench, OF_BENCH));
        text.append("### Exit codes of bench\n\n").append(CommandMarkdown.exitCodes(bench));
        GeneratedSection.check(PAGE, "bench", text.toString());
    }

    @Test
    void everyHelpFitsIntoATerminalAndBreaksNeitherExamplesNorCode() {
        List<CommandSpec> commands = new ArrayList<>(List.of(glomers, bench));
        commands.addAll(commandsUnder(glomers));
        commands.addAll(commandsUnder(bench));
        for (CommandSpec command : commands) {
            String help = command.commandLine().getUsageMessage();
            List<String> badLines = help.lines()
                    .filter(line -> line.length() > TERMINAL_WIDTH || line.split("`", -1).length % 2 == 0)
                    .toList();
            assertEquals(List.of(), badLines, command.qualifiedName());
            assertTrue(HelpText.examples(command).lines().allMatch(help::contains), help);
        }
    }

    private static List<CommandSpec> commandsUnder(CommandSpec parent) {
        List<CommandSpec> commands = new ArrayList<>();
        for (CommandLine subcommand : parent.subcommands().values()) {
            if (!subcommand.getCommandSpec().usageMessage().hidden()) {
                commands.add(subcommand.getCommandSpec());
                commands.addAll(commandsUnder(subcommand.getCommandSpec()));
            }
        }
        return commands;
    }

    private static String section(CommandSpec command, List<SharedFlags> groups) {
        List<OptionSpec> own = new ArrayList<>(HelpText.flags(command));
        own.forEach(CommandMarkdown::description);
        own.removeIf(flag -> flag.usageHelp() || flag.versionHelp());

        List<List<String>> shared = new ArrayList<>();
        for (SharedFlags group : groups) {
            moveFlags(group.of(command), link(group.title(), group.title()), own, shared);
        }
        moveFlags(named(own, TestOption.labels()), "[Test options](options.md)", own, shared);
        List<String> checkerOptions =
                LibraryChecker.allOptions().stream().map(CheckerOption::label).toList();
        moveFlags(named(own, checkerOptions), "[Options of checkers](checks.md)", own, shared);

        String text = CommandMarkdown.introduction(command) + CommandMarkdown.flags(own);
        return shared.isEmpty() ? text : text + GeneratedSection.table(List.of("shared flags", "described in"), shared);
    }

    /** Replaces some of a command's own flags with a row that says where they are described. */
    private static void moveFlags(List<OptionSpec> flags, String link, List<OptionSpec> own, List<List<String>> rows) {
        if (!flags.isEmpty()) {
            own.removeAll(flags);
            rows.add(List.of(CommandMarkdown.names(flags), link));
        }
    }

    /** Returns the flags that were generated from a list with these labels, rather than declared by a field. */
    private static List<OptionSpec> named(List<OptionSpec> flags, List<String> labels) {
        return flags.stream()
                .filter(flag -> flag.userObject() == null)
                .filter(flag -> labels.contains(flag.longestName().substring("--".length())))
                .toList();
    }

    private static String sharedSections(CommandSpec program, List<SharedFlags> groups) {
        StringBuilder text = new StringBuilder();
        for (SharedFlags group : groups) {
            List<CommandSpec> users = commandsUnder(program).stream()
                    .filter(command -> !group.of(command).isEmpty())
                    .toList();
            assertTrue(users.size() > 1, "Fewer than two commands have the flags of " + group.classes());
            List<String> names = users.stream()
                    .map(command -> code(
                            command.qualifiedName().substring(program.name().length() + 1)))
                    .toList();
            text.append("### ").append(group.title()).append("\n\n");
            text.append(paragraph("This section applies to " + String.join(", ", names.subList(0, names.size() - 1))
                    + " and " + names.get(names.size() - 1) + "."));
            text.append(CommandMarkdown.flags(group.of(users.get(0))));
        }
        return text.toString();
    }

    private static String link(String text, String heading) {
        return "[" + text + "](#" + heading.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
    }
}
