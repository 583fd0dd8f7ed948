package dev.glomers.runner.search.hunt;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.HuntFailure;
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

/**
 * Matches the failures of a hunt with the entries of {@code known-failures.yaml}. An entry names either a kind of
 * failure, or a test by its seed or scenario. The constructor runs each such test, to learn how it fails today, or that
 * it has been fixed.
 */
public final class KnownFailures {
    private final List<Meant> all = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    /** @param failure the name of the failure; empty if the test passes now */
    private record Meant(KnownEntry entry, String cell, Optional<String> failure) {
        private boolean explains(HuntFailure find) {
            return cell.equals(find.cell())
                    && failure.filter(kind -> FormerKinds.matches(kind, find.failure()))
                            .isPresent();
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

    private void add(KnownEntry entry, Cell cell, Engine engine, String method) {
        if (entry.kind().isPresent()) {
            // Older versions printed them with the apostrophe for spreadsheets.
            all.add(new Meant(entry, cell.id(), entry.kind().map(CsvText::unguarded)));
        } else if (CellTask.isVirtual(cell, engine)) {
            // On the wall clock, a test can't be repeated.
            try {
                Optional<String> failure = entry.scenario()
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

    private static Optional<String> played(Cell cell, PreparedTest test) {
        Grading grading = Grading.of(cell.expectations(), CellResult.of(Session.run(test.plan(), test.scenario())));
        return grading.failure().isFailure() ? Optional.of(grading.failureName()) : Optional.empty();
    }

    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Why a failure is known; empty if it is new. */
    public Optional<String> reason(HuntFailure find) {
        return all.stream()
                .filter(known -> known.explains(find))
                .findFirst()
                .map(known -> known.entry().why() + " (since " + known.entry().since() + ")");
    }

    public List<KnownFailure> standing(HuntRecord hunt) {
        return all.stream()
                .map(Meant::entry)
                .distinct()
                .map(entry -> new KnownFailure(entry.words(), entry.why(), entry.since(), standing(entry, hunt)))
                .toList();
    }

    private Standing standing(KnownEntry entry, HuntRecord hunt) {
        boolean isPlayed = entry.kind().isEmpty();
        boolean fails = all.stream()
                .filter(known -> known.entry().equals(entry))
                .anyMatch(known -> isPlayed
                        ? known.failure().isPresent()
                        : hunt.finds().stream().anyMatch(known::explains));
        return fails ? Standing.FAILS : isPlayed ? Standing.PASSES : Standing.NOT_MET;
    }
}
