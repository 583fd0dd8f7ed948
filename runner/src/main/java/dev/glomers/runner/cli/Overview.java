package dev.glomers.runner.cli;

import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.runner.cli.archive.BaselineCommand;
import dev.glomers.runner.cli.archive.CleanCommand;
import dev.glomers.runner.cli.archive.CompareCommand;
import dev.glomers.runner.cli.archive.ImportCommand;
import dev.glomers.runner.cli.archive.ListCommand;
import dev.glomers.runner.cli.archive.MergeCommand;
import dev.glomers.runner.cli.archive.QueryCommand;
import dev.glomers.runner.cli.archive.ReportCommand;
import dev.glomers.runner.cli.archive.ServeCommand;
import dev.glomers.runner.cli.archive.ShowCommand;
import dev.glomers.runner.cli.machine.DoctorCommand;
import dev.glomers.runner.cli.machine.ImageCommand;
import dev.glomers.runner.cli.machine.InstallCommand;
import dev.glomers.runner.cli.run.BisectCommand;
import dev.glomers.runner.cli.run.HuntCommand;
import dev.glomers.runner.cli.run.RunCommand;
import dev.glomers.runner.cli.run.TuneCommand;
import dev.glomers.runner.cli.run.WatchCommand;
import dev.glomers.runner.cli.single.CheckCommand;
import dev.glomers.runner.cli.single.DebugCommand;
import dev.glomers.runner.cli.single.KeepCommand;
import dev.glomers.runner.cli.single.LogsCommand;
import dev.glomers.runner.cli.single.ReplayCommand;
import dev.glomers.runner.cli.single.ShrinkCommand;
import dev.glomers.runner.cli.single.TestCommand;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The list of all commands, in the groups in which {@code glomers help all} shows them. */
final class Overview {
    private record Group(String purpose, List<Class<?>> commands) {
        private Group(String purpose, Class<?>... commands) {
            this(purpose, List.of(commands));
        }
    }

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Run experiments",
                    InitCommand.class,
                    RunCommand.class,
                    WatchCommand.class,
                    HuntCommand.class,
                    BisectCommand.class,
                    TuneCommand.class),
            new Group(
                    "Work with one test",
                    TestCommand.class,
                    ShrinkCommand.class,
                    ReplayCommand.class,
                    DebugCommand.class,
                    LogsCommand.class,
                    KeepCommand.class,
                    CheckCommand.class),
            new Group("Look at results", ListCommand.class, ShowCommand.class, ServeCommand.class, QueryCommand.class),
            new Group("Compare runs", CompareCommand.class, BaselineCommand.class),
            new Group(
                    "Manage the archive",
                    ImportCommand.class,
                    MergeCommand.class,
                    ReportCommand.class,
                    CleanCommand.class),
            new Group(
                    "Set up this machine",
                    DoctorCommand.class,
                    InstallCommand.class,
                    InstallCommand.UninstallCommand.class,
                    ImageCommand.class,
                    CompletionCommand.class,
                    SchemaCommand.class,
                    LibraryCommand.class),
            new Group("Look up a name", HelpCommand.class));

    /** The commands that most people need. */
    private static final List<Class<?>> COMMON = List.of(
            InitCommand.class,
            RunCommand.class,
            HuntCommand.class,
            TestCommand.class,
            ReplayCommand.class,
            CompareCommand.class,
            ServeCommand.class,
            DoctorCommand.class);

    private static final String START = """

            Start with one of these commands:
              glomers run gossip-glomers
                  Test the example nodes in all Gossip Glomers challenges.
              glomers run gossip-glomers --node ./my-node
                  Test your own node in these challenges.
              glomers test broadcast --node ./my-node --nemesis partition
                  Run one test with network partitions, and explain its verdict.
              glomers hunt my-experiment.yaml
                  Search for rare bugs with many seeds.
              glomers serve
                  Browse the results.
            """;

    private Overview() {}

    static List<Class<?>> commands() {
        return GROUPS.stream()
                .<Class<?>>flatMap(group -> group.commands().stream())
                .toList();
    }

    /**
     * The commands that a command line needs, or all. Picocli takes longer to read all options than a short command
     * takes to run.
     */
    static List<Class<?>> askedFor(List<String> argv) {
        String first = argv.isEmpty() ? "--help" : argv.get(0);
        if (first.equals("--help") || first.equals("--version")) {
            // The overview below needs no options.
            return List.of(ListCommand.class);
        }
        List<Class<?>> asked = commands().stream()
                .filter(each -> each.getSimpleName().equalsIgnoreCase(first + "Command")
                        && nameOf(each).equals(first))
                .toList();
        return asked.isEmpty() ? commands() : asked;
    }

    static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    static List<String> names() {
        return commands().stream().map(Overview::nameOf).toList();
    }

    /** The text of {@code glomers --help}, which fits into 24 lines with the shell's next prompt. */
    static String firstScreen() {
        String common = COMMON.stream().map(Overview::summary).collect(Collectors.joining());
        String others = commands().stream()
                .filter(command -> !COMMON.contains(command))
                .map(Overview::nameOf)
                .collect(Collectors.joining(", "));
        return """
                Usage: glomers COMMAND [OPTIONS]

                Glomers runs experiments on solutions to the Gossip Glomers challenges.

                %s
                %s
                Start with one of these:
                  glomers run gossip-glomers   Test the example nodes in all challenges.
                  glomers help NAME            Describe a command, key, check, fault or anomaly.
                  glomers help all             List all commands and the exit codes.
                """.formatted(common, HelpText.wrap("More commands: ", others));
    }

    private static String summary(Class<?> command) {
        return HelpText.summary(
                nameOf(command), command.getAnnotation(Command.class).description());
    }

    static String text() {
        StringBuilder text = new StringBuilder(START);
        for (Group group : GROUPS) {
            text.append('\n').append(group.purpose()).append(":\n");
            group.commands().forEach(command -> text.append(summary(command)));
        }
        return text.toString();
    }
}
