package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.HuntManifest;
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
import java.util.HashSet;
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
    /** The entries whose test has failed, or has no verdict. */
    private final Set<KnownEntry> notPassed = new HashSet<>();
    /** The entries that name a failure, but whose cell is none of the hunt's. */
    private final List<KnownEntry> ofOtherCells = new ArrayList<>();
    /** The entries that have accepted a failure in this session. */
    private final Set<KnownEntry> met = ConcurrentHashMap.newKeySet();

    /** @param played how the entry's test fails; empty if it passes now, or if the entry names no test */
    private record Meant(KnownEntry entry, String cell, Optional<TestFailure> played) {
        private boolean accepts(TestFailure test, Signature signature) {
            if (!cell.equals(test.cell())) {
                return false;
            }
            if (entry.signature().isPresent()) {
                return TestFailure.matches(
                        signature.toString(), entry.signature().get());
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
            if (entry.failure().isPresent() && cells.stream().noneMatch(cell -> cell.matches(entry.cell()))) {
                ofOtherCells.add(entry);
            }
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
                Grading grading = entry.scenario()
                        .map(file ->
                                played(cell, SavedTests.load(file, Path.of("").toAbsolutePath())))
                        .orElseGet(() -> played(HuntTest.of(cell, entry.seed().orElseThrow(), method)));
                if (!grading.hasPassed()
                        || entry.seed()
                                .filter(seed -> failsWithOtherMethod(cell, seed, method))
                                .isPresent()) {
                    notPassed.add(entry);
                }
                Optional<Grading> failed =
                        Optional.of(grading).filter(each -> each.failure().isFailure());
                all.add(new Meant(entry, cell.id(), failed.map(each -> TestFailure.of(cell.id(), each))));
            } catch (IllegalArgumentException e) {
                problems.add(entry.unplayable(String.valueOf(e.getMessage())));
            }
        }
    }

    /**
     * An entry does not say which method has found its seed. A failure with the other one may be another bug, so it is not
     * accepted, but the user must not be told to remove the entry.
     */
    private static boolean failsWithOtherMethod(Cell cell, long seed, String method) {
        HuntTest other = HuntTest.of(cell, seed, method.equals(HuntManifest.SEEDS) ? "swarm" : HuntManifest.SEEDS);
        return !other.isSameTest(HuntTest.of(cell, seed, method)) && other.isFailure(played(other));
    }

    private static Grading played(HuntTest planned) {
        return played(planned.expected(), planned.test().onThisMachine());
    }

    private static Grading played(Cell cell, PreparedTest test) {
        return Grading.of(cell.expectations(), CellResult.of(Session.run(test.plan(), test.scenario())));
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

    /** Says of each entry that would accept a new failure that its cell matches none of the hunt's, which may be a mistake. */
    public List<String> nearMisses(HuntRecord hunt) {
        List<String> sentences = new ArrayList<>();
        for (KnownEntry entry : ofOtherCells) {
            String name = entry.failure().orElseThrow();
            hunt.news().stream()
                    .filter(find -> name.equals(find.failure())
                            || find.signatures().stream().anyMatch(each -> TestFailure.matches(each, name)))
                    .findFirst()
                    .ifPresent(find -> sentences.add(entry.place() + ": this entry is for the cell \"" + entry.cell()
                            + "\", so it does not accept the failure of the cell " + find.cell()
                            + ". In a cell's name, * stands for anything."));
        }
        return sentences;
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
            if (fails) {
                return Standing.FAILS;
            }
            return notPassed.contains(entry) ? Standing.NOT_MET : Standing.PASSES;
        }
        boolean wasMetBeforeResuming = hunt.manifest().run().resumptions().size() > 0
                && hunt.finds().stream().anyMatch(find -> reason(entry).equals(find.known()));
        return met.contains(entry) || wasMetBeforeResuming ? Standing.FAILS : Standing.NOT_MET;
    }
}
