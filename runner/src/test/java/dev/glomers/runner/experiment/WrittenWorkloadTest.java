package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Experiments that spell out their workload, which the core reads only together with the applications. */
final class WrittenWorkloadTest {
    private static void assertRefused(String yaml, String expected) {
        ReadResult result =
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
        assertEquals(
                List.of(expected.strip()),
                assertInstanceOf(ReadResult.Rejected.class, result, result::toString).problems().stream()
                        .map(Object::toString)
                        .toList());
    }

    @Test
    void aWorkloadInAnExperimentIsFoundFromAnotherFolder() throws IOException {
        Path folder = Files.createTempDirectory(Path.of("target"), "experiment");
        Path file = Files.writeString(folder.resolve("store.yaml"), """
            question: Does it keep its values?
            node: echo
            workload:
              requests: {read: {read-only: true, send: {type: read, key: 1}, reply: {value: any}}}
              check: {linearizable: cas-register}
            """);
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file);
        assertInstanceOf(ReadResult.Accepted.class, result, result::toString);
    }

    @Test
    void aMistakeInAWorkloadOfItsOwnIsReportedOnce() {
        String workload = """
                question: q
                node: echo
                workload:
                  requests:
                    acquire: {send: {type: acquire}}
                    release: {after: aquire, send: {type: release}}
                  check: lock
                """;
        assertRefused(workload, """
            x.yaml:6:22: workload.requests.release.after: found "aquire"; did you mean acquire?
                expected another request: acquire
            """);
    }
}
