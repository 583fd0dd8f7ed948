package dev.glomers.bench.check.standin;

import org.jspecify.annotations.Nullable;

/** The response of a stand-in to one call. A request that is not ok was refused, and has changed nothing. */
public record Response(boolean isOk, @Nullable Object result) {
    public static final Response REFUSED = new Response(false, null);
    public static final Response ACKNOWLEDGED = new Response(true, null);

    public static Response of(@Nullable Object result) {
        return new Response(true, result);
    }
}
