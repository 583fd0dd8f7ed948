package dev.glomers.bench.explain.compat;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import org.jspecify.annotations.Nullable;

/** Earlier releases stored only the text of each cost in {@code results.edn}. */
public final class FormerCosts {
    private FormerCosts() {}

    /** Makes a text a cost that may explain any limit. Other values stay as they are. */
    public static @Nullable Object current(@Nullable Object stored) {
        return stored instanceof String text
                ? Edn.map("subject", Keyword.of("any"), "text", text, "transit-ms", 0L)
                : stored;
    }
}
