package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bench orders} as a user runs it. */
class OrdersIT {
    @TempDir
    Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(directory.resolve("shrunk.txt"), """
                test -w lin-kv --bin lost-updates.py --node-count 1 --concurrency 2
                seed 1
                0 client 0 write [0 1]
                10 client 0 cas [0 [1 2]]
                20 client 1 cas [0 [1 3]]
                * -> * 0.5ms
                """);
    }

    @Test
    @Tag("long")
    void aNodeThatWasLuckyFailsInAnotherOrder() throws IOException {
        needs(Need.VIRTUAL_TIME);
        String node = "lost-updates.py";
        Files.copy(Path.of("src/test/resources/nodes", node), directory.resolve(node), COPY_ATTRIBUTES);
        BenchRun lucky = BenchRun.of(directory, "test --scenario shrunk.txt");
        assertEquals(Bench.VALID, lucky.exitCode(), lucky::toString);

        BenchRun wrong = BenchRun.of(directory, "orders shrunk.txt");
        assertEquals(Bench.INVALID, wrong.exitCode(), wrong::toString);
        assertTrue(wrong.console().contains(" fails\n"), wrong::toString);
        assertTrue(wrong.console().contains("Look at it: order.svg"), wrong::toString);
        assertTrue(Files.readString(directory.resolve("order.svg")).contains("✗ "), "with what is wrong");
        BenchRun again = BenchRun.of(directory, "test --scenario order.txt");
        assertEquals(Bench.INVALID, again.exitCode(), again::toString);

        BenchRun right = BenchRun.of(directory, "orders shrunk.txt --budget 600 -- right");
        assertEquals(Bench.VALID, right.exitCode(), right::toString);
        assertTrue(right.console().contains("valid in every order"), right::toString);
    }

    @Test
    void whatWasNotPlayedIsUnknown() {
        BenchRun run = BenchRun.of(directory, "orders shrunk.txt --program lin-kv --trials 1");
        assertEquals(Bench.UNKNOWN, run.exitCode(), run::toString);
        assertTrue(run.console().contains(" did not run, and may fail."), run::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders | Expected a scenario with ops, as in bench orders shrunk.txt",
                "orders nowhere.txt | Failed to read \"--scenario nowhere.txt\": there is no such file",
                "orders shrunk.txt --program lin-kv --clock real | bench orders needs virtual time",
                "orders shrunk.txt --program lin-kv --late x | --late: found \"x\"; expected a whole number",
                "orders shrunk.txt --program lin-kv --late -1 | Failed to validate \"--late -1\": Must be a whole number",
            })
    void aMistakeIsExplained(String example) {
        String[] parts = example.split(" \\| ", -1);
        BenchRun run = BenchRun.of(directory, parts[0]);
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode(), run::toString);
        assertTrue(run.console().contains(parts[1]), run::toString);
    }
}
