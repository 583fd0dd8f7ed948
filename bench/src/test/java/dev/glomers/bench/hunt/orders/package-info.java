@NullMarked
package dev.glomers.bench.hunt.orders;

import org.jspecify.annotations.NullMarked;
