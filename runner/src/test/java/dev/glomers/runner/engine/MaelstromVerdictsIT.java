package dev.glomers.runner.engine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In virtual time, Maelstrom gives nodes with ordinary mistakes the verdicts that it gives them on the real clock. */
@Tag("long")
final class MaelstromVerdictsIT {
    private static final Path CORPUS = Path.of("../measurements/official-verdicts/development")
            .toAbsolutePath()
            .normalize();

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            greets_peers.py         | echo       | node-count: 5, rate: 10                                        | 0 | valid
            one_read.py             | echo       | node-count: 1, rate: 50                                        | 1 | Read stdin line by line
            key_order.py            | kafka      | node-count: 1, concurrency: 2, key-count: 1, rate: 60          | 1 | sort its keys
            stale_read.py           | g-counter  | node-count: 3, rate: 50, stale-reads: true                    | 1 | an old value
            unlocked_stdout.py      | unique-ids | node-count: 1, concurrency: 8, rate: 1000, availability: total | 1 | with a lock
            unlocked_dup.py         | unique-ids | node-count: 1, concurrency: 8, rate: 1000, availability: total | 1 | with a lock
            unlocked_writev.py      | unique-ids | node-count: 1, concurrency: 8, rate: 1000, availability: total | 1 | with a lock
            worker_per_processor.py | broadcast  | node-count: 3, rate: 10                                        | 0 | valid
            replies_in_order.js     | kafka      | node-count: 2, concurrency: 2n, rate: 1000                     | 1 | invalid
            """)
    void aNodeGetsTheOfficialVerdictWithItsReason(
            String node, String workload, String options, int exitCode, String words) throws IOException {
        needs(Need.MAELSTROM, node.endsWith(".js") ? Need.NODE_JS : Need.PYTHON, Need.VIRTUAL_TIME);
        String experiment = "{question: Does it pass, workload: %s, node: '%s', options: {%s, time-limit: 3}}"
                .formatted(workload, CORPUS.resolve(node), options);
        Path file = Files.writeString(folder.resolve("trial.yaml"), experiment);

        Printed printed = Printed.by(List.of(
                "run",
                file.toString(),
                "--engine=local",
                "--clock=virtual",
                "--seed=1",
                "--no-shrink",
                "--results=" + folder.resolve("results")));

        assertEquals(exitCode, printed.exitCode(), printed::toString);
        assertTrue(printed.out().replaceAll("\\s+", " ").contains(words), printed::toString);
    }
}
