package dev.glomers.bench.input.workload;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Finds the directory in which the relative paths of a workload's file start. */
final class WorkloadDirectory {
    private WorkloadDirectory() {}

    /** That is the file's own directory, unless the file is the copy in a store, whose plan names the original one. */
    static Path of(Path file, String workload) {
        Path own = file.toAbsolutePath().resolveSibling("");
        Optional<Path> stored = StoreFile.find(own.resolve("plan.json"));
        if (stored.isEmpty()) {
            return own;
        }
        try (InputStream in = StoreFile.open(stored.get())) {
            JsonNode plan = Json.parse(new String(in.readNBytes(StoreFile.MAX_TEXT_BYTES), StandardCharsets.UTF_8));
            JsonNode directory = plan.at("/workload/directory");
            boolean isCopy = directory.isString()
                    && plan.at("/workload/name").stringValue("").equals(workload);
            return isCopy ? own.toRealPath().resolve(directory.stringValue()).normalize() : own;
        } catch (IOException | IllegalArgumentException e) {
            // The user has another file of that name.
            return own;
        }
    }
}
