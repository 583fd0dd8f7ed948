package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.files.UnusableNodeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --node DIRECTORY}. */
final class NodeDirectoryIT {
    private static final String ECHO = "{'echo': {'echo': body.get('echo')}}";
    private static final String BROADCAST = "{'topology': {}, 'broadcast': {}, 'read': {'messages': []}}";
    private static final String SET = "{'add': {}, 'read': {'value': []}}";

    @TempDir
    private Path folder = Path.of("");

    private record Said(int exitCode, String text) {}

    @BeforeEach
    void needsPython() {
        needs(Need.PYTHON);
    }

    private Path executable(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
        return file;
    }

    /** Like the nodes of Maelstrom's Go library, this one exits when it gets an unknown request. */
    private Path node(String name, String replies) throws IOException {
        return executable(name, """
                #!/usr/bin/env python3
                # %s answers init_ok, and ignores its node_id.
                import json, sys
                for line in sys.stdin:
                    request = json.loads(line)
                    body = request['body']
                    reply = {'init': {}, **%s}[body['type']]
                    reply.update(type=body['type'] + '_ok', in_reply_to=body['msg_id'])
                    print(json.dumps({'src': request['dest'], 'dest': request['src'], 'body': reply}), flush=True)
                """.formatted(name, replies));
    }

    /** Chooses the programs as a real run does. The shard has no cells, so no test follows. */
    private Said plan(String... flags) {
        return run(List.of("--shard", "50/50"), flags);
    }

    private Said run(List<String> mode, String... flags) {
        List<String> line = new ArrayList<>(List.of("run", "../experiments/gossip-glomers.yaml"));
        line.addAll(mode);
        line.addAll(List.of("--results", folder.resolve(".results").toString()));
        line.addAll(List.of("--engine", "simulator", "--node", folder.toString()));
        line.addAll(List.of(flags));
        StringWriter out = new StringWriter();
        return new Said(Main.run(Printed.verbose(line), new PrintWriter(out), new PrintWriter(out)), out.toString());
    }

    @Test
    @Tag("short")
    void responsesShowTheWorkloadAndNamesTheChallenge() throws IOException {
        node("first/main", ECHO);
        node("bin/broadcast", BROADCAST);
        node("bin/broadcast-e", BROADCAST);
        node("bin/3b", "{}");
        Path mark = folder.resolve("deployed");
        executable("run.sh", "#!/bin/sh\ntouch " + mark + " # init_ok in_reply_to msg_id node_id\n");

        Said said = plan("--only", "1,3");

        assertTrue(said.text().contains("""
                  tested    1         first/main
                  tested    3a,3c,3d  bin/broadcast
                  tested    3e,3de    bin/broadcast-e
                  broken    3b        bin/3b
                  no node             run.sh
                """), said.text());
        assertFalse(Files.exists(mark));
    }

    /** Such a node draws random peers until it has three, which never ends among fewer than four nodes. */
    /** Each solves challenge 1, has a mistake in its handler for challenge 2, and ends as it does for an unknown request. */
    @ParameterizedTest
    @ValueSource(strings = {"lookup.py", "logged.py", "lookup.js"})
    void aHandlerThatCrashesIsTestedButAMissingOneIsNot(String file) throws IOException {
        needs(file.endsWith(".js") ? Need.NODE_JS : Need.PYTHON);
        executable(file, Files.readString(Path.of("src/test/resources/nodes/crashing-handlers", file)));

        Said said = plan();

        assertTrue(said.text().contains("  1,2  " + file + "\n"), said.text());
    }

    @Test
    void siblingsAreMatchedByTheLetterInWhichTheyDiffer() throws IOException {
        node("broadcast/sol-a.py", BROADCAST);
        node("broadcast/sol-b.py", BROADCAST);

        Said said = plan("--only", "3a,3b");

        assertTrue(said.text().contains("  3a  broadcast/sol-a.py\n"), said.text());
        assertTrue(said.text().contains("  3b  broadcast/sol-b.py\n"), said.text());
    }

    @Test
    void aProbeHasAsManyNodesAsItsChallenge() throws IOException {
        node("first/main", ECHO);
        node("second/main", BROADCAST);
        Path script = folder.resolve("second/main");
        Files.writeString(script, Files.readString(script).replace("    reply = ", """
                    while 'node_ids' in body and len(body['node_ids']) < 4:
                        pass
                    reply =\s"""));

        Said said = plan("--only", "3b");

        assertTrue(said.text().contains("  3b  second/main\n"), said.text());
    }

