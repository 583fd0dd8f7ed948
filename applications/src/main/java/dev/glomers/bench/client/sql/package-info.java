/** Transactions for PostgreSQL, MySQL and MariaDB. Start at {@link dev.glomers.bench.client.sql.SqlProtocol}. */
@NullMarked
package dev.glomers.bench.client.sql;

import org.jspecify.annotations.NullMarked;
