package dev.glomers.bench.sim.service;

import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request about a key and its value, both any JSON: {@code {"type": "read", "key": k}},
 * {@code {"type": "write", "key": k, "value": v}} or {@code {"type": "cas", "key": k, "from": v, "to": w}}, the last
 * also with {@code "create_if_not_exists": true}. Errors: 20, the key does not exist; 22, the value is not
 * {@code from}.
 *
 * <p>As in Maelstrom, a missing key or value counts as null.
 *
 * @param isOfReplica whether it is for {@code lww-kv}, which does not support {@code create_if_not_exists}
 */
record KeyValueRequest(ObjectNode body, boolean isOfReplica) {
    /**
     * The result of a request.
     *
     * @param response the body of the response, without {@code in_reply_to}
     * @param written the value that the request writes; null if it writes nothing
     */
    record Result(ObjectNode response, @Nullable JsonNode written) {}

    JsonNode key() {
        return JsonValue.comparable(body.get("key"));
    }

    /**
     * Applies the request to the key's current value, which is null for a missing key. Empty if the type is unknown.
     */
    Optional<Result> handle(@Nullable JsonNode current) {
        return switch (body.path("type").asString("")) {
            case "read" ->
                Optional.of(new Result(
                        current == null ? noSuchKey() : Json.body("read_ok").set("value", current), null));
            case "write" -> Optional.of(new Result(Json.body("write_ok"), JsonValue.of(body.get("value"))));
            case "cas" -> Optional.of(compareAndSet(current));
            default -> Optional.empty();
        };
    }

    private Result compareAndSet(@Nullable JsonNode current) {
        JsonNode from = JsonValue.of(body.get("from"));
        if (current == null && (isOfReplica || !JsonValue.isTruthy(body.get("create_if_not_exists")))) {
            return new Result(noSuchKey(), null);
        }
        if (current != null && !JsonValue.areEqual(current, from)) {
            String expected = isOfReplica ? JsonValue.bare(from) : JsonValue.printed(from);
            String text = "current value " + JsonValue.printed(current) + " is not " + expected;
            return new Result(new RpcError(ErrorCode.PRECONDITION_FAILED, text).toBody(), null);
        }
        return new Result(Json.body("cas_ok"), JsonValue.of(body.get("to")));
    }

    private static ObjectNode noSuchKey() {
        return new RpcError(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist").toBody();
    }
}
