package dev.glomers.runner.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.results.CellResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores that were made to harm their reader: whatever they hold, findings of a bearable size come out, and soon. */
final class HostileStoreIT {
    @TempDir
    private Path folder = Path.of("");

    private CellResult read(int exitCode) {
        return new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(exitCode);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    @Test
    @Tag("long")
    void aLogFullOfCrashesIsReadInLinearTime() throws IOException {
        write("results.edn", "{:valid? true}");
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < 150_000; i++) {
            log.append("2026-11-23 10:49:30,540{GMT}\tWARN\t[main] jepsen.core: Test crashed!\n")
                    .append("clojure.lang.ExceptionInfo: Node n")
                    .append(i)
                    .append(" crashed with exit status 1.\n");
        }
        write("jepsen.log", log.toString());

        CellResult findings = read(0);

        assertEquals(CellStatus.VALID, findings.status());
        assertEquals(100, findings.warnings().size());
        assertEquals(
                "Node n0 crashed with exit status 1.",
                findings.warnings().get(0).text());
    }

    @Test
    @Tag("long")
    void resultsWithHundredsOfThousandsOfNamesGiveShortFindings() throws IOException {
        StringBuilder names = new StringBuilder();
        for (int i = 0; i < 200_000; i++) {
            names.append(":anomaly-").append(i).append(' ');
        }
        write(
                "results.edn",
                "{:valid? false, :workload {:valid? false, :anomaly-types [" + names + "]}, :stats {:by-f {"
                        + names.toString().replaceAll("(:\\S+) ", "$1 {:count 1} ") + "}}}");

        CellResult findings = read(1);

        assertEquals(CellStatus.INVALID, findings.status());
        assertTrue(
                findings.explanation()
                        .contains(" Nor did any request of 199995 other functions. Anomalies: anomaly-0, anomaly-1"),
                findings.explanation());
        assertTrue(findings.explanation().length() < 5_000);
        assertEquals(50, findings.detail().byFunction().size());
    }

    @Test
    void aHistoryOfAsManyFunctionsAsOpsHasFiftyCurves() throws IOException {
        write("results.edn", "{:valid? true}");
        StringBuilder history = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            history.append("{:index %d, :time %d, :type %s, :process 0, :f :f%d, :value nil}%n"
                    .formatted(i, i, i % 2 == 0 ? ":invoke" : ":ok", i / 2));
        }
        write("history.edn", history.toString());

        assertEquals(50, read(0).detail().course().curves().size());
    }

    @Test
    void anUnreadableHistoryIsAWarningWithThePlace() throws IOException {
        write("results.edn", "{:valid? true}");
        write("history.edn", "{:index 0, :time 5, :type :invoke, :process 0, :f :read, :value " + "[".repeat(5_000));

        CellResult findings = read(0);

        assertEquals(CellStatus.VALID, findings.status());
        assertEquals(
                List.of("history.edn can't be read, so some metrics are missing: history.edn:1:576: expected at most"
                        + " 512 levels of nesting, found more"),
                CellWarning.texts(findings.warnings()));
    }

    @Test
    void aPassIsUndecidedIfTheStrictChecksCannotReadItsHistory() throws IOException {
        write("results.edn", "{:valid? true}");
        write("history.edn", "{:index 0, :time");

        StoreReader strict = new StoreReader(Optional.of(folder), folder.resolve("console.txt"), TestContext.IMPORTED);

        assertEquals(CellStatus.UNKNOWN, strict.read(0).status());
    }

    @Test
    void resultsNestedBeyondTheLimitAreUnreadableAndTheExplanationNamesFileAndLimit() throws IOException {
        write("results.edn", "{:valid? " + "{:a ".repeat(100_000));

        CellResult findings = read(0);

        assertEquals(CellStatus.UNREADABLE, findings.status());
        assertTrue(findings.explanation().contains("results.edn"), findings.explanation());
        assertTrue(findings.explanation().contains("at most 512 levels of nesting"), findings.explanation());
    }

    @Test
    void anEndlessLineOnTheConsoleIsCut() throws IOException {
        Files.write(folder.resolve("console.txt"), "x".repeat(20_000_000).getBytes(StandardCharsets.UTF_8));

        CellResult findings = new StoreReader(Optional.empty(), folder.resolve("console.txt")).read(254);

        assertEquals("The engine refused its arguments: " + "x".repeat(300) + "…", findings.explanation());
    }
}
