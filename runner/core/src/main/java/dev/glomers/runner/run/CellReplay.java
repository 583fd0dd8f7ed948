package dev.glomers.runner.run;

import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.results.CellResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the second run of a cell adds to its result. The verdict always remains that of the first run.
 *
 * @param comparison empty if the cell did not run twice, or if its second run did not end
 * @param isRequired whether the user has asked for two equal runs
 * @param whyUnfinished present if the second run did not end
 */
record CellReplay(Optional<ReplayComparison> comparison, boolean isRequired, Optional<String> whyUnfinished) {
    static final CellReplay NONE = new CellReplay(Optional.empty(), false, Optional.empty());

    @Nullable
    ReplayRecord toReplay() {
        return comparison.map(SecondRun::toReplay).orElse(null);
    }

    /** Whether there was no second run, or one that ended just like the first. */
    boolean raisesNoDoubt() {
        return whyUnfinished.isEmpty() && !hasDiffered();
    }

    private boolean hasDiffered() {
        return comparison
                .filter(runs -> !runs.isReproduced() || runs.behavior().isPresent())
                .isPresent();
    }

    private CellResult addTo(CellResult result) {
        if (whyUnfinished.isPresent()) {
            return result.with(new Warning(Warning.Kind.NOTE, whyUnfinished.get()));
        }
        return hasDiffered() ? result.with(new Warning(Warning.Kind.NONDETERMINISM, describe())) : result;
    }

    Grading addTo(Grading grading) {
        CellResult result = addTo(grading.result());
        if (!isRequired || (comparison.isPresent() && comparison.get().isReproduced())) {
            return new Grading(result, grading.results(), grading.grade(), grading.misses());
        }
        List<ExpectationResult> results = new ArrayList<>(grading.results());
        results.add(comparison.isPresent() ? ReplayRecord.OTHER_SECOND_RUN : ReplayRecord.NO_SECOND_RUN);
        String why = comparison.isPresent()
                ? describe()
                : "There are no two runs to compare, because one of them left virtual time or did not end.";
        List<String> misses = new ArrayList<>(grading.misses());
        misses.add(why);
        return new Grading(result, results, Grade.MISSED, misses);
    }

    private String describe() {
        ReplayComparison runs = comparison.orElseThrow();
        String text = runs.isReproduced()
                ? new ComparisonText(runs).summary()
                : SecondRun.toReplay(runs).inWords();
        return text + " The second run is in store/" + ReplayComparison.SECOND_RUN + "."
                + (isRequired ? "" : " To find the cause, add --twice.");
    }
}
