package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FileToReadTest {
    private static final String CAUSE = "Node n0 crashed (node.py:4).\nFix: correct it.";

    @Test
    void aReaderOutsideOfTheCellGetsTheWholePath() {
        assertEquals(
                CAUSE + "\nIts log is results/a/store/node-logs/n0.log.",
                FileToRead.withPaths(Path.of("results/a"), CAUSE + "\nIts log is store/node-logs/n0.log."));
    }

    @Test
    void withoutLogsNobodyIsSentToThem() {
        assertEquals(CAUSE, FileToRead.withoutLogs(CAUSE + "\nIts log is store/node-logs/n0.log."));
        assertEquals("It crashed", FileToRead.withoutLogs("It crashed; its log is store/node-logs/n0.log."));
        assertEquals(
                "It was not built: no make.",
                FileToRead.withoutLogs("It was not built: no make. The output of its build is in builds/node=x,y.log in"
                        + " the run's directory."));
    }
}
