package dev.glomers.bench.process.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OldBuildsTest {
    @TempDir
    private Path cache = Path.of("");

    private long seconds;

    private void build(String image, String origin) throws IOException {
        Path directory = cache.resolve(image);
        Files.createDirectories(directory.resolve("root"));
        OldBuilds.replaceBy(directory, origin);
        Files.setLastModifiedTime(directory.resolve("origin"), FileTime.fromMillis(1000 * ++seconds));
    }

    private List<String> images() throws IOException {
        return ImageTree.children(cache).stream()
                .filter(Files::isDirectory)
                .map(image -> String.valueOf(image.getFileName()))
                .toList();
    }

    @Test
    void theLastTwoResultsOfEachBuildStay() throws IOException {
        Files.createDirectories(cache.resolve("pulled"));
        build("worker-1", "worker");
        for (String image : List.of("app-3", "app-1", "app-2", "app-0")) {
            build(image, "app");
        }

        assertEquals(List.of("app-0", "app-2", "pulled", "worker-1"), images());
    }

    @Test
    void anImageStaysWhileItIsInUse() throws IOException {
        OldBuilds.use(cache.resolve("app-1"));
        for (String image : List.of("app-1", "app-2", "app-3", "app-4")) {
            build(image, "app");
        }

        assertEquals(List.of("app-1", "app-3", "app-4"), images());
    }
}
