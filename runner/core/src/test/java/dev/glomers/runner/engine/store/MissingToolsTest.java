package dev.glomers.runner.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results of a Maelstrom without gnuplot, or without graphviz. */
final class MissingToolsTest {
    private static final String NO_GNUPLOT = """
        {:valid? :unknown,
         :error {:via [{:type java.lang.IllegalStateException,
                        :message "Error rendering plot, verify gnuplot is installed and reachable"}
                       {:type java.io.IOException,
                        :message "error=2, No such file or directory"}],
                 :cause "error=2, No such file or directory"}}
        """;
    private static final String NO_DOT = """
        {:valid? :unknown,
         :error {:via [{:type java.util.concurrent.ExecutionException,
                        :message "java.lang.RuntimeException: Couldn't find `dot` executable: have you installed graphviz?"}],
                 :cause "error=2, No such file or directory"}}
        """;

    @TempDir
    private Path folder = Path.of("");

    private CellResult read(int exitCode, String results) throws IOException {
        Files.writeString(folder.resolve("results.edn"), results);
        return new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(exitCode);
    }

    @Test
    void withoutGnuplotAnUnknownVerdictSaysWhatIsMissing() throws IOException {
        CellResult findings = read(
                2,
                "{:perf {:latency-graph %s :valid? :unknown} :workload {:valid? true} :valid? :unknown}"
                        .formatted(NO_GNUPLOT));

        assertEquals(CellStatus.UNKNOWN, findings.status());
        assertEquals(
                "gnuplot is missing where the analysis ran, so the plots could not be drawn, and the verdict is"
                        + " unknown for that alone: install gnuplot, and run it again.",
                findings.explanation());
    }

    @Test
    void anInvalidVerdictWithoutPlotsStaysInvalid() throws IOException {
        String explanation = read(
                        1,
                        ("{:perf {:latency-graph %s :valid? :unknown} :valid? false,"
                                        + " :stats {:valid? false, :by-f {:echo {:valid? false, :count 3}}}}")
                                .formatted(NO_GNUPLOT))
                .explanation();

        assertEquals(
                "gnuplot is missing where the analysis ran, so the plots could not be drawn: install gnuplot, and run"
                        + " it again. None of 3 echo requests succeeded.",
                explanation);
    }

    @Test
    void withoutGraphvizTheVerdictIsUnknownAndTheAnomaliesAreNamed() throws IOException {
        Files.createDirectories(folder.resolve("elle/sccs"));
        Files.writeString(folder.resolve("elle/G1c.txt"), "");
        Files.writeString(folder.resolve("elle/G-single.txt"), "");

        CellResult findings = read(2, "{:workload %s :valid? :unknown}".formatted(NO_DOT));

        assertEquals(
                "The analysis found an anomaly and could not draw it, since graphviz (dot) is missing where it ran. So"
                        + " the verdict is unknown instead of invalid: install graphviz, and run it again. It found"
                        + " G-single and G1c: see store/elle/.",
                findings.explanation());
        assertTrue(SecondOpinion.isWanted(findings, Optional.of(folder)));
    }

    @Test
    void anotherErrorOfACheckerIsExplainedByItsCause() throws IOException {
        CellResult findings = read(
                2,
                "{:workload {:valid? :unknown, :error {:via [{:type java.lang.NullPointerException}], :trace [], :cause"
                        + " \"no log\"}}, :valid? :unknown}");

        assertEquals("The checker failed: no log.", findings.explanation());
        assertTrue(SecondOpinion.isWanted(findings, Optional.of(folder)), "ours may say what it expected");
    }
}
