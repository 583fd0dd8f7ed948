package dev.glomers.bench.run;

import dev.glomers.bench.basis.StoredBasis;
import dev.glomers.bench.basis.VerdictBasis;
import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.picture.Costs;
import dev.glomers.bench.picture.MessageCauses;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.races.PreemptionText;
import dev.glomers.bench.recording.RaceDiagnosis;
import dev.glomers.bench.recording.TestScene;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.session.Assertions;
import dev.glomers.bench.session.DataRaces;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionResult;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.bench.store.Store;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.remark.FaultEffects;
import dev.glomers.checkers.remark.MalformedReplies;
import dev.glomers.checkers.remark.UnsentValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Judges a session whose operations have completed, explains the verdict, and writes both to the store. */
record TestAnalysis(PreparedTest request, Session session, SessionResult played, StoreRecords records) {
    /** A verdict with the sentences that were found while its pictures were drawn. See {@link Diagnosis}. */
    private record Illustrated(
            Verdict verdict,
            List<String> findings,
            List<String> messageCauses,
            List<String> stories,
            List<String> costs) {}

    TestResult.Judged judge(StoreDetail detail) throws IOException {
        Store store = records.store();
        Illustrated illustrated = detail == StoreDetail.FOR_HUNT ? withoutPictures() : withPictures(detail);
        Verdict verdict = illustrated.verdict();
        request.notes().forEach(records::warn);
        played.remarks().forEach(records::warn);
        store.write(verdict);
        records.info("Analysis complete");
        Diagnosis diagnosis = diagnose(illustrated);
        Optional<VerdictBasis> basis = Optional.empty();
        if (ending(verdict, diagnosis) instanceof Ending.Valid) {
            basis = Optional.of(new ValidTest(request.plan(), played, session.preemptions()).basis());
            StoredBasis.write(store, basis.get());
        }
        TestMetrics metrics = new TestMetrics(played.stats(), played.nodeCpu().totalSeconds(), played.conditions());
        return new TestResult.Judged(verdict, diagnosis, metrics, basis);
    }

    static Ending ending(Verdict verdict, Diagnosis diagnosis) {
        if (verdict.validity() == Validity.INVALID) {
            return new Ending.Invalid();
        }
        if (!diagnosis.gaps().isEmpty()) {
            return new Ending.Unknown(Ending.Reason.MISSING_EVIDENCE);
        }
        if (verdict.validity() == Validity.UNKNOWN) {
            return new Ending.Unknown(Ending.Reason.UNDECIDED);
        }
        return diagnosis.missedFaults().isEmpty() ? new Ending.Valid() : new Ending.Unknown(Ending.Reason.MISSED_FAULT);
    }

    private Illustrated withoutPictures() throws IOException {
        records.store().writeText(played.history());
        return new Illustrated(session.judge(played), List.of(), List.of(), List.of(), List.of());
    }

    private Illustrated withPictures(StoreDetail detail) throws IOException {
        History history = played.history();
        Store store = records.store();
        MessageJournal journal = records.journal();
        Scene scene = TestScene.of(request.plan(), history);
        TestPictures pictures = new TestPictures(scene, journal, store);
        // If Maelstrom's pictures are needed whatever the verdict is, they are drawn while the checkers run.
        UnaryOperator<Verdict> addPictures = detail == StoreDetail.ALL ? pictures.draw() : UnaryOperator.identity();
        Verdict judged = session.judge(played);
        boolean isValid = judged.validity() == Validity.VALID;
        if (!isValid && detail != StoreDetail.ALL) {
            addPictures = pictures.draw();
        }
        if (!isValid || detail == StoreDetail.ALL) {
            store.writeText(history);
        }
        Verdict pictured = withoutReportsOfNodes(judged);
        List<Finding> blames = BlamedOps.of(pictured, history);
        List<String> causes =
                isValid || session.hasMutedNodes() ? List.of() : new MessageCauses(scene, journal).first(blames);
        List<String> findings = new ArrayList<>(causes);
        findings.addAll(EvidenceFiles.write(scene, pictured, store.directory()));
        PreemptionText preemptions =
                new PreemptionText(isValid ? List.of() : session.preemptions().held());
        List<String> stories = pictures.drawSpacetime(preemptions.addTo(records.logLines()), blames, records::warn);
        stories.stream().limit(1).forEach(findings::add);
        List<String> race = isValid
                ? List.of()
                : new RaceDiagnosis(request.plan(), request.scenario(), session).sentences(history, blames);
        if (!race.isEmpty()) {
            findings.add(String.join(" ", race));
            // Unlike the causes in the messages, this one has been tested, so it comes first.
            causes = Stream.concat(Stream.of(String.join(" ", race)), causes.stream())
                    .toList();
        }
        List<String> costs = isValid ? Costs.of(scene, journal, judged.results()) : List.of();
        Verdict whole = StoredSpacetime.addTo(
                addPictures.apply(judged), Edn.map("causes", causes, "followed", stories, "costs", costs));
        return new Illustrated(whole, findings, causes, stories, costs);
    }

    /** A failed assertion or a data race has no operations to draw, and its warning is already on the console and in the picture. */
    private static Verdict withoutReportsOfNodes(Verdict verdict) {
        List<Anomaly> others = verdict.anomalies().stream()
                .filter(anomaly -> !List.of(Assertions.FAILED_ASSERTION, DataRaces.DATA_RACE)
                        .contains(anomaly.kind()))
                .toList();
        if (others.size() == verdict.anomalies().size()) {
            return verdict;
        }
        return others.isEmpty() ? Verdict.of(Validity.UNKNOWN) : verdict.withAnomalies(others);
    }

    private Diagnosis diagnose(Illustrated illustrated) {
        Verdict verdict = illustrated.verdict();
        TestPlan plan = request.plan();
        boolean isValid = verdict.validity() == Validity.VALID;
        List<EvidenceGap> gaps = TestEvidence.decisiveGaps(verdict.results());
        List<FaultEffects.Missed> missedFaults = isValid && request.scenario().isEmpty()
                ? new FaultEffects(played.history())
                        .missed(plan.faults().labels(), plan.nodes().size())
                : List.of();
        boolean needsCause = !isValid && gaps.isEmpty() && !records.hasWarnedOfNode();
        Optional<String> cause = needsCause ? likelyCauses(illustrated).stream().findFirst() : Optional.empty();
        return new Diagnosis(
                session.evidence(),
                gaps,
                missedFaults,
                cause,
                illustrated.findings(),
                illustrated.messageCauses(),
                illustrated.stories(),
                illustrated.costs());
    }

    /** The possible causes of a bad verdict, the most likely first. */
    private List<String> likelyCauses(Illustrated illustrated) {
        Verdict verdict = illustrated.verdict();
        List<String> causes = new ArrayList<>();
        MalformedReplies.of(played.history()).ifPresent(causes::add);
        UnsentValues.remark(played.history()).ifPresent(causes::add);
        if (verdict.validity() == Validity.UNKNOWN) {
            Explained.of(verdict.results().get(Keyword.of("stats"))).ifPresent(causes::add);
        }
        Explained.of(verdict.results().get(Keyword.of("workload"))).ifPresent(causes::add);
        causes.addAll(illustrated.findings());
        causes.addAll(played.remarks());
        return causes;
    }
}
