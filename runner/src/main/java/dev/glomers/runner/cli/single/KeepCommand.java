package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.SearchFlags;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.UnshrunkTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.regression.RegressionDraft;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "keep",
        customSynopsis = "glomers keep TEST [OPTIONS] [-- ARGUMENT...]",
        description = """
                Turn a failure into a regression test.

                The command shrinks the failure if necessary, and writes it to a small file in the directory
                `regressions`, which you can commit. `glomers run regressions` and JUnit then fail for as long
                as the bug is there. Keep a failure before you fix it.

                The exit code is 0 if the file was written, and 4 if the test does not fail. See
                docs/hunt.md#keep-a-bug-fixed.
                """,
        footer = """
                glomers keep shrunk.txt
                glomers keep my-experiment.yaml --cell nemesis=partition --name split-brain
                """)
public final class KeepCommand extends SingleTestCommand {

    private static final int MAX_VARIATIONS = 9999;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Give the test and its file this name. Default: the name of the failure, with a number if"
                    + " that file exists.")
    private @Nullable String name;

    @Option(names = "--directory", paramLabel = "DIR", description = "Write the file to this directory." + DEFAULT)
    private Path directory = Path.of("regressions");

    @Option(
            names = "--variations",
            paramLabel = "N",
            description =
                    "Whenever the scenario itself passes, let the test also try this many variations of it." + DEFAULT)
    private int variations = RegressionFile.DEFAULT_VARIATIONS;

    @Option(
            names = "--experiment",
            paramLabel = "FILE",
            description = "Take the services or the build from this experiment, in which --cell then selects."
                    + " Default: the experiment that the test records.")
    private @Nullable Path experiment;

    @Mixin
    private final SearchFlags search = new SearchFlags();

    private record Failure(FailureKind kind, ScenarioRun run) {}

    @Override
    boolean isText() {
        return true;
    }

    @Override
    void checkFlags() {
        UserError.require(
                variations >= 0 && variations <= MAX_VARIATIONS, "--variations", variations, "0 to " + MAX_VARIATIONS);
        UserError.require(
                Files.isDirectory(directory) || !Files.exists(directory),
                "--directory",
                directory + ", which is a file",
                "a directory");
        if (name != null) {
            UserError.require(
                    name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,79}"),
                    "--name",
                    "\"" + name + "\"",
                    "letters, digits, dots, dashes and underscores, at most 80");
            UserError.require(
                    !Files.exists(fileOf(name)), "--name", "the existing file " + fileOf(name), "another name");
        }
    }

    @Override
    LoadedTest load(TestLoader loader) throws InterruptedException {
        ArchivedTests archived =
                experiment == null ? loader.archived() : new ArchivedTests(archive, new CellSelection());
        return new TestLoader(arguments, loader.values(), archived, loader.cells()).shrunk();
    }

    @Override
    boolean needsFailure() {
        return true;
    }

    @Override
    ExitCode run(LoadedTest loaded) throws IOException {
        if (loaded.test().plan().clock() == TestPlan.Clock.REAL) {
            throw new UserError(
                    "Found a test on the real clock, where a failure does not reproduce reliably;"
                            + " expected a test in virtual time\n    glomers doctor says whether this machine has virtual time");
        }
        PreparedTest test = loaded.test();
        Optional<Failure> failure = smallFailure(test.plan(), test.scenario());
        if (failure.isEmpty()) {
            terminal()
                    .text(
                            "The checkers find no failure in this test, so there is nothing to keep. If you have fixed"
                                    + " the bug, undo the fix for a moment, or name the old program with --node.",
                            Style.DOUBTFUL);
            return ExitCode.NOT_JUDGED;
        }
        String bug = failure.get().kind().signature().toString();
        String kind = failure.get().kind().toString();
        Optional<UnshrunkTest> unshrunk = loaded.stored()
                .flatMap(StoredFailure::unshrunk)
                .or(() -> UnshrunkTest.of(test.plan(), test.scenario()));
        RegressionDraft draft = draft(bug, failure.get().run(), unshrunk);
        Path file = name == null ? freeFile(kind.replaceAll("[^A-Za-z0-9]+", "-"), draft.text()) : fileOf(name);
        if (Files.exists(file)) {
            terminal().text("This failure is already kept in " + file + ".");
            return ExitCode.MET;
        }
        Files.writeString(file, draft.text(), StandardOpenOption.CREATE_NEW);
        print(file, bug, draft);
        return ExitCode.MET;
    }

    private Optional<Failure> smallFailure(TestPlan plan, Optional<Scenario> scenario) {
        if (scenario.filter(StoredFailure::isSmall).isPresent()) {
            Recording recording = new Recording();
            TestResult run = Session.run(plan, scenario, recording);
            // A line that has no effect now would later look like a change of the program.
            return Optional.of(new Failure(FailureKind.of(run), new ScenarioRun(plan, recording.effectiveScenario())))
                    .filter(failure -> failure.kind().isFailure());
        }
        ShrinkResult result;
        try (ShrinkProgress progress = new ShrinkProgress(terminal(), this::isStopped)) {
            result = Shrinker.shrink(plan, scenario, ShrinkOptions.within(search.forShrinking()), progress);
        }
        if (!(result instanceof ShrinkResult.Shrunk shrunk)) {
            return Optional.empty();
        }
        return Optional.of(new Failure(shrunk.kind(), shrunk.smallest()));
    }

    private RegressionDraft draft(String bug, ScenarioRun run, Optional<UnshrunkTest> unshrunk) throws IOException {
        Optional<List<Cell>> named =
                Optional.ofNullable(experiment).map(file -> arguments.selection.of(ExperimentArgument.read(file)));
        // The test has just failed under today's rules.
        TestPlan confirmed = run.plan().with(TestOption.FAULT_MODEL, TestOption.FAULT_MODEL.defaultValue());
        KeptTest kept =
                KeptTest.of(confirmed, run.scenario().withSeed(run.plan().seed()), named);
        Path whole = Files.createDirectories(directory).toAbsolutePath();
        RegressionFile settings = new RegressionFile(bug, variations, kept.build(), new TreeSet<>(), unshrunk);
        return RegressionDraft.of(kept.plan(), kept.planAfterBuild(), kept.scenario(), settings, whole)
                .orElseThrow(() -> new UserError("The test showed " + bug + ", but not when it ran again from its new"
                        + " file, so nothing was kept\n    if its experiment has changed since, find the failure again;"
                        + " otherwise see docs/troubleshooting.md#find-out-why-a-test-does-not-reproduce"));
    }

    private Path fileOf(String test) {
        return directory.resolve(test + RegressionFile.ENDING);
    }

    /** The first file of this name that does not exist, or that has this text. */
    private Path freeFile(String test, String text) throws IOException {
        for (int number = 1; ; number++) {
            Path file = fileOf(number == 1 ? test : test + "-" + number);
            if (!Files.exists(file)
                    || (Files.isRegularFile(file) && Files.readString(file).equals(text))) {
                return file;
            }
        }
    }

    private void print(Path file, String bug, RegressionDraft draft) {
        Terminal terminal = terminal();
        terminal.println();
        if (draft.text().lines().count() <= 2 * StoredFailure.MAX_LINES) {
            terminal.println(Terminal.multiline(draft.text()).indent(2).replaceAll("(?m) +$", ""));
        }
        terminal.text("Kept: " + Launchers.argument(Path.of("").toAbsolutePath(), file.toAbsolutePath()), Style.BOLD);
        if (variations > 0) {
            long failing = draft.countFailingVariations();
            terminal.text("Variations that also show " + bug + ": " + failing + " of " + variations + ".");
            if (failing == 0) {
                terminal.text(
                        "The test may miss the bug after the program has changed. More variations in the file make"
                                + " that less likely.",
                        Style.DOUBTFUL);
            }
        }
        new VerdictScreen(terminal).next(NextStep.of("run", directory));
    }
}
