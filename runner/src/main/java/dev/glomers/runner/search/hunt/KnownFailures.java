package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import dev.glomers.runner.archive.HuntManifest.KnownFailure.Standing;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.KnownFailuresReader.KnownEntry;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Matches the failures of a hunt with the entries of {@code known-failures.yaml}. An entry names a signature, a kind of
 * failure, or a test by its seed or scenario. The constructor runs each such test, to learn how it fails today, or that
 * it has been fixed.
 */
public final class KnownFailures {
    private final List<Meant> all = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    /** The entries that have accepted a failure in this session. */
    private final Set<KnownEntry> met = ConcurrentHashMap.newKeySet();

    /** @param played how the entry's test fails; empty if it passes now, or if the entry names no test */
    private record Meant(KnownEntry entry, String cell, Optional<TestFailure> played) {
        private boolean accepts(TestFailure test, Signature signature) {
            if (!cell.equals(test.cell())) {
                return false;
            }
            if (entry.signature().isPresent()) {
                return TestFailure.matches(signature, entry.signature().get());
            }
            Optional<String> kind = entry.failure();
            boolean isNamed = kind.isPresent()
                    ? test.hasKind(signature, kind.get())
                    : played.isPresent() && played.get().signatures().contains(signature);
            // These entries have always stood for a check's whole verdict, which is named after its clearest anomaly.
            return isNamed
                    || test.isBesideClearest(signature)
                            && !signature.equals(test.signatures().get(0))
                            && accepts(test, test.signatures().get(0));
        }
    }

    public KnownFailures(List<KnownEntry> entries, List<Cell> cells, Engine engine, String method) {
        for (KnownEntry entry : entries) {
            for (Cell cell : cells) {
                if (cell.matches(entry.cell())) {
                    add(entry, cell, engine, method);
                }
            }
        }
    }

    private static boolean namesATest(KnownEntry entry) {
        return entry.seed().isPresent() || entry.scenario().isPresent();
    }

    private void add(KnownEntry entry, Cell cell, Engine engine, String method) {
        if (!namesATest(entry)) {
            all.add(new Meant(entry, cell.id(), Optional.empty()));
        } else if (CellTask.isVirtual(cell, engine)) {
            // On the wall clock, a test can't be repeated.
            try {
                Optional<TestFailure> failure = entry.scenario()
                        .map(file ->
                                played(cell, SavedTests.load(file, Path.of("").toAbsolutePath())))
                        .orElseGet(() -> {
                            HuntTest planned = HuntTest.of(cell, entry.seed().orElseThrow(), method);
                            return played(planned.expected(), planned.test().onThisMachine());
                        });
                all.add(new Meant(entry, cell.id(), failure));
            } catch (IllegalArgumentException e) {
                problems.add(entry.unplayable(String.valueOf(e.getMessage())));
            }
        }
    }

    private static Optional<TestFailure> played(Cell cell, PreparedTest test) {
        Grading grading = Grading.of(cell.expectations(), CellResult.of(Session.run(test.plan(), test.scenario())));
        return grading.failure().isFailure() ? Optional.of(TestFailure.of(cell.id(), grading)) : Optional.empty();
    }

    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Why one of a test's failures is known; empty if it is new. */
    public Optional<String> reason(TestFailure test, Signature signature) {
        List<KnownEntry> accepting = all.stream()
                .filter(known -> known.accepts(test, signature))
                .map(Meant::entry)
                .toList();
        met.addAll(accepting);
        return accepting.stream().findFirst().map(KnownFailures::reason);
    }

    private static String reason(KnownEntry entry) {
        return entry.why() + " (since " + entry.since() + ")";
    }

    public List<KnownFailure> standing(HuntRecord hunt) {
        return all.stream()
                .map(Meant::entry)
                .distinct()
                .map(entry -> new KnownFailure(entry.words(), entry.why(), entry.since(), standing(entry, hunt)))
                .toList();
    }

    private Standing standing(KnownEntry entry, HuntRecord hunt) {
        if (namesATest(entry)) {
            boolean fails = all.stream()
                    .anyMatch(known ->
                            known.entry().equals(entry) && known.played().isPresent());
            return fails ? Standing.FAILS : Standing.PASSES;
        }
        boolean wasMetBeforeResuming = hunt.manifest().run().resumptions().size() > 0
                && hunt.finds().stream().anyMatch(find -> reason(entry).equals(find.known()));
        return met.contains(entry) || wasMetBeforeResuming ? Standing.FAILS : Standing.NOT_MET;
    }
}
