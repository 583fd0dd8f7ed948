package dev.glomers.bench.check.standin;

import org.jspecify.annotations.Nullable;

/**
 * A request to a stand-in.
 *
 * @param role what the request does, by the name that its check uses: {@code read}, {@code enqueue}
 * @param key null in a workload without keys
 * @param value what the client sends, as JSON would deliver it
 * @param process the process that sends the request
 */
public record Call(
        String role, @Nullable Object key, @Nullable Object value, int process) {}
