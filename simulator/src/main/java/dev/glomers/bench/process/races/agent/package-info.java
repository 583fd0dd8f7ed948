/**
 * The Java agent that preempts the threads of a JVM. This code runs inside the nodes, on any Java since 9. It therefore
 * uses only the API of Java 9, no records, no lambdas, and no private member of another class. {@code tracer/RACES.md}
 * describes the design.
 */
@NullMarked
package dev.glomers.bench.process.races.agent;

import org.jspecify.annotations.NullMarked;
