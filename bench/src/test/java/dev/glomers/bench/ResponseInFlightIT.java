package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A response that has left a machine arrives although the power fails, so latency hides no premature acknowledgement. */
class ResponseInFlightIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"wrong, 1", "correct, 0"})
    void anAcknowledgementBeforeItsSyncShows(String variant, int lost) throws IOException {
        Files.writeString(directory.resolve("system.yaml"), """
                services:
                  store: {command: [%s, "%s", %s]}
                workload:
                  port: 8080
                  requests:
                    add: {value: $unique, http: POST /$value}
                    read: {read-only: true, at-end: only, http: GET /, result: $reply}
                  check: set
                  recovery-limit: 15 s
                """.formatted(
                        DiskRuns.PYTHON, DiskRuns.fixture("http_store.py"), variant));
        Files.writeString(directory.resolve("scenario.txt"), """
                test --system ./system.yaml --concurrency 1
                500 client 0 add 1
                1000 start-power-failure store {:during-sync 1}
                1010 client 0 add 2
                2000 stop-power-failure
                9000 client 0 read nil {:final? true}
                * -> * 5ms
                """);

        BenchRun run = BenchRun.of(directory, List.of("test", "--scenario", "scenario.txt"));

        assertEquals(lost, run.exitCode(), run::toString);
        assertEquals(String.valueOf(lost), run.result("workload", "lost-count"), run::toString);
    }
}
