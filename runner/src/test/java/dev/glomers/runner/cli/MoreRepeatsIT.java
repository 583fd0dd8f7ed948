package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code glomers run --resume --repeats}. */
final class MoreRepeatsIT {
    private static final String EXPERIMENT = """
        question: What does latency cost?
        workload: broadcast
        node: broadcast
        options: {node-count: 3, time-limit: 2}
        matrix: {latency: [10, 50 ms]}
        repeats: 2
        """;

    private static final String ECHO = """
        import json, sys, time
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            time.sleep(float(open("delay.txt").read()))
            reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;

    @TempDir
    private Path directory = Path.of("");

    private String shell(int exitCode, String line) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", line.replace("glomers ", "\"$0\" "), RunnerProcess.LAUNCHER);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new RunnerProcess(process, output).expect(exitCode);
    }

    private Run newest() {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0));
    }

    private static List<SortedMap<String, Double>> metrics(Run run) {
        return run.cells().stream().map(CellRecord::metrics).toList();
    }

    @Test
    void aRunKeepsItsTestsAndGetsThoseOfALargerRun() throws Exception {
        Path file = Files.writeString(directory.resolve("trial.yaml"), EXPERIMENT);
        shell(0, "glomers run trial.yaml --seed 7 --rate 20");
        Run first = newest();

        shell(0, "glomers run trial.yaml --seed 7 --rate 20 --resume --repeats 3");
        Files.writeString(file, EXPERIMENT.replace("repeats: 2", "repeats: 4"));
        String screen = shell(0, "cd results && glomers run --resume trial/*Z --repeats 4");

        Run grown = newest();
        assertTrue(screen.contains("6 of 8 tests are finished") && screen.contains("Report: "), screen);
        assertEquals(first.directory(), grown.directory());
        assertTrue(grown.cells().containsAll(first.cells()));
        shell(0, "glomers run trial.yaml --seed 7 --rate 20");
        assertEquals(metrics(newest()), metrics(grown));
    }

    @Test
    void aRunGetsNoRepeatsFromANodeWhoseFilesHaveChanged() throws Exception {
        needs(Need.LINUX);
        Files.writeString(directory.resolve("echo.py"), ECHO);
        Files.writeString(
                directory.resolve("trial.yaml"),
                "{question: Q, workload: echo, node: {command: [python3, echo.py]}, options: {node-count: 1, time-limit: 1}}");
        shell(0, "echo 0.01 > delay.txt && glomers run trial.yaml");
        String more = " > delay.txt && glomers run --resume results/trial/*Z --repeats 2";

        assertTrue(shell(2, "echo 0.05" + more).contains("changed"));
        assertEquals(1, newest().cells().size());

        shell(0, "echo 0.01" + more);
        assertEquals(2, newest().cells().size());
    }
}
