package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code env.NAME} as an axis of a matrix. */
final class MatrixVariablesIT {
    private static final String NODE = """
            import json, os, sys
            print("BATCH_MS is", os.environ["BATCH_MS"], len(os.environ["TOKEN"]), file=sys.stderr)
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    @TempDir
    private Path folder = Path.of("");

    private Printed glomers(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--results=" + folder.resolve("results"));
        Printed printed = Printed.by(line);
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed;
    }

    private Run newestRun() {
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private String experiment(String node, String axis) throws IOException {
        return Files.writeString(folder.resolve("sweep.yaml"), """
                question: What does the batch interval change?
                workload: echo
                options: {node-count: 1, time-limit: 1}
                node: %s
                matrix: {%s: [10, 100]}
                """.formatted(node, axis))
                .toString();
    }

    @Test
    void buildsThatLeaveEqualFilesShareThemAndTheNodeGetsEachValue() throws IOException {
        needs(Need.PYTHON);
        Files.writeString(folder.resolve("echo.py"), NODE);
        String node = "{command: [python3, echo.py], build: 'echo same > made', env: {BATCH_MS: 7, TOKEN: x7k2m9q4z}}";

        glomers("run", experiment(node, "env.BATCH_MS"), "--engine=simulator");

        Path run = newestRun().directory();
        try (Stream<Path> own = Files.list(folder.resolve(".glomers"))) {
            assertFalse(own.anyMatch(Files::isDirectory), "the nodes run in no copy");
        }
        assertEquals(List.of("10", "100"), RunTable.read(run).column("env.BATCH_MS"));
        for (String value : List.of("10", "100")) {
            Path test = Archive.cellFolder(run, "env.BATCH_MS=" + value);
            assertEquals(
                    List.of("BATCH_MS is " + value + " 9"), Files.readAllLines(test.resolve("store/node-logs/n0.log")));
            String record = Files.readString(test.resolve("cell.json"));
            assertTrue(record.contains("\"BATCH_MS=" + value + "\"") && !record.contains("x7k2m9q4z"), record);
        }
    }

    /** No command line and no build file names the variable. The node finds its value in a file that no command names. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachValueReachesTheBuild(boolean isOfCommandLine) throws Exception {
        needs(Need.PYTHON);
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.writeString(folder.resolve("outside.txt"), "outside");
        Files.writeString(
                project.resolve("compile.py"), "import os\nopen('made', 'w').write(os.environ.get('BATCH_MS', ''))\n");
        String report = "print(open('made').read(), open('../outside.txt').read(), file=sys.stderr)";
        Path node = Files.writeString(
                project.resolve("echo.py"), "#!/usr/bin/env python3\n" + NODE.replaceFirst("print.*", report));
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        String file = experiment("{cwd: project, command: ./echo.py, build: python3 compile.py}", "env.BATCH_MS");
        List<String> line = new ArrayList<>(List.of("run", file, "--results=../results"));
        if (isOfCommandLine) {
            line.addAll(List.of("--node=./echo.py", "--build=python3 compile.py"));
        }

        RunnerProcess.startIn(project, folder.resolve("screen.txt"), line.toArray(String[]::new))
                .expect(0);

        for (String value : List.of("10", "100")) {
            Path test = Archive.cellFolder(newestRun().directory(), "env.BATCH_MS=" + value);
            assertEquals(List.of(value + " outside"), Files.readAllLines(test.resolve("store/node-logs/n0.log")));
        }
    }

    @Test
    void theBuildOfTheCommandLineGetsEachValueOrIsRefused() throws Exception {
        needs(Need.PYTHON);
        Path project = Files.createDirectory(folder.resolve("project"));
        Path inner = Files.createDirectory(project.resolve("inner"));
        Files.writeString(
                inner.resolve("echo.py"),
                NODE.replaceFirst("print.*", "print(open('../made').read().strip(), file=sys.stderr)"));
        String file = experiment("{cwd: project/inner, command: [python3, echo.py]}", "env.BATCH_MS");
        String[] line = {"run", file, "--results=../results", "--build=printenv BATCH_MS >made; true"};
        Path screen = folder.resolve("screen.txt");

        RunnerProcess.startIn(project, screen, line).expect(0);

        for (String value : List.of("10", "100")) {
            Path test = Archive.cellFolder(newestRun().directory(), "env.BATCH_MS=" + value);
            assertEquals(List.of(value), Files.readAllLines(test.resolve("store/node-logs/n0.log")));
        }
        RunnerProcess.startIn(Files.createDirectory(folder.resolve("other")), screen, line)
                .expect(2);
        assertTrue(Files.readString(screen).contains("is outside the current directory"));
    }

    @Test
    void aBuildThatWritesNothingForAnotherValueIsRefused() throws IOException {
        needs(Need.PYTHON);
        Files.writeString(folder.resolve("source.py"), NODE);
        String node =
                "{command: [python3, echo.py], build: 'test -e echo.py || cp source.py echo.py', env: {TOKEN: x}}";

        Printed printed = Printed.by("run", experiment(node, "env.BATCH_MS"), "--results=" + folder.resolve("results"));

        assertEquals(1, printed.exitCode(), printed::toString);
        assertEquals(
                List.of(CellStatus.VALID, CellStatus.NOT_BUILT),
                newestRun().cells().stream().map(CellRecord::status).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "'matrix: {env.DB_PASSWORD: [x7k2m9q4z, none]}', 2",
        "'matrix: {env.DB: [\"pg://me:x7k2m9q4z@db\"]}', 2",
        "'matrix: {args.api-key: [x7k2m9q4z]}', 2",
        "'tune: {env.TOKEN: [x7k2m9q4z, none]}', 2",
        "'include: [{env.TOKEN: x7k2m9q4z}]', 2",
        "'matrix: {env.USE_TOKEN: [true, false], env.SORT_KEY: [id, name], env.PER_KEY: [1000]}', 0"
    })
    void aCredentialIsNoValueOfAMatrix(String line, int exitCode) throws IOException {
        Path file = Files.writeString(
                folder.resolve("secret.yaml"), "question: Why?\nworkload: echo\nnode: /bin/cat\n" + line + "\n");

        Printed printed = Printed.by(List.of("run", file.toString(), "--engine=simulator", "--dry-run"));

        assertEquals(exitCode, printed.exitCode(), printed::toString);
        assertEquals(exitCode != 0, printed.err().contains("looks like a credential"), printed::toString);
        assertFalse(printed.toString().contains("x7k2m9q4z"), printed::toString);
    }

    @ParameterizedTest
    @CsvSource({"echo, env.BATCH_MS, no environment variables", "/bin/cat, env.BATCH-MS, digits and underscores"})
    void aVariableThatWouldTestNothingIsRefused(String node, String axis, String reason) throws IOException {
        Printed printed = Printed.by(List.of("run", experiment(node, axis), "--engine=simulator", "--dry-run"));

        assertEquals(2, printed.exitCode(), printed::toString);
        assertTrue(printed.err().contains(reason), printed::toString);
    }
}
