package dev.glomers.runner.engine.store;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.check.evidence.StoredBasis;
import dev.glomers.bench.cli.screen.ExitCodes;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.bench.session.TestMetrics;
import dev.glomers.bench.session.TestResult;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.remark.HistoryWarnings;
import dev.glomers.checkers.remark.UnsentValues;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.archive.results.NodeLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Turns the store of a test that ran in another process into a {@link TestResult}: on Maelstrom, or before it was
 * imported or archived. It returns a result even if files are missing or damaged.
 */
public final class StoreReader {
    private static final int MAX_ARGUMENT_PROBLEM = 300;

    private final Optional<Path> store;
    private final Path console;
    private final TestContext context;
    private final HarnessLog log;
    private final Optional<History> history;
    private final Optional<Scene> scene;
    private final NodeLogs nodeLogs;
    private final LogAnalysis analysis;
    private String historyProblem = "";

    public StoreReader(Optional<Path> store, Path console) {
        this(store, console, TestContext.NONE);
    }

    public StoreReader(Optional<Path> store, Path console, TestContext context) {
        this.store = store;
        this.console = console;
        this.log = new HarnessLog(store.map(directory -> List.of(directory.resolve("jepsen.log"), console))
                .orElse(List.of(console)));
        this.history = store.flatMap(StoreFile::history).flatMap(this::readHistory);
        this.context = context;
        this.nodeLogs = new NodeLogs(store);
        this.scene = history.map(ops -> TestLogs.scene(ops, store));
        this.analysis = new LogAnalysis(new TestLogs(log, nodeLogs, store, scene, context));
    }

    /** Empty if it can't be read. */
    public Optional<History> history() {
        return history;
    }

    /** For a test that was killed at its time limit. */
    public CellResult timedOut(String explanation) {
        // Threads of the harness may wait forever for one that ended without memory.
        return analysis.isOutOfMemory()
                ? ranOutOfHeap()
                : failed(CellStatus.TIMED_OUT, waitingForNodes() + explanation);
    }

    /**
     * Explains why Maelstrom did not end: it reads a node's stdout until all processes that have it open have ended.
     */
    private String waitingForNodes() {
        return log.has(HarnessLog.Fact.WAITING_FOR_NODES)
                ? (log.has(HarnessLog.Fact.BEGUN) ? "The test was over" : "A node did not answer init as it must")
                        + ", and Maelstrom ended the nodes, but a process that one of them had started kept running and"
                        + " held its stdout open: if the node is a shell script, write exec before the program that it"
                        + " starts. "
                : "";
    }

    /** For a test whose harness was killed because it used too much memory. */
    public CellResult outOfMemory(String whatHappened) {
        return failed(CellStatus.OUT_OF_MEMORY, "Out of memory: " + whatHappened + ".");
    }

    public CellResult read(int exitCode) {
        if (exitCode == ExitCodes.BAD_ARGUMENTS) {
            String why = Cut.at(LogEntry.firstLine(console).orElse("bad arguments"), MAX_ARGUMENT_PROBLEM);
            return unchecked().with(HarnessFailure.refusal(why));
        }
        boolean isVerdict =
                exitCode == ExitCodes.VALID || exitCode == ExitCodes.INVALID || exitCode == ExitCodes.UNKNOWN;
        Optional<Path> file = resultsFile();
        // A JVM without memory can also end with the exit code of an invalid test.
        boolean isDecided = isVerdict && exitCode != ExitCodes.UNKNOWN && file.isPresent();
        if (!isDecided && analysis.isOutOfMemory()) {
            return ranOutOfHeap();
        }
        if (!isVerdict) {
            // Without a reason in the log, the console's last line says why, or its first if the test did not begin.
            Optional<String> reason = log.reason()
                    .or(() -> store.isPresent() ? LogEntry.lastLine(console) : LogEntry.firstLine(console))
                    .map(line -> Cut.at(line, MAX_ARGUMENT_PROBLEM));
            return endedEarly(HarnessFailure.crash(exitCode, reason));
        }
        return file.isPresent()
                ? checked(OptionalInt.of(exitCode), file.get())
                : unreadable("The harness ended with exit code " + exitCode + " and left no results.edn.");
    }

    /** For a test whose exit code is unknown. */
    public CellResult left() {
        Optional<Path> file = resultsFile();
        if (file.isPresent()) {
            return checked(OptionalInt.empty(), file.get());
        }
        if (analysis.isOutOfMemory()) {
            return ranOutOfHeap();
        }
        String unknown =
                "There is no results.edn, and no reason in the log: the test was stopped, or had not ended yet.";
        return endedEarly(log.reason()
                .map(reason -> new HarnessFailure(CellStatus.CRASHED, reason))
                .orElse(new HarnessFailure(CellStatus.UNREADABLE, unknown)));
    }

