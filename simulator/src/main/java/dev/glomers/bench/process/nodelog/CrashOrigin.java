package dev.glomers.bench.process.nodelog;

/**
 * The error in a log that led to a crash, if the program's last lines do not name it.
 *
 * @param identity what stays the same when the error recurs, such as {@code assertion at kvstore.c:958}
 * @param quote the error as the program logged it, on one line
 */
public record CrashOrigin(String identity, String quote) {
    /** Stands before the identity in a signature. */
    public static final String FOLLOWING = ", following: ";
}
