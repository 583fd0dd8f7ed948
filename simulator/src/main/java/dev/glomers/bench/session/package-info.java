/**
 * Runs one plan to one result. {@link dev.glomers.bench.session.Session#run} starts the nodes, drives the clients and
 * the nemesis, and checks the history. The subpackages write its store, record it and compare two runs.
 */
@NullMarked
package dev.glomers.bench.session;

import org.jspecify.annotations.NullMarked;
