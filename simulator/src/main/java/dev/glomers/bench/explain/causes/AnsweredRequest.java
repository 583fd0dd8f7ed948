package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import tools.jackson.databind.JsonNode;

/** A request of a client to a node, or of a node to a service, with its response. */
record AnsweredRequest(Message request, JsonNode asked, Message response, JsonNode answer) {
    String type() {
        return asked.path("type").asString("");
    }

    boolean isOk() {
        return answer.path("type").asString("").equals(type() + "_ok");
    }

    /** Negative if the response has none. */
    long errorCode() {
        return answer.path("code").asLong(-1);
    }

    String caller() {
        return request.src();
    }

    /** The node or the service that has answered. */
    String node() {
        return request.dest();
    }

    /** The field {@code key} of the request, without quotes. */
    String key() {
        JsonNode key = asked.path("key");
        return key.isString() ? key.stringValue() : key.toString();
    }

    long answeredNanos() {
        return response.sentNanos();
    }

    Span span() {
        return new Span(node(), request.receivedNanos(), answeredNanos());
    }
}
