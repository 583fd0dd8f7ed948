package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.UnitFormat;
import java.util.List;

/**
 * Phrases that say who made the calls of one object, where and when.
 *
 * @param ops for each call its completion, or its invocation if it is indeterminate
 */
record CallText(History history, List<Op> ops) {
    /** For example {@code process 3}. */
    String process(int call) {
        return "process " + ops.get(call).shownProcess();
    }

    /** For example {@code process 3 read 4 on n1 at 1.2042 s}, if the action is {@code read 4}. */
    String did(int call, String action) {
        return process(call) + " " + action + node(" on ", call) + when(call);
    }

    /** For example {@code the write of 5 by process 0 had been acknowledged by n0 at 0.3000 s}. */
    String acknowledged(int call, String noun) {
        return "the " + noun + " by " + process(call) + " had been acknowledged" + node(" by ", call) + when(call);
    }

    private String node(String preposition, int call) {
        return history.node(ops.get(call)).map(node -> preposition + node).orElse("");
    }

    private String when(int call) {
        Op op = ops.get(call);
        return " at "
                + (op.timeNanos() == Op.NO_TIME ? "index " + op.shownIndex() : UnitFormat.seconds(op.timeNanos()));
    }
}
