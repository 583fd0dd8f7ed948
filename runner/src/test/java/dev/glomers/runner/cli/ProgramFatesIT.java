package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No broken solution of a directory passes, and files that are no nodes change nothing. */
final class ProgramFatesIT {
    /** A node with handlers for some requests. Its counter is correct in a cluster of one. */
    private static final String NODE = """
            #!/usr/bin/env python3
            import json, sys, time
            START
            total = 0
            for line in sys.stdin:
                request = json.loads(line)
                body = request['body']
                kind = body['type']
                reply = {'type': kind + '_ok'}
                if kind not in ['init', KINDS]:
                    UNKNOWN
                elif kind == 'FAULTY':
                    FAULT
                elif kind == 'echo':
                    reply['echo'] = body['echo']
                elif kind == 'add':
                    total += body['delta']
                elif kind == 'read':
                    reply['value'] = total
                reply['in_reply_to'] = body['msg_id']
                print(json.dumps({'src': request['dest'], 'dest': request['src'], 'body': reply}), flush=True)
            """;

    private static final String SUITE = """
            question: Do they pass?
            race-tests: true
            options: {node-count: 1, time-limit: 2, rate: 20}
            cases:
              - {name: 1-echo, workload: echo}
              - {name: 4-g-counter, workload: g-counter}
            """;

    private static final String ECHO = "'echo'";
    private static final String COUNTER = "'add', 'read'";
    private static final String REFUSES = "reply = {'type': 'error', 'code': 10}";
    private static final List<String> ON_UNKNOWN = List.of(REFUSES, "raise KeyError(kind)", "continue");
    private static final List<String> NAMES = List.of(
            "counter.py", "challenge4.py", "mine", "04/main.py", "echo2.py", "test_counter.py", "g_set.py", "kafka.py");

    /** A statement, and the request at which it runs. Without a request, it runs at the start. */
    private record Defect(String request, String statement) {
        static final Defect NONE = new Defect("", "pass");
    }

    private final Path folder;
    private final Path solutions;

    ProgramFatesIT(@TempDir Path folder) {
        this.folder = folder;
        this.solutions = folder.resolve("solutions");
    }

    @BeforeEach
    void writeEcho() throws IOException {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        write("echo.py", node(ECHO, REFUSES, Defect.NONE));
    }

    private static String node(String kinds, String onUnknown, Defect defect) {
        return NODE.replace("START", defect.request().isEmpty() ? defect.statement() : "pass")
                .replace("KINDS", kinds)
                .replace("UNKNOWN", onUnknown)
                .replace("FAULTY", defect.request())
                .replace("FAULT", defect.statement());
    }

    private void write(String name, String text) throws IOException {
        assertTrue(new JavaSamples(solutions).write(name, text).toFile().setExecutable(true));
    }

    /** @param isByKey whether the experiment names the directory, and not the command line */
    private Printed run(boolean isByKey) throws IOException {
        Path suite =
                Files.writeString(folder.resolve("suite.yaml"), SUITE + "node: {command: ./solutions, build: auto}\n");
        List<String> line = new ArrayList<>(
                List.of("run", suite.toString(), "--no-shrink", "--results=" + folder.resolve("results")));
        line.addAll(isByKey ? List.of() : List.of("--node=" + solutions));
        return Printed.asTyped(line);
    }

    private Run lastRun() {
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private List<String> programs(Fate fate) {
        return ProgramFates.of(lastRun()).with(fate).stream()
                .map(ProgramFate::program)
                .toList();
    }

    private List<String> verdicts() {
        return lastRun().cells().stream()
                .map(cell -> cell.id() + " " + cell.status())
                .toList();
    }

    static Stream<Arguments> defects() {
        List<Defect> all = new ArrayList<>();
        for (String statement : List.of("def (", "import missing_library", "sys.exit(0)", "time.sleep(1e6)")) {
            all.add(new Defect("", statement));
        }
        for (String request : List.of("init", "add", "read")) {
            for (String statement : List.of("undefined_name", REFUSES, "time.sleep(1e6)", "reply['type'] = 'wrong'")) {
                all.add(new Defect(request, statement));
            }
        }
        return IntStream.range(0, all.size() * Integer.getInteger("glomers.seeds", 1))
                .mapToObj(seed -> Arguments.of(all.get(seed % all.size()), seed));
    }

    /** The seed draws the solution's name, its other handlers, its neighbors, and how the directory is named. */
    @ParameterizedTest
    @MethodSource("defects")
    void aBrokenSolutionNeverPasses(Defect defect, int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        String name = NAMES.get(random.nextInt(NAMES.size()));
        boolean hasWorkingTwin = random.nextBoolean();
        boolean alsoEchoes = random.nextBoolean();
        String source = node(
                alsoEchoes ? COUNTER + ", " + ECHO : COUNTER,
                ON_UNKNOWN.get(random.nextInt(ON_UNKNOWN.size())),
                defect);
        write(name, source);
        // Beside a working counter, a program that is named for echo and solves it is taken at its word.
        if (hasWorkingTwin && !(alsoEchoes && name.startsWith("echo"))) {
            write("old_counter.py", node(COUNTER, REFUSES, Defect.NONE));
        }

        Printed run = run(random.nextBoolean());

        assertEquals(ExitCode.MISSED.code(), run.exitCode(), name + "\n" + source + run);
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void aWorkingSolutionIsTestedUnderAnyName(String name) throws IOException {
        write(name, node(COUNTER, REFUSES, Defect.NONE));

        Printed run = run(false);

        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of("1-echo VALID", "4-g-counter VALID"), verdicts());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"counter.py | undefined_name", "challenge4.py | reply = {'type': 'error', 'code': 13}"})
    void aCounterWhoseReadsFailIsTested(String name, String statement) throws IOException {
        write(name, node(COUNTER, REFUSES, new Defect("read", statement)));

        assertEquals(ExitCode.MISSED.code(), run(false).exitCode());
        assertEquals(List.of(name, "echo.py"), programs(Fate.TESTED));
    }

