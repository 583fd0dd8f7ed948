package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored test means the same after its program, its project or Glomers has changed. */
final class StoredFailuresIT {
    private static final String LATEST = "@/results/tests/store/latest";

    /** A checkpoint forgets the ids that were given out while it ran. */
    private static final String IDS = """
        #!/usr/bin/env python3
        import json, sys, time
        count, start, PERIOD = 0, time.monotonic(), 1.0
        for line in sys.stdin:
            m = json.loads(line)
            count += (time.monotonic() - start) % PERIOD < PERIOD - 0.03
            body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
            if m["body"]["type"] != "init":
                body["id"] = count if m["body"].get("artifact") in (None, "billing.jar:1.0") else 0
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        """;

    @TempDir
    private Path directory;

    private TestProject project() throws IOException {
        TestProject project = TestProject.in(directory.resolve("my project"));
        project.write("node.py", IDS);
        project.write("ids.yaml", """
            question: Are the ids unique?
            workload: unique-ids
            options: {node-count: 1, rate: 100, time-limit: 3}
            cases: [{name: bad, node: ./node.py}, {name: good, node: {program: unique-ids}}]
            """);
        return project;
    }

    @Test
    void aCellIsKeptWithoutARunAndItsUnshrunkTestOutlivesAnotherTimer() throws IOException {
        TestProject project = project();
        assertTrue(project.glomers(2, "replay @/ids.yaml --cell bad").contains("no run"));
        project.glomers(0, "keep @/ids.yaml --cell bad --directory @/kept --name ids --trials 12 --variations 0");

        project.replace("node.py", "\\), 1.0", "), 1.3");
        assertTrue(project.glomers(1, "run @/kept").contains("unshrunk"));
        project.replace("node.py", " - 0.03", "");
        project.glomers(0, "run @/kept");

        project.replace("kept/ids.txt", "--seed", "--sead");
        assertTrue(project.glomers(2, "run @/kept").contains("ids.txt:"));
    }

    @Test
    @Tag("long")
    void onlyTheFailureOfAnotherBuildIsVariedAndItNeverPassesSilently() throws IOException {
        TestProject project = project();
        project.glomers(0, "shrink @/ids.yaml --cell bad --trials 12 --scenario-out @/shrunk.txt");
        project.replace("node.py", "\\), 1.0", "), 1.3");
        assertFalse(project.glomers(0, "replay @/shrunk.txt").contains("Another version"));

        project.replace("shrunk.txt", "written-by .*", "written-by 0");
        project.glomers(1, "replay @/shrunk.txt");
        project.replace("node.py", " - 0.03", "");
        String fixed = project.glomers(0, "replay @/shrunk.txt");
        assertTrue(fixed.contains("Another version") && fixed.contains("unshrunk"), fixed);
    }

    @Test
    @Tag("long")
    void theLostUpdateThatAnEarlierReleaseHasShrunkStillFails() throws IOException {
        needs(Need.REDIS);
        TestProject project = TestProject.in(directory);
        for (String name : List.of("counter.py", "system.yaml", "shrunk.txt")) {
            project.write(name, Files.readString(Path.of("src/test/resources/failure-of-1.2.0", name)));
        }

        assertTrue(project.glomers(1, "replay @/shrunk.txt").contains("counter-too-low"));
        project.glomers(0, "debug @/shrunk.txt -c help");
    }

    @Test
    void aMovedProjectFindsItsCheckerAndSendsTheSameRequests() throws IOException {
        TestProject project = project();
        project.replace("node.py", " - 0.03", "");
        // The jar may be empty, since its class loader also finds the classes of this test.
        new JarOutputStream(Files.newOutputStream(project.directory().resolve("fine.jar")), new Manifest()).close();
        project.write("workload.yaml", """
            workload:
              requests:
                generate: {send: {type: generate, artifact: "billing.jar:1.0"}, reply: {id: any}}
              check: fine.jar:%s
            """.formatted(Fine.class.getName()));
        project.glomers(0, "test @/workload.yaml --node @/node.py --node-count 1 --time-limit 1 --rate 10");
        TestProject moved = new TestProject(Files.move(project.directory(), directory.resolve("moved")));

        moved.glomers(0, "check " + LATEST);
        assertFalse(moved.glomers(0, "replay " + LATEST).contains("has changed"));
        moved.replace("workload.yaml", "billing", "other");
        assertTrue(moved.glomers(0, "replay " + LATEST).contains("history is identical"));
        // The plan of that replay has only the workload's text.
        assertTrue(moved.glomers(0, "replay " + LATEST).contains("history is identical"));
    }

    public static final class Fine implements Checker {
        @Override
        public Verdict check(History history) {
            return Verdict.of(Validity.VALID);
        }
    }

    @Test
    void aScenarioOfOnlyFaultsStartsTheClientProgram() throws IOException {
        TestProject project = TestProject.in(directory);
        project.write("system.yaml", """
            services:
              server: {command: [sleep, "1000"]}
              test: {command: [sleep, "3"]}
            workload: {client: test}
            """);
        project.write("kill.txt", "test --system ./system.yaml\n1000 kill server\n2000 start server\n");

        project.glomers(0, "replay @/kill.txt");
        project.replace("system.yaml", "sleep, \"3\"", "sh, -c, exit 3");
        project.glomers(1, "replay @/kill.txt");
    }
}
