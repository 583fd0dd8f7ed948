package dev.glomers.bench.explain;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists the operations that prove an anomaly, for terminals and for the messages of failed unit tests. */
public final class ProvingOps {
    private static final int MAX_OPS = 6;
    private static final int MAX_VALUE_LENGTH = 160;

    private ProvingOps() {}

    public static List<String> lines(Anomaly anomaly) {
        List<String> lines = new ArrayList<>();
        anomaly.ops().stream().limit(MAX_OPS).forEach(op -> lines.add(describe(op)));
        if (anomaly.ops().size() > MAX_OPS) {
            lines.add("and " + Plural.of(anomaly.ops().size() - MAX_OPS, "more operation"));
        }
        return lines;
    }

    private static String describe(Op op) {
        String time =
                op.timeNanos() == Op.NO_TIME ? "" : String.format(Locale.ROOT, " at %.3f s", op.timeNanos() / 1e9);
        String who = op.isClient() ? "process " + op.shownProcess() : "nemesis";
        return "index " + op.shownIndex() + time + ", " + who + ": " + op.type().label() + " " + op.f() + " "
                + Edn.excerpt(op.value(), MAX_VALUE_LENGTH);
    }
}