    @Test
    void aCrashThatSeveralTestsShareIsExplainedOnce() throws IOException {
        Defect atStart = new Defect("", "sys.exit('unconfigured')");
        write("echo.py", node(ECHO, REFUSES, atStart));
        write("counter.py", node(COUNTER, REFUSES, atStart));

        Printed run = run(false);

        assertEquals(List.of("1-echo CRASHED", "4-g-counter CRASHED"), verdicts());
        assertEquals(1, run.out().split("unconfigured", -1).length - 1, run::toString);
    }

    @Test
    void aNodeThatGetsInputAfterClosingItsStdinEndsWithItsOwnStatus() throws IOException {
        String closes = "import atexit, os; os.close(0); atexit.register(time.sleep, 1)";
        write("echo.py", node(ECHO, REFUSES, new Defect("init", closes)));

        Printed run = run(false);

        assertTrue(run.out().replaceAll("\\s+", " ").contains("crashed with exit status 1."), run::toString);
    }

    @Test
    void aSolutionThatLacksTheImportOfItsLibraryIsBrokenUnderAnyName() throws IOException {
        write(
                "mine.py",
                "#!/usr/bin/env python3\nnode = Node()\nnode.on('add', lambda m: {'type': 'add_ok'})\nnode.run()\n");

        assertEquals(ExitCode.MISSED.code(), run(false).exitCode());
    }

    /** The echo imports a library, and a solution that crashes has the same file name. */
    @ParameterizedTest
    @CsvSource({
        "1-echo/node.py, 4-counter/node.py",
        "1-echo/node.py, mine/node.py",
        "node.py, mine/node.py",
        "lib/node.py, 4/node.py",
        "lib/node.py, mine/node.py"
    })
    void aSolutionIsNoLibraryJustBecauseItHasTheNameOfOne(String library, String solution) throws IOException {
        Files.delete(solutions.resolve("echo.py"));
        write(library, """
                import json, sys
                def serve(handle):
                    for line in sys.stdin:
                        request = json.loads(line)
                        body = request['body']
                        reply = {'type': 'init_ok'} if body['type'] == 'init' else handle(body)
                        reply['in_reply_to'] = body['msg_id']
                        print(json.dumps({'src': request['dest'], 'dest': request['src'], 'body': reply}), flush=True)
                """);
        write("1-echo/main.py", """
                #!/usr/bin/env python3
                import sys
                sys.path += [sys.path[0] + '/..', sys.path[0] + '/../lib']
                from node import serve
                serve(lambda b: dict(b, type='echo_ok') if b['type'] == 'echo' else {'type': 'error', 'code': 10})
                """);
        write(solution, node(COUNTER + ", 'delta'", REFUSES, new Defect("init", "undefined_name")));

        assertEquals(ExitCode.MISSED.code(), run(false).exitCode());
        assertEquals(List.of(solution), programs(Fate.BROKEN));
    }

    @Test
    void aModuleThatCrashesAloneIsNotBrokenIfItsProgramSolvesTheChallenge() throws IOException {
        write("counter/handlers.py", "from wire import FIELDS\nREPLY = 'add_ok'\n");
        write("wire.py", "FIELDS = ['msg_id', 'in_reply_to']\n");
        write("mine.py", node(COUNTER, REFUSES, new Defect("", "import counter.handlers")));

        assertEquals(0, run(false).exitCode());
    }

