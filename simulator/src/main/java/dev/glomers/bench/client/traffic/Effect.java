package dev.glomers.bench.client.traffic;

/**
 * A change that a database has acknowledged.
 *
 * @param target a table, a collection, or the first part of a key of Redis
 */
public record Effect(Kind kind, String target, long rows) {
    public enum Kind {
        INSERT,
        /** Also an upsert whose reply does not say whether it has inserted. */
        UPDATE,
        DELETE
    }
}
