package dev.glomers.bench.client.database;

import dev.glomers.bench.support.Seed;
import tools.jackson.databind.JsonNode;

/**
 * Speaks a protocol on one {@link DatabaseConnection}.
 *
 * @param <O> what a request does
 */
public interface DatabaseSession<O> {
    /** Is called once, when the connection is established. Runs {@code next}, or else ends the request. */
    void logIn(Database database, Seed seed, Runnable next);

    /** Sends a request with these values of its variables, and finally ends it with {@link DatabaseConnection#end} or {@link DatabaseConnection#abandon}. */
    void run(O operation, JsonNode values);
}
