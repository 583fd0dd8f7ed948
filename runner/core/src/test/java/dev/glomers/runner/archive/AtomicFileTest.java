package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {
    @TempDir
    private Path folder;

    @Test
    void aFifoGetsTheTextAndStays() throws Exception {
        Path fifo = folder.resolve("fifo");
        assertEquals(0, new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor());
        CompletableFuture<String> reader = CompletableFuture.supplyAsync(() -> {
            try {
                return Files.readString(fifo);
            } catch (IOException e) {
                return e.toString();
            }
        });
        AtomicFile.write(fifo, "report");
        assertFalse(Files.isRegularFile(fifo));
        assertEquals("report", reader.get());
    }

    @Test
    void aLinkKeepsItsTarget() throws IOException {
        Path target = Files.writeString(folder.resolve("target"), "a longer text than the new one");
        Path link = Files.createSymbolicLink(folder.resolve("link"), target.getFileName());
        AtomicFile.writeDurably(link, "new");
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("new", Files.readString(target));
    }
}
