package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Golden;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BuildSummaryTest {
    private static final Instant START = Instant.parse("2026-11-23T08:15:00Z");

    private static final String REPORT = """
            <testsuite name="a.ServersIT" time="1,020.5">
              <testcase name="passes"/>
              %s
              <testcase name="disabled"><skipped message="A property is not set ==> Python is missing."/></testcase>
              <testcase name="aborted"><skipped><![CDATA[org.opentest4j.TestAbortedException:\s
            Go is missing. Run: this
            Python is missing.
            \tat a.Need.needs(Need.java:1)
            ]]></skipped></testcase>
              <testcase name="wordy"><skipped><![CDATA[org.opentest4j.TestAbortedException: The download failed.
            Retrying.
            Retrying.
            \tat a.ServersIT.wordy(ServersIT.java:1)
            ]]></skipped></testcase>
            </testsuite>
            """;

    @TempDir
    private Path project = Path.of("");

    private void writeFilesOfBuild(Instant time, String moreTests) throws IOException {
        write("bench/target/failsafe-reports/TEST-a.ServersIT.xml", REPORT.replace("%s", moreTests), time);
        write("runner/target/matrix-summary.txt", """
                Skipped Maelstrom, because no Docker daemon answers at /var/run/docker.sock, or at any other address.
                The matrix on the simulator: 410 of 410 tests meet their expectations.

                Findings from the simulator:
                  broadcast: Under kills, the share of requests served changes by −5.7\u00a0points, and the latency rises 1.5 ×.

                The report from the simulator, with the charts and the CSV files:
                  /home/ada/my projects/glomers/results/matrix/20261123T081500Z/report.html
                """, time);
    }

    private void assertScreen(String name, int columns) throws IOException {
        List<String> lines = new BuildSummary(project, START, false, columns).lines();
        assertTrue(lines.stream().allMatch(line -> line.length() <= columns), lines::toString);
        assertTrue(StandardCharsets.US_ASCII.newEncoder().canEncode(lines.toString()), lines::toString);
        Golden.check("screen-verify-" + name + "-" + columns + ".txt", Files.write(project.resolve("screen"), lines));
    }

    private void write(String name, String text, Instant time) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(time));
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 120})
    void itCountsTheSkipsByWhatIsMissingAndEndsWithTheMatrix(int columns) throws IOException {
        writeFilesOfBuild(START.plusSeconds(1), "");
        assertScreen("pass", columns);
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 120})
    void itNamesAFailedTestWithItsCause(int columns) throws IOException {
        writeFilesOfBuild(START.plusSeconds(1), """
                <testcase classname="a.ServersIT" name="anAcknowledgedWriteSurvivesAKill">
                  <failure message="The history is not linearizable.&#10;Details follow."/>
                </testcase>
                """);
        assertScreen("failure", columns);
    }

    @Test
    void reasonsThatDoNotFitOnTheScreenGoToAFile() throws IOException {
        writeFilesOfBuild(
                START.plusSeconds(1),
                IntStream.range(0, 40)
                        .mapToObj("<testcase><skipped message='Tool %s is missing.'/></testcase>"::formatted)
                        .collect(Collectors.joining()));

        List<String> lines = new BuildSummary(project, START, false, 80).lines();
        assertTrue(lines.get(19).startsWith("More reasons"), lines::toString);
        assertEquals(
                43,
                Files.readAllLines(project.resolve("runner/target/skipped-tests.txt"))
                        .size());
    }

    @Test
    void itLeavesOutTheFilesOfEarlierBuilds() throws IOException {
        writeFilesOfBuild(START.minusSeconds(1), "");

        assertEquals(List.of(""), new BuildSummary(project, START, false, 80).lines());
    }

    @Test
    void itSaysThatTheLintersWereSkipped() throws IOException {
        assertTrue(new BuildSummary(project, START, true, 80).lines().get(1).startsWith("Skipped the linters"));
    }
}
