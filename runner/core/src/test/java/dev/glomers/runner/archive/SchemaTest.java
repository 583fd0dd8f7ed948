package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What is written is what docs/results.md and its schemas say; what was written before is still read. */
final class SchemaTest {
    @TempDir
    private Path folder;

    private Path runOf(SampleCells... cells) {
        return SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cells), cells.length);
    }

    private static void edit(Path file, String from, String to) throws IOException {
        String text = Files.readString(file);
        assertTrue(text.contains(from), text);
        Files.writeString(file, text.replace(from, to));
    }

    @Test
    void allThatAWriterWritesFitsTheSchemas() throws IOException {
        Archive archive = Archive.open(folder);
        for (Path run : List.of(SampleRuns.broadcast(archive), SampleRuns.gossipGlomers(archive))) {
            assertEquals(List.of(), Schemas.complaints(run), run.toString());
        }
    }

    @Test
    void aRunThatHasNoEndYetFitsToo() throws IOException {
        RunWriter writer = Archive.open(folder).startRun(SampleRuns.manifest("trial", SampleRuns.HOSTILE, List.of()));
        assertEquals(List.of(), Schemas.complaints(writer.directory()));
    }

    @Test
    void whatACellsPageShowsFits() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Archive.addDetail(run, "a", SampleDetails.crashed());
        assertEquals(List.of(), Schemas.complaints(run));

        edit(run.resolve("cells/a/detail.json"), "\"lastWords\":", "\"famousLastWords\":");
        assertFalse(Schemas.complaints(run).isEmpty());
    }

    @Test
    void whatNamesTheBaselinesFits() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Baselines.beside(run).set(Baselines.DEFAULT, run);
        Path file = run.resolveSibling("baselines.json");
        assertEquals(List.of(), Schemas.complaints("baselines", file));

        edit(file, run.getFileName().toString(), "../elsewhere");
        assertFalse(Schemas.complaints("baselines", file).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "grade", "metrics", "start", "warnings", "seed"})
    void aCellThatLacksAFieldDoesNotFit(String field) throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        edit(run.resolve("cells/a/cell.json"), "\"" + field + "\" :", "\"lost\" :");
        assertFalse(Schemas.complaints(run).isEmpty());
    }

    @Test
    void everyVersionHasItsSchemas() throws IOException {
        for (int version = 1; version <= ArchiveJson.SCHEMA; version++) {
            assertFalse(Schemas.text("run", version).isEmpty());
            assertFalse(Schemas.text("cell", version).isEmpty());
            assertFalse(Schemas.text("detail", version).isEmpty());
            assertFalse(Schemas.text("hunt", version).isEmpty());
            assertFalse(Schemas.text("find", version).isEmpty());
        }
        assertFalse(Schemas.text("baselines", 1).isEmpty());
    }

    @Test
    void aFileWithoutASchemaIsOfTheFirst() throws IOException {
        Path run = runOf(SampleCells.cell("a").with(Map.of("rate", "100")));
        Run written = Archive.read(run);
        edit(run.resolve("run.json"), "  \"schema\" : 2,\n", "");
        edit(run.resolve("cells/a/cell.json"), "  \"schema\" : 2,\n", "");

        assertEquals(written, Archive.read(run));
        assertEquals(List.of(), Schemas.complaints(run));
    }

    @Test
    void theKindsOfWarningsAreStoredAndThoseOfEarlierVersionsAreFound() throws IOException {
        Path run = runOf(SampleCells.cell("a")
                .warned(Warning.Kind.BUSY_MACHINE, "the machine was busy with other things for 4 of 5 s")
                .warned(Warning.Kind.OTHER_VERDICT, "Our checkers come to another verdict (bench 1.0.0): invalid.")
                .warned(Warning.Kind.NOT_JUDGED, "Our checkers did not judge this test: there is no history.")
                .warned("Node n0 was muted."));
        Run written = Archive.read(run);
        assertEquals(List.of("Node n0 was muted."), written.cells().get(0).warnings(Warning.Kind.NOTE));

        edit(run.resolve("cells/a/cell.json"), "\"warningKinds\" :", "\"lost\" :");
        assertEquals(
                4, Archive.read(run).cells().get(0).warnings(Warning.Kind.NOTE).size());

        edit(run.resolve("cells/a/cell.json"), "\"schema\" : 2", "\"schema\" : 1");
        assertEquals(written, Archive.read(run));
    }

    @Test
    void onlyAFileOfTheFirstSchemaMayLackAFieldThatWasAddedLater() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Run written = Archive.read(run);
        Path file = run.resolve("run.json");

        edit(file, "\"shard\" :", "\"lost\" :");
        assertThrows(ArchiveException.class, () -> Archive.read(run));

        edit(file, "\"schema\" : 2", "\"schema\" : 1");
        assertEquals(written, Archive.read(run));
    }

    @Test
    void aValidTestOfTheFirstSchemaThatLackedEvidenceKeepsItsVerdictAndIsUndecided() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Path file = run.resolve("cells/a/cell.json");
        ObjectNode cell = (ObjectNode) Json.parse(Files.readString(file));
        cell.put("schema", 1)
                .put("grade", "missed")
                .putArray("expectations")
                .addObject()
                .put("metric", "evidence")
                .put("expected", "complete")
                .put("found", "missing")
                .put("met", false);
        Files.writeString(file, cell.toString());

        assertEquals(CellStatus.VALID, Archive.readCell(file).status());
        assertEquals(Outcome.UNDECIDED, Archive.readCell(file).outcome());
    }

    @Test
    void aFieldThatIsNotKnownYetIsPassedOver() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Run written = Archive.read(run);
        edit(run.resolve("run.json"), "  \"schema\" : 2,\n", "  \"schema\" : 2,\n  \"mood\" : [\"new\"],\n");
        edit(run.resolve("cells/a/cell.json"), "  \"schema\" : 2,\n", "  \"schema\" : 2,\n  \"mood\" : {},\n");

        assertEquals(written, Archive.read(run));
    }

    @Test
    void aNewerRunIsAnErrorThatSaysSo() throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        Path file = run.resolve("run.json");
        edit(file, "\"schema\" : 2", "\"schema\" : 3");

        ArchiveException error = assertThrows(ArchiveException.class, () -> Archive.read(run));

        assertEquals(
                file
                        + ": has schema version 3, but this Glomers only reads versions up to 2. Upgrade Glomers to read it",
                error.getMessage());
    }

    @Test
    void aNewerCellIsUnreadableAndSaysSo() throws IOException {
        Path run = runOf(SampleCells.cell("a"), SampleCells.cell("b"));
        edit(run.resolve("cells/a/cell.json"), "\"schema\" : 2", "\"schema\" : 7");

        List<CellRecord> cells = Archive.read(run).cells();

        assertEquals(CellStatus.UNREADABLE, cells.get(0).status());
        assertEquals(
                "cells/a/cell.json has schema version 7, but this Glomers only reads versions up to 2",
                cells.get(0).explanation());
        assertEquals(CellStatus.VALID, cells.get(1).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "1.5", "\"1\"", "null", "{}", "99999999999999999999"})
    void anUnknownSchemaVersionIsReported(String schema) throws IOException {
        Path run = runOf(SampleCells.cell("a"));
        edit(run.resolve("run.json"), "\"schema\" : 2", "\"schema\" : " + schema);

        ArchiveException error = assertThrows(ArchiveException.class, () -> Archive.read(run));

        assertTrue(String.valueOf(error.getMessage()).contains("schema version " + schema), error.getMessage());
    }
}
