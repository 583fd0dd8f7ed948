/**
 * Reads what nodes ask of their databases, and what these commit. Start at {@link
 * dev.glomers.bench.client.traffic.Traffic}. Payloads are strings with one character for each byte.
 */
@NullMarked
package dev.glomers.bench.client.traffic;

import org.jspecify.annotations.NullMarked;
