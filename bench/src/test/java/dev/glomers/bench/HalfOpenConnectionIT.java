package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reset can reach only one end of a connection. */
class HalfOpenConnectionIT {
    @ParameterizedTest
    @CsvSource({"'', silent, 0", "{:one-sided true}, silent, 1", "{:one-sided true}, keepalive, 0"})
    void onlyAOneSidedResetStrandsASubscriberWithoutKeepalive(
            String parameters, String variant, String lost, @TempDir Path directory) throws IOException {
        Path scenario = Files.writeString(directory.resolve("scenario.txt"), """
                1000 start-reset n0 %s
                1000 stop-reset
                5000 client 0 add 1
                9000 client 1 read nil {:final? true}
                """.formatted(parameters));

        BenchRun run = DiskRuns.test(
                directory,
                "--node-count 2 --concurrency 2 --scenario " + scenario,
                DiskRuns.fixture("subscriber.py"),
                variant);

        assertEquals(lost, run.result("workload", "lost-count"), run::toString);
    }
}
