package dev.glomers.bench.input.workload;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request with {@code twice} meets a restart, although no kill comes while it is on its way. */
class RetriedCallIT {
    private static final String SYSTEM = """
            services:
              app: {command: [/usr/bin/python3, '%s', %s]}
            workload:
              login: {http: POST /login, capture: {token: $reply.token}}
              headers: {Token: $token}
              requests:
                pay: {value: $unique, twice: true, http: POST /payments/$value, refused: [401, 409]}
                list: {read-only: true, at-end: only, http: GET /payments, result: $reply}
              check: {once: {request: pay, effects: list}}
            """;

    @ParameterizedTest
    @CsvSource({"forgets, false", "keeps, true", "refuses, true"})
    void onlyAServiceThatForgetsItsKeysPaysTwice(String mode, String isValid, @TempDir Path directory)
            throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Path service = Path.of("src/test/resources/nodes/payments.py").toAbsolutePath();
        Files.writeString(directory.resolve("app.yaml"), SYSTEM.formatted(service, mode));
        Files.writeString(directory.resolve("kill.txt"), """
                test --system ./app.yaml
                0 client 0 pay 1
                500 kill app
                3000 start app
                9000 client 0 list
                """);

        BenchRun run = BenchRun.of(directory, "test --scenario kill.txt");

        assertEquals(isValid, run.result("workload", "valid?"), run::toString);
        assertTrue(run.history().clientOps().anyMatch(op -> op.isMarked(Exchange.RETRIED_AFTER_RESTART)));
    }
}
