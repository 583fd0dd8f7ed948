package dev.glomers.runner.storereader;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.screen.ExitCodes;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.bench.session.NodeActivity;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.bench.sim.PeerTraffic;
import dev.glomers.bench.store.WarningsFile;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.remark.HistoryWarnings;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.CellWarning.Kind;
import dev.glomers.runner.results.EdnMap;
import dev.glomers.runner.results.Findings;
import dev.glomers.runner.results.FindingsBuilder;
import dev.glomers.runner.results.LoggedCauses;
import dev.glomers.runner.results.NodeLogs;
import dev.glomers.runner.results.TestContext;
import dev.glomers.runner.results.TestObservations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Reads the store of a test that ran in another process: on Maelstrom, on a bench in a container, or before it was
 * imported. It returns findings even if files are missing or damaged.
 */
public final class StoreReader {
    private static final int MAX_ARGUMENT_PROBLEM = 300;

    private final Optional<Path> store;
    private final Path console;
    private final HarnessLog log;
    private final Optional<History> history;
    private final TestObservations observed;
    private String historyProblem = "";
    private EdnMap results = EdnMap.of(null);
    private FindingsBuilder builder;

    public StoreReader(Optional<Path> store, Path console) {
        this(store, console, TestContext.NONE);
    }

    public StoreReader(Optional<Path> store, Path console, TestContext context) {
        this.store = store;
        this.console = console;
        this.log = new HarnessLog(store.map(directory -> List.of(directory.resolve("jepsen.log"), console))
                .orElse(List.of(console)));
        this.history = store.flatMap(StoreFile::history).flatMap(this::readHistory);
        NodeLogs nodeLogs = new NodeLogs(store);
        Optional<Scene> scene = history.map(ops -> TestLogs.scene(ops, store));
        LoggedCauses logged = new LogAnalysis(new TestLogs(log, nodeLogs, store, scene, context)).causes();
        List<Warning> events = store.flatMap(WarningsFile::read).orElseGet(log::warningsOfEarlierBench);
        this.observed = new TestObservations(scene, events, nodeLogs, logged, context);
        this.builder = new FindingsBuilder(observed, results, TestEvidence.NONE);
    }

    /** Empty if it can't be read. */
    public Optional<History> history() {
        return history;
    }

