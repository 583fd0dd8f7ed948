/** Reads the files that earlier releases wrote. */
package dev.glomers.bench.input.compat;
