package dev.glomers.runner.cli.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleNodes;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.support.DisplayWidth;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeSummaryIT {
    @TempDir
    private Path folder = Path.of("");

    private List<String> screen(List<String> names, Consumer<RunScreen> printer) {
        Run run = Archive.read(SampleNodes.course(Archive.open(folder), names));
        return new Terminal(new PrintWriter(new StringWriter()), true, false, OptionalInt.of(80))
                .linesOf(terminal -> printer.accept(new RunScreen(terminal, run)));
    }

    @Test
    void eachNodeHasARowWithItsFirstFailures() {
        List<String> lines = screen(List.of("main", "dev", "HEAD~1"), screen -> screen.print(Optional.empty()));

        assertTrue(lines.contains("   16/17  main    3d-efficient-I"), lines::toString);
        assertTrue(lines.contains("   12/16  dev     3c-fault-tolerant, 3e-efficient-II and 2 more"), lines::toString);
    }

    @Test
    void aWholeClassFitsIntoEightyColumnsAndIsSummedUp() {
        List<String> lines = screen(SampleNodes.names(), screen -> screen.print(Optional.empty()));

        assertEquals(
                List.of(),
                lines.stream()
                        .filter(line -> !line.contains(folder.toString()) && DisplayWidth.width(line) > 80)
                        .toList());
        assertTrue(lines.toString().contains("0 of 30 nodes passed all that they handed in."), lines::toString);
    }

    @Test
    void theVerboseScreenHasEveryResultWithItsFigure() {
        String text = String.join("\n", screen(List.of("main", "dev", "HEAD~1"), RunScreen::printVerbose))
                .replaceAll(" +", " ");

        assertTrue(text.contains("12/16 dev ✓ ✓ ✓ ✓ ✗ ✓ 8.43 ▲ 26 ✗ ✓ ✓ ✓ ✓ ! ✓ ✓ ✓ ·"), text);
        assertTrue(text.contains("5c-efficient,node=1: stopped at its hard limit of 60 s"), text);
    }
}
