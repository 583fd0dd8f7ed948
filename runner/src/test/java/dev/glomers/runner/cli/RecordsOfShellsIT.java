package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resuming and merging compare what the commands of two shells have given their nodes. */
final class RecordsOfShellsIT {
    private static final String NODE = """
            #!/usr/bin/python3 -B
            import json
            import os
            import sys
            import time
            DELAY = 0
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                time.sleep(DELAY + int(os.environ.get("DELAY_MS", "0")) / 1000)
                if "DATA" in os.environ:
                    open(os.environ["DATA"]).read()
                reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                reply = {key: reply[key] for key in ("type", "in_reply_to", "echo") if key in reply}
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
            """;
    private static final String EXPERIMENT =
            "{question: How fast is it, workload: echo, node: %s, options: {node-count: 1, time-limit: 1}, repeats: 2}";
    private static final String KEY = "export GLOMERS_SHARD_KEY=6f1c0de24b7a9935e8d2417c0b5fa6e3; ";

    /** Leaves the files that the workflow for GitHub uploads. */
    private static final String PUBLISH = " && find shards -name store -prune -exec rm -r {} +";

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeNode() throws IOException {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("node.py"), NODE), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("echo.yaml"), EXPERIMENT.formatted("./node.py"));
    }

    private String shell(int exitCode, String line) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("GLOMERS", RunnerProcess.LAUNCHER);
        Process process = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new RunnerProcess(process, output).expect(exitCode);
    }

    private static String shard(int index) {
        return "\"$GLOMERS\" run echo.yaml --shard %s/2 --results shards/%1$s".formatted(index);
    }

    private String merge(int exitCode) throws Exception {
        return shell(exitCode, "\"$GLOMERS\" merge shards --results merged");
    }

    @Test
    @Tag("short")
    void aRunGetsNoRepeatsWithAnotherValueWhoseShortChecksumIsTheSame() throws Exception {
        shell(0, "DELAY_MS=157 \"$GLOMERS\" run echo.yaml --results results");

        String refusal = shell(2, "DELAY_MS=251 \"$GLOMERS\" run --resume results/echo/2* --repeats 4");

        assertTrue(refusal.contains("has changed"), refusal);
    }

    @Test
    @Tag("short")
    void shardsAreNotMergedIfANodeAmongTheFilesOfTheSystemHasChanged() throws Exception {
        needs(Need.NAMESPACES);
        Files.writeString(directory.resolve("echo.yaml"), EXPERIMENT.formatted("/usr/sbin/my-node"));
        Files.createDirectory(directory.resolve("installed"));
        // In a mount namespace, the test leaves nothing below /usr.
        Files.writeString(directory.resolve("shards.sh"), """
                mount --bind installed /usr/sbin && cp node.py installed/my-node && %s &&
                sed -i 's/^DELAY = 0/DELAY = 0.1/' installed/my-node && %s
                """.formatted(shard(1), shard(2)));
        shell(0, "unshare $([ $(id -u) = 0 ] || echo -r) -m sh shards.sh");

        assertTrue(merge(2).contains("my-node has changed"));
    }

    /** The changes that {@link ReuseIT} cannot make within one JVM. Each makes the node too slow for its limit. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"export DELAY_MS=100", "export BUILT_DELAY=0.1", "sed -i 's/^DELAY = 0/& + 0.1/' node.py"})
    void afterAChangeOfAVariableOrABuildTheResultEqualsAFreshOneOrIsRefused(String change) throws Exception {
        Files.writeString(directory.resolve("build.sh"), """
                sed "s/^DELAY = 0/& + ${BUILT_DELAY:-0}/" node.py >built && chmod +x built
                """);
        Files.writeString(directory.resolve("echo.yaml"), """
                question: How fast is it?
                workload: echo
                node: {command: [./built], build: sh build.sh}
                options: {node-count: 1, time-limit: 1}
                expectations: {op-latency.p50: "< 50 ms"}
                repeats: 2
                """);
        String run = "\"$GLOMERS\" run echo.yaml --no-shrink --results results";
        shell(0, run + " && " + shard(1));

        String changed = change + "; ";
        String refusal = shell(2, changed + "\"$GLOMERS\" run --resume results/echo/2* --repeats 4");
        shell(1, changed + run);
        shell(1, changed + run + " --fresh");
        shell(1, changed + shard(2));

        assertTrue(refusal.contains("began with something else"), refusal);
        merge(2);
    }

    @Test
    void publishedShardsAreComparedWithTheirKeyAndRefusedWithoutIt() throws Exception {
        Path data = directory.resolve("password.txt");
        Files.writeString(data, "hunter2");
        Files.writeString(
                directory.resolve("echo.yaml"),
                EXPERIMENT.formatted("{command: [./node.py], env: {DATA: password.txt, PASSWORD: letmein1}}"));
        shell(0, shard(1) + " && " + shard(2) + PUBLISH);
        assertTrue(merge(2).contains("GLOMERS_SHARD_KEY"));

        shell(0, KEY + "rm -r shards && " + shard(1) + " && " + shard(2) + PUBLISH);
        merge(0);
        String published = shell(0, "find shards -name '*.json' -exec cat {} +");
        for (String secret : List.of("hunter2", "letmein1")) {
            assertFalse(published.contains(secret), secret);
            assertFalse(published.contains(DigestUtils.sha256Hex(secret).substring(0, 8)), secret);
        }

        Files.writeString(data, "hunter3");
        shell(0, KEY + "rm -r shards/2 && " + shard(2) + PUBLISH);
        assertTrue(merge(2).contains("./password.txt has changed"));
    }

    @Test
    void aShortKeyIsRefused() throws Exception {
        assertTrue(shell(2, "GLOMERS_SHARD_KEY=secret " + shard(1)).contains("at least 32"));
        assertEquals(List.of(), Archive.runsBelow(directory));
    }

    @Test
    void shardsWithOtherBudgetsForRacesAreNotMerged() throws Exception {
        String experiment = "{question: Q, workload: echo, node: ./node.py, race-tests: true,"
                + " options: {node-count: 1, time-limit: 1}, cases: [{name: a}, {name: b, node: {command: [python3, -B, node.py]}}]}";
        Files.writeString(directory.resolve("echo.yaml"), experiment);
        shell(0, shard(1) + " && " + shard(2) + " --race-budget 0");

        assertTrue(merge(2).contains("--race-budget: there default, here 0"));
    }
}
