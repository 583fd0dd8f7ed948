package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.checkers.text.Warning;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class TracerTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void eachTestHasACoreOfItsOwn() throws Exception {
        Tracer tracer = new Tracer("/virtual-time", 2);
        HarnessOutcome ended = new HarnessOutcome.Failed("none");

        tracer.run(7, (outer, freeOuter) -> {
            assertEquals(command("-s 7 -p 0 -r store/virtual-time.json"), outer);
            return tracer.run(8, (inner, freeInner) -> {
                assertEquals(command("-s 8 -p 1 -r store/virtual-time.json"), inner);
                return ended;
            });
        });

        assertSame(ended, tracer.run(9, (next, freeNext) -> ended));
    }

    private static List<String> command(String options) {
        return List.of(("/virtual-time " + String.join(" ", Tracer.RULES) + " " + options).split(" "));
    }

    @Test
    @Timeout(60)
    void theNextTestGetsTheCoreWhileAStoreIsCopied() throws Exception {
        Tracer tracer = new Tracer("/virtual-time", 1);
        HarnessOutcome ended = new HarnessOutcome.Failed("none");

        HarnessOutcome outcome = tracer.run(7, (first, freeFirst) -> {
            freeFirst.run();
            return tracer.run(8, (next, freeNext) -> ended);
        });

        assertSame(ended, outcome);
    }

    @Test
    void theReportSaysHowMuchTheNodesComputedAndWhetherTheTestRepeats() throws Exception {
        Path report = Files.createDirectories(folder.resolve("store")).resolve("virtual-time.json");
        List<String> argv = List.of("test", "-w", "echo", "--bin", "/node/echo");
        String programs = """
            , "programs": [
              {"command": "git rev-parse HEAD", "processes": 1, "cpuSeconds": 9, "busiestSecond": 9},
              {"command": "python3 /node/echo -v", "processes": 5, "cpuSeconds": 2.5, "busiestSecond": 0.25,
               "startSeconds": 13}]}\
            """;

        String cause = """
            , "firstSleep": {"program": "cat", "thread": 7, "syscall": "openat", "atSeconds": 1.5}\
            """;

        Files.writeString(
                report, "{\"sleptInKernel\": 1, \"interruptedLoops\": 2, \"interruptedAt\": 5" + cause + programs);
        TracerReport test = TracerReport.read(folder, argv).orElseThrow();
        assertEquals(
                new TracerReport(
                        1,
                        2,
                        5,
                        2.5,
                        0.25,
                        13,
                        "It first happened at 1.5 s, in thread 7 of cat, in the system call openat."),
                test);
        assertEquals(3, test.guesses(10));
        assertEquals(
                List.of(Warning.Kind.NONDETERMINISM, Warning.Kind.SLOW_START),
                test.warnings(10).stream().map(Warning::kind).toList());
        assertEquals(1, test.guesses(4), "the analysis does not count");
        assertEquals(Optional.empty(), TracerReport.lastSeen(folder));
    }

    @Test
    void theReportOfAKilledTestSaysWhatItWasDoing() throws Exception {
        Path report = Files.createDirectories(folder.resolve("store")).resolve("virtual-time.json");
        Files.writeString(
                report,
                "{\"virtualSeconds\": 36, \"secondsWithoutProgress\": 90, \"lastSeen\": \"thread 5 of java"
                        + " computed\"}");

        assertEquals(Optional.empty(), TracerReport.read(folder, List.of("--bin", "/node/echo")));
        assertEquals(
                Optional.of(
                        "thread 5 of java computed at 36 s of virtual time, and nothing else had happened for 90 s"),
                TracerReport.lastSeen(folder));
    }
}
