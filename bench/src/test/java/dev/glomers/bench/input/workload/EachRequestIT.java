package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.cli.Bench;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test sends each request of its workload, or says that it has not. */
class EachRequestIT {
    @TempDir
    Path directory;

    private BenchRun run(String requests, String flags) throws IOException {
        Files.writeString(directory.resolve("w.yaml"), """
                workload:
                  check: unique-ids
                  requests:
                    generate: {weight: 100, @}
                %s""".formatted(requests.indent(4))
                .replace("@", "send: {type: generate}, reply: {id: any}"));
        return BenchRun.of(directory, "test -w ./w.yaml --program unique-ids --seed 1 " + flags);
    }

    private static List<String> sent(BenchRun run) {
        return run.history().clientOps().map(Op::f).distinct().sorted().toList();
    }

    @Test
    void bothRequestsThatFollowAnotherAreSent() throws IOException {
        String requests = "one: {after: generate, @}\nother: {after: generate, @}";

        assertEquals(List.of("generate", "one", "other"), sent(run(requests, "--time-limit 20")));
    }

    @Test
    void requestsThatOnlyFollowEachOtherMakeTheVerdictUnknown() throws IOException {
        BenchRun run = run("one: {after: other, @}\nother: {after: one, @}", "--time-limit 2");

        assertEquals(":unknown", run.result("valid?"), run::toString);
    }

    @Test
    void aRequestThatTheSeedLeavesOutGetsAWarning() throws IOException {
        BenchRun run = run("rare: {@}", "--time-limit 1");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.toString().contains("The test never sent rare"), run::toString);
    }
}
