/** What the commands {@code bench} and {@code glomers} share: the version, usage errors, flags and summaries. */
@NullMarked
package dev.glomers.bench.cli.common;

import org.jspecify.annotations.NullMarked;
