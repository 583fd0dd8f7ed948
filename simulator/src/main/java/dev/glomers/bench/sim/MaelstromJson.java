package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.checkers.edn.ClojureOrder;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * What becomes of a message when Maelstrom parses it into Clojure's values, and writes it anew for its receiver. Objects
 * are in {@link ClojureOrder}, a number with a point or an exponent is a double, and half of a surrogate pair becomes a
 * question mark.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/process.clj">maelstrom.process/parse-msg</a>
 */
final class MaelstromJson {
    private MaelstromJson() {}

    /** Returns the message itself if it arrives unchanged, as most do. */
    static Message rewrite(Message message) {
        if (!changes(message.body())) {
            return message;
        }
        // Only the keys of the body itself become keywords.
        ObjectNode body = rewrite(message.body(), keys -> ClojureOrder.ofKeywordMap(ClojureOrder.ofMap(keys)));
        return new Message(message.src(), message.dest(), body);
    }

    private static boolean changes(JsonNode value) {
        if (!value.isContainer()) {
            return value.isFloatingPointNumber() || (value.isString() && hasSurrogate(value.stringValue()));
        }
        if (value.isObject() && value.size() > ClojureOrder.MAX_ARRAY_MAP) {
            return true;
        }
        for (JsonNode part : value) {
            if (changes(part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static JsonNode rewrite(JsonNode value) {
        if (value.isString()) {
            return StringNode.valueOf(new String(value.stringValue().getBytes(UTF_8), UTF_8));
        }
        if (value instanceof ObjectNode object) {
            return rewrite(object, ClojureOrder::ofMap);
        }
        if (value instanceof ArrayNode array) {
            ArrayNode copy = Json.array();
            array.forEach(element -> copy.add(rewrite(element)));
            return copy;
        }
        if (!value.isFloatingPointNumber()) {
            return value;
        }
        // Unlike the node's own conversion, this takes a number that is too large for a double.
        double number = Double.parseDouble(value.numberValue().toString());
        return Double.isFinite(number) ? DoubleNode.valueOf(number) : StringNode.valueOf(Double.toString(number));
    }

    private static ObjectNode rewrite(ObjectNode object, UnaryOperator<Collection<String>> order) {
        ObjectNode copy = Json.object();
        for (String key : order.apply(List.copyOf(object.propertyNames()))) {
            copy.set(key, rewrite(object.path(key)));
        }
        return copy;
    }
}