    @Test
    void aScriptThatOnlyStartsAModuleOfAPackageIsFound() throws IOException {
        Files.createDirectory(folder.resolve("lib"));
        String loop = Files.readString(node("pn_counter.py", "{'add': {}, 'read': {'value': 0}}"));
        Files.writeString(folder.resolve("lib/sums.py"), "def run():\n" + loop.indent(4));
        Files.writeString(folder.resolve("start.py"), "from lib import sums\nNAME, main = 1, sums.run\n");
        executable("g_counter.py", "#!/usr/bin/env python3\nfrom start import NAME, main\nmain()\n");

        Said said = plan("--only", "4");

        assertTrue(said.text().contains("  4  g_counter.py\n"), said.text());
    }

    @Test
    void withoutATracerTheProbesUseTheRealClock(@TempDir Path scratch) throws Exception {
        node("first", SET);
        node("second", ECHO);
        String experiment =
                Path.of("../experiments/gossip-glomers.yaml").toAbsolutePath().toString();

        try (GlomersInDirectory glomers =
                new GlomersInDirectory(folder, scratch, List.of("-Dglomers.tracer=/nowhere"))) {
            Printed run = glomers.run(List.of("run", experiment, "--only=1", "--shard=50/50", "--node=."));

            assertEquals(0, run.exitCode(), run::toString);
            assertTrue((run.out() + run.err()).contains("  1  second\n"), run::toString);
        }
    }

    @Test
    void aDryRunStartsNoProgramAndGoesByTheirNames() throws IOException {
        Path echo = node("echo", ECHO);
        node("other", SET);

        Said said = run(List.of("--dry-run"), "--only", "1");

        assertEquals(0, said.exitCode(), said.text());
        assertTrue(said.text().contains("-w echo --bin " + echo), said.text());
        // Only a probe would show that this program answers no echo.
        node("another", ECHO);
        Files.delete(echo);
        Said open = run(List.of("--dry-run"), "--only", "1");
        assertEquals(0, open.exitCode(), open.text());
        assertTrue(open.text().contains("  1  another\n  tested    1  other\n"), open.text());
    }

    @Test
    void programsThatFitEquallyAreAllTestedUnlessOneIsNamed() throws IOException {
        node("old", "{'echo': {'echo': 'wrong'}}");
        Path newer = node("new", ECHO);

        Said tie = run(List.of("--quick"), "--only", "1");
        Said named = run(List.of("--quick"), "--only", "1", "--node", "1=" + newer);

        assertEquals(ExitCode.MISSED.code(), tie.exitCode(), tie.text());
        assertTrue(tie.text().contains("program=new: valid"), tie.text());
        assertTrue(tie.text().contains("program=old: invalid"), tie.text());
        assertEquals(0, named.exitCode(), named.text());
    }

    @Test
    void programsWithTheSameFileNameAreNamedAfterTheirDirectories() throws IOException {
        node("old/bin/main", ECHO);
        node("new/bin/main", ECHO);

        Said said = run(List.of("--dry-run"), "--only", "1");

        assertTrue(said.text().contains("1-echo,program=old"), said.text());
        assertFalse(said.text().contains("program=old_bin"), said.text());
    }

    @Test
    void onlyASingleProgramMayLackTheArgumentThatSelectsItsWorkload() throws IOException {
        String advice = "If an argument selects the workload";
        node("echo.py", "{]}");
        assertTrue(plan("--only", "1").text().contains(advice));

        node("broadcast.py", "{]}");
        assertFalse(plan("--only", "1,3a").text().contains(advice));
    }

    @Test
    void aScriptThatCannotFindItsLibraryIsToldTheSearchPath() throws IOException {
        Files.writeString(folder.resolve("wire.py"), "");
        Path echo = node("1/echo.py", ECHO);
        Files.writeString(echo, Files.readString(echo).replace("import json", "import wire, json"));

        String said = plan("--only", "1").text().replaceAll("\\s+", " ");

        assertTrue(said.contains("export PYTHONPATH=" + folder + " "), said);
    }

