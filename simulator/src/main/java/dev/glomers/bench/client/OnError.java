package dev.glomers.bench.client;

/**
 * What an error or a timeout means for an op.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/client.clj">maelstrom.client</a>
 */
public enum OnError {
    /** After a definite error, the op has failed. After any other error, it is indeterminate. */
    TRUST_CODE,
    /** The op has no effect, so it counts as failed after any error. */
    FAIL,
    /** The client does not catch errors and crashes, so the op is indeterminate. */
    CRASH
}
