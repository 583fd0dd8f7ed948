/**
 * Runs nodes as operating-system processes, either on the wall clock or under the tracer in virtual time, and explains
 * why a program cannot start or has ended. The threads, pipes and signals that nodes need are confined to this package.
 */
@NullMarked
package dev.glomers.bench.process;

import org.jspecify.annotations.NullMarked;
