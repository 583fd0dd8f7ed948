package dev.glomers.bench.client;

import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A line on the stdout of a client program. docs/workload-file.md describes the format. */
public sealed interface ReportedLine {
    /** The line is not meant for the test. */
    record Text() implements ReportedLine {}

    /** The program asks for the end of all faults, and waits for a line on stdin. */
    record Heal() implements ReportedLine {}

    /** @param why its cause is a clause that can follow the word "but" */
    record Malformed(Sentences why) implements ReportedLine {}

    /**
     * An invocation or a completion. A field that the line lacks is a missing node.
     *
     * @param process the JSON by which the program names the thread of the operation; empty if it has not named one
     */
    record Operation(OpType type, String process, JsonNode f, JsonNode key, JsonNode value, JsonNode error)
            implements ReportedLine {}

    /** Only a line that begins with a brace can be meant for the test. */
    static ReportedLine read(String line) {
        if (!line.stripLeading().startsWith("{")) {
            return new Text();
        }
        JsonNode json;
        try {
            json = Json.parse(line);
        } catch (IllegalArgumentException e) {
            return malformed(
                    "it is not one JSON object",
                    "print each object with a JSON library, in a single write that ends with a line break");
        }
        String type = json.path("type").stringValue("");
        if (type.equals("heal")) {
            return new Heal();
        }
        Optional<OpType> known = Arrays.stream(OpType.values())
                .filter(each -> each.label().equals(type))
                .findFirst();
        if (known.isEmpty()) {
            return malformed(
                    "its type is " + Json.shown(json.get("type")),
                    "use the type invoke, ok, fail, info or heal, and send logs in JSON to stderr");
        }
        List<String> fields = List.of("type", "process", "f", "key", "value", "error");
        for (String field : json.propertyNames()) {
            if (!fields.contains(field)) {
                return malformed("it has an unknown field", "use only the fields " + String.join(", ", fields));
            }
        }
        String process = json.has("process") ? Json.text(json.get("process")) : "";
        return new Operation(
                known.get(), process, json.path("f"), json.path("key"), json.path("value"), json.path("error"));
    }

    private static ReportedLine malformed(String cause, String fix) {
        return new Malformed(new Sentences(cause, fix));
    }
}
