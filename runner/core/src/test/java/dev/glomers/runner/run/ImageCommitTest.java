package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.report.format.ProvenanceLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the files of {@code .git}, through {@code docker/find-commit}, to the facts of a run. */
final class ImageCommitTest {
    private static final String OLD = "a".repeat(40);
    private static final String NEW = "b".repeat(40);
    private static final String JAR = "c".repeat(64);

    @TempDir
    private Path folder = Path.of("");

    private Optional<ImageCommit> built(String argument, String jar) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("SHA256SUMS"), JAR + "  node.jar\n");
        Process script = new ProcessBuilder("../../docker/find-commit", folder.toString(), argument)
                .redirectOutput(folder.resolve("COMMIT").toFile())
                .start();
        assertEquals(0, script.waitFor());
        return ImageCommit.in(folder, List.of(jar));
    }

    @Test
    void theBuildFindsHeadButCannotTellWhetherFilesHadChanged() throws Exception {
        assertEquals(Optional.empty(), built("", JAR), "no clone");
        Files.writeString(folder.resolve("HEAD"), "ref: refs/heads/main\n");
        assertEquals(Optional.empty(), built("", JAR), "no commit yet");

        Files.writeString(folder.resolve("packed-refs"), OLD + " refs/heads/main\n" + NEW + " refs/heads/main2\n");
        assertEquals(OLD, built("", JAR).orElseThrow().hash());
        Files.writeString(Files.createDirectories(folder.resolve("refs/heads")).resolve("main"), NEW + "\n");
        assertEquals(NEW, built("", JAR).orElseThrow().hash());
        Files.writeString(folder.resolve("HEAD"), OLD + "\n");
        ImageCommit detached = built("", JAR).orElseThrow();

        assertEquals(Map.of("glomers-commit", OLD, "glomers-dirty", "unknown"), detached.facts(false));
        assertEquals("commit aaaaaaa?", ProvenanceLines.inWords(detached.facts(true)));
    }

    @Test
    void anImageIsAsItsCommitOnlyIfItsBuildSaidSoAndItStillHasItsJars() throws Exception {
        assertEquals(Optional.of(new ImageCommit(NEW, Optional.of(false))), built(NEW, JAR));
        assertEquals(Optional.of(new ImageCommit(NEW, Optional.of(true))), built(NEW + "+", JAR));
        assertEquals(Optional.of(new ImageCommit(NEW, Optional.of(true))), built(NEW, "d".repeat(64)));
    }
}
