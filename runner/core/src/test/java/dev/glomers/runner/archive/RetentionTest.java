package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RetentionTest {
    @TempDir
    private Path directory = Path.of("");

    private Path run(String engine, int finishedOfTwo) throws IOException {
        List<SampleCells> cells = List.of(SampleCells.cell("a"), SampleCells.cell("b"));
        Path run = SampleRuns.write(Archive.open(directory), "trial", "Q", cells, finishedOfTwo);
        Path manifest = run.resolve(Archive.MANIFEST);
        Files.writeString(manifest, Files.readString(manifest).replace("embedded", engine));
        return run;
    }

    private List<Path> surplus(int keep) {
        return Retention.surplus(Archive.open(directory).runs(), keep);
    }

    @Test
    void unfinishedAndDamagedRunsDoNotPushOutFinishedOnes() throws IOException {
        Path oldest = run("embedded", 2);
        run("embedded", 2);
        run("embedded", 2);
        Path abandoned = run("embedded", 1);
        run("embedded", 0);
        Files.writeString(run("embedded", 2).resolve(Archive.MANIFEST), "{");

        assertEquals(List.of(abandoned, oldest), surplus(2));
    }

    @Test
    void theLastFinishedRunOfEachEngineStays() throws IOException {
        run("local", 1);
        Path older = run("docker", 2);
        run("docker", 2);
        Path killed = run("docker", 1);
        run("embedded", 2);

        assertEquals(List.of(killed, older), surplus(1));
        assertEquals(5, surplus(0).size());
    }
}
