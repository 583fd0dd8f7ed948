package dev.glomers.bench.client.http;

/** How a request ended. After all outcomes but {@link Reply} and {@link Unsent}, its effect is indeterminate. */
public sealed interface HttpAnswer {
    record Reply(HttpMessage message) implements HttpAnswer {}

    /** The server received no byte of the request, so the request had no effect. */
    record Unsent(String why) implements HttpAnswer {}

    /** The connection ended before the response was complete. {@code received} is the beginning of what had arrived. */
    record Lost(String why, String received) implements HttpAnswer {}

    /** The server sent something that the client cannot parse or decompress. {@code received} is its beginning. */
    record Malformed(String why, String received) implements HttpAnswer {}

    /** The body of the response exceeds {@link HttpMessage#MAX_BODY_MIB}. */
    record TooLarge() implements HttpAnswer {}

    /** The response had no length, so it could only end with the connection, which was still open at the timeout. */
    record Unterminated() implements HttpAnswer {}

    /** No complete response arrived in time. */
    record TimedOut() implements HttpAnswer {}
}
