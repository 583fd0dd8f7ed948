package dev.glomers.runner.cli.single;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.cli.common.ScenarioOut;
import dev.glomers.bench.input.BuiltInPrograms;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.OptionNeeds;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.cli.selection.TestOptionFlags;
import dev.glomers.runner.experiment.IdleOptions;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** A command that loads one test and runs it on the bench: {@code test}, {@code shrink} or {@code replay}. */
abstract class SingleTestCommand extends ArchiveCommand {
    /** The directory of the archive in which single tests leave their stores. */
    @Mixin
    final TestArguments arguments = new TestArguments();

    private volatile boolean isStopped;

    /** Whether the output is for people. Otherwise, only the final JSON or EDN is printed. */
    abstract boolean isText();

    /** Validates the command's own flags, before anything is built or started. */
    void checkFlags() {}

    LoadedTest load(TestLoader loader) throws InterruptedException {
        return loader.any();
    }

    /** Validates the command's own flags against the test, before it runs for the first time. */
    void checkTest(LoadedTest loaded) throws IOException {}

    /** Whether the command works on the failure of a test, so that a variation will do if only that still fails. */
    boolean needsFailure() {
        return false;
    }

    /** How many tests run, unless one of them does not pass. */
    int testCount() {
        return 1;
    }

    abstract ExitCode run(LoadedTest loaded) throws IOException, InterruptedException;

    /** Called on another thread after Ctrl-C. By default, this interrupts the test and ends its nodes. */
    void stop(Thread running) {
        TestThreads.interrupt(running);
    }

    final boolean isStopped() {
        return isStopped;
    }

    @Override
    public final void addOptions(CommandSpec command) {
        OptionFlags.addTo(command, List.of(TestOption.values()));
    }

    @Override
    public final Terminal terminal() {
        return isText() ? super.terminal() : Terminal.plain(new PrintWriter(Writer.nullWriter()));
    }

    @Override
    protected final ExitCode run() {
        List<String> line = spec().commandLine().getParseResult().originalArgs();
        arguments.check(spec().qualifiedName(), line);
        checkFlags();
        Map<TestOption, String> values = TestOptionFlags.values(spec());
        Thread running = Thread.currentThread();
        Runnable stop = () -> {
            isStopped = true;
            stop(running);
        };
        return ShutdownGuard.during(stop, () -> {
            ExitCode code = loadAndRun(values);
            for (int done = 1; done < testCount() && code == ExitCode.MET && !isStopped; done++) {
                code = loadAndRun(values);
            }
            return isStopped && testCount() > 1 ? ExitCode.INTERRUPTED : code;
        });
    }

