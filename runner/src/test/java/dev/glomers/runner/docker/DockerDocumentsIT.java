package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.glomers.runner.DocumentedCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs each command in the documents that needs Docker. */
@NeedsDocker
@Tag("release")
final class DockerDocumentsIT {
    private static final String IMAGE = "glomers-it:documented";
    private static final String OWN = "my/image";
    private static final Pattern DOCKERFILE = Pattern.compile("```dockerfile\nFROM glomers\n(.*?)```", Pattern.DOTALL);

    /**
     * Changes some words of the commands. Images get other names, since this machine may have an image {@code glomers}.
     * Builds get the release of the tests, and experiments run only one cell. A solution takes the place of the working directory.
     */
    private static final String CHANGES = """
            set -eu
            mkdir -p results store
            [[ ! -d .maelstrom ]] || cp .maelstrom/maelstrom.tar.bz2 .
            change() { # WORD...
              local word
              words=()
              for word; do
                case $word in
                  glomers) words+=("$IMAGE") ;;
                  my/image) words+=("$IMAGE-own") ;;
                  gossip-glomers) words+=(gossip-glomers --only 1-echo) ;;
                  "$PWD:/work") words+=("$SOLUTION:/work") ;;
                  build) words+=(build "${build[@]}") ;;
                  *) words+=("$word") ;;
                esac
              done
            }
            docker() {
              local build=(--force-rm --build-arg "MAELSTROM_SHA256=$SHA256")
              change "$@"
              command docker "${words[@]}"
            }
            glomers() {
              local build=(--sha256 "$SHA256" --tag "$IMAGE")
              [[ $* == *--maelstrom-tarball* ]] || build+=(--maelstrom-tarball maelstrom.tar.bz2)
              change "$@"
              [[ $* != run* || $* == *--image* ]] || words+=(--image "$IMAGE")
              "$PROJECT/glomers" "${words[@]}"
            }
            """;

    @AfterEach
    void removeImages() throws IOException, InterruptedException {
        Command.docker("rmi", IMAGE, IMAGE + "-own").run();
    }

    @TestFactory
    Stream<DynamicTest> eachCommandThatNeedsDockerWorks() throws IOException {
        List<DocumentedCommands> blocks = DocumentedCommands.all().stream()
                .filter(block -> block.whyNotRun()
                        .map(DocumentedCommands.NEEDS_DOCKER::equals)
                        .orElse(false))
                .toList();
        assertFalse(blocks.isEmpty());
        return blocks.stream().map(block -> dynamicTest(block.location(), () -> run(block.script())));
    }

    private void run(String script) throws IOException, InterruptedException {
        Command.docker("tag", MaelstromImage.name(), IMAGE).run().expect(0);
        // shell: does what a reader of the page does
        Command.of("bash", "-c", CHANGES + script.replace("./glomers ", "glomers "))
                .with("IMAGE", IMAGE)
                .with("SHA256", MaelstromImage.sha256())
                .with("SOLUTION", solution().toString())
                .with("PROJECT", Command.project().toString())
                .in(script.contains(OWN) ? withNodeAndDockerfile() : MaelstromImage.context())
                .run()
                .expect(0);
    }

    /** A folder with a node for challenge 1, to which any user of a container can write. */
    private static Path solution() throws IOException {
        Path folder =
                Files.createDirectories(Path.of("target", "documented-solution").toAbsolutePath());
        Files.writeString(folder.resolve("echo.py"), Files.readString(LanguagesIT.NODES.resolve("echo.py")));
        return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** A folder with the Dockerfile of the page, and with a node that needs the package from it. */
    private Path withNodeAndDockerfile() throws IOException {
        Matcher documented =
                DOCKERFILE.matcher(Files.readString(Command.project().resolve("docs/experiments.md")));
        assertTrue(documented.find(), "docs/experiments.md has no Dockerfile that begins with FROM glomers");
        Path folder =
                Files.createDirectories(Path.of("target", "documented-image").toAbsolutePath());
        Files.writeString(folder.resolve("Dockerfile"), "FROM " + IMAGE + "\n" + documented.group(1));
        String echo = Files.readString(LanguagesIT.NODES.resolve("echo.py"));
        Path node = Files.writeString(
                folder.resolve("my-node.py"), echo.replace("import json\n", "import json\nimport sortedcontainers\n"));
        // Another user than ours runs it, in the container.
        for (Path each : List.of(folder, node)) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return folder;
    }
}
