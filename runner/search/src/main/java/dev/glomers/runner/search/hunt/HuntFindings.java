package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.OwedShapes;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.BehaviourFile;
import dev.glomers.runner.archive.CellObservations;
import dev.glomers.runner.archive.FirstSeeds;
import dev.glomers.runner.archive.HuntEvidence;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.search.hunt.HuntRun.Watcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns examined tests into records, and tells the watcher what is new in them. The lock of {@link HuntState} guards it. */
final class HuntFindings {
    private final Watcher watcher;
    private final Triage triage;
    private final FirstSeeds behaviours = new FirstSeeds();

    /** The new failures that the watcher has been told of before their replays. */
    private final List<HuntTestResult.Failed> announced = new ArrayList<>();

    /** The cells whose warnings the watcher has got. */
    private final Set<String> warnedCells = new HashSet<>();

    /** @param decision how the test's failure counts; empty if it has none */
    record Judged(HuntRecord.TestRow record, Optional<Triage.Decision> decision) {}

    HuntFindings(Watcher watcher, Triage triage) {
        this.watcher = watcher;
        this.triage = triage;
    }

    void resume(HuntRecord hunt) {
        hunt.finds().forEach(triage::add);
        warnedCells.addAll(hunt.manifest().warnings().keySet());
    }

    void announce(HuntTestResult.Failed failing) {
        TestFailure failure = failing.failure();
        List<Signature> unseen = new ArrayList<>(triage.decide(failure).unseen());
        announced.stream()
                .map(HuntTestResult.Failed::failure)
                .filter(other -> other.cell().equals(failure.cell()))
                .forEach(other -> unseen.removeAll(other.signatures()));
        if (!unseen.isEmpty()) {
            announced.add(failing);
            watcher.failing(failing.toReport(unseen));
        }
    }

    /** A user who has read about a failure may well stop the hunt during its replay. */
    void keepAnnounced() {
        // The failures of one test share a find.
        Map<String, HuntFailure> finds = new LinkedHashMap<>();
        for (HuntTestResult.Failed failing : announced) {
            Triage.Decision decision = triage.decide(failing.failure());
            if (decision.isNew()) {
                HuntFailure find = failing.toReport(decision.unseen());
                triage.add(find);
                finds.merge(find.name(), find, HuntFailure::and);
            }
        }
        finds.values().forEach(watcher::found);
    }

    Judged judge(CellSearch search, Examination examined, HuntClock clock) throws IOException {
        String cell = search.cell().id();
        long seed = examined.injections().seed();
        HuntTestResult test = examined.test();
        List<Observation> observations = observe(search, examined);
        HuntEvidence evidence = test.evidence();
        HuntRecord.Ending ending =
                test.planned().windsDown() ? HuntRecord.Ending.WOUND_DOWN : HuntRecord.Ending.PLANNED;
        Optional<Triage.Decision> decision = Optional.empty();
        String failure = "";
        if (test.hasTimedOut() && !triage.isKnown(test)) {
            evidence = new HuntEvidence(1, evidence.ops(), evidence.okOps());
            ending = HuntRecord.Ending.TIMED_OUT;
            observations = CellObservations.ofTimeout();
            String explanation = test.find().orElseThrow().explanation();
            watcher.warned(cell, List.of("seed " + seed + ": " + explanation));
        } else if (test.failed().isPresent()) {
            TestFailure failing = test.failed().get().failure();
            decision = Optional.of(triage.decide(failing));
            reportUnseen(test, decision.get());
            failure = failing.nameOf(decision.get().main());
        }
        reportReached(cell, seed, test);
        HuntRecord.TestRow record = new HuntRecord.TestRow(
                cell,
                seed,
                clock.elapsedMs(),
                failure,
                test.planned().conditions(),
                decision.map(each -> each.main().toString()).orElse(""),
                evidence,
                clock.cpuMs(test.cpuAtVerdict()),
                test.reached().missedFaults(),
                examined.passWithoutFaults().isPresent(),
                ending,
                observations);
        return new Judged(record, decision);
    }

    private List<Observation> observe(CellSearch search, Examination examined) {
        String cell = search.cell().id();
        return Stream.concat(Stream.of(examined.test()), examined.passWithoutFaults().stream())
                .flatMap(run -> HuntObservations.of(run, signature -> isAccepted(run, signature)).stream()
                        .map(seen -> examined.avoidance().qualify(seen, avoided -> triage.isKnown(cell, avoided)))
                        .flatMap(seen -> withShapes(seen, search.openItems().obligations(), run)))
                .distinct()
                .toList();
    }

    private boolean isAccepted(HuntTestResult test, Signature signature) {
        return test.failed()
                .flatMap(failing -> watcher.whyKnown(failing.failure(), signature))
                .isPresent();
    }

    private static Stream<Observation> withShapes(Observation seen, List<Obligation> owed, HuntTestResult test) {
        List<Observation> ofShapes = OwedShapes.following(
                seen,
                test.planned().test().plan(),
                test.grading().result().test().historyOrEmpty());
        return Stream.concat(Stream.of(seen), ofShapes.stream().filter(each -> owed.contains(each.obligation())));
    }

    private void reportReached(String cell, long seed, HuntTestResult test) {
        List<String> warnings = test.reached().warnings();
        // Tests of random ops mostly repeat each other's warnings in other words, but each test of pairs has other
        // requests.
        if (test.planned().test().plan().workload().sendsPairs()
                || test.hasPassed() && !warnings.isEmpty() && warnedCells.add(cell)) {
            watcher.warned(cell, warnings);
        }
        List<Long> news = behaviours.add(cell, seed, test.reached().assertions().behaviours());
        if (!news.isEmpty()) {
            watcher.showed(new BehaviourFile.Row(cell, seed, news));
        }
    }

    private void reportUnseen(HuntTestResult test, Triage.Decision decision) throws IOException {
        if (decision.unseen().isEmpty()) {
            return;
        }
        HuntTestResult.Failed failing = test.failed().orElseThrow();
        HuntFailure find =
                failing.toReport(decision.unseen()).asKnown(decision.known().orElse(null));
        triage.add(find);
        Optional<Path> evidence = decision.isNew() ? watcher.evidence(find) : Optional.empty();
        if (evidence.isPresent()) {
            boolean hasServers = test.planned().test().plan().hasServers();
            test.output().keepIn(evidence.get(), find.mayReproduce(), hasServers);
        }
        watcher.found(find);
    }
}
