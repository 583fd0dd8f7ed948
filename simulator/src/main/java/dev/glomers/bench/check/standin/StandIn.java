package dev.glomers.bench.check.standin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A service in memory that handles one request at a time. A result never changes after it has been returned. */
@FunctionalInterface
public interface StandIn {
    Response handle(Call call);

    /** Gives each key a stand-in of its own. */
    static StandIn perKey(Supplier<StandIn> fresh) {
        Map<@Nullable Object, StandIn> byKey = new LinkedHashMap<>();
        return call -> byKey.computeIfAbsent(call.key(), key -> fresh.get()).handle(call);
    }
}
