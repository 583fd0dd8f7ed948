package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.jepsen.StoredTimeline;
import dev.glomers.bench.jepsen.TimelineEntry;
import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.regression.Regression;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestProgress;
import dev.glomers.bench.session.output.TestRunner;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "logs", customSynopsis = "glomers logs TEST [OPTIONS]", description = """
                Print the logs, operations and faults of a test as one timeline.

                Times are seconds from the first operation, as in explanations and diagrams, so the start of
                the nodes has negative times. If the store lacks something that you ask for, the command replays
                the test to get it. See docs/hunt.md.
                """, footer = """
                glomers logs results/tests/store/latest
                glomers logs shop.yaml --cell ledger --node db --grep ERROR
                glomers logs shrunk.txt --messages --from 1.2 --until 1.5
                """)
public final class LogsCommand extends ArchiveCommand {
    @Parameters(index = "0", paramLabel = TestArguments.LABEL, description = TestArguments.STORED)
    private Path target = Path.of("");

    @Mixin
    private final CellSelection selection = new CellSelection();

    @Mixin
    private final TimelineFilter filter = new TimelineFilter();

    @Option(names = "--no-replay", description = "Print only what is stored, and never run the test's programs.")
    private boolean isReadOnly;

    private volatile boolean isStopped;

    @Override
    protected ExitCode run() {
        Predicate<TimelineEntry> unused = filter.predicate();
        Thread running = Thread.currentThread();
        Runnable stop = () -> {
            isStopped = true;
            TestThreads.interrupt(running);
        };
        return ShutdownGuard.during(stop, this::printOrExplain);
    }

    private ExitCode printOrExplain() {
        try (TemporaryDirectory scratch = new TemporaryDirectory()) {
            return print(scratch);
        } catch (TimelineScreen.ClosedOutput e) {
            return ExitCode.MET;
        } catch (InterruptedException e) {
            return ExitCode.INTERRUPTED;
        } catch (IOException | UncheckedIOException e) {
            if (isStopped) {
                return ExitCode.INTERRUPTED;
            }
            throw UserError.ofMachine(target + ": a file of the test can't be read or written: " + e.getMessage());
        }
    }

    private ExitCode print(TemporaryDirectory scratch) throws IOException, InterruptedException {
        TestLoader loader = TestLoader.ofStored(this, archive, target, selection);
        Optional<Path> store = storeOf(loader.locateStored());
        Optional<StoredTimeline> stored =
                store.isPresent() ? Optional.of(new StoredTimeline(store.get())) : Optional.empty();
        List<String> missing = stored.map(this::missingIn).orElse(List.of());
        if (stored.isPresent() && (missing.isEmpty() || isReadOnly)) {
            return print(stored.get());
        }
        if (isReadOnly) {
            throw new UserError(target + ": found no store of this test, so only a replay can show its timeline"
                    + "\n    leave out --no-replay");
        }
        try {
            LoadedTest loaded = loader.stored();
            SingleTestCommand.requireNodes(loaded.test().plan());
            if (stored.isPresent() && loaded.test().plan().clock() == TestPlan.Clock.REAL) {
                note("The test ran on the real clock, so a replay would not show the same run.");
                return print(stored.get());
            }
            SingleTestCommand.handOver(this, loaded.test(), archive.folder());
            LoadedTest shown = stored.isPresent() ? loaded : loaded.foundAgain();
            shown.test().notes().forEach(this::note);
            return print(replay(shown, stored, missing, scratch));
        } catch (UserError | InvalidTestException | ScenarioException | TracerFailure e) {
            String why = e instanceof UserError error ? error.text() : String.valueOf(e.getMessage());
            if (stored.isEmpty() || isStopped) {
                throw e instanceof UserError error
                        ? error
                        : e instanceof TracerFailure ? UserError.ofMachine(why) : new UserError(why);
            }
            note("The test cannot be replayed: " + why.lines().findFirst().orElse(""));
            return print(stored.get());
        }
    }

