package dev.glomers.bench.input.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.process.image.ArchiveBuilder;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.support.RunScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemInputsTest {
    @TempDir
    Path directory;

    private void writeImage(String name, String content) throws IOException {
        new ArchiveBuilder()
                .file("content", content)
                .writeImage(directory.resolve(name), ArchiveBuilder.ARCHITECTURE, "{}");
    }

    private NodeInputs inputs(String service, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("system.yaml"), "services: {db: " + service + "}");
        return new SystemFile(file).inputs(List.of(arguments));
    }

    @Test
    void aReadyMadeServiceInAnImageNeedsItsSchemaButNoProgramOfThisMachine() throws IOException {
        writeImage("old.tar", "old");
        writeImage("new.tar", "new");
        Path schema = Files.writeString(directory.resolve("schema.sql"), "");

        NodeInputs inputs = inputs("{use: mysql, image: old.tar, env: {SCHEMA: schema.sql}}", "--db.image", "new.tar");

        assertEquals(List.of(), inputs.programs());
        assertTrue(inputs.files().contains(schema), inputs::toString);
        assertEquals(
                List.of("new.tar"), inputs.images().stream().map(Image::name).toList());
    }

    @Test
    void anImageAndItsAbsenceAreRememberedOnlyUntilTheNextRun() throws IOException {
        String service = "{use: redis, image: db.tar}";
        assertEquals(List.of(), inputs(service).images());
        writeImage("db.tar", "old");
        assertEquals(List.of(), inputs(service).images());
        List<Image> old = RunScope.call(() -> {
            List<Image> first = inputs(service).images();
            writeImage("db.tar", "new");
            assertEquals(first, inputs(service).images());
            return first;
        });

        assertEquals(1, old.size());
        assertNotEquals(old, RunScope.call(() -> inputs(service).images()));
    }
}
