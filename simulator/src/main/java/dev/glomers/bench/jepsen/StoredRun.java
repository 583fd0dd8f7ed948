package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.check.evidence.StoredBasis;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.explain.causes.UndoneTasks;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.result.MessageWarnings;
import dev.glomers.bench.result.TestEvidence;
import dev.glomers.bench.result.TestMetrics;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.checkers.BackgroundPart;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.ErrorReplies;
import dev.glomers.checkers.warning.HistoryWarnings;
import dev.glomers.checkers.warning.UnsentValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a test has left in its store and on its console. Files may be missing or damaged. */
public final class StoredRun {
    private static final Warning STRICT_CHECKS_BROKE_OFF = new Warning(
            Warning.Kind.FEW_RESULTS,
            "The strict checks could not finish, because the history is too large or has unexpected values.");

    private final Optional<Path> store;
    private final Path console;
    private final TestContext context;
    private final HarnessLog log;
    private final Optional<History> history;
    private final Optional<Scene> scene;
    private final NodeLogs nodeLogs;
    private final LogAnalysis analysis;
    private final Supplier<StoredMessages> messages;
    private final Supplier<MessageJournal> journal;
    private final String historyProblem;

    /** @param stated the validity in results.edn, with which the harness's exit code has to agree */
    public record Checked(Validity stated, TestResult result) {}

    public StoredRun(Optional<Path> store, Path console, TestContext context) {
        this.store = store;
        this.console = console;
        // The messages take as long to read as all else.
        this.messages = BackgroundPart.begin(() -> StoredMessages.of(store));
        this.log = new HarnessLog(store.map(directory -> List.of(directory.resolve("jepsen.log"), console))
                .orElse(List.of(console)));
        ReadHistory read = store.map(ReadHistory::in).orElse(ReadHistory.NONE);
        this.history = read.ops();
        this.historyProblem = read.problem();
        this.context = context;
        this.nodeLogs = new NodeLogs(store);
        this.scene = history.map(ops -> TestLogs.scene(ops, store));
        this.analysis = new LogAnalysis(new TestLogs(log, nodeLogs, store, scene, context));
        this.journal = new Lazy<>(() -> messages.get().journal().during(history.orElseThrow()));
    }

    /** Empty if it can't be read. */
    public Optional<History> history() {
        return history;
    }

    public NodeLogs nodeLogs() {
        return nodeLogs;
    }

    /** Draws the messages into the store, which saves {@link StorePictures#add} from reading them again. */
    public void drawMessages() {
        if (history.isPresent() && StorePictures.lacksMessages(store.orElseThrow())) {
            StorePictures.drawMessages(history.get(), store.orElseThrow(), journal);
        }
    }

    public boolean hasResults() {
        return resultsFile().isPresent();
    }

    /** Whether the heap of the harness was full. */
    public boolean isOutOfMemory() {
        return analysis.isOutOfMemory();
    }

    /** Whether the log ends while clients were at work, and shows no crash and no muted node. */
    public boolean wasStopped() {
        return store.isPresent()
                && StoredCutoff.inLog(log).isPresent()
                && !StoredCutoff.hasCrashed(store.orElseThrow(), log)
                && log.trouble().isEmpty()
                && analysis.mutedNodes().isEmpty();
    }

    /** Why the harness itself crashed, in the words of its log. */
    public Optional<String> loggedCrash() {
        return log.reason();
    }

    /** The line of the console that most likely says why the harness ended: its last, or its first without a test. */
    public Optional<String> lastWords() {
        return store.isPresent() ? LogEntry.lastLine(console) : firstWords();
    }

    /** The first line of the console. */
    public Optional<String> firstWords() {
        return LogEntry.firstLine(console);
    }

