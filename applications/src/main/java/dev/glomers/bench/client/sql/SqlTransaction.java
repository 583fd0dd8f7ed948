package dev.glomers.bench.client.sql;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Statements that take effect together or not at all.
 *
 * @param isolation an isolation level as SQL spells it; empty for the server's default
 * @param thinkTime how long the client waits between two statements
 * @param refusesWithoutRows whether the client rolls back after a statement that finds or changes no row
 */
public record SqlTransaction(
        SqlDialect dialect,
        List<Statement> statements,
        Optional<String> isolation,
        Duration thinkTime,
        boolean refusesWithoutRows) {
    /** @param verb the first word in capitals */
    public record Statement(String sql, String verb, List<Parameter> parameters) {}

    public sealed interface Parameter {}

    /** One of the request's values. */
    public record OfRequest(int index) implements Parameter {}

    /** A column in the first row of the latest statement that returned rows. */
    public record OfRow(String column) implements Parameter {}

    /** Whether the client sends BEGIN and COMMIT. */
    boolean isExplicit() {
        return statements.size() > 1 || isolation.isPresent() || refusesWithoutRows;
    }
}
