/** Clients of PostgreSQL, MySQL and Redis on the simulated network. Start at {@link dev.glomers.bench.client.database.DatabaseTransport}. */
@NullMarked
package dev.glomers.bench.client.database;

import org.jspecify.annotations.NullMarked;
