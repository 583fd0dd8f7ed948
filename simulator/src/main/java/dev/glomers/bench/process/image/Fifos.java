package dev.glomers.bench.process.image;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;

/** Java cannot create a FIFO, and it waits forever if it copies one or sets its time. */
public final class Fifos {
    private Fifos() {}

    /** @param scratch an unused path on the same file system, which unlike the names in an image no locale can garble */
    public static void create(Path file, Path scratch) throws IOException {
        Process mkfifo = new ProcessBuilder("mkfifo", scratch.toAbsolutePath().toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(mkfifo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (mkfifo.onExit().join().exitValue() != 0) {
            throw new IOException(output.strip());
        }
        Files.move(scratch, file);
    }

    /** The owner must be allowed to read and write the FIFO. */
    public static void setTime(Path fifo, FileTime time) throws IOException {
        // Java opens the FIFO for reading, which does not block while there is a writer.
        FileChannel writer = FileChannel.open(fifo, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try (writer) {
            Files.setLastModifiedTime(fifo, time);
        }
    }
}
