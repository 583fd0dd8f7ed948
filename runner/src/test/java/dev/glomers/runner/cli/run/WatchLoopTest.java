package dev.glomers.runner.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.SourceFiles;
import dev.glomers.runner.run.identity.KnownResults;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code glomers watch} on a terminal. */
final class WatchLoopTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void whatTheScreenNamesStaysAfterCtrlC() throws Exception {
        Archive archive = Archive.open(folder.resolve("results"));
        StringWriter text = new StringWriter();
        WatchLoop loop = loop(archive, text);
        Thread watch = new Thread(() -> {
            try {
                loop.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        watch.start();
        while (!text.toString().contains("cell.html")) {
            assertTrue(watch.isAlive(), text::toString);
            Thread.sleep(20);
        }
        loop.stop();
        watch.join();

        String frames = text.toString();
        assertFalse(frames.contains("all 2"), "the second test takes long");
        List<Path> named = Pattern.compile(folder + "/results/[^\\s\u001b]+")
                .matcher(frames.substring(frames.lastIndexOf("\u001b[H")))
                .results()
                .map(match -> Path.of(match.group()))
                .toList();
        assertEquals(1, named.size(), frames);
        assertTrue(Files.exists(named.get(0)), named::toString);
        assertTrue(Files.exists(archive.runs().get(0).resolve("report.html")), "the page leads to it");
    }

    @Test
    void aLogSaysAtOnceWhatItWaitsForAndNamesOneTestAsOne() throws Exception {
        StringWriter text = new StringWriter();
        WatchScreen screen = new WatchScreen(Terminal.plain(new PrintWriter(text, true)), "my-node");
        screen.begin(List.of(), SourceFiles.only(Set.of(folder)));
        screen.building("make");
        assertTrue(
                text.toString().matches("my-node  started at \\S+: starting\\R.*: building: make\\R"), text::toString);

        screen.accept(new CellEnded(SampleCells.cell("3a").expectValid().record(), folder, ""));
        screen.end(Archive.read(SampleRuns.gossipGlomers(Archive.open(folder))), folder.resolve("index.html"));
        assertTrue(text.toString().contains("\n1 passed\n"), text::toString);
    }

    @Test
    void aWarningNamesALogAsTheUserFindsIt() {
        StringWriter text = new StringWriter();
        WatchScreen screen = new WatchScreen(
                new Terminal(new PrintWriter(text, true), true, false, OptionalInt.of(1000)), "my-node");
        SampleCells cell = SampleCells.cell("3a").expectValid().warned("See store/node-logs/n0.log.");
        Path run = SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cell), 1);
        screen.end(Archive.read(run), folder);
        assertTrue(text.toString().contains("See " + run + "/cells/3a/store/node-logs/n0.log."), text::toString);
    }

    private WatchLoop loop(Archive archive, StringWriter text) throws IOException {
        Path file = Files.writeString(folder.resolve("suite.yaml"), """
            question: Which test fails?
            workload: echo
            node: echo
            cases:
              - {name: wrong, options: {time-limit: 1}, expectations: {verdict: invalid}}
              - {name: long, options: {time-limit: 10000000}}
            """);
        Experiment experiment = ExperimentArgument.read(file);
        EngineChoice.Chosen chosen = new EngineChoice().choose(experiment, folder, StoreDetail.FEW_IF_VALID);
        NewRun planned = new NewRun(experiment, null, chosen, 0, "", List.of());
        Terminal terminal = new Terminal(new PrintWriter(text, true), true, false, OptionalInt.empty());
        return new WatchLoop(
                builds -> planned,
                SourceFiles.only(Set.of(file)),
                archive,
                new WatchScreen(terminal, "my-node"),
                KnownResults.NONE);
    }
}
