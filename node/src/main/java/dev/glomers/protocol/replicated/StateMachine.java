package dev.glomers.protocol.replicated;

import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The state of the object. Every node applies the same commands in the same order, and so gets the same state. */
final class StateMachine {
    private final Map<String, Operation> operations = new LinkedHashMap<>();
    private final Map<JsonNode, JsonNode> state = new LinkedHashMap<>();

    StateMachine(List<Operation> operations) {
        operations.forEach(each -> this.operations.put(each.code(), each));
    }

    boolean isCommand(JsonNode json) {
        Operation operation = operation(json);
        return operation != null && operation.accepts(json);
    }

    boolean isRead(JsonNode command) {
        Operation operation = operation(command);
        return operation != null && operation.isRead();
    }

    /** Returns the reply to the client, such as {@code read_ok}, or an error. */
    ObjectNode apply(JsonNode command, long index) {
        List<JsonNode> arguments = command.valueStream().skip(1).toList();
        try {
            return Objects.requireNonNull(operation(command)).effect().apply(state, arguments, index);
        } catch (RpcError e) {
            return e.toBody();
        }
    }

    private @Nullable Operation operation(JsonNode command) {
        return command.path(0).isString() ? operations.get(command.path(0).stringValue()) : null;
    }

    /** The state, as {@code [[key, value], ...]}. */
    ArrayNode toJson() {
        ArrayNode all = Json.array();
        state.forEach((key, value) -> all.addArray().add(key).add(value));
        return all;
    }

    /** Replaces the state with that of {@link #toJson}. */
    void restore(JsonNode all) {
        state.clear();
        all.forEach(entry -> state.put(entry.path(0), entry.path(1)));
    }

    /** Whether this JSON has the form of {@link #toJson}. */
    static boolean isState(JsonNode json) {
        return json.isArray() && json.valueStream().allMatch(entry -> entry.isArray() && entry.size() == 2);
    }
}
