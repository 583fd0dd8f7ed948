/** Requests that call a function of the user. The calls travel as Maelstrom's messages, and the files that {@code glomers library} prints answer them. */
@NullMarked
package dev.glomers.bench.client.function;

import org.jspecify.annotations.NullMarked;
