package dev.glomers.bench.session.output;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.check.evidence.StoredBasis;
import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Explanation.Kind;
import dev.glomers.bench.explain.causes.Costs;
import dev.glomers.bench.explain.causes.Diagnosis;
import dev.glomers.bench.explain.causes.MessageCauses;
import dev.glomers.bench.explain.causes.UndoneTasks;
import dev.glomers.bench.explain.stacks.PreemptionText;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.OverflowFile;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.RaceExplanation;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.UnsentValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws the pictures of a test, looks for the cause of its failure, and writes its result to its store. */
final class TestAnalysis {
    private final PreparedTest request;
    private final Session session;
    private final Store store;
    private final StoreDetail detail;
    private final StoreLogs logs;
    private final TestEvents events;
    private final MessageJournal journal;
    private Optional<TestPictures.Pending> drawing = Optional.empty();

    TestAnalysis(PreparedTest request, Session session, Store store, StoreDetail detail, StoreLogs logs) {
        this.request = request;
        this.session = session;
        this.store = store;
        this.detail = detail;
        this.logs = logs;
        this.events = new TestEvents(
                session::elapsedNanos,
                detail == StoreDetail.FOR_HUNT ? Optional.empty() : Optional.of(new OverflowFile(store.directory())));
        this.journal = events.journal();
    }

    /** Takes the messages and the nodes' lines for the pictures. */
    TestEvents events() {
        return events;
    }

    /** If Maelstrom's pictures are needed whatever the verdict is, they are drawn while the checkers run. */
    void begin(Scene scene) {
        if (detail == StoreDetail.ALL) {
            drawing = Optional.of(new TestPictures(scene, journal, store).draw());
        }
    }

    /** However a test ends, nothing may write into its store afterwards, since the caller packs or deletes it. */
    void awaitPictures() {
        drawing.ifPresent(TestPictures.Pending::await);
    }

    TestResult finish(TestResult result) throws IOException {
        result.observed().forEach(this::keep);
        boolean savesSpace = detail == StoreDetail.FEW_IF_VALID || detail == StoreDetail.NONE_IF_VALID;
        if (result.scene().isPresent() && !(savesSpace && result.hasFoundNothing())) {
            store.writeText(result.historyOrEmpty());
        }
        if (result.verdict().isEmpty()) {
            return endedEarly(result);
        }
        TestResult whole = detail == StoreDetail.FOR_HUNT ? result : withPictures(result);
        for (Warning warning : whole.warnings()) {
            if (warning.kind().isAboutWholeTest()) {
                logs.warn(warning.text());
            }
            // A reader of the store must draw the same consequences.
            if (warning.kind().consequence() != Warning.Consequence.REMARK
                    && !logs.kept().contains(warning)) {
                logs.keep(warning);
            }
        }
        store.write(whole.verdict().orElseThrow());
        logs.info("Analysis complete");
        if (!whole.isValid()) {
            return whole;
        }
        VerdictBasis basis = new ValidTest(request.plan(), whole, session.preemptions()).basis();
        StoredBasis.write(store, basis);
        return whole.withAnalysis(whole.verdict().orElseThrow(), whole.metrics().costs(), Optional.of(basis));
    }

    /** A store says in warnings.edn why its test crashed or hung. */
    private void keep(Explanation explanation) {
        switch (explanation.kind()) {
            case CRASH -> logs.keep(new Warning(Warning.Kind.CRASH, explanation.node(), explanation.text()));
            case LATE_START -> logs.keep(new Warning(Warning.Kind.LATE_START, explanation.node(), explanation.text()));
            case HANG -> logs.keep(new Warning(Warning.Kind.HANG, explanation.node(), explanation.text()));
            default -> {}
        }
    }

    private TestResult endedEarly(TestResult result) {
        // In the log, the path is relative to the store, since users can move the store.
        logs.warn(CrashReport.of(result.earlyEnd().orElseThrow(), store, Path.of("")));
        for (Warning warning : result.warnings()) {
            if (warning.kind() == Warning.Kind.ISOLATION) {
                logs.keep(warning);
                logs.warn(warning.text());
            } else if (warning.kind() == Warning.Kind.REAL_CLOCK && !logs.kept().contains(warning)) {
                logs.keep(warning);
            }
        }
        if (detail == StoreDetail.FOR_HUNT) {
            return result;
        }
        result.scene().ifPresent(scene -> drawSpacetime(scene, result, result.blamed()));
        return result.with(race(result), List.of());
    }

