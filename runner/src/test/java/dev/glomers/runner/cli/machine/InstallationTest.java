package dev.glomers.runner.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.engine.JarHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    @TempDir
    private Path folder = Path.of("");

    private Path unpacked = Path.of("");
    private Installation installation = new Installation(Path.of(""));

    @BeforeEach
    void unpack() throws IOException {
        unpacked = folder.resolve("glomers-1.0.0");
        installation = new Installation(folder.resolve("prefix"));
        for (String file : List.of(
                "LICENSE",
                "NOTICE",
                "bin/bench",
                "bin/glomers",
                "docs/README.md",
                "node/examples/README.md",
                "tracer/README.md",
                "experiments/old.yaml",
                "lib/glomers.jar",
                "licenses/libraries.txt",
                "share/bash-completion/completions/glomers",
                "share/zsh/site-functions/_glomers")) {
            Files.createDirectories(unpacked.resolve(file).getParent());
            Files.writeString(unpacked.resolve(file), "1");
        }
    }

    private List<String> filesIn(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> top.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void anUpgradeReplacesWhatWasInstalledAndNothingElse() throws IOException {
        installation.install(unpacked);
        Files.writeString(installation.folder().resolve("lib/glomers-17.jsa"), "of the old jar");
        JarHash.of(installation.folder().resolve("lib/glomers.jar"));
        Files.writeString(installation.folder().resolve("experiments/mine.yaml"), "mine");
        Files.move(unpacked.resolve("experiments/old.yaml"), unpacked.resolve("experiments/new.yaml"));
        Files.writeString(unpacked.resolve("lib/glomers.jar"), "2");
        installation.install(unpacked);
        assertEquals("2", Files.readString(installation.folder().resolve("lib/glomers.jar")));
        assertEquals(
                List.of("mine.yaml", "new.yaml"), filesIn(installation.folder().resolve("experiments")));
        assertEquals(
                List.of("glomers.jar", "installed-files"),
                filesIn(installation.folder().resolve("lib")));
        assertEquals("1", Files.readString(installation.prefix().resolve("bin/glomers")));
    }

    @Test
    void theManualIsInstalled() throws IOException {
        installation.install(unpacked);
        assertEquals(List.of("README.md"), filesIn(installation.folder().resolve("docs")));
    }

    @Test
    void aRemovalLeavesWhatTheUserHasMade() throws IOException {
        Path other =
                Files.createDirectories(installation.prefix().resolve("bin")).resolve("other");
        Files.writeString(other, "another program");
        installation.install(unpacked);
        Path result = Files.createDirectories(installation.folder().resolve("results"))
                .resolve("index.html");
        Files.writeString(result, "found");
        installation.remove();
        assertEquals(List.of("bin/other", "lib/glomers/results/index.html"), filesIn(installation.prefix()));
    }

    @Test
    void anotherProgramOfThatNameIsAnObstacle() throws IOException {
        Path bench =
                Files.createDirectories(installation.prefix().resolve("bin")).resolve("bench");
        Files.writeString(bench, "another program");
        assertEquals(List.of(bench), installation.obstacles(unpacked));
    }

    @Test
    void aFileOfTheUserWhereOneOfOursBelongsIsAnObstacleAndAnInstalledOneIsNot() throws IOException {
        Path own = Files.createDirectories(installation.folder().resolve("bin")).resolve("glomers");
        Files.writeString(own, "my own script");
        assertEquals(List.of(own), installation.obstacles(unpacked));

        Files.delete(own);
        installation.install(unpacked);
        assertEquals(List.of(), installation.obstacles(unpacked));
    }
}
