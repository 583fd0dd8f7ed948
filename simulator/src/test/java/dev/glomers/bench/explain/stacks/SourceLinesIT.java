package dev.glomers.bench.explain.stacks;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.races.CodeAddress;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.process.races.Preemption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceLinesIT {
    @TempDir
    Path directory;

    private String outputOf(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Test
    void aGoProgramNeedsNoDebugInformation() throws Exception {
        needs(Need.VIRTUAL_TIME, Need.GO);
        Files.writeString(directory.resolve("where.go"), """
                package main
                import "runtime"
                func main() {
                    pc, _, _, _ := runtime.Caller(0)
                    print(pc)
                }
                """);
        outputOf("go", "build", "-ldflags=-s -w", "where.go");
        Path program = directory.resolve("where");
        CodeAddress code = new CodeAddress(program.toString(), Long.parseLong(outputOf(program.toString())));
        HeldThread thread =
                new HeldThread("n0", new Preemption("0x1", 1, 0, 0), 0, 0, 1, 0, List.of(code), List.of(), program);

        List<SourceLines.Function> functions = new SourceLines(List.of(thread)).at(code);

        assertEquals(
                List.of(new SourceLines.Function("main.main", "where.go:4", true)),
                functions.stream().filter(SourceLines.Function::isOwn).toList());
    }
}
