/**
 * HTTP/1.1 over the simulated network: a parser, a client that sends a workload's requests, and a server for mocks. The
 * code uses no sockets or threads, so it is deterministic.
 */
@NullMarked
package dev.glomers.bench.client.http;

import org.jspecify.annotations.NullMarked;
