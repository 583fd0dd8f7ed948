package dev.glomers.runner.cli;

import dev.glomers.bench.cli.common.FileNames;
import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.bench.cli.common.UsageErrors;
import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.RunScope;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.Version;
import dev.glomers.runner.cli.common.CommandErrors;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.single.MaelstromLine;
import dev.glomers.runner.cli.single.PastedWords;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.UnmatchedArgumentException;

@Command(
        name = "glomers",
        description = """
                Glomers runs experiments on solutions to the Gossip Glomers challenges, on Maelstrom or on its own
                simulator, and keeps the results as CSV files and reports. The simulator also tests unmodified servers.

                An experiment is a YAML file that describes a matrix of tests, and each combination of its parameters
                is a configuration. A run tests each of them, and keeps the results in the archive. A hunt tests them with
                many seeds, and keeps only the failures. A scenario is a text file that scripts the requests and
                faults of one test.

                `glomers help COMMAND` describes a command. A flag's value follows a space or an equals sign, and a
                duration has the unit ms, s, m, min or h, as in `--latency 100ms`. The manual starts at docs/README.md,
                in the directory that `glomers doctor` shows as home.
                """,
        mixinStandardHelpOptions = true,
        versionProvider = Main.VersionProvider.class)
public final class Main extends GlomersCommand {
    public static void main(String[] arguments) {
        ProcessArguments.set(List.of(arguments));
        String level = System.getenv("GLOMERS_LOG");
        if (level != null) {
            System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", level);
        }
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        Images.reportTo(step -> err.println(Terminal.printable(step)));
        int exitCode = run(List.of(arguments), out, err);
        out.flush();
        err.flush();
        System.exit(exitCode);
    }

    static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        FileNames.warnIfMisread(arguments, System.err);
        Consumer<String> warnings = warning -> err.print(HelpText.wrap("warning: ", Terminal.printable(warning)));
        Optional<String> damage = PastedWords.mistake(arguments);
        if (damage.isPresent()) {
            err.println(Terminal.multiline(damage.get()));
            err.flush();
            return ExitCode.BAD_INPUT.code();
        }
        List<String> line = MaelstromLine.withoutLauncher(arguments);
        CommandLine commandLine = commandLine(out, err, Overview.askedFor(line));
        List<String> ours = MaelstromLine.translate(line, commandLine, warnings);
        err.flush();
        return RunScope.call(() -> {
            ShellSecrets.noteCommandLine(ours);
            return commandLine.execute(ours.toArray(String[]::new));
        });
    }

    /** Returns the command line with all commands, for shell completion and for the manual. */
    public static CommandLine commandLine(PrintWriter out, PrintWriter err) {
        return commandLine(out, err, Overview.commands());
    }

    static CommandLine commandLine(PrintWriter out, PrintWriter err, List<Class<?>> commands) {
        CommandLine commandLine = new CommandLine(new Main());
        commands.forEach(each -> commandLine.addSubcommand(Overview.nameOf(each), each));
        for (CommandLine each : commandLine.getSubcommands().values()) {
            if (each.getCommand() instanceof GlomersCommand command) {
                command.addOptions(each.getCommandSpec());
            }
        }
        commandLine.setOut(out).setErr(err);
        commandLine.registerConverter(Path.class, text -> Path.of(ShellWords.withHome(text)));
        commandLine.getCommandSpec().usageMessage().exitCodeList(ExitCode.meanings());
        Collection<CommandLine> subcommands = commandLine.getSubcommands().values();
        subcommands.forEach(each -> each.getCommandSpec().mixinStandardHelpOptions(true));
        HelpText.applyTo(commandLine);
        HelpText.replace(commandLine.getCommandSpec(), help -> Overview.firstScreen());
        commandLine.setParameterExceptionHandler((error, line) -> {
            if (error instanceof UnmatchedArgumentException
                    && commands.size() < Overview.commands().size()) {
                // Another command may have this option.
                return commandLine(out, err).execute(line);
            }
            err.println(Terminal.multiline(UsageErrors.explain(error, List.of(line), Main::meantBy)));
            err.println("    " + UsageErrors.help(error));
            return ExitCode.BAD_INPUT.code();
        });
        commandLine.setExecutionExceptionHandler(
                (failure, failed, parsed) -> CommandErrors.print(failure, err).code());
        return commandLine;
    }

    /** What to write instead of a word that is not a command. */
    private static Optional<String> meantBy(String word) {
        if (word.equals("orders")) {
            return Optional.of("write glomers replay SCENARIO --all-orders");
        }
        return ExperimentArgument.matches(word) ? Optional.of("write glomers run " + word) : Optional.empty();
    }

    /** Without a command, shows the help. */
    @Override
    protected ExitCode run() {
        spec().commandLine().usage(out());
        return ExitCode.MET;
    }

    static final class VersionProvider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"glomers " + Version.withCommit()};
        }
    }
}
