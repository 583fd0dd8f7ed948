package dev.glomers.bench.process.volume;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.image.ArchiveBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** An image whose entrypoint does the steps that its command names, and logs each with its time. See steps.c. */
public final class StepsImage {
    private StepsImage() {}

    /** Returns the archive. The image also has the files {@code /seed/file}, {@code /bin/a} and {@code /bin/b}. */
    public static Path write(Path directory) throws IOException, InterruptedException {
        needs(Need.IMAGES);
        try (InputStream source = StepsImage.class.getResourceAsStream("steps.c")) {
            Files.copy(source, directory.resolve("steps.c"));
        }
        Process compiler = new ProcessBuilder("cc", "-static", "-o", "steps", "steps.c")
                .directory(directory.toFile())
                .inheritIO()
                .start();
        assertEquals(0, compiler.waitFor());
        return new ArchiveBuilder()
                .file("steps", Files.readAllBytes(directory.resolve("steps")))
                .file("seed/file", "image")
                .file("bin/a", "")
                .file("bin/b", "")
                .writeImage(
                        directory.resolve("steps.tar"), ArchiveBuilder.ARCHITECTURE, "{\"Entrypoint\": [\"/steps\"]}");
    }
}