    private CellResult ranOutOfHeap() {
        return unchecked().with(HarnessFailure.outOfHeap(scene.isPresent()));
    }

    private CellResult unreadable(String why) {
        return failed(CellStatus.UNREADABLE, why);
    }

    private CellResult failed(CellStatus status, String explanation) {
        return unchecked().with(new HarnessFailure(status, explanation));
    }

    private CellResult unchecked() {
        return CellResult.of(CellResult.unchecked(scene, warnings(EdnMap.of(null), TestEvidence.NONE)), nodeLogs);
    }

    /** Most often, a node is the reason why a harness ends without a verdict. */
    private CellResult endedEarly(HarnessFailure otherwise) {
        // What a test did not get to is no news if it ended early, so there are no warnings about its history.
        TestResult test = CellResult.unchecked(scene, analysis.warnings(TestEvidence.NONE));
        Optional<Warning> cause = test.warnings().stream()
                .filter(warning -> warning.kind() != Warning.Kind.REAL_CLOCK)
                .filter(warning -> warning.kind().compareTo(Warning.Kind.OTHER) < 0)
                .findFirst();
        if (cause.isEmpty()) {
            return CellResult.of(test, nodeLogs).with(otherwise);
        }
        Explanation.Kind kind = switch (cause.get().kind()) {
            case LATE_START -> Explanation.Kind.LATE_START;
            case HANG -> Explanation.Kind.HANG;
            default -> Explanation.Kind.CRASH;
        };
        return CellResult.of(test.with(List.of(explanation(kind, cause.get())), List.of()), nodeLogs);
    }

    private static Explanation explanation(Explanation.Kind kind, Warning warning) {
        return new Explanation(kind, warning.node(), warning.text(), "", List.of());
    }

    /** @param exitCode empty if it is unknown */
    private CellResult checked(OptionalInt exitCode, Path file) {
        EdnMap results;
        try {
            results = EdnMap.of(Edn.read(file));
        } catch (EdnException | IOException e) {
            return unreadable("results.edn can't be read: " + e.getMessage());
        }
        if (!results.has("valid?")) {
            return unreadable("results.edn holds no results: it has no :valid?");
        }
        CellStatus said = results.valid()
                .map(valid -> valid ? CellStatus.VALID : CellStatus.INVALID)
                .orElse(CellStatus.UNKNOWN);
        if (exitCode.isPresent() && said != status(exitCode.getAsInt())) {
            return unreadable("The exit code " + exitCode.getAsInt() + " says "
                    + status(exitCode.getAsInt()).label() + ", but results.edn says " + said.label() + ".");
        }
        return CellResult.of(result(results, file.resolveSibling("")), nodeLogs);
    }

    private TestResult result(EdnMap results, Path directory) {
        History ops = history.orElse(new History(List.of()));
        TestEvidence evidence = StoredEvidence.of(
                results,
                scene.orElseGet(() -> TestLogs.scene(ops, store)),
                analysis.mutedNodes(),
                analysis.nodesWithBadLines());
        List<Warning> warnings = warnings(results, evidence);
        List<Explanation> observed = new ArrayList<>();
        warnings.stream()
                .filter(warning -> warning.kind() == Warning.Kind.HANG)
                .forEach(hang -> observed.add(explanation(Explanation.Kind.HANG, hang)));

        Map<?, ?> checked = results.entries();
        if (StoredEvidence.haveCheckersPassed(results)) {
            evidence.explanation().ifPresent(observed::add);
            observed.addAll(missedFaults(results, directory));
        } else if (!results.valid().orElse(false)) {
            Optional<String> missingTool = MissingTools.describe(results);
            if (missingTool.isPresent()) {
                observed.add(new Explanation(
                        Explanation.Kind.CAUSE, missingTool.get() + MissingTools.written(results, store)));
                checked = MissingTools.withoutErrors(results);
            }
            if (history.isPresent()) {
                checked = isOfBench(results)
                        ? checked
                        : SecondOpinion.inOurWords(EdnMap.of(checked), directory, ops)
                                .entries();
                observed.addAll(causeAndStory(directory, checked, evidence));
            }
        }
        boolean isValid = results.valid().orElse(false) && observed.isEmpty();
        return new TestResult(
                scene,
                Optional.of(StoredResults.verdict(checked, ops)),
                observed,
                warnings,
                evidence,
                TestMetrics.NONE.withCosts(
                        isValid && context.hasLimits() ? StoredSpacetime.costsOfStore(directory) : List.of()),
                AssertionCoverage.NONE,
                isValid ? StoredBasis.read(directory, history) : Optional.empty(),
                false);
    }

