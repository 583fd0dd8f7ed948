package dev.glomers.runner.engine.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an image is made of: this checkout's own files, and a made-up one's. */
final class CheckoutTest {
    private static final Checkout OURS =
            new Checkout(Path.of("../..").toAbsolutePath().normalize());

    @TempDir
    private Path folder = Path.of("");

    private Checkout checkout(String ignored) throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), "ARG A=1\nARG B\n  ARG C=3\n");
        Files.writeString(folder.resolve(".dockerignore"), ignored);
        return new Checkout(folder);
    }

    @Test
    void aFolderWithoutSourcesIsTold() {
        UserError refused = assertThrows(UserError.class, new Checkout(folder)::check);

        assertTrue(refused.isInput());
        assertTrue(refused.text().startsWith("found no Dockerfile in " + folder), refused.text());
        assertTrue(refused.text().contains("clone it with git, and run ./glomers image build there"), refused.text());
    }

    @Test
    void jarsThatAreMissingAreNamedWithTheMend() throws IOException {
        Path jar = folder.resolve("bench/target/bench.jar");
        Files.createDirectories(jar.getParent());
        Files.writeString(jar, "x");

        UserError refused = assertThrows(UserError.class, checkout("*\n")::check);

        assertEquals(
                "found no node/target/node.jar, no runner/target/glomers.jar in " + folder
                        + "\n    build them first: mvn -DskipTests package",
                refused.text());
    }

    @Test
    void ourDockerfileSaysWhichMaelstromItTakes() {
        Map<String, String> defaults = OURS.defaults();

        assertEquals("0.2.4", defaults.get("MAELSTROM_VERSION"));
        assertEquals("0.2.4", MaelstromRelease.of(OURS, null, null).version());
        assertEquals(
                "https://github.com/jepsen-io/maelstrom/releases/download/v0.2.4/maelstrom.tar.bz2",
                MaelstromRelease.of(OURS, null, null).url().toString());
    }

    @Test
    void aMaelstromThatIsNotTheReleaseIsShownWithTheHashOfItsTarball() {
        String released = OURS.defaults().get("MAELSTROM_SHA256");

        assertEquals("maelstrom 0.2.4", OURS.harness(image(Map.of("glomers.maelstrom-sha256", released))));
        assertEquals("maelstrom 0.2.4", OURS.harness(image(Map.of())));
        assertEquals(
                "maelstrom 0.2.4 (tarball 40457610a5c8)",
                OURS.harness(image(Map.of("glomers.maelstrom-sha256", "40457610a5c87b679ee88422ccf6"))));
    }

    private static GlomersImage image(Map<String, String> more) {
        TreeMap<String, String> labels = new TreeMap<>(Map.of("glomers.harness", "maelstrom 0.2.4"));
        labels.putAll(more);
        return new GlomersImage("sha256:0", List.of("glomers"), labels, "/work", Instant.EPOCH, 0);
    }

    @Test
    void onlyDefaultsOfTheDockerfileAreRead() throws IOException {
        assertEquals(new TreeMap<>(Map.of("A", "1")), checkout("*\n").defaults());
    }

    @Test
    void ourDockerignoreIsUnderstoodAndTheJarsAreInTheContext() {
        List<String> context = OURS.context();

        assertTrue(
                context.containsAll(List.of(
                        "Dockerfile",
                        "docker",
                        "node/target/node.jar",
                        "bench/target/bench.jar",
                        "runner/target/glomers.jar",
                        MaelstromRelease.FILE)),
                context::toString);
    }

    @Test
    void notationOfDockerignoreThatIsNotUnderstoodIsRefused() throws IOException {
        for (String text : List.of("", "!a\n", "*\nb\n", "*\n!*.jar\n")) {
            Checkout checkout = checkout(text);
            assertThrows(UserError.class, checkout::context, text);
        }
        assertEquals(
                List.of("a", "b/c.d"),
                checkout("# says\n*\n\n!a\n!b/c.d\n").context().subList(0, 2));
    }

    @Test
    void theDaemonGetsWhatIsLetInButSourcesAndTheReleaseFromItsOwnPlace() throws IOException {
        Files.createDirectories(folder.resolve("node/src/main/java"));
        Files.writeString(folder.resolve("node/src/main/java/Main.java"), "class Main {}");
        Checkout checkout = checkout("*\n!docker\n!absent\n!node/src/main\n!" + MaelstromRelease.FILE + "\n");
        Files.createDirectories(folder.resolve("docker/deep"));
        Path script = Files.writeString(folder.resolve("docker/deep/run"), "#!/bin/sh\n");
        assertTrue(script.toFile().setExecutable(true));
        Files.writeString(folder.resolve("secret"), "s");
        Path release = Files.writeString(folder.resolve("elsewhere.tar.bz2"), "release");
        Path tar = folder.resolve("context.tar");

        checkout.writeContext(Optional.of(release), tar);

        try (TarFile written = new TarFile(tar)) {
            List<TarArchiveEntry> entries = written.getEntries();
            assertEquals(
                    List.of("docker/deep/run", "node/src/main/", MaelstromRelease.FILE),
                    entries.stream().map(TarArchiveEntry::getName).toList());
            assertEquals(
                    List.of(0755, 0755, 0644),
                    entries.stream().map(entry -> entry.getMode() & 0777).toList());
        }
    }
}