    /** For a test that was killed at its time limit. */
    public Findings timedOut(String explanation) {
        // Threads of the harness may wait forever for one that ended without memory.
        return isOutOfMemory() ? ranOutOfHeap() : findings(CellStatus.TIMED_OUT, waitingForNodes() + explanation);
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
    public Findings outOfMemory(String whatHappened) {
        return findings(CellStatus.OUT_OF_MEMORY, "Out of memory: " + whatHappened + ".");
    }

    /** The details for a cell's page, for runs of old versions that did not store them. */
    public CellDetail detail() {
        takeResults();
        return builder.detail();
    }

    public Findings read(int exitCode) {
        if (exitCode == ExitCodes.BAD_ARGUMENTS) {
            String why = Cut.at(LogEntry.firstLine(console).orElse("bad arguments"), MAX_ARGUMENT_PROBLEM);
            return findings(CellStatus.CRASHED, FindingsBuilder.refusal(why));
        }
        boolean isVerdict =
                exitCode == ExitCodes.VALID || exitCode == ExitCodes.INVALID || exitCode == ExitCodes.UNKNOWN;
        Optional<Path> file = resultsFile();
        // A JVM without memory can also end with the exit code of an invalid test.
        boolean isDecided = isVerdict && exitCode != ExitCodes.UNKNOWN && file.isPresent();
        if (!isDecided && isOutOfMemory()) {
            return ranOutOfHeap();
        }
        if (!isVerdict) {
            return crashed(exitCode);
        }
        return file.isPresent()
                ? verdict(OptionalInt.of(exitCode), file.get())
                : findings(
                        CellStatus.UNREADABLE,
                        "The harness ended with exit code " + exitCode + " and left no results.edn.");
    }

    /** For an imported test, whose exit code is unknown. */
    public Findings left() {
        Optional<Path> file = resultsFile();
        if (file.isPresent()) {
            return verdict(OptionalInt.empty(), file.get());
        }
        if (isOutOfMemory()) {
            return ranOutOfHeap();
        }
        Optional<String> why = builder.causes().first().or(log::reason);
        return why.isPresent()
                ? findings(CellStatus.CRASHED, why.get())
                : findings(
                        CellStatus.UNREADABLE,
                        "There is no results.edn, and no reason in the log: the test was stopped, or had not ended"
                                + " yet.");
    }

    private boolean isOutOfMemory() {
        return log.has(HarnessLog.Fact.OUT_OF_MEMORY)
                || observed.events().stream().anyMatch(warning -> warning.kind() == Warning.Kind.OUT_OF_MEMORY);
    }

    private Findings ranOutOfHeap() {
        takeResults();
        addRemarks(CellStatus.OUT_OF_MEMORY);
        return builder.outOfHeap();
    }

    /** The findings if the harness crashed. Most often, a node is the cause. */
    private Findings crashed(int exitCode) {
        takeResults();
        // Without a reason in the log, the console's last line says why, or its first if the test did not begin.
        Optional<String> reason = log.reason()
                .or(() -> store.isPresent() ? LogEntry.lastLine(console) : LogEntry.firstLine(console))
                .map(line -> Cut.at(line, MAX_ARGUMENT_PROBLEM));
        return findings(CellStatus.CRASHED, builder.explainCrash(exitCode, reason));
    }

    /** @param exitCode empty if it is unknown */
    private Findings verdict(OptionalInt exitCode, Path file) {
        EdnMap read;
        try {
            read = EdnMap.of(Edn.read(file));
        } catch (EdnException | IOException e) {
            return findings(CellStatus.UNREADABLE, "results.edn can't be read: " + e.getMessage());
        }
        if (!read.has("valid?")) {
            return findings(CellStatus.UNREADABLE, "results.edn holds no results: it has no :valid?");
        }
        take(read);
        CellStatus status = read.valid()
                .map(valid -> valid ? CellStatus.VALID : CellStatus.INVALID)
                .orElse(CellStatus.UNKNOWN);
        // The bench does not pass a valid test if evidence is missing, or if a fault never hit a node. Here, both are
        // judged later.
        boolean isInconclusive =
                status == CellStatus.VALID && isOfBench() && exitCode.orElse(ExitCodes.VALID) == ExitCodes.UNKNOWN;
        if (exitCode.isPresent() && !isInconclusive && status != status(exitCode.getAsInt())) {
            return findings(
                    CellStatus.UNREADABLE,
                    "The exit code " + exitCode.getAsInt() + " says "
                            + status(exitCode.getAsInt()).label() + ", but results.edn says " + status.label() + ".");
        }
        List<EvidenceGap> gaps = gaps(status);
        if (gaps.isEmpty()) {
            return findings(status, explanation());
        }
        addRemarks(status);
        return builder.withGaps(status, gaps);
    }

    /**
     * The evidence that is missing, if the checkers found no error. Our bench knows more than its logs show, so its
     * results count.
     */
    private List<EvidenceGap> gaps(CellStatus status) {
        if (TestEvidence.in(results.entries()).isPresent()) {
            return TestEvidence.decisiveGaps(results.entries());
        }
        if (status != CellStatus.VALID) {
            return List.of();
        }
        // Maelstrom counts the messages between all nodes together, and does not see their sockets.
        boolean isSilent = results.map("net").map("servers").number("msg-count").orElse(1) == 0;
        PeerTraffic traffic = isSilent ? PeerTraffic.UNCERTAIN : PeerTraffic.SEEN;
        NodeActivity activity = new NodeActivity(
                builder.causes().mutedNodes(), builder.causes().nodesWithBadLines(), node -> traffic, 0);
        Scene scene = observed.scene().orElseGet(() -> TestLogs.scene(new History(List.of()), store));
        return TestEvidence.of(scene, activity, false).gaps();
    }

    private String explanation() {
        EdnMap found = isOfBench() || results.valid().orElse(false) || store.isEmpty() || history.isEmpty()
                ? results
                : SecondOpinion.inOurWords(results, store.get(), history.get());
        if (found.valid().orElse(false)) {
            return "";
        }
        List<String> told = store.isPresent() && history.isPresent()
                ? StoredSpacetime.stories(store.get(), found.entries(), history.get())
                : List.of("", "");
        return builder.explain(found, told.get(0), told.get(1), store);
    }

    private Optional<Path> resultsFile() {
        return store.map(directory -> directory.resolve("results.edn")).filter(Files::isRegularFile);
    }

    /** Takes what there is, for a test without a verdict. */
    private void takeResults() {
        resultsFile().flatMap(StoreReader::parsed).ifPresent(this::take);
    }

    private void take(EdnMap read) {
        results = read;
        builder = new FindingsBuilder(
                observed, read, TestEvidence.in(read.entries()).orElse(TestEvidence.NONE));
    }

    private boolean isOfBench() {
        return !results.map("bench").entries().isEmpty();
    }

    private Findings findings(CellStatus status, String explanation) {
        addRemarks(status);
        return builder.build(status, explanation);
    }

    private void addRemarks(CellStatus status) {
        List<String> remarks = new ArrayList<>(List.of(historyProblem));
        // What a test did not get to is no news if it ended early. Our bench has its remarks in the results.
        if (status != CellStatus.CRASHED && !isOfBench() && history.isPresent()) {
            remarks.addAll(HistoryWarnings.of(history.get()));
            store.flatMap(directory -> SecondOpinion.history(directory, history))
                    .ifPresent(stored -> remarks.addAll(stored.uncheckedAnomalies()));
        }
        results.map("bench").items("warnings").forEach(warning -> remarks.add(String.valueOf(warning)));
        String busyMachine = busyMachine();
        for (String remark : remarks) {
            builder.addRemark(new CellWarning(remark.equals(busyMachine) ? Kind.BUSY_MACHINE : Kind.OTHER, remark));
        }
    }

    /**
     * The warning with which our bench describes the load that it measured. Its results.edn has no kinds of warnings.
     */
    private String busyMachine() {
        EdnMap load = results.map("bench").map("machine");
        return new MachineLoad(
                        (int) load.number("seconds").orElse(0),
                        (int) load.number("disturbed-seconds").orElse(0),
                        load.number("busy-elsewhere").orElse(0),
                        (int) load.number("cores").orElse(0),
                        Collections.emptySortedMap(),
                        new MachineLoad.Starvation(0, 0))
                .describe();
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
