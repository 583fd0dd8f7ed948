package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.needs.Need;
import dev.glomers.runner.combinations.Artifact;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which exported variables a node gets, and what their record allows. */
final class VariablesIT {
    /** Its text has the name of none of its variables. */
    private static final String NODE = """
            #!/usr/bin/python3 -S
            import json
            import os
            import sys

            style = os.environ.get("echo_style".upper(), "right")
            print(*sorted(os.environ), file=sys.stderr, flush=True)
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
                if "echo" in body:
                    reply["echo"] = body["echo"] if style == "right" else "something else"
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
            """;

    private static final String EXPERIMENT = """
            question: Does the node echo?
            workload: echo
            node: ./node.py
            options: {node-count: 1, rate: 5, time-limit: 1}
            race-tests: false
            repeats: 2
            """;

    /** Stands in for Maelstrom, and says which of two variables its nodes would get. */
    private static final String MAELSTROM = """
            #!/bin/sh
            case $* in *--bin*) echo "${ECHO_STYLE-withheld} ${SLURM_JOB_ID-withheld}" >"${0%/*}/seen" ;; esac
            """;

    @TempDir
    private Path directory = Path.of("");

    private Path project = Path.of("");

    @BeforeEach
    void createProject() throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        project = Files.createDirectory(directory.resolve("project"));
        assertTrue(Files.writeString(project.resolve("node.py"), NODE).toFile().setExecutable(true));
        Files.writeString(project.resolve("echo.yaml"), EXPERIMENT);
    }

    /** Types a command in the project, and returns what it has printed. {@code $G} is the launcher. */
    private String type(int exitCode, String command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "output", "");
        // shell: does what a user does
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(project.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().put("G", RunnerProcess.LAUNCHER);
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("GLOMERS_RESULTS", project.resolve("results").toString());
        return new RunnerProcess(shell.start(), output).expect(exitCode);
    }

    @Test
    @Tag("short")
    void aVariableWhoseNameTheNodeComputesReachesItOnBothClocks() throws Exception {
        for (String clock : List.of("virtual", "real")) {
            String test = "test echo --node ./node.py --node-count 1 --time-limit 1 --clock " + clock;
            type(1, "ECHO_STYLE=wrong SLURM_JOB_ID=7 \"$G\" " + test);
        }

        List<String> logs =
                type(0, "find results -name n0.log -exec cat {} +").lines().toList();
        assertEquals(2, logs.size(), logs::toString);
        for (String names : logs) {
            assertTrue(names.contains("ECHO_STYLE") && !names.contains("SLURM_JOB_ID"), names);
        }
    }

    @Test
    void aMaelstromWithoutDockerGetsTheSameVariablesForItsNodes() throws Exception {
        Path maelstrom = Files.writeString(directory.resolve("maelstrom"), MAELSTROM);
        assertTrue(maelstrom.toFile().setExecutable(true));

        type(0, "ECHO_STYLE=wrong SLURM_JOB_ID=7 \"$G\" run echo.yaml --maelstrom .. --clock real || true");

        assertEquals("wrong withheld\n", Files.readString(directory.resolve("seen")));
    }

    @Test
    @Tag("short")
    void aRunGetsNoRepeatsWithAnotherValueAndItsPublishedFilesConfirmNoGuess() throws Exception {
        type(0, "DELAY_MS=157 WORD=hunter \"$G\" run echo.yaml");

        String refusal = type(2, "DELAY_MS=251 WORD=hunter \"$G\" run --resume results/echo/2* --repeats 4");

        assertTrue(refusal.contains("DELAY_MS"), refusal);
        Pattern withValue = Pattern.compile("(DELAY_MS|WORD)\"\\s*:\\s*\"(?!#?\\[private]\")");
        for (Path file : Artifact.filesIn(project)) {
            String text = Files.readString(project.resolve(file), ISO_8859_1);
            assertFalse(withValue.matcher(text).find(), file::toString);
            for (String telling : List.of("hunter", Checksum.of("hunter"), Checksum.of("157"))) {
                assertFalse(text.contains(telling), () -> file + " has " + telling);
            }
        }
    }

    @Test
    void anotherTerminalAndAnotherDirectoryReuseEveryTestButANewVariableDoesNot() throws Exception {
        type(0, "TERM=xterm WINDOWID=1 \"$G\" run echo.yaml");

        String terminal = "TERM=screen TMUX_PANE=%5 SSH_TTY=/dev/pts/9 PATH=${PATH%%:*}:$PATH";
        String again = type(0, "cd .. && " + terminal + " \"$G\" run project/echo.yaml");

        assertTrue(again.contains("unchanged"), again);
        type(1, "ECHO_STYLE=wrong \"$G\" run echo.yaml --no-shrink");
    }

    @Test
    void theShardsOfDifferentJobsMergeUnlessTheirSettingsDiffer() throws Exception {
        String run = " \"$G\" run echo.yaml --seed 1 --shard ";
        type(0, "DELAY_MS=157 SLURM_JOB_ID=1 SLURMD_NODENAME=a ENVIRONMENT=BATCH" + run + "1/2 --results one");
        type(0, "DELAY_MS=157 GITHUB_ACTIONS=true RUNNER_NAME=b ImageVersion=2" + run + "2/2 --results two");
        type(0, "DELAY_MS=251" + run + "2/2 --results other");

        type(0, "\"$G\" merge one two");
        String refusal = type(2, "\"$G\" merge one other");

        assertTrue(refusal.contains("DELAY_MS"), refusal);
    }

    @Test
    void aReplayKnowsValuesOnlyFromTheRawFile() throws Exception {
        type(0, "DELAY_MS=157 WORD=one \"$G\" test echo --node ./node.py --node-count 1 --time-limit 1");
        String replay = "WORD=two \"$G\" replay \"$(find results -name plan.json | sort | head -1)\" --results replays";

        String withRawFile = type(0, replay);
        String published = type(0, "find results -name '*.private*' -delete && " + replay);

        assertFalse(withRawFile.contains("DELAY_MS"), withRawFile);
        assertTrue(withRawFile.contains("other values than in the stored test: WORD"), withRawFile);
        assertFalse(published.contains("WORD"), published);
        assertTrue(published.contains("your shell does not have: DELAY_MS"), published);
    }
}
