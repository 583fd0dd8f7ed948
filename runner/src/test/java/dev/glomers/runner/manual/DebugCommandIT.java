package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the debugger handles mistakes, changed programs, Delve and Ctrl-C. */
@Tag("long")
@Timeout(600)
final class DebugCommandIT {
    private static final String DEBUG = "glomers debug results/tests/store/latest ";

    @TempDir
    private Path directory = Path.of("");

    /** Stores a test in which two nodes give out the same ids. */
    private Shell withFailure(String... programs) throws Exception {
        needs(Need.VIRTUAL_TIME);
        for (String program : programs) {
            needs(Need.program(program));
        }
        Shell shell = new Shell(directory);
        Files.copy(
                Path.of("../bench/src/test/resources/nodes/debugged.c"),
                shell.directory().resolve("node.c"));
        assertResult(
                1,
                "duplicate-id",
                shell.run(
                        "cc -pthread -o node node.c; glomers test unique-ids --node ./node --node-count 2 --time-limit 1"));
        return shell;
    }

    private static void assertResult(int exitCode, String part, Walkthrough.Result result) {
        assertTrue(result.output().contains(part), result.output());
        assertEquals(exitCode, result.exitCode(), result.output());
    }

    @Test
    void mistakesAMissingDebuggerAndAChangedProgramAreExplained() throws Exception {
        Shell shell = withFailure("cc");

        assertResult(2, "expected: core NODE[:PROCESS] FILE", shell.run(DEBUG + "-c 'core n0'"));
        assertResult(2, "The test has no moment 9 s.", shell.run(DEBUG + "--at 9s"));
        assertResult(
                2,
                "gdb is not in the PATH. Install it",
                shell.run("mkdir tools; trap 'rm -r tools' EXIT; ln -s /usr/bin/* tools; rm -f tools/gdb;"
                        + " PATH=${PATH%%:*}:$PWD/tools " + DEBUG
                        + "-c 'gdb n0:node'"));
        assertResult(
                0,
                "its history differs at op 1. /home/you/tutorial/node has been modified",
                shell.run("sed -i 's/^long counter;/long counter = 5;/' node.c; cc -pthread -o node node.c; " + DEBUG
                        + "</dev/null"));
    }

    @Test
    void aSignalWhileGdbIsAttachedLeavesNoProcessAndNoFile() throws Exception {
        Shell shell = withFailure("cc", "gdb");

        Walkthrough.Result result = shell.run("""
                mkdir tmp
                export JDK_JAVA_OPTIONS=-Djava.io.tmpdir=$PWD/tmp
                %s -c "gdb n0:node -batch -ex 'break save' -ex continue \\
                  -ex 'shell touch stopped; while [ -e stopped ]; do sleep 0.1; done'" &
                while [ ! -e stopped ]; do kill -0 $!; sleep 0.1; done
                ls tmp | grep -q .
                kill $!
                wait $! || echo "exit code $?"
                rm stopped
                echo "left: $(ls tmp)"
                """.formatted(DEBUG));

        assertResult(0, "Interrupted.\nexit code 143\nleft: \n", result);
        String node = shell.directory().resolve("node").toString();
        while (ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().command().equals(Optional.of(node)))) {
            Thread.sleep(50);
        }
    }

    @Test
    void delveStopsAGoNodeAtAConditionWithoutChangingItsHistory() throws Exception {
        needs(Need.VIRTUAL_TIME, Need.GO, Need.program("dlv"));
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "needs x86-64");
        Shell shell = new Shell(directory);
        Files.copy(DebugGuideIT.EXAMPLE.resolve("ids.go"), shell.directory().resolve("ids.go"));

        Walkthrough.Result result = shell.run("""
                go build -gcflags='-N -l' -o ids ids.go
                printf 'test -w unique-ids --bin ./ids --node-count 1\\n982 client 0 generate nil\\n1100 client 0 generate nil\\n' >twice.txt
                printf 'break ids.go:36\\ncondition 1 state.Next > 0\\ncontinue\\nprint state\\nexit\\n' >commands
                echo n | glomers debug twice.txt --at 0s \\
                  -c 'dlv n0 --check-go-version=false --allow-non-terminal-interactive=true --init commands'
                """);

        assertResult(0, "main.progress {Next: 1, Saved: 0}", result);
        assertResult(0, "Looking has not changed the run", result);
    }
}