    /** The store of a cell or of a hunt's failure, or the one that contains a file. Empty for a scenario. */
    private static Optional<Path> storeOf(Path path) {
        if (ArchivedTests.isFailureFile(path)) {
            return SavedStores.findStore(ArchivedTests.directoryOfFailure(path).resolve("store"))
                    .filter(LogsCommand::hasRun);
        }
        boolean isScenario = String.valueOf(path.getFileName()).matches("(?!history\\.).*\\.txt");
        return isScenario
                ? Optional.empty()
                : SavedStores.findStore(Files.isDirectory(path) ? path : path.resolveSibling(""))
                        .filter(store -> Files.isDirectory(path) || isOfStore(path))
                        .filter(LogsCommand::hasRun);
    }

    private static boolean isOfStore(Path file) {
        return String.valueOf(file.getFileName()).matches("(history|jepsen|plan|results|test)\\..*");
    }

    /** A directory with only a plan is a store for a replay, but has no events. */
    private static boolean hasRun(Path store) {
        return StoreFile.history(store).isPresent()
                || StoreFile.find(store.resolve("jepsen.log")).isPresent();
    }

    private List<String> missingIn(StoredTimeline timeline) {
        List<String> missing = new ArrayList<>();
        if (filter.kinds().contains(Kind.LOG) && !timeline.hasLogs()) {
            missing.add("no logs of the nodes");
        } else if (filter.kinds().contains(Kind.LOG) && !timeline.hasTimesOfLogs()) {
            missing.add("no times for the nodes' logs");
        }
        if (filter.kinds().contains(Kind.MESSAGE) && !timeline.hasMessages()) {
            missing.add("no messages");
        }
        return missing;
    }

    /** Returns the timeline of a replay, unless that differs from a stored one. */
    private StoredTimeline replay(
            LoadedTest loaded, Optional<StoredTimeline> stored, List<String> missing, TemporaryDirectory scratch)
            throws IOException, InterruptedException {
        note(
                stored.isPresent()
                        ? "Replaying the test, because its store has " + String.join(" and ", missing) + "."
                        : "Replaying the test, because it has no store.");
        PreparedTest test = loaded.test();
        if (filter.kinds().contains(Kind.MESSAGE)) {
            test = test.withPlan(test.plan().with(TestOption.LOG_NET_SEND, true).with(TestOption.LOG_NET_RECV, true));
        }
        // The store goes elsewhere, so that the link to the user's latest test stays as it is.
        FinishedTest result =
                Regression.run(test, new TestRunner(scratch.path(), StoreDetail.FOR_HUNT, TestProgress.NONE));
        Optional<Reproduction> failed = loaded.earlier()
                .map(earlier -> Reproduction.of(earlier, result))
                .filter(reproduction -> reproduction.answer() == Reproduction.Answer.NO);
        if (failed.isPresent()) {
            note(failed.get().explanation()
                    + (stored.isPresent()
                            ? " This timeline shows the stored test."
                            : " This timeline shows the replay, and not the original test."));
            if (stored.isPresent()) {
                return stored.get();
            }
        }
        return new StoredTimeline(result.store().orElseThrow().directory());
    }

    private ExitCode print(StoredTimeline timeline) throws IOException {
        filter.requireKnown(timeline.participants());
        missingIn(timeline).forEach(what -> note("The store has " + what + "."));
        if (filter.kinds().contains(Kind.LOG) && !timeline.hasTimesOfLogs()) {
            note(
                    filter.limitsTime()
                            ? "--from and --until leave out the lines of these logs."
                            : "The lines of these logs come last, with ? as their time.");
        }
        if (!timeline.hasOrigin()) {
            note("The test ended before its first operation, so times count from the start of the nodes.");
        }
        TimelineScreen screen = new TimelineScreen(terminal(), timeline.participants());
        Predicate<TimelineEntry> isShown = filter.predicate();
        timeline.read(entry -> {
            if (isShown.test(entry)) {
                screen.print(entry);
            }
        });
        screen.flush();
        if (screen.isEmpty()) {
            note("No entry matches the filters.");
        }
        return ExitCode.MET;
    }

    /** Notes go to stderr, so that a pipe gets only the timeline. */
    private void note(String text) {
        err().println(Terminal.printable(text));
    }
}
