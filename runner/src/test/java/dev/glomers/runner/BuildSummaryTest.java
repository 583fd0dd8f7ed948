package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildSummaryTest {
    private static final Instant START = Instant.parse("2026-11-23T08:15:00Z");

    private static final String REPORT = """
            <testsuite name="a.ServersIT" time="1,020.5">
              <testcase name="passes"/>
              <testcase name="fails"><failure/></testcase>
              <testcase name="disabled"><skipped message="A property is not set ==> Python is missing."/></testcase>
              <testcase name="aborted"><skipped><![CDATA[org.opentest4j.TestAbortedException:\s
            Go is missing. Run: this
            Python is missing.
            \tat a.ServersIT.aborted(ServersIT.java:1)
            ]]></skipped></testcase>
            </testsuite>
            """;

    @TempDir
    private Path project = Path.of("");

    private void writeFilesOfBuild(Instant time) throws IOException {
        write("bench/target/failsafe-reports/TEST-a.ServersIT.xml", REPORT, time);
        write("runner/target/matrix-summary.txt", "Report: report.html\n", time);
    }

    private void write(String name, String text, Instant time) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(time));
    }

    @Test
    void itCountsTheSkipsByWhatIsMissingAndEndsWithTheMatrix() throws IOException {
        writeFilesOfBuild(START.plusSeconds(1));

        assertEquals(
                List.of(
                        "",
                        "Tests: 4, with 1 failed and 2 skipped",
                        "Slowest: ServersIT 1020 s",
                        "Skipped 2 tests: Python is missing.",
                        "Skipped 1 test: Go is missing. Run: this",
                        "Report: report.html"),
                new BuildSummary(project, START, false).lines());
    }

    @Test
    void itLeavesOutTheFilesOfEarlierBuilds() throws IOException {
        writeFilesOfBuild(START.minusSeconds(1));

        assertEquals(List.of(""), new BuildSummary(project, START, false).lines());
    }

    @Test
    void itSaysThatTheLintersWereSkipped() throws IOException {
        assertTrue(new BuildSummary(project, START, true).lines().get(1).startsWith("Skipped the linters"));
    }
}