    private List<Explanation> missedFaults(EdnMap results, Path directory) {
        if (scene.isEmpty()) {
            return List.of();
        }
        FaultEffects effects = new FaultEffects(scene.get().history());
        List<FaultEffects.Missed> missed = context.missedFaults().apply(effects);
        // The bench names its faults in its results. A scenario replaces them by its own.
        if (isOfBench(results) && Files.notExists(directory.resolve("scenario.txt"))) {
            List<String> faults = results.map("bench").items("nemesis").stream()
                    .map(EdnMap::name)
                    .toList();
            missed = effects.missed(faults, scene.get().nodes().size());
        }
        return missed.stream().map(Explanation::of).toList();
    }

    /** What the messages show about the first anomaly, and what happened to its value. */
    private List<Explanation> causeAndStory(Path directory, Map<?, ?> results, TestEvidence evidence) {
        // Nodes may have changed a value into another one, which then has no story.
        if (UnsentValues.remark(history.orElseThrow()).isPresent()) {
            return List.of();
        }
        List<String> told = StoredSpacetime.stories(directory, results, history.orElseThrow());
        // The messages of a muted node are missing for that reason alone, so they show no other cause.
        String cause = evidence.muted().isEmpty() ? told.get(0) : "";
        return Stream.of(
                        new Explanation(Explanation.Kind.CAUSE, cause),
                        new Explanation(Explanation.Kind.STORY, told.get(1)))
                .filter(each -> !each.text().isEmpty())
                .toList();
    }

    private Optional<Path> resultsFile() {
        return store.map(directory -> directory.resolve("results.edn")).filter(Files::isRegularFile);
    }

    private static boolean isOfBench(EdnMap results) {
        return !results.map("bench").entries().isEmpty();
    }

    private List<Warning> warnings(EdnMap results, TestEvidence evidence) {
        List<Warning> warnings = new ArrayList<>(analysis.warnings(evidence));
        List<String> texts = new ArrayList<>(List.of(historyProblem));
        // Our bench has its warnings about the history in the results.
        if (!isOfBench(results) && history.isPresent()) {
            texts.addAll(HistoryWarnings.of(history.get()));
            store.flatMap(directory -> SecondOpinion.history(directory, history))
                    .ifPresent(stored -> texts.addAll(stored.uncheckedAnomalies()));
        }
        results.map("bench").items("warnings").forEach(warning -> texts.add(String.valueOf(warning)));
        String busyMachine = busyMachine(results.map("bench").map("machine"));
        for (String text : texts) {
            if (!text.isEmpty()
                    && warnings.stream()
                            .noneMatch(known -> Advice.sentence(known.text()).equals(Advice.sentence(text)))) {
                warnings.add(new Warning(
                        text.equals(busyMachine) ? Warning.Kind.BUSY_MACHINE : Warning.Kind.REMARK, "", text));
            }
        }
        return warnings;
    }

    /** The warning with which our bench describes the load that it measured. Its results.edn has no kinds of warnings. */
    private static String busyMachine(EdnMap load) {
        return new MachineLoad(
                        (int) load.number("seconds").orElse(0),
                        (int) load.number("disturbed-seconds").orElse(0),
                        load.number("busy-elsewhere").orElse(0),
                        (int) load.number("cores").orElse(0),
                        Collections.emptySortedMap(),
                        new MachineLoad.Starvation(0, 0))
                .describe();
    }

    /** The content of a history.edn, if it can be read. */
    public static Optional<History> historyIn(Path file) {
        try {
            return Optional.of(HistoryFile.read(file));
        } catch (IOException | EdnException e) {
            return Optional.empty();
        }
    }

    /** The content of a results.edn, if it can be read. */
    static Optional<EdnMap> parsed(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(EdnMap.of(Edn.read(file))) : Optional.empty();
        } catch (EdnException | IOException e) {
            return Optional.empty();
        }
    }

    private Optional<History> readHistory(Path file) {
        try {
            return MemoryErrors.orElse(
                    () -> Optional.of(HistoryFile.read(file, String.valueOf(file.getFileName()))), Optional.empty());
        } catch (EdnException | IOException e) {
            // Only the metrics from the history are missing in this case.
            historyProblem = "history.edn can't be read, so some metrics are missing: " + e.getMessage();
            return Optional.empty();
        }
    }

    private static CellStatus status(int exitCode) {
        return switch (exitCode) {
            case ExitCodes.VALID -> CellStatus.VALID;
            case ExitCodes.INVALID -> CellStatus.INVALID;
            default -> CellStatus.UNKNOWN;
        };
    }
}