    /**
     * Explains why Maelstrom did not end: it reads a node's stdout until all processes that have it open have ended.
     * Empty if the log does not show that.
     */
    public String waitingForNodes() {
        return log.has(HarnessLog.Fact.WAITING_FOR_NODES)
                ? (log.has(HarnessLog.Fact.BEGUN) ? "The test was over" : "A node did not answer init as it must")
                        + ", and Maelstrom ended the nodes, but a process that one of them had started kept running and"
                        + " held its stdout open: if the node is a shell script, write exec before the program that it"
                        + " starts. "
                : "";
    }

    /** The result of a test whose harness was stopped, or whose results are unusable. */
    public TestResult unchecked() {
        return unchecked(warnings(EdnMap.of(null), TestEvidence.NONE));
    }

    private TestResult unchecked(List<Warning> warnings) {
        TestResult test = TestResult.unchecked(scene, warnings);
        return context.rigor() == TestContext.Rigor.MAELSTROM ? test.withoutStrictChecks() : test;
    }

    /** The result of a test that ended without a verdict. It has an {@link TestResult#earlyEnd} if a node is the cause. */
    public TestResult endedEarly() {
        // What a test did not get to is no news if it ended early, so there are no warnings about its history.
        TestResult test = unchecked(analysis.warnings(TestEvidence.NONE));
        Optional<Warning> cause = test.warnings().stream()
                .filter(warning -> warning.kind() != Warning.Kind.REAL_CLOCK)
                .filter(warning -> warning.kind().canExplainFailure())
                .findFirst();
        if (cause.isEmpty()) {
            return test;
        }
        Explanation.Kind kind = switch (cause.get().kind()) {
            case LATE_START -> Explanation.Kind.LATE_START;
            case HANG, SUSPECTED_HANG -> Explanation.Kind.HANG;
            default -> Explanation.Kind.CRASH;
        };
        return test.with(List.of(explanation(kind, cause.get())), List.of());
    }

    /**
     * The result of a test that {@link #hasResults}.
     *
     * @throws IOException with a sentence for the user, if results.edn is unusable
     */
    public Checked checked() throws IOException {
        Path file = resultsFile().orElseThrow();
        EdnMap results;
        try {
            results = EdnMap.of(Edn.read(file));
        } catch (EdnException | IOException e) {
            throw new IOException("results.edn can't be read: " + e.getMessage(), e);
        }
        if (!results.has("valid?")) {
            throw new IOException("results.edn holds no results: it has no :valid?");
        }
        Validity stated = results.valid()
                .map(valid -> valid ? Validity.VALID : Validity.INVALID)
                .orElse(Validity.UNKNOWN);
        Path directory = file.resolveSibling("");
        Optional<EdnMap> strict = isJudgedStrictly(results)
                ? Recheck.strictly(results, directory, history.orElseThrow())
                : Optional.of(results);
        EdnMap judged = strict.orElse(results);
        TestResult test = result(judged, directory, !judged.equals(results));
        return new Checked(stated, strict.isPresent() ? test : test.withWarnings(List.of(STRICT_CHECKS_BROKE_OFF)));
    }

    private static Explanation explanation(Explanation.Kind kind, Warning warning) {
        return new Explanation(kind, warning.node(), warning.text(), "", List.of());
    }

    /** The simulator has applied the strict checks itself, if its test had them. */
    private boolean isJudgedStrictly(EdnMap results) {
        return context.isStrict() && !isOfBench(results) && history.isPresent();
    }

