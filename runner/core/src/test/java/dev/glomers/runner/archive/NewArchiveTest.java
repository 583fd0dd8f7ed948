package dev.glomers.runner.archive;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewArchiveTest {
    @Test
    void gitIgnoresANewArchiveUntilTheUserDecidesOtherwise(@TempDir Path directory) throws IOException {
        Archive archive = Archive.open(directory.resolve("results"));
        Path ignored = archive.folder().resolve(".gitignore");

        archive.create();
        assertTrue(Files.readAllLines(ignored).contains("*"));

        Files.createDirectory(archive.folder().resolve("broadcast"));
        Files.delete(ignored);
        archive.create();
        assertFalse(Files.exists(ignored));
    }

    @Test
    void gitTakesNoRawFileOfARunAmongTheUsersFiles(@TempDir Path directory) throws Exception {
        needs(Need.GIT);
        Files.writeString(directory.resolve("results.edn"), "the user's");
        Path run = SampleRuns.broadcast(Archive.open(directory));
        List<String> raw = List.of(
                "store/run.json.private",
                "cells.zip",
                "cells/a/results.edn",
                "cells/a/.work/log",
                "cells/a/tries/1/console.txt",
                "cells/a/store/node-logs/n0.log",
                "finds/a/store/history.edn");
        List<String> others = List.of("report.md", "cells/a/cell.json", "cells/a/store/plan.json", "../../results.edn");
        for (String name : Stream.concat(raw.stream(), others.stream()).toList()) {
            Files.createDirectories(run.resolve(name).resolveSibling(""));
            Files.writeString(run.resolve(name), "text");
        }

        Process git = new ProcessBuilder("sh", "-c", "git init -q && git add . && git ls-files -z")
                .directory(directory.toFile())
                .start();

        List<Path> added = Stream.of(new String(git.getInputStream().readAllBytes(), UTF_8).split("\0", -1))
                .map(directory::resolve)
                .toList();
        raw.forEach(name -> assertFalse(added.contains(run.resolve(name)), name));
        others.forEach(name -> assertTrue(added.contains(run.resolve(name).normalize()), name));
    }

    @Test
    void gitIgnoresAnArchiveThatWasMadeAsAnEmptyDirectory(@TempDir Path directory) throws IOException {
        Archive.open(directory).create();

        assertTrue(Files.readAllLines(directory.resolve(".gitignore")).contains("*"));
    }
}
