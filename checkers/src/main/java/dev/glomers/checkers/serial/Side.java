package dev.glomers.checkers.serial;

/** One of the two requests of a {@link Pair}. */
public enum Side {
    A,
    B
}
