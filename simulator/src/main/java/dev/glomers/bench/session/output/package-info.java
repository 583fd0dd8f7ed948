/** Runs a test, writes its store, and returns a typed result. The entry point is the TestRunner. */
@NullMarked
package dev.glomers.bench.session.output;

import org.jspecify.annotations.NullMarked;
