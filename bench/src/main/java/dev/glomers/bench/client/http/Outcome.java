package dev.glomers.bench.client.http;

/**
 * What a response means according to its {@link HttpRequestSpec}. Only the first three outcomes are ones that the
 * workload explains.
 */
sealed interface Outcome {
    record Ok(ResponseBody body) implements Outcome {}

    record Absent() implements Outcome {}

    record Refused() implements Outcome {}

    /** No pattern matches the response, and it is not acknowledged by default. */
    record Unmatched() implements Outcome {}

    /** An HTML page, which many servers send with status 200 for paths that they do not know. */
    record Page() implements Outcome {}

    /** @param problem how the body differs from the schema: {@code no field id} */
    record WrongBody(String problem) implements Outcome {}
}