    private TestResult withPictures(TestResult result) throws IOException {
        Scene scene = result.scene().orElseThrow();
        Verdict judged = result.verdict().orElseThrow();
        boolean hasPassed = result.hasFoundNothing();
        if (drawing.isEmpty() && !hasPassed) {
            drawing = Optional.of(new TestPictures(scene, journal, store).draw());
        }
        Verdict pictured = withoutReportsOfNodes(judged);
        List<Finding> blames = BlamedOps.of(pictured, scene.history());
        // A value that a node has changed into another one can't be followed.
        boolean isTraceable = !hasPassed && UnsentValues.remark(scene.history()).isEmpty();
        // Unlike the causes in the messages, a race has been tested, and they would only be its effects.
        List<Explanation> found = new ArrayList<>(race(result));
        // The messages of a muted node are missing for that reason alone.
        if (found.isEmpty() && isTraceable && result.evidence().muted().isEmpty()) {
            Optional<Diagnosis> diagnosis =
                    diagnose(scene, pictured, result.evidence().areServers());
            if (diagnosis.isPresent()) {
                found.add(new Explanation(Kind.TRACE, diagnosis.get().text()));
                blames = diagnosis.get().leading(blames);
            }
        }
        List<String> causes = found.stream().map(Explanation::text).toList();
        List<Warning> undone = hasPassed
                ? UndoneTasks.inMessages(scene, () -> journal).stream().toList()
                : List.of();
        List<String> stories = List.of();
        if (detail != StoreDetail.NONE_IF_VALID || !result.isValid() || !undone.isEmpty()) {
            found.addAll(explanations(Kind.PICTURE, EvidenceFiles.write(scene, pictured, store.directory())));
            stories = drawSpacetime(scene, result, blames);
        }
        found.addAll(explanations(
                Kind.STORY, stories.stream().limit(isTraceable ? 1 : 0).toList()));
        List<Cost> costs = hasPassed
                ? Costs.of(
                        scene,
                        journal,
                        judged.results(),
                        request.plan().settings().load().topology(),
                        result.metrics().propagation())
                : List.of();
        Verdict whole = StoredSpacetime.addTo(
                drawing.map(pictures -> pictures.addTo(judged)).orElse(judged),
                Edn.map(
                        "causes",
                        causes,
                        "followed",
                        stories,
                        "costs",
                        costs.stream().map(Cost::toEdn).toList()));
        return result.withAnalysis(whole, costs, Optional.empty()).with(found, undone);
    }

    /** Nodes can send anything, and a verdict matters more than its cause. */
    private Optional<Diagnosis> diagnose(Scene scene, Verdict verdict, boolean areServers) {
        try {
            List<Anomaly> anomalies = StoredResults.anomalies(verdict, scene.history());
            return MessageCauses.diagnose(scene, journal, anomalies, areServers);
        } catch (RuntimeException e) {
            logs.warn("The messages could not be searched for a cause: " + e);
            return Optional.empty();
        }
    }

    /** Returns what happened to the values that the errors name. */
    private List<String> drawSpacetime(Scene scene, TestResult result, List<Finding> blames) {
        PreemptionText preemptions = new PreemptionText(
                result.hasFoundNothing() ? List.of() : session.preemptions().held());
        return new TestPictures(scene, journal, store)
                .drawSpacetime(preemptions.addTo(events.lines().all()), blames, events.overflow(), logs::warn);
    }

    private List<Explanation> race(TestResult result) {
        RaceExplanation race = new RaceExplanation(request.plan(), request.scenario(), session);
        List<String> sentences = detail == StoreDetail.OF_RACE ? race.withoutRuns(result) : race.sentences(result);
        return sentences.isEmpty() ? List.of() : List.of(new Explanation(Kind.CAUSE, String.join(" ", sentences)));
    }

    private static List<Explanation> explanations(Kind kind, List<String> texts) {
        return texts.stream().map(text -> new Explanation(kind, text)).toList();
    }

    /** What a node has reported itself has no operations to draw, and is explained elsewhere. */
    private static Verdict withoutReportsOfNodes(Verdict verdict) {
        List<Anomaly> others = verdict.anomalies().stream()
                .filter(anomaly -> !List.of(
                                ObservedKinds.FAILED_ASSERTION,
                                ObservedKinds.DATA_RACE,
                                ObservedKinds.UNCAUGHT_EXCEPTION)
                        .contains(anomaly.kind()))
                .toList();
        if (others.size() == verdict.anomalies().size()) {
            return verdict;
        }
        return others.isEmpty() ? Verdict.of(Validity.UNKNOWN) : verdict.withAnomalies(others);
    }
}
