/** What the protocols of databases share: the entries of {@code databases}, and connections that carry one request at a time and stay open between requests. */
@NullMarked
package dev.glomers.bench.client.database;

import org.jspecify.annotations.NullMarked;
