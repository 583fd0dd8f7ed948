package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AvoidedCause;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.InjectionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hunt gets past a shallow crash to a loss of data that needs the same fault. */
final class HuntAvoidanceIT {
    private static final Path STORE =
            Path.of("src/test/resources/hunted/two_bugs.py").toAbsolutePath();

    @TempDir
    private Path folder = Path.of("");

    private String screen = "";

    private void store(String shallowBug, String fault) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.writeString(folder.resolve("x.yaml"), """
                question: Does the store keep its numbers?
                node: {command: [/usr/bin/python3, -BS, "%s", %s]}
                workload:
                  requests:
                    add: {value: $unique, send: {type: add, element: $value}}
                    read: {read-only: true, at-end: only, send: {type: read}, reply: {value: [int]}}
                  check: set
                options: {node-count: 1, concurrency: 5, rate: 20, time-limit: 5, nemesis: %s, nemesis-interval: 1}
                """.formatted(STORE, shallowBug, fault));
    }

    private HuntRecord hunt(int exitCode, String archive, String flags) {
        Path results = folder.resolve(archive);
        List<String> line =
                new ArrayList<>(List.of("hunt", folder.resolve("x.yaml").toString(), "--results", results.toString()));
        line.addAll(List.of(("--no-shrink --control off --budget 1h " + flags).split(" ", -1)));
        Printed printed = Printed.by(line);
        screen = printed.out().replaceAll("\\s+", " ");
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return HuntRecord.read(Archive.open(results).hunts().get(0));
    }

    private static List<String> causes(HuntRecord hunt) {
        return Objects.requireNonNull(hunt.manifest().outcome()).avoided().stream()
                .map(AvoidedCause::cause)
                .toList();
    }

    private static int count(HuntRecord hunt, String kind) {
        return hunt.finds().stream()
                .filter(find -> find.failure().equals(kind))
                .mapToInt(hunt::count)
                .sum();
    }

    @Test
    void aCrashAtTheStartIsAvoidedAndEveryReportSaysSo() throws IOException {
        store("rewrite", "kill");

        HuntRecord hunt = hunt(1, "results", "-j 1 --seeds 10");

        String cause = "crash of node right after it truncates FORMAT";
        assertTrue(causes(hunt).contains("crash:node:right-after:truncates FORMAT"), screen);
        assertTrue(count(hunt, "crashed") <= 3, screen);
        assertTrue(count(hunt, "lost-element") > 0, screen);
        assertTrue(screen.contains(cause), screen);
        for (String report : List.of("report.md", "report.html")) {
            assertTrue(Files.readString(hunt.directory().resolve(report)).contains(cause), report);
        }
    }

    @Test
    @Tag("long")
    @Tag("release")
    void aKnownUnsyncedFileIsKeptWithAnyJobsAndAfterAResume() throws IOException {
        store("unsynced", "power-failure");
        Files.writeString(folder.resolve("known-failures.yaml"), """
                - {signature: "crashed*FORMAT is damaged* (after power-failure)", why: It lacks a sync., since: 2026-01-01}
                """);

        HuntRecord whole = hunt(1, "whole", "-j 1 --seeds 12");
        assertTrue(count(whole, "lost-element") > 0, screen);
        assertTrue(causes(whole).contains("power-failure:node:undoing:FORMAT"), screen);

        hunt(0, "resumed", "-j 1 --seeds 2");
        assertEquals(testsOf(whole), testsOf(hunt(1, "resumed", "-j 3 --seeds 12 --resume")));
    }

    private static Map<Long, List<Object>> testsOf(HuntRecord hunt) {
        Map<Long, List<Object>> tests = new TreeMap<>();
        InjectionFile.read(
                hunt,
                row -> tests.put(
                        row.seed(), List.of(row.causes().avoided(), row.causes().survived())));
        return tests;
    }
}
