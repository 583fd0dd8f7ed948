/**
 * The values with variables, such as {@code {id: $value}}, that workloads in YAML use for requests, results and mocks.
 */
package dev.glomers.bench.client.template;
