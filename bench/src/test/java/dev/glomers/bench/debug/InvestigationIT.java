package dev.glomers.bench.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.debug.gdb.Debuggers;
import dev.glomers.bench.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class InvestigationIT {
    @TempDir
    static Path directory = Path.of("");

    private static @Nullable Reference shared;

    /** Both nodes give out the id 1. n1 is down from 0.3 s to 0.6 s, and n0 is paused from 0.8 s to 0.9 s. */
    private static Reference reference() throws IOException, InterruptedException {
        if (shared == null) {
            Scenario scenario = Scenario.read("scenario", """
                    100 client 0 generate nil
                    200 client 1 generate nil
                    300 kill n1
                    600 start n1
                    700 client 0 generate nil
                    800 pause n0
                    900 resume n0
                    1000 client 0 generate nil
                    """);
            shared = Reference.of(DebuggedNode.test(directory, "").withScenario(scenario));
        }
        return shared;
    }

    private static Investigation at(String moment) throws IOException, InterruptedException {
        Investigation investigation = new Investigation(reference());
        goTo(investigation, moment);
        return investigation;
    }

    private static void goTo(Investigation investigation, String moment) throws IOException, InterruptedException {
        investigation.goTo(moment);
    }

    private static String refusal(Executable request) {
        return String.valueOf(assertThrows(DebugException.class, request).getMessage());
    }

    private static String lastId(Investigation investigation) throws IOException {
        Path copy = Files.createTempDirectory(directory, "copy").resolve("n0");
        investigation.copy("n0", Optional.empty(), copy);
        return Files.readString(copy.resolve("last-id")).strip();
    }

    @Test
    @Tag("short")
    void filesAreThoseOfEachMomentAlsoAfterGoingBack() throws Exception {
        List<String> ids = new ArrayList<>();
        try (Investigation investigation = at("op:0")) {
            for (String moment : List.of("op:0", "op:1", "0.75s", "end", "log@n0:gave out 2", "now-600ms", "-0s")) {
                goTo(investigation, moment);
                ids.add(lastId(investigation));
            }

            assertEquals(List.of("0", "1", "2", "3", "2", "1", "0"), ids);
            assertEquals(Optional.empty(), investigation.finish());
        }
    }

    @Test
    void theFailureIsJustBeforeTheOpThatCompletesTheAnomaly() throws Exception {
        assertEquals(
                "just before op 2 (process 1: invoke generate)",
                new Moments(reference()).find("failure", 0).description());
    }

    @Test
    void aMomentThatDoesNotExistIsRefusedWithThoseThatDo() throws Exception {
        Moments moments = new Moments(reference());

        assertTrue(refusal(() -> moments.find("5s", 0))
                .matches("The test has no moment 5 s. Its nodes start at .*, and it ends at 1.* s."));
        assertEquals(
                "The history has no op with the index 99. Its indexes go from 0 to 15.",
                refusal(() -> moments.find("op:99", 0)));
        assertEquals(
                "No line in the log of n1 contains \"gave out 3\".",
                refusal(() -> moments.find("log@n1:gave out 3", 0)));
        assertEquals("The test has no node n7. Its nodes are n0, n1.", refusal(() -> moments.find("log@n7:gave", 0)));
        assertTrue(refusal(() -> moments.find("soon", 0)).startsWith("Found the moment \"soon\"; expected a time"));
    }

    @Test
    void aNodeThatIsDownOrPausedIsRefusedButItsFilesCanBeCopied() throws Exception {
        try (Investigation investigation = at("0.4s")) {
            assertEquals(
                    "n1 is not running at 0.4 s. It was killed at 0.3 s. It starts at 0.6 s.",
                    refusal(() -> investigation.process("n1", "")));
            assertEquals(1, investigation.copy("n1", Optional.empty(), directory.resolve("dead")));
            assertTrue(refusal(() -> investigation.copy("n1", Optional.empty(), directory.resolve("dead")))
                    .contains("already exists"));
            assertTrue(refusal(() -> investigation.process("n0", ""))
                    .startsWith("n0 has 2 processes. Name one of these:"));
            assertEquals("sleep", investigation.process("n0", "p 1000").name());
            goTo(investigation, "0.85s");

            assertTrue(refusal(() -> investigation.guest("n0", OutputStream.nullOutputStream()))
                    .startsWith("A fault has paused n0"));
        }
    }

    @Test
    void whatACommandHasChangedIsUndoneByAReplay() throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Iterator<String> typed = List.of("cd $GLOMERS_STORAGE; cat last-id; sleep 0.05", "echo 77 >last-id")
                .iterator();
        Guest.Input input = hasPrompt -> typed.hasNext() ? Optional.of(typed.next()) : Optional.empty();
        try (Investigation investigation = at("0.4s")) {
            List<String> shell = List.of("sh", "-c", "while read -r line; do eval \"$line\"; done; exit 3");

            assertEquals(3, investigation.guest("n0", output).run(shell, Optional.of(input)));
            assertEquals(List.of("1\n", "77"), List.of(output.toString(UTF_8), lastId(investigation)));
            assertTrue(investigation.now().startsWith("0.45"), investigation.now());
            investigation.returnToMoment();
            assertEquals(List.of("1", "0.4 s"), List.of(lastId(investigation), investigation.now()));
            assertEquals(Optional.empty(), investigation.finish());
        }
    }

    @Test
    void aCommandThatNeverEndsIsGivenUp() throws Exception {
        try (Investigation investigation = at("end")) {
            Guest guest = investigation.guest("n0", OutputStream.nullOutputStream());

            assertTrue(refusal(() -> guest.run(List.of("sleep", "500"), Optional.empty()))
                    .contains("after 60 s of virtual time"));
        }
    }

    /** Returns what gdb prints for these commands, and checks that they have not changed the history. */
    private static String debug(String node, String... commands) throws Exception {
        DebuggedNode.assumeInstalled("gdb");
        Path output = Files.createTempFile(directory, "gdb", ".txt");
        List<Process> started = new ArrayList<>();
        try (Investigation investigation = at("0s")) {
            Debuggers debuggers = new Debuggers(
                    investigation, node, "debugged", command -> command + " " + investigation.now() + "\n");
            debuggers.listen(0, address -> {
                List<String> words = new ArrayList<>(
                        List.of("gdb", "-nx", "-batch", "-ex", "set sysroot /", "-ex", "target remote " + address));
                Stream.of(commands).forEach(command -> Collections.addAll(words, "-ex", command));
                ProcessBuilder gdb =
                        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output.toFile());
                started.add(assertDoesNotThrow(gdb::start));
            });
            started.get(0).waitFor();
            assertEquals(Optional.empty(), investigation.finish());
        } finally {
            started.forEach(Process::destroyForcibly);
        }
        return Files.readString(output);
    }

    @Test
    void gdbStopsAtAConditionAndStepsOverAWaitButCannotWrite() throws Exception {
        String output = debug(
                "n0",
                "break next_id if counter == 1",
                "continue",
                "monitor first",
                "print weight",
                "print counter = 9",
                "delete",
                "break tick",
                "continue",
                "delete",
                "tbreak usleep",
                "continue",
                "finish",
                "monitor second",
                "continue");

        for (String part : List.of(
                "first 0.7", "$1 = 1.5", "Cannot access memory", "second 0.9", "This is the end of the test.")) {
            assertTrue(output.contains(part), part + " is missing in\n" + output);
        }
    }

    @Test
    @Tag("long")
    void thePortRefusesAnotherUserAndStaysOpenForTheOwner() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can act as another user");
        DebuggedNode.assumeInstalled("setpriv");
        DebuggedNode.assumeInstalled("gdb");
        Path output = Files.createTempFile(directory, "gdb", ".txt");
        String script = """
                attach() { "$@" gdb -nx -batch -ex 'set sysroot /' -ex "target remote $0" -ex "monitor $WHO"; }
                cd /
                WHO=stranger attach setpriv --reuid 65534 --regid 65534 --clear-groups
                WHO=owner attach env
                """;
        List<String> commands = new ArrayList<>();
        List<Process> started = new ArrayList<>();
        try (Investigation investigation = at("0s")) {
            Debuggers.Monitor monitor = command -> {
                commands.add(command);
                return "";
            };
            new Debuggers(investigation, "n0", "debugged", monitor).listen(0, address -> {
                ProcessBuilder both = new ProcessBuilder("bash", "-c", script, address)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
                started.add(assertDoesNotThrow(both::start));
            });
        } finally {
            started.forEach(Process::destroyForcibly);
        }

        assertEquals(List.of("owner"), commands, Files.readString(output));
    }

    @Test
    void gdbLearnsThatAFaultHasKilledItsProcess() throws Exception {
        String output = debug("n1", "continue");

        assertTrue(output.contains("The process has ended together with n1 at 0.3 s."), output);
    }
}
