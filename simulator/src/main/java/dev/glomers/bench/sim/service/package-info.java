/**
 * The services that Maelstrom offers to nodes: the key-value stores lin-kv, seq-kv and lww-kv, and the timestamp oracle
 * lin-tso.
 */
@NullMarked
package dev.glomers.bench.sim.service;

import org.jspecify.annotations.NullMarked;
