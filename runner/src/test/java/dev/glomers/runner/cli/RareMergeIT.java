package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store merges its files after each 100 writes of a process, and loses data if it is killed at one call of that. */
@Tag("long")
@Tag("release")
final class RareMergeIT {
    private static final Path STORE = Path.of("src/test/resources/hunted/rare-merge");

    @Test
    void theDefaultHuntLetsTheStoreReachItsMergeAndKillsItThere(@TempDir Path directory) throws IOException {
        needs(Need.VIRTUAL_TIME);
        Path experiment = Files.copy(STORE.resolve("experiment.yaml"), directory.resolve("experiment.yaml"));
        Files.copy(STORE.resolve("store.py"), directory.resolve("store.py"));
        Files.writeString(
                directory.resolve("glomers.py"), Printed.by("library", "python").out());
        List<String> line = new ArrayList<>(List.of(
                "hunt",
                experiment.toString(),
                "--results",
                directory.resolve("results").toString()));
        line.addAll(List.of("-j 1 --seeds 18 --budget 1h --until lost-element --no-shrink".split(" ", -1)));

        Printed hunt = Printed.by(line);

        assertEquals(1, hunt.exitCode(), hunt::toString);
        assertTrue(hunt.out().contains("experiment: lost-element"), hunt::toString);
    }
}
