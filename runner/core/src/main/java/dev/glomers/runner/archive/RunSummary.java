package dev.glomers.runner.archive;

import dev.glomers.runner.archive.compat.Schema1;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields of {@link RunManifest} that are quick to read, for tables of thousands of runs. */
public record RunSummary(
        String experiment,
        String runId,
        String question,
        String engine,
        String harness,
        SortedMap<String, String> provenance,
        long seed,
        int planned,
        boolean isQuick,
        Instant start,
        @Nullable Instant end) {
    /** The flag that shortens the tests of a run, whose metrics are then not comparable with those of a full run. */
    public static final String QUICK = "--quick";

    /** The key in the provenance of a run of {@code glomers tune} that names the metric which it minimized. */
    public static final String MINIMIZES = "minimizes";

    public RunSummary {
        DirectoryName.check("experiment", experiment);
        DirectoryName.check("run id", runId);
        provenance = Collections.unmodifiableSortedMap(new TreeMap<>(provenance));
    }

    /** Empty if the user has given none. */
    public String label() {
        return Annotation.LABEL.in(provenance);
    }

    /** Empty if the user has written none. It may have several lines. */
    public String note() {
        return Annotation.NOTE.in(provenance);
    }

    /** Does without Jackson's object mapper, which takes longer to start than a command that only lists runs. */
    public static RunSummary read(Path runDir) {
        try {
            JsonNode run = Json.read(ArchiveJson.Input.bytes(runDir.resolve(Archive.MANIFEST)));
            if (run instanceof ObjectNode stored && stored.required("schema").intValue() == 1) {
                Schema1.migrateRun(stored);
                stored.put("schema", 2);
            }
            return of(run);
        } catch (IOException | JacksonException | IllegalArgumentException | DateTimeException e) {
            // The full reader accepts more, and says what is wrong with a damaged file.
            return of(Archive.manifest(runDir));
        }
    }

    /** Throws an exception if this version would write the file differently. */
    private static RunSummary of(JsonNode run) {
        SortedMap<String, String> provenance = new TreeMap<>();
        run.required("provenance")
                .properties()
                .forEach(fact -> provenance.put(fact.getKey(), fact.getValue().stringValue()));
        Set<String> cells = new HashSet<>();
        run.required("plan")
                .forEach(cell -> cells.add(
                        DirectoryName.check("test id", cell.required("id").stringValue())));
        if (run.required("schema").intValue() != ArchiveJson.SCHEMA
                || cells.size() != run.required("plan").size()) {
            throw new IllegalArgumentException("not as this version writes it");
        }
        JsonNode end = run.required("end");
        return new RunSummary(
                run.required("experiment").stringValue(),
                run.required("runId").stringValue(),
                run.required("question").stringValue(),
                run.required("engine").stringValue(),
                run.required("harness").stringValue(),
                provenance,
                run.required("seed").longValue(),
                cells.size(),
                run.required("argv").valueStream().anyMatch(word -> QUICK.equals(word.stringValue())),
                Instant.parse(run.required("start").stringValue()),
                end.isNull() ? null : Instant.parse(end.stringValue()));
    }

    public static RunSummary of(RunManifest run) {
        return of(ArchiveJson.withSchema(run));
    }
}
