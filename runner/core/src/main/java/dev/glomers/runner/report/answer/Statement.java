package dev.glomers.runner.report.answer;

import dev.glomers.runner.report.analysis.Dimension;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What a finding says, and the gaps on which that rests.
 *
 * @param sentence it ends with a reservation unless all stated gaps are clear
 * @param details further sentences
 * @param stated the gaps that the sentence claims, the main one first
 * @param undecided the gaps whose further repeats could change what is said
 * @param map the winner in each setting, if that differs
 * @param axis another axis on which the effect depends
 */
record Statement(
        String sentence,
        List<String> details,
        List<Gap> stated,
        List<Gap> undecided,
        Optional<AnswerTable> map,
        Optional<Dimension> axis) {
    static Statement plain(String sentence) {
        return of(sentence, List.of());
    }

    static Statement of(String sentence, List<Gap> stated) {
        return new Statement(
                        sentence + reservation(stated),
                        List.of(),
                        stated,
                        List.of(),
                        Optional.empty(),
                        Optional.empty())
                .doubting(stated.stream().filter(gap -> !gap.isClear()).toList());
    }

    /** A sentence to append to a claim of these gaps; empty if all are clear. */
    static String reservation(List<Gap> stated) {
        OptionalInt repeats = stated.stream()
                .filter(gap -> !gap.isClear())
                .mapToInt(gap -> gap.change().repeats())
                .min();
        return repeats.isEmpty() ? "" : " With only " + Amounts.repeats(repeats.getAsInt()) + ", this may be chance.";
    }

    Statement adding(String detail) {
        List<String> more = Stream.concat(details.stream(), Stream.of(detail)).toList();
        return new Statement(sentence, more, stated, undecided, map, axis);
    }

    /** Asks for more repeats of those gaps that are undecided. */
    Statement needing(List<Gap> gaps) {
        return doubting(gaps.stream().filter(gap -> !gap.isDecided()).toList());
    }

    /** Asks for more repeats of all these gaps. */
    Statement doubting(List<Gap> gaps) {
        List<Gap> more = Stream.concat(undecided.stream(), gaps.stream()).toList();
        return new Statement(sentence, details, stated, more, map, axis);
    }

    Statement with(Optional<AnswerTable> winners) {
        return new Statement(sentence, details, stated, undecided, winners, axis);
    }

    Statement colouredBy(Dimension other) {
        return new Statement(sentence, details, stated, undecided, map, axis.or(() -> Optional.of(other)));
    }
}
