package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstBootTest {
    /** Whether the first boot is suspected if reads that must return 0 return these values. */
    private static boolean isSuspected(long... values) {
        List<Op> ops = new ArrayList<>();
        for (long value : values) {
            ops.add(new Op(ops.size(), ops.size(), OpType.INVOKE, 0, "read", null, Map.of()));
            ops.add(new Op(ops.size(), ops.size(), OpType.OK, 0, "read", value, Map.of()));
        }
        History history = new History(ops);
        return FirstBoot.mayExplain(new EmptyResultChecker().check(history).anomalies(), history);
    }

    @Test
    void theFirstBootIsSuspectedOnlyIfTheFirstReadIsWrong() {
        assertTrue(isSuspected(1, 1));
        assertFalse(isSuspected(0, 1));
    }
}
