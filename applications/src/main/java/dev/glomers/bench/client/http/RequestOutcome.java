package dev.glomers.bench.client.http;

/**
 * What a response means according to its {@link HttpRequestSpec}. Only the first three outcomes are ones that the
 * workload explains.
 */
sealed interface RequestOutcome {
    record Ok(ResponseBody body) implements RequestOutcome {}

    record Absent() implements RequestOutcome {}

    record Refused() implements RequestOutcome {}

    /** No pattern matches the response, and it is not acknowledged by default. */
    record Unmatched() implements RequestOutcome {}

    /** An HTML page, which many servers send with status 200 for paths that they do not know. */
    record Page() implements RequestOutcome {}

    /** @param problem how the body differs from the schema: {@code no field id} */
    record WrongBody(String problem) implements RequestOutcome {}
}
