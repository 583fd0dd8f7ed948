/**
 * Runs one plan to one result. {@link dev.glomers.bench.session.Session#run} starts the nodes, drives the clients and
 * the nemesis, and checks the history. The store, the recording and the debugger, in the subpackages, observe it.
 */
@NullMarked
package dev.glomers.bench.session;

import org.jspecify.annotations.NullMarked;
