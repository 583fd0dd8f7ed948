package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.cli.common.ProcessArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key {@code report} and its flags, from the experiment to the terminal, the page and the Markdown. */
@Tag("short")
final class NamedComparisonIT {
    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Printed glomers(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--results=" + directory.resolve("results"));
        ProcessArguments.set(line);
        return Printed.asTyped(line);
    }

    private Printed run(int repeats, String flush) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), """
                question: What does latency cost?
                report: {metrics: [stable-latency.max], by: latency}
                workload: broadcast
                node: {program: broadcast, args: {strategy: star, flush-interval: %s}}
                options: {rate: 40, time-limit: 2}
                matrix: {node-count: [3, 6], latency: [10, 200]}
                repeats: %s
                """.formatted(flush, repeats));
        return glomers("run", file.toString(), "--seed=1");
    }

    private static void assertSays(String part, String text) {
        assertTrue(text.replaceAll("\\s+", " ").contains(part), text);
    }

    private void assertEverywhere(String sentence, Printed screen) throws IOException {
        Path run = Archive.open(directory.resolve("results")).runs().get(0);
        assertSays(sentence, screen.out());
        assertSays(sentence, Files.readString(run.resolve("report.md")));
        assertSays(sentence, Files.readString(run.resolve("report.html")));
    }

    @Test
    void theKeyChoosesTheAnswerMoreRepeatsSettleItAndFlagsChooseAnother() throws IOException {
        Printed first = run(1, "100ms");
        assertEverywhere("With only one repeat, this may be chance.", first);

        Printed resumed = glomers("run", "--resume", "x", "--repeats", "6");
        assertEquals(0, resumed.exitCode(), resumed::toString);
        Printed settled = glomers("show", "x");
        assertEverywhere("the maximum stable latency rises", settled);
        assertFalse(settled.out().contains("may be chance"), settled::toString);

        glomers("report", "x", "--metric=msgs-per-op", "--by=node-count");
        assertEverywhere(
                "As the node count goes from 3 to 6, the number of messages per operation rises",
                glomers("show", "x", "--metric=msgs-per-op", "--by=node-count"));
        assertSays("an axis of this run: ", glomers("show", "x", "--by=nemesis").err());
        assertSays("found no two runs", glomers("show", "x", "--by=run").err());
    }

    @Test
    void theHistoryNamesWhatGotWorseAndTheOptionThatChanged() throws IOException {
        run(1, "50ms");
        run(1, "700ms");

        for (Printed printed : List.of(glomers("show", "x", "--by=run"), glomers("list"))) {
            assertSays("worse: ", printed.out());
            assertSays("changed: flush-interval 50ms → 700ms", printed.out());
        }
    }
}
