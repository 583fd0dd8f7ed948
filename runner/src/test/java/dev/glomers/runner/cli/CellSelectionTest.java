package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CellSelectionTest {
    @TempDir
    private Path folder = Path.of("");

    private Printed plan(String only) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), """
                question: Which cells?
                workload: echo
                node: echo
                options: {time-limit: 1}
                matrix: {rate: [1, 2], latency: [0, 10]}
                """);
        return Printed.by("run", "--dry-run", file.toString(), "--engine", "simulator", "--only", only);
    }

    private List<String> picked(String only) throws IOException {
        return plan(only)
                .out()
                .lines()
                .filter(line -> line.contains("  about "))
                .map(line -> line.replaceFirst("  about .*", ""))
                .toList();
    }

    @Test
    void aCommaSeparatesPatterns() throws IOException {
        assertEquals(
                List.of("latency=0,rate=2", "latency=10,rate=1", "latency=10,rate=2"),
                picked("*rate=2, latency=10*").stream().sorted().toList());
        assertEquals(picked("*"), picked("*rate=1,*rate=2"));
    }

    @Test
    void aCommaOfAnIdSeparatesNothing() throws IOException {
        for (String id : picked("*")) {
            assertEquals(List.of(id), picked(id));
        }
    }

    @Test
    void aPartThatPicksNothingIsNamed() throws IOException {
        assertEquals(
                List.of("--only *rate=3: found no such test", "--only latency=0,rat=1: found no such test"),
                Stream.of(plan("*rate=1,*rate=3"), plan("latency=0,rat=1"))
                        .map(printed -> printed.err().replaceFirst("(?s);.*", ""))
                        .toList());
    }
}
