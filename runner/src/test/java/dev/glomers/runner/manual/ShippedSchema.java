package dev.glomers.runner.manual;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** A JSON Schema that {@code glomers schema} prints, with a validator that does not share any code with Glomers. */
enum ShippedSchema {
    EXPERIMENT,
    WORKLOAD;

    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    /** Compiling a schema takes much longer than using it. The file changes with {@code -Dgolden=write}. */
    private static final Map<String, Schema> BY_TEXT = new ConcurrentHashMap<>();

    Path file() {
        return Path.of("src/main/resources/dev/glomers/runner/cli", name().toLowerCase(Locale.ROOT) + ".schema.json");
    }

    /** Returns the validator's errors for a document. */
    List<String> errorsIn(JsonNode document) {
        try {
            Schema schema = BY_TEXT.computeIfAbsent(
                    Files.readString(file()), text -> REGISTRY.getSchema(text, InputFormat.JSON));
            return schema.validate(Json.text(document), InputFormat.JSON).stream()
                    .map(Object::toString)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
