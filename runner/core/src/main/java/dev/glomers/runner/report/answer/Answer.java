package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Variation;
import java.util.ArrayList;
import java.util.List;

/** What one part of a run has shown: a table, and what a reader should conclude from it. */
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

    /** The most important one first. There are none if the table says it all. */
    List<String> sentences();

    /** It has every configuration. */
    AnswerTable table();
}
