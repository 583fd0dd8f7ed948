package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.program.NodeCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProcessReportTest {
    private static String fix(int lineLength, String logged) {
        ProcessReport report = new ProcessReport(new NodeCommand(Path.of("node"), List.of(), Path.of("")));
        report.told(new byte[lineLength]);
        report.told(new byte[100]);
        report.logged(logged);
        return report.ofEnd(0).fix();
    }

    @Test
    void aNodeThatEndedAfterALongLineMayUseGosScanner() {
        assertEquals(
                "if it reads with Go's Scanner, which ends at a line of more than 64 KiB, call in.Buffer(nil, 16<<20)",
                fix(70_000, "12:00 got a message"));
        assertEquals("", fix(60_000, "12:00 got a message"));
        assertEquals("", fix(70_000, "PHP Fatal error:  Uncaught Error: no such thing in /home/me/crash.php:8"));
    }
}
