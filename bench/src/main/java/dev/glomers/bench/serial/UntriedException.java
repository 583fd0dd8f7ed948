package dev.glomers.bench.serial;

/** A pair cannot be tried. The message is a clause that tells the user why. */
final class UntriedException extends Exception {
    private static final long serialVersionUID = 1L;

    UntriedException(String reason) {
        super(reason);
    }
}
