package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that can't be started, with the system's word on them, which is the same for many of them. */
final class LaunchFailureTest {
    private static final String NOT_FOUND = "error=2, No such file or directory";

    @TempDir
    private Path folder = Path.of("");

    private String said(byte[] program, String why) throws IOException {
        Path file = Files.write(folder.resolve("node"), program);
        boolean isExecutable = !why.contains("Permission");
        assertTrue(file.toFile().setExecutable(isExecutable));
        return NodeProgram.launchFailure(file.toString(), why, Optional.empty()).replace(file.toString(), "NODE");
    }

    private String said(String program, String why) throws IOException {
        return said(program.getBytes(StandardCharsets.ISO_8859_1), why);
    }

    @Test
    void aMissingFileIsNamed() {
        assertEquals(
                "/nowhere/node: there is no such file, nor the directory /nowhere",
                NodeProgram.launchFailure("/nowhere/node", NOT_FOUND, Optional.empty()));
    }

    @Test
    void aMissingInterpreterIsNamed() throws IOException {
        String words =
                "NODE: its first line asks for the interpreter /opt/nothing-at-all, which is not there; install it, or"
                        + " use another one";
        assertEquals(words, said("#!/opt/nothing-at-all\nprint(1)\n", NOT_FOUND));
        assertEquals(words, said("#!/opt/nothing-at-all\n", "Exec failed, error: 2 (No such file or directory) "));
    }

    @Test
    void windowsLineEndingsInTheFirstLineAreRecognized() throws IOException {
        String words = said("#!/bin/sh\r\nexit\r\n", NOT_FOUND);
        assertTrue(words.startsWith("NODE: it has Windows line breaks"), words);
    }

    @Test
    void anExistingBinaryThatIsNotFoundLacksItsLoader() throws IOException {
        assertTrue(
                said("\u007fELF\u0002\u0001", NOT_FOUND).startsWith("NODE: the file exists, but its loader does not"));
    }

    @Test
    void aFileThatIsNotExecutableHasAFix() throws IOException {
        assertEquals(
                "NODE: it is not executable; to fix it, run chmod +x NODE",
                said("#!/bin/sh\n", "error=13, Permission denied"));
    }

    @Test
    void programsForOtherMachinesAreRecognized() throws IOException {
        assertEquals(
                "NODE: it has no #! line, so /bin/sh ran it; begin it with #!/usr/bin/env and the name of its interpreter",
                said("print(1)\n", "error=8, Exec format error"));
    }

    /** In a container, whose path is not this machine's. */
    @Test
    void aProgramThatRanElsewhereIsCheckedHere() throws IOException {
        Path here = Files.writeString(folder.resolve("node.py"), "#!/bin/sh\nexit\n");
        assertEquals(
                "/node/node.py: its first line asks for the interpreter /bin/sh, which does not exist where it ran; install it"
                        + " there, or name another (./glomers image build --languages installs Python, Ruby, Node.js and Elixir)",
                NodeProgram.launchFailure("/node/node.py", NOT_FOUND, Optional.of(here)));
        assertEquals(
                "/node/node.py: it may not be executed where it ran; let all users read and execute it,"
                        + " and enter its directories",
                NodeProgram.launchFailure("/node/node.py", "error=13, Permission denied", Optional.of(here)));
        Files.writeString(here, "#!/bin/sh\r\nexit\r\n");
        String windows = NodeProgram.launchFailure("/node/node.py", NOT_FOUND, Optional.of(here));
        assertTrue(windows.startsWith("/node/node.py: it has Windows line breaks"), windows);
    }

    @Test
    void anErrorOfAnotherKindIsQuoted() throws IOException {
        assertEquals("NODE: Argument list too long", said("#!/bin/sh\n", "error=7, Argument list too long"));
        assertEquals("NODE: no words that we know", said("#!/bin/sh\n", "no words that we know"));
        assertEquals("a\0b: there is no such file", NodeProgram.launchFailure("a\0b", NOT_FOUND, Optional.empty()));
    }
}
