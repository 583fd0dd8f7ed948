package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Variation;
import java.util.ArrayList;
import java.util.List;

/** What one part of a run has shown: its failures, and a finding for each metric. */
public sealed interface Answer permits CaseAnswer, Overview {
    /** What the user has asked for and comparisons of designs, then the overview of faults, then the other cases. */
    static List<Answer> of(Variation variation) {
        List<CaseAnswer> cases = CaseAnswer.of(variation);
        List<Answer> answers = new ArrayList<>();
        cases.stream().filter(CaseAnswer::leads).forEach(answers::add);
        Overview.ofFaults(variation).ifPresent(answers::add);
        cases.stream().filter(answer -> !answer.leads()).forEach(answers::add);
        return answers;
    }

    /** Empty if the answer covers the whole run. */
    String name();

    List<CellRecord> cells();

    /** Sentences on the tests that fail or miss a limit. They come before any figure. */
    List<String> failures();

    List<Finding> findings();
}
