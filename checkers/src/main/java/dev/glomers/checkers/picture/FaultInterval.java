package dev.glomers.checkers.picture;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The time in which a fault was active, from the invocation that began it to the completion that ended it. An op that
 * hits nothing, such as a partition with an empty side, begins no interval.
 *
 * @param index the fault's position among all faults of the test, which determines its colour
 * @param stop the operation that ended the fault; empty if it lasted to the end of the test
 */
public record FaultInterval(FaultKind fault, int index, Operation start, Optional<Operation> stop) {
    private static final int MAX_DETAIL_LENGTH = 160;

    /** All intervals, ordered by fault and then by time. */
    public static List<FaultInterval> of(History history, List<FaultKind> faults) {
        List<Operation> operations = Operation.ofNemesis(history);
        List<FaultInterval> intervals = new ArrayList<>();
        for (int index = 0; index < faults.size(); index++) {
            FaultKind fault = faults.get(index);
            Optional<Operation> start = Optional.empty();
            for (Operation each : operations) {
                String f = each.invocation().f();
                // Ignores a second start, and a stop without a start.
                if (start.isEmpty()
                        && fault.begins().equals(f)
                        && each.completion().map(fault.isInForceAfter()::test).orElse(true)) {
                    start = Optional.of(each);
                } else if (start.isPresent()
                        && fault.ends().equals(f)
                        && !FaultKind.endsForOneNode(each.invocation())) {
                    intervals.add(new FaultInterval(fault, index, start.get(), Optional.of(each)));
                    start = Optional.empty();
                }
            }
            if (start.isPresent()) {
                intervals.add(new FaultInterval(fault, index, start.get(), Optional.empty()));
            }
        }
        return intervals;
    }

    public long startNanos() {
        // A power failure can wait for a sync after its invocation, and strikes when its op completes.
        return (fault.cutsPower() ? start.last() : start.invocation()).timeNanos();
    }

    public long stopNanos(long endOfTestNanos) {
        return stop.map(each -> each.last().timeNanos()).orElse(endOfTestNanos);
    }

    /** The text of a tooltip: the fault, its time, and the value that the nemesis returned. */
    public String description() {
        String end =
                stop.map(each -> UnitFormat.seconds(each.last().timeNanos())).orElse("the end");
        return fault.name() + ", " + UnitFormat.seconds(startNanos()) + " to " + end + "\n"
                + Edn.excerpt(start.last().value(), MAX_DETAIL_LENGTH);
    }
}
