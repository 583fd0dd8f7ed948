/**
 * Checks a history in a file, for {@code glomers check} and {@code bench check}. {@link
 * dev.glomers.bench.offline.HistoryCheck} is the entry point: it chooses a checker from the request, from the store
 * around the history, or from the operations, and explains the verdict. Nothing in this package prints.
 */
@NullMarked
package dev.glomers.bench.offline;

import org.jspecify.annotations.NullMarked;
