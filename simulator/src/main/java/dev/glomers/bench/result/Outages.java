package dev.glomers.bench.result;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;

/** Tells a system that is out of service from one that refuses a request's data. */
public final class Outages {
    private static final List<String> ERRORS = List.of("temporarily-unavailable", "crash", "timeout");

    private Outages() {}

    public static boolean isOutage(Op completion) {
        return completion.type() == OpType.INFO
                || completion.extra().containsKey(Cause.ServerError.STATUS)
                || Timeouts.timedOut(completion)
                || Edn.at(completion.extra(), "error", 0) instanceof Keyword name && ERRORS.contains(name.name());
    }
}
