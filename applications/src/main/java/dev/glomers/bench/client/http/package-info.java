/** HTTP/1.1 over the simulated network: the requests of a workload and what their responses mean, a parser, a client, and a server for mocks. Start at {@link dev.glomers.bench.client.http.HttpProtocol}. */
@NullMarked
package dev.glomers.bench.client.http;

import org.jspecify.annotations.NullMarked;
