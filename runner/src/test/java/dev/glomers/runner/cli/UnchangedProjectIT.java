package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What leaves a program as it was also leaves its results. */
final class UnchangedProjectIT {
    private static final Path PROJECTS =
            Path.of("src/test/resources/nodes/projects").toAbsolutePath();

    private static final String PROLOGUE = """
            commit() { git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm "$1"; }
            export GLOMERS_RESULTS="$PWD/results"
            """;

    private static final String FIRST_RUN = """
            cp -R "$SOURCES" project && cd project && git init -q
            printf '%s\\n' target .glomers __pycache__ >.gitignore
            echo 'A node.' >README.md
            commit 'Add the node'
            TERM=xterm SSH_TTY=/dev/pts/1 "$GLOMERS" run gossip-glomers --only 1 --node "$NODE" --race-budget 0
            """;

    /** All files are written again and built again, and then Glomers runs in another terminal and another directory. */
    private static final String SECOND_RUN = """
            cd project
            echo 'It echoes.' >>README.md
            commit 'Say what the node does'
            git clean -qfdX && git ls-files -z | xargs -0 rm && git checkout -q .
            cd ..
            export TERM=tmux-256color SSH_TTY=/dev/pts/2 TMUX_PANE=%3 COLUMNS=200
            "$GLOMERS" run gossip-glomers --only 1 --node "project/$NODE" --race-budget 0
            """;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource({"script, ./node.py, python3", "go, ., go", "cargo, ., cargo", "maven, ., mvn"})
    void aRebuildAfterACommitToTheReadmeIsReusedInAnotherTerminalAndDirectory(String project, String node, String tool)
            throws Exception {
        needs(Need.VIRTUAL_TIME, Need.GIT, Need.program(tool));

        String first = run(FIRST_RUN, project, node);
        String second = run(SECOND_RUN, project, node);

        assertFalse(first.contains("Ran no test"), first);
        assertTrue(second.contains("Ran no test. 1 is unchanged"), second);
    }

    private String run(String script, String project, String node) throws Exception {
        Path screen = Files.createTempFile(folder, "screen", ".txt");
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", PROLOGUE + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile());
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("GLOMERS", RunnerProcess.LAUNCHER);
        shell.environment().put("SOURCES", PROJECTS.resolve(project).toString());
        shell.environment().put("NODE", node);
        return new RunnerProcess(shell.start(), screen).expect(0);
    }
}
