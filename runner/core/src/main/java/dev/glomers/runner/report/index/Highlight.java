package dev.glomers.runner.report.index;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.CaseAnswer;
import dev.glomers.runner.report.format.StatusMark;
import java.util.List;
import java.util.Optional;

/** What the index shows of a run: its matrix, and the table of metrics with which its report begins, if there is one. */
public record Highlight(ListedRun run, MatrixGrid matrix, Optional<Answer> answer) {
    /** That of the newest complete run with a report and several configurations. */
    public static Optional<Highlight> of(List<ListedRun> newestFirst) {
        return newestFirst.stream()
                .filter(run -> run.isComplete() && !run.link().isEmpty())
                .flatMap(run -> run.measurements().stream()
                        .filter(tests -> CellGroup.of(tests.cells()).size() > 1)
                        .map(tests -> of(run, tests)))
                .findFirst();
    }

    private static Highlight of(ListedRun run, Run tests) {
        // Only the files of the tests say why one has failed, but reading them for each experiment would take seconds.
        Run whole = StatusMark.ofAll(tests.cells()).isAsExpected()
                ? tests
                : IfReadable.get(() -> Archive.read(run.directory())).orElse(tests);
        Optional<Answer> answer =
                Answer.of(Variation.of(whole)).stream().findFirst().filter(CaseAnswer.class::isInstance);
        return new Highlight(run, MatrixGrid.of(whole.cells()), answer);
    }
}