    /** @param isInOurWords whether the results of the workload come from our checker */
    private TestResult result(EdnMap results, Path directory, boolean isInOurWords) {
        History ops = scene.filter(known -> !known.clients().nodes().isEmpty())
                .map(Scene::historyWithNodes)
                .or(() -> history)
                .orElse(new History(List.of()));
        TestEvidence stored = StoredEvidence.of(
                results,
                scene.orElseGet(() -> TestLogs.scene(ops, store)),
                analysis.mutedNodes(),
                analysis.nodesWithBadLines());
        TestEvidence evidence = isJudgedStrictly(results) ? stored.withStoppedNodes(scene.orElseThrow()) : stored;
        List<Warning> warnings = warnings(results, evidence);
        boolean hasMaelstromsVerdict = hasMaelstromsVerdict(results);
        List<Explanation> observed = new ArrayList<>();
        warnings.stream()
                .filter(warning -> warning.kind() == Warning.Kind.HANG && !hasMaelstromsVerdict)
                .forEach(hang -> observed.add(explanation(Explanation.Kind.HANG, hang)));

        Map<?, ?> checked = results.entries();
        if (StoredEvidence.haveCheckersPassed(results)) {
            List<Explanation> untested = untestedFaults(results, directory, evidence);
            if (hasMaelstromsVerdict) {
                evidence.remarks().forEach(remark -> addIfNew(warnings, remark.kind(), remark.text()));
                untested.forEach(fault -> addIfNew(warnings, Warning.Kind.UNTESTED_FAULT, fault.text()));
            } else {
                evidence.explanation().ifPresent(observed::add);
                observed.addAll(untested);
            }
        } else if (!results.valid().orElse(false)) {
            Optional<String> missingTool = MissingTools.describe(results);
            if (missingTool.isPresent()) {
                observed.add(new Explanation(
                        Explanation.Kind.CAUSE, missingTool.get() + MissingTools.written(results, store)));
                checked = MissingTools.withoutErrors(results);
            }
            if (history.isPresent()) {
                checked = isOfBench(results) || isInOurWords
                        ? checked
                        : Recheck.inOurWords(EdnMap.of(checked), directory, ops, context.isStrict())
                                .entries();
                observed.addAll(causeAndStory(directory, checked, evidence));
            }
        }
        boolean isValid = results.valid().orElse(false) && observed.isEmpty();
        Optional<Propagation> propagation = scene.flatMap(messages.get()::propagation);
        return new TestResult(
                scene,
                Optional.of(StoredResults.verdict(messages.get().addTo(checked, propagation), ops)),
                observed,
                warnings,
                // The gaps of a test that fails anyway only help to name its failure.
                hasMaelstromsVerdict && results.valid().orElse(true) ? evidence.withoutGaps() : evidence,
                TestMetrics.NONE.withCosts(
                        isValid && context.hasLimits() && history.isPresent()
                                ? StoredSpacetime.costsOfStore(directory, history.get(), journal.get(), propagation)
                                : List.of()),
                AssertionCoverage.NONE,
                isValid ? StoredBasis.read(directory, history) : Optional.empty(),
                false,
                isOfBench(results) ? results.map("bench").has("strict") : context.isStrict());
    }

    /** Whether only what Maelstrom looks at decides the test. */
    private boolean hasMaelstromsVerdict(EdnMap results) {
        return isOfBench(results)
                ? results.map("bench").has("like-maelstrom")
                : context.rigor() == TestContext.Rigor.MAELSTROM;
    }

    private List<Explanation> untestedFaults(EdnMap results, Path directory, TestEvidence evidence) {
        if (evidence.lacksRecovery()) {
            return List.of();
        }
        return missedFaults(results, directory).stream()
                .filter(fault -> !fault.isOnlyNoted())
                .map(fault -> Explanation.ofMissedFault(fault.name(), fault.text()))
                .toList();
    }

    private List<TestedFaults.Missed> missedFaults(EdnMap results, Path directory) {
        if (scene.isEmpty()) {
            return List.of();
        }
        FaultEffects effects = new FaultEffects(scene.get(), traffic(results, directory, scene.get()));
        List<TestedFaults.Missed> missed = context.missedFaults().apply(effects);
        // The bench names its faults in its results. A scenario replaces them by its own.
        if (isOfBench(results) && Files.notExists(directory.resolve("scenario.txt"))) {
            List<String> faults = results.map("bench").items("nemesis").stream()
                    .map(EdnMap::name)
                    .toList();
            TestedFaults tested = results.map("bench").has("kills-need-work")
                    ? new TestedFaults(effects).withoutIdleKills(scene.get().clients())
                    : new TestedFaults(effects);
            missed = tested.missed(faults, scene.get().nodes().size());
        }
        return missed;
    }

