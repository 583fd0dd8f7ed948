package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What Glomers prints and keeps about a test leads back to that test, however its nodes are described. */
final class ExperimentOfPlanIT {
    /** A set on one node. It loses the odd elements under the name lossy.py, or if LOSSY is set. */
    private static final String STORE = """
        import json, os, sys
        is_lossy = sys.argv[0].endswith("lossy.py") or os.environ.get("LOSSY") == "a b=c"
        elements = []
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
            if body["type"] == "add" and not (is_lossy and body["element"] % 2):
                elements.append(body["element"])
            elif body["type"] == "read":
                reply["value"] = elements
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;

    @TempDir
    private Path directory;

    @BeforeEach
    void writeNodes() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        Files.createDirectory(directory.resolve(".git"));
        Files.createDirectory(directory.resolve("my nodes"));
        for (String name : List.of("correct.py", "lossy.py", "my nodes/store.py")) {
            Files.writeString(directory.resolve(name), STORE);
        }
    }

    private void experiment(String name, String nodes) throws IOException {
        String count = nodes.startsWith("services") ? "" : ", node-count: 1";
        Files.writeString(
                directory.resolve(name + ".yaml"),
                "question: Does it keep its elements?\nworkload: g-set\noptions: {rate: 5, time-limit: 2" + count
                        + "}\n" + nodes + "\n");
    }

    /** In the line, {@code @} stands for the temporary directory. */
    private Printed glomers(int exitCode, String line) {
        List<String> words =
                new ArrayList<>(List.of(line.replace("@", directory.toString()).split(" ", -1)));
        words.addAll(1, List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(words);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private String shell(int exitCode, String command) throws IOException, InterruptedException {
        Path output = directory.resolve("output.txt");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return new RunnerProcess(shell.start(), output).expect(exitCode);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "services: {store: {command: [python3, lossy.py]}}\nmatrix: {args.store.count: [1]}",
                "node: {command: [python3, store.py], cwd: my nodes, env: {LOSSY: a b=c}}",
                "node: {command: [python3, built/lossy.py], build: mkdir -p built && cp lossy.py built}",
                "node: {command: [python3, correct.py]}\nexpectations: [{ops: < 1}]"
            })
    @Tag("release")
    void theCommandThatAHuntPrintsFailsToo(String nodes) throws IOException, InterruptedException {
        experiment("set", nodes);
        String hunt = Launchers.shell(List.of(RunnerProcess.LAUNCHER))
                + " hunt set.yaml --from 3 --seeds 2 --failures 1 --no-shrink -j 1";
        String printed = shell(1, hunt);

        String command = printed.replace("\\\n", "")
                .lines()
                .filter(line -> line.startsWith("Next: "))
                .map(line -> line.substring("Next: ".length()))
                .findFirst()
                .orElseThrow();

        shell(1, command);
    }

    @Test
    @Tag("long")
    void aHuntRunsAPassingTestOnceEvenIfItsFaultsLeaveTheClientsNoChance() throws IOException {
        Files.writeString(directory.resolve("refusing.py"), """
            import json, sys
            with open("starts", "a") as starts:
                starts.write("start\\n")
            for line in sys.stdin:
                message = json.loads(line)
                if message["body"]["type"] == "vote":
                    continue
                is_init = message["body"]["type"] == "init"
                # Only a partition that drops something can explain the refusals.
                if not is_init:
                    peer = "n1" if message["dest"] == "n0" else "n0"
                    print(json.dumps({"src": message["dest"], "dest": peer, "body": {"type": "vote"}}))
                body = {"type": "init_ok"} if is_init else {"type": "error", "code": 11, "text": "no leader"}
                body["in_reply_to"] = message["body"]["msg_id"]
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """);
        Files.writeString(directory.resolve("refusing.yaml"), """
            question: How often does a test run?
            workload: lin-kv
            node: {command: [python3, refusing.py]}
            options: {node-count: 2, concurrency: 4, time-limit: 2, nemesis: partition, nemesis-interval: 0.2}
            """);

        glomers(4, "hunt @/refusing.yaml --seeds 2 --hunt seeds -j 1 --no-shrink");

        assertEquals(4, Files.readAllLines(directory.resolve("starts")).size());
    }

    @Test
    void aCellWithoutAPlanStopsTheRunBeforeItBegins() throws IOException {
        experiment("set", "services: {store: {command: [python3, correct.py, $NODES(db)]}}");

        assertTrue(glomers(2, "run @/set.yaml").err().contains("$NODES(db)"));

        assertFalse(Files.exists(directory.resolve("results/set")));
    }

    /** Two experiments whose services differ only in their scripts. Leaves a store of the one that fails. */
    private void testTheLossyOfTwoSystems() throws IOException {
        for (String name : List.of("correct", "lossy")) {
            experiment(name, "services: {store: {command: [python3, " + name + ".py]}}");
        }
        glomers(1, "test @/lossy.yaml");
    }

    private Printed keep(int exitCode, String flags) {
        return glomers(
                exitCode,
                "keep @/results/tests/store/latest --directory @/kept --name lost --variations 0 --trials 3" + flags);
    }

    private String kept() throws IOException {
        return Files.readString(directory.resolve("kept/lost.txt"));
    }

    private void forgetOrigin() throws IOException {
        Path file = directory.resolve("results/tests/store/latest/plan.json");
        ObjectNode plan = (ObjectNode) Json.parse(Files.readString(file));
        assertTrue(plan.remove("origin").isObject());
        Files.writeString(file, plan.toString());
    }

    @Test
    void keepNamesTheExperimentOfThePlanThoughAnotherHasTheSameServices() throws IOException {
        testTheLossyOfTwoSystems();
        Files.copy(directory.resolve("lossy.yaml"), directory.resolve("twin.yaml"));

        keep(0, "");

        assertTrue(kept().contains("--system ../lossy.yaml"), kept());
        glomers(1, "run @/kept");
    }

    @Test
    @Tag("long")
    void keepAsksForTheExperimentOfAnOldPlanOnlyIfSeveralFit() throws IOException {
        testTheLossyOfTwoSystems();
        forgetOrigin();
        Files.copy(directory.resolve("lossy.yaml"), directory.resolve("twin.yaml"));

        String question = keep(2, "").err();
        assertTrue(
                question.contains("twin.yaml --cell g-set") && question.contains("lossy.yaml --cell g-set"), question);
        assertFalse(question.contains("correct.yaml"), question);

        keep(0, " --experiment @/twin.yaml --cell g-set");
        assertTrue(kept().contains("--system ../twin.yaml"), kept());

        Files.delete(directory.resolve("twin.yaml"));
        Files.delete(directory.resolve("kept/lost.txt"));
        keep(0, "");
        assertTrue(kept().contains("--system ../lossy.yaml"), kept());
    }

    @Test
    @Tag("long")
    void theRegressionTestsOfEarlierReleasesStillRun() throws IOException {
        experiment("lossy", "services: {store: {command: [python3, lossy.py]}}");
        Path kept = Files.createDirectory(directory.resolve("kept"));
        String ops = "\n0 client 0 add 1\n20000 client 0 read\n";
        String start = "#: bug lost-element\n#: variations 0\n";
        Files.writeString(
                kept.resolve("system.txt"),
                start + "test -w g-set --bin ../lossy.yaml --node-count 1 --concurrency 1" + ops);
        Files.writeString(kept.resolve("built.txt"), start + """
            #: build cp correct.py built.py
            test -w g-set --bin /bin/sh --node-count 1 -- -c "cd \\"$1\\" && export \\"${2}\\" && shift 2 && exec \\"$@\\"" \
            node ${here}/.. "LOSSY=a b=c" python3 built.py""" + ops);

        glomers(1, "run @/kept");

        Path run = Archive.open(directory.resolve("results")).runsOf("kept").get(0);
        assertEquals(
                List.of(CellStatus.INVALID, CellStatus.INVALID),
                Archive.read(run).cells().stream().map(CellRecord::status).toList());
    }
}