    @Test
    void aBrokenProgramWithoutATestFailsTheScreenAndTheReport() throws IOException {
        write("counter.py", node(COUNTER, REFUSES, Defect.NONE));
        write("<draft>.py", node(COUNTER, REFUSES, new Defect("", "undefined_name")));

        Printed run = run(false);

        assertEquals(ExitCode.MISSED.code(), run.exitCode(), run::toString);
        assertEquals(List.of("1-echo VALID", "4-g-counter VALID"), verdicts());
        assertTrue(run.out().contains("undefined_name"), run::toString);
        assertTrue(
                Files.readString(lastRun().directory().resolve("report.html")).contains("&lt;draft&gt;.py is broken"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unsolved", "pass", "undefined_name"})
    void filesThatAreNoNodesChangeNoVerdict(String onRead) throws Exception {
        needs(Need.program("cc"));
        if (!onRead.equals("unsolved")) {
            write(
                    "counter.py",
                    node(COUNTER, REFUSES, onRead.equals("pass") ? Defect.NONE : new Defect("read", onRead)));
        }
        int before = run(false).exitCode();
        List<String> verdicts = verdicts();
        String harm = "open('" + folder.resolve("started") + "', 'w')\n";
        write("README.md", "A counter answers add with add_ok, which has the msg_id in in_reply_to.\n");
        write(
                "run-counter.sh",
                "#!/bin/sh\ntouch " + folder.resolve("started") + " # init_ok add_ok in_reply_to msg_id\n");
        write(
                "test_counter.py",
                "#!/usr/bin/env python3\nimport wire\n" + harm + "assert wire.reply({}) == 'add_ok'\n");
        write("deploy.py", "#!/usr/bin/env python3\nimport wire\n" + harm + "print('ok')\n");
        write(
                "latencies.py",
                "#!/usr/bin/env python3\n" + harm + "pairs = [(m['msg_id'], m['in_reply_to']) for m in log]\n");
        write("wire.py", "def reply(body):\n    return {'type': 'init_ok', 'in_reply_to': body['msg_id']}\n");
        write("wire.c", "const char *fields = \"msg_id in_reply_to\";\nint main(void) { return 0; }\n");
        String compile = "cc -c wire.c -o counter.o && cc -shared -fPIC wire.c -o libcounter.so.1 && cc wire.c -o tool";
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", compile)
                        .directory(solutions.toFile())
                        .start()
                        .waitFor());

        Printed after = run(false);

        assertEquals(before, after.exitCode(), after::toString);
        assertEquals(verdicts, verdicts());
        assertEquals(List.of(), programs(Fate.BROKEN));
        assertFalse(Files.exists(folder.resolve("started")));
    }

    @Test
    void theDemosAreNoSolutionsEvenIfTheSolverWorksInMaelstromsDirectory() throws IOException {
        write("demo/ruby/echo_full.rb", "");
        write("demo/python/counter.py", node(COUNTER, REFUSES, new Defect("", "undefined_name")));

        assertEquals(0, run(false).exitCode());
        assertEquals(List.of("echo.py"), programs(Fate.TESTED));
    }

    @Test
    void aRaftNodeWithoutALeaderIsLeftOut() throws IOException {
        write("04-raft.py", node("'cas'", "continue", new Defect("cas", "reply = {'type': 'error', 'code': 11}")));

        assertEquals(0, run(false).exitCode());
        assertEquals(List.of("04-raft.py"), programs(Fate.LEFT_OUT));
    }

    /** Only its own first lines set the variable without which it crashes. */
    @ParameterizedTest
    @ValueSource(strings = {"#!/bin/sh\n", ""})
    void aFileThatRunsItselfStartsAsTheSystemWouldStartIt(String firstLine) throws IOException {
        write(
                "counter.py",
                firstLine + "\"exec\" \"env\" \"OWN=1\" \"python3\" \"$0\" \"$@\"\n"
                        + node(COUNTER, REFUSES, new Defect("", "import os; os.environ['OWN']")));

        assertEquals(0, run(false).exitCode());
        assertEquals(List.of("counter.py", "echo.py"), programs(Fate.TESTED));
    }

    @Test
    void theOfferedExperimentRepeatsTheChoiceAndGuessesNothing(@TempDir Path scratch) throws Exception {
        Files.writeString(solutions.resolve("second: try.py"), node(ECHO, REFUSES, Defect.NONE));
        try (GlomersInDirectory glomers = new GlomersInDirectory(folder, scratch, List.of())) {
            String challenges = Path.of("../experiments/gossip-glomers.yaml")
                    .toAbsolutePath()
                    .toString();
            Printed chosen = glomers.run(
                    List.of("run", challenges, "--node=solutions", "--only=1", "--quick", "--results=results"));
            assertEquals(0, chosen.exitCode(), chosen::toString);
            Path kept = Files.copy(lastRun().directory().resolve(ProgramFates.EXPERIMENT), folder.resolve("kept.yaml"));
            write("echo_draft.py", node(ECHO, REFUSES, new Defect("", "undefined_name")));

            Printed repeated = glomers.run(List.of("run", kept.toString(), "--quick", "--results=again"));

            assertEquals(0, repeated.exitCode(), repeated::toString);
            assertEquals(
                    2,
                    Archive.read(Archive.open(folder.resolve("again")).runs().get(0))
                            .cells()
                            .size());
        }
    }
}
