package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellTable;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.archive.TestedCommits;
import dev.glomers.runner.archive.TestedCommits.Commit;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts runs and hunts for {@code --format json}: output-1.schema.json has the keys. */
public final class ArchiveAsJson {
    /** For all JSON that commands print. Keys are in the order in which they are declared. */
    public static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private ArchiveAsJson() {}

    /** An array with an object on each line. */
    public static String array(List<ObjectNode> nodes) {
        String lines = nodes.stream().map(MAPPER::writeValueAsString).collect(Collectors.joining(",\n"));
        return nodes.isEmpty() ? "[]" : "[\n" + lines + "\n]";
    }

    public static ObjectNode of(Path directory, RunTable run) {
        return node("run", directory, run.summary(), run.summary().end() != null)
                .put("planned", run.summary().planned())
                .put("met", run.met())
                .put("missed", run.count("grade", Grade.MISSED.label()))
                .put("notRun", run.count("status", CellStatus.NOT_RUN.label()))
                .put("passed", run.count(Outcome.PASSED))
                .put("failed", run.count(Outcome.FAILED))
                .put("undecided", run.count(Outcome.UNDECIDED))
                .put("unfinished", run.count(Outcome.UNFINISHED));
    }

    public static ObjectNode of(Path directory, HuntManifest hunt) {
        HuntManifest.HuntOutcome outcome = hunt.outcome();
        ObjectNode node = node("hunt", directory, RunSummary.of(hunt.run()), outcome != null);
        return outcome == null
                ? node
                : node.put("played", outcome.played())
                        .put("found", outcome.found())
                        .put("known", outcome.known());
    }

    /** A run with its question and its cells, for {@code show}. */
    public static String whole(Run run) {
        ObjectNode node = of(run.directory(), RunTable.read(run.directory()));
        node.put("question", run.manifest().question());
        ArrayNode cells = node.putArray("cells");
        CellTable.jsonRows(run).forEach(row -> cells.add(MAPPER.readTree(row)));
        return MAPPER.writeValueAsString(node);
    }

    private static ObjectNode node(String kind, Path directory, RunSummary run, boolean hasEnded) {
        Instant end = run.end();
        Optional<Commit> commit = new TestedCommits(run.provenance()).ofRun();
        return MAPPER.createObjectNode()
                .put("kind", kind)
                .put("folder", directory.toString())
                .put("experiment", run.experiment())
                .put("runId", run.runId())
                .put("label", run.label().isEmpty() ? null : run.label())
                .put("note", run.note().isEmpty() ? null : run.note())
                .put("engine", run.engine())
                .put("harness", run.harness())
                .put("gitCommit", commit.map(Commit::hash).orElse(null))
                .put(
                        "gitDirty",
                        commit.flatMap(Commit::isDirty).map(String::valueOf).orElse(null))
                .put("start", run.start().toString())
                .put("end", end == null ? null : end.toString())
                .put("state", hasEnded ? "ended" : Archive.isBeingWritten(directory) ? "running" : "cut-off");
    }
}
