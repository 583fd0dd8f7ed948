/**
 * Explores the orders in which the messages of a scenario can arrive, and checks the history of each order.
 */
@NullMarked
package dev.glomers.bench.hunt.orders;

import org.jspecify.annotations.NullMarked;
