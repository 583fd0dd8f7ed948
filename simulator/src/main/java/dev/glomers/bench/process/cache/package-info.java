/** Keeps the class-data archives of JVMs in the user's cache, and computes the keys under which it keeps them. */
@NullMarked
package dev.glomers.bench.process.cache;

import org.jspecify.annotations.NullMarked;
