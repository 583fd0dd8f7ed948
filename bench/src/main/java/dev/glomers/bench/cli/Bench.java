package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.bench.cli.common.UsageErrors;
import dev.glomers.bench.cli.screen.Abort;
import dev.glomers.bench.cli.screen.ConsoleOutput;
import dev.glomers.bench.cli.screen.ExitCodes;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.Version;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Validity;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Runs the simulator in this JVM. Several tests can run at the same time, each on its own thread and in its own
 * directory.
 */
public final class Bench {
    public static final int VALID = ExitCodes.VALID;
    public static final int INVALID = ExitCodes.INVALID;
    /** The checkers could not decide, or a fault never affected a node. */
    public static final int UNKNOWN = ExitCodes.UNKNOWN;
    /** The arguments are wrong, or the file to check is not a history. */
    public static final int BAD_ARGUMENTS = ExitCodes.BAD_ARGUMENTS;
    /** A node or the simulator crashed. */
    public static final int CRASHED = ExitCodes.CRASHED;

    private static final String DESCRIPTION = """
            Glomers runs experiments on solutions to the Gossip Glomers challenges, and `bench` is its
            simulator as a stand-in for `maelstrom`. The command has the flags, the output and the exit codes of
            `maelstrom test`, for scripts that were written for Maelstrom. For anything else, use `glomers`.

            A scenario is a text file that scripts the requests, faults and message delays of one test.
            """;

    private Bench() {}

    /**
     * Runs a command line that begins with the command, and returns one of the constants of this class. If the thread
     * is interrupted, the run stops, and the interrupt flag stays set. Relative paths start in the working directory,
     * which contains {@code store/}. Control characters in the output are escaped.
     */
    public static int run(List<String> argv, Path workingDirectory, PrintStream console) {
        ConsoleOutput out = new ConsoleOutput(console);
        return report(
                workingDirectory,
                out,
                directory -> runCommand(StoredTest.withFlagForPath(argv, directory), directory, out));
    }

    private interface Action {
        int run(Path directory) throws IOException, InterruptedException;
    }

    /** Prints why an action failed, and returns the exit code for that. */
    private static int report(Path workingDirectory, PrintStream out, Action action) {
        try {
            return action.run(workingDirectory.toAbsolutePath());
        } catch (Handover.Finished finished) {
            return finished.exitCode();
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            // An uncaught OutOfMemoryError would end the JVM with 1, which means that the test is invalid.
            Optional<Abort> abort = Abort.of(e, workingDirectory);
            if (abort.isEmpty()) {
                throw unchecked(e);
            }
            out.println(abort.get().message());
            return abort.get().exitCode();
        } finally {
            out.flush();
        }
    }

    private static RuntimeException unchecked(Throwable bug) {
        if (bug instanceof Error error) {
            throw error;
        }
        return bug instanceof RuntimeException exception ? exception : new IllegalStateException(bug);
    }

    private static int runCommand(List<String> argv, Path directory, ConsoleOutput out)
            throws IOException, InterruptedException {
        CommandLine bench = commandLine(argv);
        ArgumentWarnings.Found words = ArgumentWarnings.Found.nothing(argv);
        try {
            if (!argv.isEmpty() && argv.get(0).equals("test")) {
                CommandLine test = Objects.requireNonNull(bench.getSubcommands().get("test"));
                words = ArgumentWarnings.in(argv, test.getCommandSpec(), Workloads.builtInNames());
                ((TestCommand) test.getCommand()).warn(words);
            }
            ParseResult parsed = bench.parseArgs(words.line().toArray(String[]::new));
            if (printHelp(parsed, out.unescaped())) {
                return VALID;
            }
            if (!parsed.hasSubcommand()) {
                bench.usage(out.unescaped());
                return BAD_ARGUMENTS;
            }
            return ((BenchCommand) parsed.subcommand().commandSpec().userObject()).run(directory, out);
        } catch (InvalidTestException | ParameterException e) {
            // Print the warnings first, since they explain most errors.
            words.all().forEach(out::println);
            if (e instanceof ParameterException error) {
                String why = UsageErrors.explain(error, argv, Bench::meantBy);
                out.println(why + (why.endsWith("?") ? " " : "; ") + UsageErrors.help(error));
                return BAD_ARGUMENTS;
            }
            throw e;
        }
    }

    /**
     * Knows only the command that the line begins with, if any: picocli takes longer to read all options than to check
     * a history.
     */
    private static CommandLine commandLine(List<String> argv) {
        CommandSpec spec = CommandSpec.create().name("bench");
        spec.usageMessage().description(DESCRIPTION).exitCodeList(exitCodeMeanings());
        BenchCommand.addHelp(spec);
        CommandLine bench = OptionFlags.parser(spec, List.of());
        Map<String, Supplier<BenchCommand>> commands = new LinkedHashMap<>();
        commands.put("test", TestCommand::new);
        commands.put("check", CheckCommand::new);
        commands.put("shrink", ShrinkCommand::new);
        commands.put("orders", OrdersCommand::new);
        if (!argv.isEmpty() && commands.containsKey(argv.get(0))) {
            commands.keySet().retainAll(List.of(argv.get(0)));
        }
        commands.forEach(
                (name, command) -> bench.addSubcommand(name, command.get().commandLine()));
        HelpText.applyTo(bench);
        return bench;
    }

    /** Returns the command line with all commands, from which the manual is generated. */
    public static CommandLine commandLine() {
        return commandLine(List.of());
    }

    private static Map<String, String> exitCodeMeanings() {
        Map<String, String> meanings = new LinkedHashMap<>();
        meanings.put(Integer.toString(VALID), "The test or the history is valid.");
        meanings.put(Integer.toString(INVALID), "The test or the history is invalid.");
        meanings.put(
                Integer.toString(UNKNOWN),
                "There is no verdict: the checkers could not decide. With --strict, or for servers and your own"
                        + " workloads, also if the test is inconclusive or a fault never affected a node.");
        meanings.put(
                Integer.toString(BAD_ARGUMENTS), "The command line is wrong, or the file to check is not a history.");
        meanings.put(Integer.toString(CRASHED), "A node or the simulator crashed, or the workload could not be run.");
        return meanings;
    }

    /** What to do instead of a command that {@code bench} does not have. */
    private static Optional<String> meantBy(String command) {
        return switch (command) {
            case "serve" -> Optional.of("bench has no server; open store/latest/timeline.html in a browser");
            case "maelstrom" -> Optional.of("leave it out: bench test ...");
            case "run", "plan", "hunt", "report", "doctor" ->
                Optional.of("it is a command of glomers: " + ShellWords.quoted(Launchers.GLOMERS) + " " + command);
            default -> Optional.empty();
        };
    }

    static int exitCode(Validity validity) {
        return switch (validity) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            case UNKNOWN -> UNKNOWN;
        };
    }

    private static boolean printHelp(ParseResult parsed, PrintStream out) {
        ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        boolean isVersion = command.isVersionHelpRequested() || parsed.isVersionHelpRequested();
        boolean isUsage = command.isUsageHelpRequested() || parsed.isUsageHelpRequested();
        if (isVersion) {
            out.println("bench " + Version.withCommit());
        } else if (isUsage) {
            command.commandSpec().commandLine().usage(out);
        }
        return isVersion || isUsage;
    }
}
