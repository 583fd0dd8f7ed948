package dev.glomers.bench.process.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.RunScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds images in a JVM whose docker is a script. It prints ids as Podman does, and gives each build a new one, as the
 * containerd image store does. {@code .ci/other-engines} tests the real engines.
 */
final class OtherEnginesIT {
    private static final String DOCKER = """
            #!/bin/sh
            for id; do :; done
            id=${id#sha256:}
            case $* in
              build*)
                echo >>builds
                id=$(printf %064d "$(wc -l <builds)")
                cp source "images/$id" && echo "sha256:$id" >"${2#--iidfile=}" ;;
              *.Id*) [ -e "images/$id" ] && echo "$id" ;;
              *.RootFS*) echo "answer:sha256:$(cat "images/$id")" ;;
              *.RepoTags*) echo answer:0 ;;
              rmi*) rm "images/$id" ;;
              save*) [ -e "images/$id" ] && cp image.tar "${2#--output=}" ;;
            esac
            """;

    /** Prints for each build which digest it has, whether it was unpacked, and how many images the engine then has. */
    static final class Builds {
        private static final Path IMAGES = Path.of("images");

        private Builds() {}

        public static void main(String[] arguments) throws IOException {
            Images.reportTo(step -> System.out.print(step.startsWith("Unpacking") ? "unpacked " : ""));
            build("a");
            build("a");
            build("b");
            TemporaryDirectory.delete(IMAGES);
            build("a");
            TemporaryDirectory.delete(Images.cache());
            build("a");
        }

        private static void build(String source) throws IOException {
            Files.createDirectories(IMAGES);
            Path file = Files.writeString(Path.of("source"), source);
            ImageBuild build = new ImageBuild(file, file, new TreeMap<>(), Optional.empty());
            Image image = RunScope.call(() -> Images.built(build));
            System.out.println(image.digest().replaceFirst("sha256:0*", "") + " of "
                    + ImageTree.children(IMAGES).size());
        }
    }

    @Test
    void anUnchangedBuildKeepsItsDigestAndLeavesNoFurtherImage(@TempDir Path engine) throws IOException {
        assertTrue(Files.writeString(engine.resolve("docker"), DOCKER).toFile().setExecutable(true));
        new ArchiveBuilder()
                .file("serve", "")
                .writeImage(engine.resolve("image.tar"), ArchiveBuilder.ARCHITECTURE, "{}");
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Builds.class.getName());
        java.environment().put("PATH", engine + ":" + System.getenv("PATH"));
        java.environment().put("XDG_CACHE_HOME", engine.resolve("cache").toString());

        Process builds =
                java.directory(engine.toFile()).redirectErrorStream(true).start();

        assertEquals(
                List.of("unpacked 1 of 1", "1 of 1", "unpacked 3 of 2", "1 of 1", "unpacked 1 of 1"),
                new String(builds.getInputStream().readAllBytes(), UTF_8)
                        .lines()
                        .toList());
    }
}
