package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.wire.ErrorCode;
import tools.jackson.databind.node.ObjectNode;

/** Why a request did not succeed. {@link Exchange} writes the cause into the history as the op's error. */
public sealed interface Cause {
    /** No response arrived in time. */
    record Timeout() implements Cause {}

    /** The node answered with one of Maelstrom's messages of the type {@code error}. */
    record ErrorMessage(ObjectNode body) implements Cause {}

    /** The node answered with a message that does not have the required fields. */
    record MalformedMessage(String explanation, ObjectNode body) implements Cause {}

    /**
     * A transport other than messages describes the failure in a text.
     *
     * @param name histories name all errors by Maelstrom's codes, so that checkers and reports treat them alike
     */
    record Described(ErrorCode name, String text) implements Cause {}

    /** A server did not acknowledge a request of a round, for which every status is an answer. */
    record Refusal(int status, String response) implements Cause {}

    /** A server responded with a 5xx status that the workload does not expect. */
    record ServerError(int status, String response) implements Cause {
        /** The entry of an op that has the status. */
        public static final Keyword STATUS = Keyword.of("server-error");
    }
}
