/**
 * Compares two runs of a test that should be equal, by their histories, their endings and the syscalls of their nodes,
 * and describes where they first diverge.
 */
@NullMarked
package dev.glomers.bench.session.divergence;

import org.jspecify.annotations.NullMarked;