    @Test
    void anExecutableOfDotnetIsJudgedByTheAssembliesBesideIt() throws Exception {
        for (String program : List.of("echo/Echo", "plot/Plot")) {
            executable(program + ".dll", "MZ\0");
            Files.copy(Path.of("/bin/sh"), folder.resolve(program));
        }
        Files.copy(Path.of("/bin/sh"), folder.resolve("echo/createdump"));
        executable("echo/Wire.dll", "MZ\0" + String.join("\0", "in_reply_to".split("")));

        assertEquals(List.of(folder.resolve("echo/Echo")), Candidates.at(folder).startable());
    }

    @Test
    void eachProgramThatIsNamedForAChallengeIsTested() throws IOException {
        node("echo.py", ECHO);
        node("echo_faster.py", "{'echo': {'echo': 'wrong'}}");

        Said said = run(List.of("--quick"), "--only", "1");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains("program=echo.py: valid"), said.text());
        assertTrue(said.text().contains("program=echo_faster.py: invalid"), said.text());
        assertEquals(
                0, run(List.of("--quick"), "--cell", "1-echo,program=echo.py").exitCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "real"})
    void aNodeMayRequireTheIdThatMaelstromGivesEachMessage(String clock) throws IOException {
        needs(Need.VIRTUAL_TIME);
        node("echo.py", "{'echo': {'echo': body.get('echo')}, int(request['id']): {}}");

        Said said = run(List.of("--quick"), "--only", "1", "--clock", clock);

        assertEquals(0, said.exitCode(), said.text());
    }

    @Test
    void aBrokenDraftFailsBesideTheWorkingSolution() throws IOException {
        node("echo.py", ECHO);
        node("echo_draft.py", "{}");

        Said said = run(List.of("--quick"), "--only", "1");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains("program=echo.py: valid"), said.text());
        assertTrue(said.text().contains("program=echo_draft.py: crashed"), said.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"pn_counter", "old_counter"})
    void aSolutionThatFailsSomeRequestsKeepsItsChallenge(String working) throws IOException {
        node("g_counter", SET);
        node(working, "{'add': {}, 'read': {'value': 0}}");

        Said said = plan("--only", "4");

        assertTrue(said.text().contains("  4  g_counter\n  tested    4  " + working + "\n"), said.text());
    }

    @Test
    void aTieStopsNoOtherChallenge() throws IOException {
        node("echo", ECHO);
        node("old-broadcast", BROADCAST);
        node("new-broadcast", BROADCAST);

        Said said = run(List.of("--quick"), "--only", "1,3a");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains("1-echo: valid"), said.text());
        assertTrue(said.text().contains("  3a  new-broadcast\n  tested    3a  old-broadcast\n"), said.text());
    }

    @ParameterizedTest
    @CsvSource({"build.sbt, sbt assembly", "CMakeLists.txt, cmake --build", "notes.txt, --build COMMAND"})
    void aDirectoryWithoutANodeGetsAdviceForWhatItHas(String file, String advice) throws IOException {
        Files.writeString(folder.resolve(file), "echo_ok in_reply_to msg_id");

        String said = plan().text().replaceAll("\\s+", " ");

        assertTrue(said.contains(advice) && said.contains("Glomers looked for"), said);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind + '_ok'",
                "f'{kind}_ok'",
                "Type.ECHO_OK",
                "EchoOk()",
                "class Generate: pass",
                "lib.Node().run()"
            })
    void aScriptIsFoundHoweverItSpellsItsTypes(String code) throws Exception {
        executable("lib/__init__.py", "from .wire import *\n");
        executable("lib/wire.py", "FIELDS = 'in_reply_to', 'msg_id'\n");
        Path script = executable("first.py", "#!/usr/bin/env python3\nimport lib\n" + code + "\n");

        assertEquals(List.of(script), Candidates.at(folder).startable());
    }

    @ParameterizedTest
    @CsvSource({"broadcast.py, {]}, SyntaxError", "broadcast.py, {}, KeyError", "second/main.py, {]}, SyntaxError"})
    void aBrokenProgramFailsTheRunWithItsError(String name, String replies, String error) throws IOException {
        node("echo.py", ECHO);
        node(name, replies);

        Said said = run(List.of("--quick"), "--only", "1,3a");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains(error), said.text());
        assertTrue(said.text().contains("broken    3a  " + name), said.text());
        // Without a telling name, it may be a second solution of the selected challenge.
        assertEquals(
                name.equals("broadcast.py"),
                run(List.of("--quick"), "--only", "1").exitCode() == 0);
    }

    @ParameterizedTest
    @CsvSource({"/usr/bin/env python3, false", "/nowhere/bin/python -u, true"})
    void aScriptThatCannotStartByItselfRunsWithItsInterpreter(String interpreter, boolean isExecutable)
            throws IOException {
        Path script = node("first.py", ECHO);
        Files.writeString(script, Files.readString(script).replace("/usr/bin/env python3", interpreter));
        assertTrue(script.toFile().setExecutable(isExecutable, false));

        Said said = run(List.of("--quick"), "--only", "1");

        assertEquals(0, said.exitCode(), said.text());
        assertTrue(said.text().contains("1-echo: valid"), said.text());
    }

    @Test
    void scriptsWithoutAShebangRunButNotTheirLibrariesOrTools() throws Exception {
        Path library = node("wire.py", ECHO);
        String loop = Files.readString(library).replaceFirst("#!.*\n", "");
        Files.writeString(library, "def serve():\n" + loop.indent(4));
        Path echo = Files.writeString(folder.resolve("echo.py"), "import wire\nwire.serve()\n");
        Files.writeString(folder.resolve("deploy.py"), "import wire\nprint('ok')\n");

        Said said = run(List.of("--quick"), "--only", "1");

        assertEquals(0, said.exitCode(), said.text());
        assertTrue(said.text().contains("1-echo: valid"), said.text());
        assertTrue(said.text().contains("no node      deploy.py and wire.py"), said.text());
        assertEquals(List.of(echo, library), Candidates.at(folder).startable());
    }

    @Test
    void aProgramThatIsOlderThanItsSourceIsRefusedAlthoughAnotherOneIsNewer() throws IOException {
        // Their first lines run them with Python, so the test needs no Node.js.
        Path compiled = node("dist/echo.js", ECHO);
        Path source = Files.writeString(folder.resolve("echo.ts"), "");
        Files.setLastModifiedTime(compiled, FileTime.fromMillis(2_000_000));
        Files.setLastModifiedTime(source, FileTime.fromMillis(3_000_000));
        node("dist/broadcast.js", BROADCAST);

        Said stale = plan("--only", "1");
        Files.setLastModifiedTime(source, FileTime.fromMillis(1_000_000));
        Said current = plan("--only", "1");

        assertEquals(ExitCode.BAD_INPUT.code(), stale.exitCode(), stale.text());
        assertTrue(stale.text().contains(compiled + ", which is older than " + source), stale.text());
        assertEquals(0, current.exitCode(), current.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"..wire", "app.wire"})
    void aModuleOfPythonStartsAsPartOfItsPackage(String library) throws IOException {
        Path wire = node("src/app/wire.py", ECHO);
        String loop = Files.readString(wire).replaceFirst("#!.*\n", "");
        Files.writeString(wire, "def serve():\n" + loop.indent(4));
        Path solutions = Files.createDirectory(wire.resolveSibling("solutions"));
        Files.writeString(solutions.resolve("first.py"), "from " + library + " import serve\nserve()\n");

        Said said = run(List.of("--quick"), "--only", "1");

        assertEquals(0, said.exitCode(), said.text());
        assertTrue(said.text().contains("1-echo: valid"), said.text());
        assertFalse(said.text().contains("broken"), said.text());
    }

    @ParameterizedTest
    @CsvSource({"broadcast-c, '3a,3b'", "broadcast-a, '3b,3c,3d,3e,3de'"})
    void aPlainNameGetsTheLaterChallengesOnlyIfItIsNotTheFirstSolution(String other, String challenges)
            throws IOException {
        node("broadcast", BROADCAST);
        node(other, BROADCAST);

        Said said = plan();

        assertTrue(said.text().contains("  " + challenges + "  broadcast\n"), said.text());
    }

    @Test
    void aSolutionWithoutItsInterpreterFailsOnlyItsOwnChallenge() throws IOException {
        node("echo.py", ECHO);
        Path script = node("broadcast.py", BROADCAST);
        Files.writeString(script, Files.readString(script).replace("python3", "python0"));

        Said said = run(List.of("--quick"), "--only", "1,3a");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains("1-echo: valid"), said.text());
        assertTrue(said.text().contains("broadcast.py is broken. It cannot run"), said.text());
    }

    @Test
    void aFailedBuildCostsOnlyItsOwnChallengesAndTheRunNeverPasses() throws IOException {
        node("echo.py", ECHO);
        executable("broadcast/pom.xml", "");
        executable("broadcast/Node.java", "in_reply_to");
        executable("broadcast/.mvn/wrapper/maven-wrapper.properties", "");
        executable("broadcast/mvnw", "#!/bin/sh\necho missing semicolon; exit 1\n");
        node("broadcast/.glomers/stale", BROADCAST);
        Path binary = Files.copy(Path.of("/bin/sh"), folder.resolve("stale-3a"));
        Files.writeString(binary, "in_reply_to msg_id", StandardOpenOption.APPEND);

        Said said = run(List.of("--quick"), "--only", "1,3a");

        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.text());
        for (String expected : List.of("1-echo: valid", "  3a  broadcast\n", "missing semicolon")) {
            assertTrue(said.text().contains(expected), said.text());
        }
        assertFalse(said.text().contains("stale"), said.text());
        assertEquals(
                ExitCode.MISSED.code(), run(List.of("--quick"), "--only", "1").exitCode());
    }

    @Test
    void aLibraryIsNoBrokenProgramAndTheSummaryNamesWhatHasNoProgram() throws IOException {
        Path echo = node("echo.py", ECHO);
        Files.writeString(echo, Files.readString(echo).replace("import json", "import wire, json"));
        executable("wire.py", "#!/usr/bin/env python3\nFIELDS = 'init_ok', 'in_reply_to', 'msg_id', 'node_id'\n");
        Path summary = folder.resolve("summary.md");

        Said said = run(List.of("--quick"), "--summary", summary.toString());

        assertEquals(0, said.exitCode(), said.text());
        assertTrue(Files.readString(summary).contains("no program for 2, 3a"));
    }

    @Test
    void repeatingWhatFailedNeedsAnEarlierRun() throws IOException {
        node("echo.py", ECHO);
        assertEquals(
                ExitCode.BAD_INPUT.code(),
                run(List.of("--failed"), "--only", "1").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"None, true", "[1], false", "1, true"})
    void aProgramForAnotherChallengeGetsTransactionsUnlessItReadsLists(String read, boolean isChosen)
            throws IOException {
        node("echo", "{'txn': {'txn': [[f, k, v or " + read + "] for f, k, v in body.get('txn', [])]}}");
        String said = plan("--only", "6a").text();
        assertEquals(isChosen, said.contains("  6a  echo"), said);
    }

    @Test
    void aSetIsNotTakenForACounter() throws IOException {
        node("echo", ECHO);
        node("set", "{'add': {}, 'read': {'value': [0]}}");
        Said said = plan("--only", "1,4");
        assertTrue(said.text().contains("--only 4: found no node for this challenge"), said.text());
        assertTrue(said.text().contains("No program for 4. To name one, add --node 4=PATH"), said.text());
    }

    @Test
    void onlyFilesThatAreEvidentlyNodesMayBeStarted() throws IOException, UnusableNodeException {
        Path plain = node("solutions/echo.py", ECHO);
        Files.writeString(folder.resolve("solutions/wire.py"), "FIELDS = 'in_reply_to', 'msg_id', 'node_id'\n");
        Path withLibrary =
                executable("solutions/ids.py", "#!/usr/bin/env python3\nimport wire\nTYPE = 'generate_ok'\n");
        for (String name : List.of(
                ".git/hooks/echo",
                "node_modules/x/echo",
                "env/bin/echo",
                "tests/echo",
                "target/debug/deps/echo-1f",
                "target/debug/build/x/echo",
                "maelstrom/demo/echo.py")) {
            node("solutions/" + name, ECHO);
        }
        executable("solutions/env/pyvenv.cfg", "");
        executable("solutions/maelstrom/lib/maelstrom.jar", "");
        executable("solutions/plot.py", "#!/usr/bin/env python3\nimport wire\n");
        executable("solutions/drive.py", Files.readString(plain).replace("sys.stdin", "subprocess.Popen(NODE).stdout"));
        executable("solutions/test_echo.py", Files.readString(plain) + "assert reply\n");
        executable("solutions/tool", "\u007fELF\0 a binary without the protocol");
        Files.createSymbolicLink(
                folder.resolve("solutions/link"), node("outside/echo", ECHO).getParent());

        assertEquals(
                List.of(plain, withLibrary, folder.resolve("solutions/wire.py")),
                Candidates.at(folder.resolve("solutions")).startable());
    }
}
