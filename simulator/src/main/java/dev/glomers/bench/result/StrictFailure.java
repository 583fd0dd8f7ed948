package dev.glomers.bench.result;

import dev.glomers.checkers.Checks;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The mark in the results of a test whose history Maelstrom's checker accepts, and the strict checks do not. */
public final class StrictFailure {
    private static final Keyword KEY = Keyword.of("valid-unless-strict?");

    private StrictFailure() {}

    /** @param verdict of a whole test */
    public static Verdict marked(Verdict verdict) {
        Map<@Nullable Object, @Nullable Object> workload =
                new LinkedHashMap<>(ResultMap.map(verdict.results(), Checks.WORKLOAD));
        workload.put(KEY, true);
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(Checks.WORKLOAD), workload);
        return verdict.with(verdict.validity(), results);
    }

    static boolean isIn(Map<?, ?> results) {
        return Edn.at(results, Checks.WORKLOAD, KEY.name()) != null;
    }
}
