package dev.glomers.bench.session.divergence;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import java.util.Optional;

/** The first ops in which two histories differ. An op is missing if its history has already ended. */
public record HistoryDifference(int index, Optional<Op> first, Optional<Op> second) {
    /** Compares the ops as history.edn has them, including their times. Returns empty if all are equal. */
    public static Optional<HistoryDifference> between(History first, History second) {
        for (int index = 0; index < Math.max(first.size(), second.size()); index++) {
            Optional<Op> ofFirst = opAt(first, index);
            Optional<Op> ofSecond = opAt(second, index);
            if (!ofFirst.map(HistoryFile::ednLine).equals(ofSecond.map(HistoryFile::ednLine))) {
                return Optional.of(new HistoryDifference(index, ofFirst, ofSecond));
            }
        }
        return Optional.empty();
    }

    private static Optional<Op> opAt(History history, int index) {
        return index < history.size() ? Optional.of(history.ops().get(index)) : Optional.empty();
    }
}
