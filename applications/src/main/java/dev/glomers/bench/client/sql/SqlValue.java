package dev.glomers.bench.client.sql;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The value of a statement's parameter. */
sealed interface SqlValue {
    /** A value of the workload. */
    record OfJson(JsonNode json) implements SqlValue {}

    /**
     * A value exactly as the server has sent it, so that it names the same row when it is sent back.
     *
     * @param bytes null for NULL
     */
    record OfColumn(SqlRows.Column column, byte @Nullable [] bytes) implements SqlValue {}
}