    private ExitCode loadAndRun(Map<TestOption, String> values) {
        try (NodeBuilds builds = newBuilds()) {
            arguments.node.buildWith(builds);
            ArchivedTests archived = new ArchivedTests(archive, arguments.selection);
            CellLoader cells = new CellLoader(this, builds);
            cells.buildRegression(arguments);
            LoadedTest loaded = load(new TestLoader(arguments, values, archived, cells));
            renewNodes(loaded.test().plan(), builds);
            requireNodes(loaded.test().plan());
            checkTest(loaded);
            handOver(this, loaded.test(), archive.folder());
            if (needsFailure() && arguments.seed == null) {
                loaded = loaded.foundAgain();
            }
            terminal().title(loaded.title());
            loaded.test().notes().forEach(new VerdictScreen(terminal())::warning);
            warnOfIdle(values.keySet(), loaded.test());
            return run(loaded);
        } catch (InvalidTestException e) {
            throw new UserError(HelpPointer.below(
                    inOurWords(e), e.wrongValue().flatMap(wrong -> HelpPointer.forFlag(wrong.flag()))));
        } catch (ScenarioException e) {
            throw new UserError(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            return interrupted();
        } catch (IOException | UncheckedIOException | TracerFailure e) {
            // An interrupt during a write closes the file, which causes an exception.
            if (isStopped) {
                return interrupted();
            }
            throw UserError.ofMachine(e instanceof TracerFailure ? String.valueOf(e.getMessage()) : notWritten(e));
        } catch (RuntimeException | Error e) {
            explainFullHeap(e);
            throw e;
        }
    }

    private void warnOfIdle(Set<TestOption> options, PreparedTest test) {
        OptionNeeds needs = OptionNeeds.of(test.plan(), test.scenario());
        for (TestOption option : options) {
            needs.whyIdle(option).ifPresent(why -> warnOfIdle(this, "--" + option.label(), why));
        }
        if (arguments.program != null) {
            for (String name : BuiltInPrograms.unread(arguments.program, arguments.arguments)) {
                warnOfIdle(this, "--" + name, BuiltInPrograms.whyUnread(arguments.program));
            }
        }
    }

    static void warnOfIdle(GlomersCommand command, String flag, String why) {
        command.err()
                .println(command.terminal()
                        .warning(IdleOptions.flagWarning(flag, why).toString()));
    }

    /** See {@link PreparedTest#handOver}. */
    static void handOver(GlomersCommand command, PreparedTest test, Path results) {
        test.handOver(handover(command.spec(), LinuxContainer.IMAGE), results).ifPresent(command.err()::println);
    }

    private String inOurWords(InvalidTestException error) {
        return error.wrongValue()
                .map(wrong -> wrong.flag() + ": found \"" + wrong.found() + "\"; " + wrong.why()
                        + (spec().commandLine().getParseResult().hasMatchedOption(wrong.flag())
                                ? ""
                                : "\n    the test has this value; write " + wrong.flag() + " to replace it"))
                .orElse(String.valueOf(error.getMessage()));
    }

    private static String notWritten(Exception error) {
        Throwable cause = error instanceof UncheckedIOException ? error.getCause() : error;
        return "a file can't be written: " + cause;
    }

    /** Throws an explanation if the heap is full, since the JVM would exit with the code of a failed test. */
    static void explainFullHeap(Throwable thrown) {
        if (MemoryErrors.isCauseOf(thrown)) {
            throw UserError.ofMachine("glomers has filled its heap of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MiB; give it more, as in JDK_JAVA_OPTIONS=-Xmx8g");
        }
    }

    private ExitCode interrupted() {
        err().println("Interrupted.");
        return ExitCode.INTERRUPTED;
    }

    private static void renewNodes(TestPlan plan, NodeBuilds builds) throws InterruptedException {
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process) {
                try {
                    builds.renew(process);
                } catch (UnusableNodeException e) {
                    throw new UserError(process.program() + ": " + e.getMessage());
                }
            }
        }
    }

    /** A node that has been moved since its test was stored is a wrong input, not a failure of the test. */
    static void requireNodes(TestPlan plan) {
        for (Role role : plan.nodeRoles()) {
            if (!(role.launch() instanceof Launch.AsProcess process)
                    || process.container().isPresent()) {
                continue;
            }
            Path needed = process.program().isAbsolute()
                    ? process.program()
                    : process.directory().orElse(process.namedIn());
            if (!Files.exists(needed)) {
                throw new UserError(needed + ": found no such file, but it is the node of this test"
                        + "\n    name the node with --node PATH, and its arguments after --");
            }
        }
    }

    /** Prepares a single run of a test, whose result is printed in this format. */
    final SingleRun singleRun(VerdictFormat format) {
        archive.open().create();
        return new SingleRun(testsDirectory(), format.get(), terminal(), out(), err());
    }

    /** The file of {@code --scenario-out}. Its directory must exist, so that no work is lost at the end. */
    static Path writable(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        UserError.require(!Files.isDirectory(whole), "--scenario-out", "the directory " + file, "a file");
        UserError.require(
                Files.isDirectory(whole.resolveSibling("")),
                "--scenario-out",
                file + ", whose directory does not exist",
                "a file in an existing directory");
        return ScenarioOut.checked(whole);
    }
}
