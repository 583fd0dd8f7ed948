package dev.glomers.runner.report.index;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The answer of an experiment on the index: the failures and the finding with which the report of one of its runs begins.
 *
 * @param choices the other cases in which limits leave a choice
 */
public record Highlight(ListedRun run, Answer answer, List<Answer> choices) {
    public Optional<Finding> finding() {
        return answer.findings().stream().findFirst();
    }

    /** That of the newest complete run with several tests. A run on Maelstrom comes before any other. */
    public static Optional<Highlight> of(List<ListedRun> newestFirst) {
        return CellGroup.by(
                        newestFirst.stream()
                                .filter(run -> run.isComplete() && run.summary().planned() > 1)
                                .toList(),
                        ListedRun::harness)
                .values()
                .stream()
                .map(ofHarness -> ofHarness.get(0))
                // An older run may have asked something else.
                .filter(run -> run.summary()
                        .question()
                        .equals(newestFirst.get(0).summary().question()))
                .sorted(comparing(run -> !run.isOnMaelstrom()))
                .flatMap(run -> of(run).stream())
                .findFirst();
    }

    private static Optional<Highlight> of(ListedRun run) {
        // Only the files of the tests have their limits, on which the sentences depend.
        return IfReadable.get(() -> Archive.read(run.directory()))
                .map(tests -> Answer.of(Variation.of(tests)))
                .filter(answers -> !answers.isEmpty())
                .map(answers -> new Highlight(
                        run,
                        answers.get(0),
                        answers.stream()
                                .skip(1)
                                .filter(it -> it.choice().isPresent())
                                .toList()));
    }
}
