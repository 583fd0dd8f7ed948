package dev.glomers.runner.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.explain.Cost;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * An archived test, as another cell can take it over. That cell expects the same verdict, but has its own name and limits.
 *
 * @param record the test's record as JSON, without the warnings that come from its cell or its limits
 */
record KnownTest(String record, Grounds grounds, Files files) {
    /**
     * What the test's record has mixed with its missed limits.
     *
     * @param causes the explanation without them
     * @param costs what may explain one
     * @param limitWarning what a missed limit adds to the warnings; may be empty
     */
    record Grounds(List<String> causes, List<Cost> costs, String limitWarning) {
        /** @param own the cell's own test, which differs from the decisive one if a search has found a race */
        static Grounds of(GradedTest decisive, GradedTest own) {
            List<String> causes = new ArrayList<>(decisive.grading().misses());
            causes.removeAll(Grading.of(decisive.cell(), decisive.result(), Optional.empty())
                    .misses());
            causes.add(0, decisive.result().explanation());
            return new Grounds(
                    causes,
                    decisive.result().test().metrics().costs(),
                    Strictness.ofMissedLimit(own.grading())
                            .flatMap(reason -> reason.warningFor(own.task()))
                            .map(CellWarning::text)
                            .orElse(""));
        }
    }

    /**
     * Where the test's files are.
     *
     * @param directory relative to the archive
     * @param digests those of the files, by their paths in that directory
     * @param denseTest the command by which a warning names the {@link ChallengeRaces#DIRECTORY} in it
     * @param isThinned whether files were left out because the test has passed
     */
    record Files(String directory, SortedMap<String, String> digests, String denseTest, boolean isThinned) {}

    /** @param origin the run in which the test took place */
    static KnownTest of(Cell cell, CellRecord record, String origin, Grounds grounds, Files files) {
        List<CellWarning> ofTest = record.warnings().stream()
                .filter(warning -> !cell.warnings().contains(warning.text())
                        && !warning.text().equals(grounds.limitWarning()))
                .toList();
        CellRecord kept =
                copy(record.withWarnings(ofTest), set(CellRecord::reusedFrom).toNullable(origin));
        return new KnownTest(KnownFiles.textOf(kept), grounds, files);
    }

    /**
     * The record that the cell would have got by running the test. Empty if the stored one is damaged.
     *
     * @param denseTest the command that names that directory of the cell
     */
    Optional<CellRecord> recordFor(Cell cell, String denseTest) {
        return KnownFiles.read(record, CellRecord.class).map(stored -> graded(stored, cell, denseTest));
    }

    private CellRecord graded(CellRecord stored, Cell cell, String denseTest) {
        Iterator<ExpectationResult> verdicts = stored.expectations().stream()
                .filter(result -> result.metric().equals(Expectation.Verdict.KEY))
                .iterator();
        List<ExpectationResult> results = new ArrayList<>();
        boolean missesLimit = false;
        for (Expectation expectation : cell.expectations()) {
            ExpectationResult result = expectation instanceof Expectation.Verdict
                    ? verdicts.next()
                    : expectation.check(stored.status(), stored.metrics());
            missesLimit |= expectation instanceof Expectation.Figure && !result.met();
            results.add(result);
        }
        List<String> misses = new Misses(cell.expectations(), results, stored.status(), stored::metrics)
                .sentences(any -> Optional.empty(), grounds.costs());
        List<CellWarning> warnings = new ArrayList<>();
        cell.warnings().forEach(text -> warnings.add(CellWarning.note(text)));
        stored.warnings()
                .forEach(warning -> warnings.add(
                        new CellWarning(warning.kind(), warning.text().replace(files.denseTest(), denseTest))));
        if (missesLimit && !grounds.limitWarning().isEmpty()) {
            warnings.add(new CellWarning(Warning.Kind.STRICTER, grounds.limitWarning()));
        }
        return copy(
                stored.withWarnings(warnings),
                set(CellRecord::id).to(cell.id()),
                set(CellRecord::name).to(cell.name()),
                set(CellRecord::parameters).to(cell.shownParameters()),
                set(CellRecord::grade).to(Grading.gradeOf(results)),
                set(CellRecord::expectations).to(results),
                set(CellRecord::explanation)
                        .to(CellResult.joined(Stream.concat(grounds.causes().stream(), misses.stream())
                                .toList())));
    }
}
