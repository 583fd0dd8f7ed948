/**
 * Says how a test ended, whether the simulator or Maelstrom ran it. A {@link dev.glomers.bench.result.TestResult} has the
 * facts, and derives the status and the explanations from them. {@link dev.glomers.bench.session.Status} belongs here
 * too, but keeps its name because it is part of the Java API.
 */
@NullMarked
package dev.glomers.bench.result;

import org.jspecify.annotations.NullMarked;