    /** The totals of a Maelstrom without our patch include its services, so only its journal tells what nodes exchanged. */
    private static FaultTraffic traffic(EdnMap results, Path directory, Scene scene) {
        FaultTraffic counted = FaultTraffic.in(results.entries());
        if (results.map("net").has("faults")
                || counted.equals(FaultTraffic.UNKNOWN)
                || scene.faultIntervals().isEmpty()) {
            return counted;
        }
        LongAdder betweenNodes = new LongAdder();
        NetJournal.readSent(directory, sent -> {
            if (!sent.src().equals(sent.dest()) && scene.nodes().containsAll(List.of(sent.src(), sent.dest()))) {
                betweenNodes.increment();
            }
        });
        return new FaultTraffic(counted.hits(), betweenNodes.sum());
    }

    /** What the messages show about the first anomaly, and what happened to its value. */
    private List<Explanation> causeAndStory(Path directory, Map<?, ?> results, TestEvidence evidence) {
        // Nodes may have changed a value into another one, which then has no story.
        if (UnsentValues.remark(history.orElseThrow()).isPresent()) {
            return List.of();
        }
        List<String> told = StoredSpacetime.stories(directory, results, history.orElseThrow(), journal);
        // The messages of a muted node are missing for that reason alone, so they show no other cause.
        String cause = evidence.muted().isEmpty() ? told.get(0) : "";
        return Stream.of(
                        new Explanation(Explanation.Kind.TRACE, cause),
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
        addIfNew(warnings, Warning.Kind.NOTE, historyProblem);
        boolean isUnread =
                history.isEmpty() && store.flatMap(StoreFile::history).isPresent();
        if (isUnread && context.isStrict() && !isOfBench(results) && results.has("valid?")) {
            warnings.add(new Warning(
                    Warning.Kind.FEW_RESULTS,
                    "The history is damaged or too large, so the strict checks did not run."));
        }
        // Our bench has its warnings about the history in the results.
        if (!isOfBench(results) && history.isPresent()) {
            warnings.addAll(HistoryWarnings.of(history.get()));
            scene.ifPresent(known -> warnings.addAll(warningsAboutMessages(known)));
            if (results.valid().orElse(true)) {
                ErrorReplies.of(history.get(), false)
                        .forEach(text -> addIfNew(warnings, Warning.Kind.FAILED_REQUESTS, text));
                scene.flatMap(known -> UndoneTasks.inHistory(known, VerdictText.hasNoServerMessages(results.entries())))
                        .ifPresent(warnings::add);
                scene.filter(any -> results.valid().isPresent())
                        .flatMap(known -> UndoneTasks.inMessages(known, journal))
                        .ifPresent(warnings::add);
            }
            store.flatMap(directory -> Recheck.history(directory, history))
                    .ifPresent(stored -> warnings.addAll(stored.warningsOfChecker()));
        }
        List<?> ofBench = new ArrayList<>(results.map("bench").items("warnings"));
        int busyMachine = (int)
                results.map("bench").map("machine").number("warning-index").orElse(-1);
        for (int i = 0; i < ofBench.size(); i++) {
            Warning.Kind kind = i == busyMachine ? Warning.Kind.BUSY_MACHINE : Warning.Kind.NOTE;
            addIfNew(warnings, kind, String.valueOf(ofBench.get(i)));
        }
        return warnings;
    }

    private List<Warning> warningsAboutMessages(Scene known) {
        MessageWarnings found = messages.get().warnings();
        return Stream.concat(found.onInit().stream(), found.in(known).stream()).toList();
    }

    private static void addIfNew(List<Warning> warnings, Warning.Kind kind, String text) {
        if (!text.isEmpty()
                && warnings.stream()
                        .noneMatch(known -> Sentences.sentence(known.text()).equals(Sentences.sentence(text)))) {
            warnings.add(new Warning(kind, "", text));
        }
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
}
