package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Writes the messages that {@link PlainJsonReader} can read without Jackson, for the same reason. */
final class PlainJsonWriter {
    private final StringBuilder text = new StringBuilder(160);
    private boolean isPlain = true;

    private PlainJsonWriter() {}

    /** Returns the same bytes as {@link Json#encode}, for any message. */
    static byte[] encode(Message message) {
        PlainJsonWriter writer = new PlainJsonWriter();
        writer.message(message);
        return writer.isPlain ? writer.text.toString().getBytes(ISO_8859_1) : Json.encode(message);
    }

    private void message(Message message) {
        text.append("{\"src\":");
        string(message.src());
        text.append(",\"dest\":");
        string(message.dest());
        text.append(",\"body\":");
        value(message.body());
        text.append('}');
    }

    private void value(JsonNode value) {
        if (value instanceof IntNode number) {
            text.append(number.intValue());
        } else if (value instanceof StringNode string) {
            string(string.stringValue());
        } else if (value instanceof ObjectNode object) {
            object(object);
        } else if (value instanceof ArrayNode array) {
            array(array);
        } else if (value instanceof LongNode number) {
            text.append(number.longValue());
        } else if (value.isNull()) {
            text.append("null");
        } else if (value.isBoolean()) {
            text.append(value.booleanValue());
        } else {
            isPlain = false;
        }
    }

    private void object(ObjectNode object) {
        int begin = text.append('{').length();
        for (Map.Entry<String, JsonNode> property : object.properties()) {
            if (text.length() > begin) {
                text.append(',');
            }
            string(property.getKey());
            text.append(':');
            value(property.getValue());
        }
        text.append('}');
    }

    private void array(ArrayNode array) {
        text.append('[');
        for (int i = 0; i < array.size() && isPlain; i++) {
            if (i > 0) {
                text.append(',');
            }
            value(array.get(i));
        }
        text.append(']');
    }

    private void string(String string) {
        for (int i = 0; i < string.length(); i++) {
            isPlain &= PlainJsonReader.isPlain(string.charAt(i));
        }
        text.append('"').append(string).append('"');
    }
}
