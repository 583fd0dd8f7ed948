package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Variation;
import java.util.ArrayList;
import java.util.List;

/** What one part of a run has shown: a table, and what a reader should conclude from it. */
public sealed interface Answer permits CaseAnswer, Overview {

    /** So many rows fit on the first screen of a page. */
    int ROWS_ON_A_SCREEN = 10;

    /** Comparisons of designs, then overviews of many cases, then the other cases. Empty if no case varies anything. */
    static List<Answer> of(Variation variation) {
        List<CaseAnswer> cases = CaseAnswer.of(variation);
        List<Answer> answers = new ArrayList<>();
        cases.stream().filter(CaseAnswer::hasDesigns).forEach(answers::add);
        Overview.ofFaults(variation).ifPresent(answers::add);
        Overview.ofScaling(variation).ifPresent(answers::add);
        cases.stream().filter(answer -> !answer.hasDesigns()).forEach(answers::add);
        return answers;
    }

    /** Empty if the run has no cases, or if its cases are the designs. */
    String name();

    List<CellRecord> cells();

    /** The most important one first. There are none if the table says it all. */
    List<String> sentences();

    /** Leaves out conditions such as node counts to fit. It keeps all designs and faults, so it may have more rows. */
    AnswerTable table(int maxRows);
}
