package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.described;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.Main;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the {@code --help} of {@code glomers} and {@code bench}. */
final class CommandHelpTest {
    private static final int TERMINAL_WIDTH = 80;
    private static final Pattern PAGE_OF_MANUAL = Pattern.compile("docs/[\\w/-]+\\.md");
    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    private final CommandSpec glomers = Main.commandLine(NOWHERE, NOWHERE).getCommandSpec();
    private final CommandSpec bench = Bench.commandLine().getCommandSpec();

    @Test
    void everyFlagIsDescribedAndEveryNamedPageExists() {
        for (CommandSpec command : allCommands()) {
            for (OptionSpec flag : HelpText.flags(command)) {
                String name = command.qualifiedName() + " " + flag.longestName();
                var unused = described(name, String.join(" ", flag.description()));
            }
            PAGE_OF_MANUAL
                    .matcher(command.commandLine().getUsageMessage())
                    .results()
                    .forEach(page -> assertTrue(Files.exists(Path.of("..", page.group())), page.group()));
        }
    }

    @Test
    void theFlagsOfACommandComeFirstAndOnlyTestDescribesTheTestOptions() {
        String debug = help("debug");
        assertTrue(debug.indexOf("\n  -c, --command") < debug.indexOf("\n  --cell"), debug);
        assertTrue(debug.contains("\nOptions:\n  --at") && debug.contains("`glomers test --help`"), debug);
        assertFalse(debug.contains("--nemesis-interval"), debug);
        for (String option : TestOption.labels()) {
            assertTrue(help("test").contains("\n  --" + option), option);
        }
    }

    private String help(String command) {
        return Objects.requireNonNull(glomers.subcommands().get(command)).getUsageMessage();
    }

    @Test
    void everyHelpFitsIntoATerminalAndBreaksNeitherExamplesNorCode() {
        for (CommandSpec command : allCommands()) {
            String help = command.commandLine().getUsageMessage();
            List<String> badLines = help.lines()
                    .filter(line -> line.length() > TERMINAL_WIDTH || line.split("`", -1).length % 2 == 0)
                    .toList();
            assertEquals(List.of(), badLines, command.qualifiedName());
            assertTrue(HelpText.examples(command).lines().allMatch(help::contains), help);
            // Only the descriptions of flags are format strings.
            assertFalse(help.contains("%%"), help);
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

    private List<CommandSpec> allCommands() {
        List<CommandSpec> commands = new ArrayList<>(List.of(glomers, bench));
        commands.addAll(commandsUnder(glomers));
        commands.addAll(commandsUnder(bench));
        return commands;
    }
}
