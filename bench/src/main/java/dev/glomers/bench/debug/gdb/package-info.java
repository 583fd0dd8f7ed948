/** Serves a process of a stopped replay to debuggers, in the protocol of the appendix "GDB Remote Serial Protocol" of gdb's manual. */
@NullMarked
package dev.glomers.bench.debug.gdb;

import org.jspecify.annotations.NullMarked;
