package dev.glomers.bench.client.traffic;

/** What a command does with the data. Several commands that arrive together count as the one that is last in this list. */
public enum Access {
    /** A handshake, a setting of the connection, or a heartbeat. */
    NONE,
    /** The beginning of a transaction, or a savepoint. */
    BEGIN,
    /** Also the commit of a transaction that has written nothing. */
    READ,
    ROLLBACK,
    WRITE_IN_TRANSACTION,
    /** A write that others see at once. */
    WRITE,
    COMMIT,
    /** TLS, or an unknown protocol. */
    UNREADABLE
}
