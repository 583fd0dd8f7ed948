package dev.glomers.bench.support.json;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Divides a JSON file into a form that may be published, and a raw file with the originals of the values that differ there. A
 * reader that has both files gets the original back. The published form must also make sense alone.
 *
 * @param originals for the JSON pointer of each such value, an object with the keys {@code published} and {@code original}
 */
public record Redaction(ObjectNode published, ObjectNode originals) {
    /** The name of the raw file is that of the published one with this ending. */
    public static final String ENDING = ".private";

    private static final int MAX_RAW_BYTES = 128 << 20;
    private static final String PUBLISHED = "published";
    private static final String ORIGINAL = "original";

    /** @param conversion gives the published form of each text and each key */
    public static Redaction of(ObjectNode original, UnaryOperator<String> conversion) {
        return between(original, (ObjectNode) converted(original, conversion));
    }

    /** @param published has the same keys at its top level */
    public static Redaction between(ObjectNode original, ObjectNode published) {
        ObjectNode originals = Json.object();
        addDifferences(JsonPointer.empty(), original, published, originals);
        return new Redaction(published, originals);
    }

    private static JsonNode converted(JsonNode value, UnaryOperator<String> conversion) {
        if (value instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.forEachEntry((key, child) -> copy.set(conversion.apply(key), converted(child, conversion)));
            return copy;
        }
        if (value instanceof ArrayNode array) {
            ArrayNode copy = array.arrayNode();
            array.forEach(child -> copy.add(converted(child, conversion)));
            return copy;
        }
        return value.isString() ? StringNode.valueOf(conversion.apply(value.stringValue())) : value;
    }

    private static void addDifferences(JsonPointer at, JsonNode original, JsonNode published, ObjectNode originals) {
        if (original.equals(published)) {
            return;
        }
        if (original.isArray()) {
            for (int i = 0; i < original.size(); i++) {
                addDifferences(at.appendIndex(i), original.path(i), published.path(i), originals);
            }
        } else if (original.isObject() && original.propertyNames().stream().allMatch(published::has)) {
            original.forEachEntry(
                    (key, child) -> addDifferences(at.appendProperty(key), child, published.path(key), originals));
        } else {
            originals.putObject(at.toString()).set(PUBLISHED, published).set(ORIGINAL, original);
        }
    }

    /**
     * Completes a published form from its raw file, which may be packed. It stays as it is if that file is missing or damaged.
     */
    public static ObjectNode restore(ObjectNode published, Path rawFile) {
        Optional<Path> found = StoreFile.find(rawFile);
        if (found.isEmpty()) {
            return published;
        }
        try (InputStream in = StoreFile.open(found.get())) {
            return Json.read(in.readNBytes(MAX_RAW_BYTES)) instanceof ObjectNode originals
                    ? new Redaction(published, originals).restored()
                    : published;
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            return published;
        }
    }

    /** Puts the originals back into the published form. A value that somebody has edited since stays as it is. */
    private ObjectNode restored() {
        originals.forEachEntry((pointer, values) -> {
            if (pointer.startsWith("/")
                    && values.has(ORIGINAL)
                    && published.at(pointer).equals(values.path(PUBLISHED))) {
                JsonPointer at = JsonPointer.compile(pointer);
                JsonNode parent = published.at(at.head());
                if (parent instanceof ArrayNode array) {
                    array.set(at.last().getMatchingIndex(), values.path(ORIGINAL));
                } else if (parent instanceof ObjectNode object) {
                    object.set(at.last().getMatchingProperty(), values.path(ORIGINAL));
                }
            }
        });
        return published;
    }
}
