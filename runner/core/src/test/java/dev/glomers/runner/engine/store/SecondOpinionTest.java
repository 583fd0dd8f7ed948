package dev.glomers.runner.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.bench.support.Version;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What our checkers say where the harness could not. */
final class SecondOpinionTest {
    private static final String JUDGE = "version " + Version.number();
    private static final CellResult OUT_OF_MEMORY =
            CellResult.of(new HarnessFailure(CellStatus.OUT_OF_MEMORY, "It ran out."));

    @TempDir
    private Path folder = Path.of("");

    private CellResult beside(String workload, String availability) {
        try {
            Files.writeString(folder.resolve("jepsen.log"), """
                2026-11-30 20:00:04,858{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:
                {:args []
                 :availability %s
                 :workload :%s
                 :consistency-models [:strict-serializable]}

                2026-11-30 20:00:05,012{GMT}\tINFO\t[jepsen node n0] maelstrom.net: Starting Maelstrom network
                """.formatted(
                            availability.isEmpty() ? "nil" : ":" + availability, workload));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return SecondOpinion.beside(OUT_OF_MEMORY, Optional.of(folder));
    }

    private void history(String answer) throws IOException {
        Files.writeString(folder.resolve("history.edn"), """
            {:type :invoke, :f :echo, :value "a", :process 0, :time 1, :index 0}
            {:type :ok, :f :echo, :value {:echo "%s"}, :process 0, :time 2, :index 1}
            {:type :invoke, :f :echo, :value "b", :process 0, :time 3, :index 2}
            {:type :info, :f :echo, :value "b", :process 0, :time 4, :index 3, :error :net-timeout}
            """.formatted(answer));
    }

    @Test
    void itIsReportedAndStoredWithoutChangingTheStatus() throws IOException {
        history("a");

        CellResult findings = beside("echo", "");

        assertEquals(CellStatus.OUT_OF_MEMORY, findings.status());
        assertEquals(
                "It ran out. The history is kept: glomers check can judge it. A second opinion from Glomers' checkers ("
                        + JUDGE + "): valid.",
                findings.explanation());
        assertTrue(Files.readString(folder.resolve("second-opinion.edn")).startsWith("{:valid? true"));
    }

    @Test
    void itHasTheStrictChecksOnlyIfTheTestHas() throws IOException {
        Files.writeString(folder.resolve("history.edn"), """
            {:type :invoke, :f :write, :value [0 1], :process 0, :time 1, :index 0}
            {:type :ok, :f :write, :value [0 1], :process 0, :time 2, :index 1}
            {:type :invoke, :f :read, :value [0 nil], :process 0, :time 3, :index 2}
            {:type :ok, :f :read, :value [0 nil], :process 0, :time 4, :index 3}
            """);
        String strict = beside("lin-kv", "").explanation();

        TestContext context = new TestContext(
                Optional.empty(), false, Optional.empty(), effects -> List.of(), false, TestContext.Rigor.MAELSTROM);
        CellResult result =
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"), context).outOfMemory("it ran out");
        String lenient = SecondOpinion.beside(result, Optional.of(folder)).explanation();

        assertTrue(strict.contains("(" + JUDGE + "): invalid."), strict);
        assertTrue(lenient.contains("(" + JUDGE + "): valid."), lenient);
    }

    @Test
    void itDoesNotShiftTheBlameToANodeThatTheKernelHasKilled() throws IOException {
        history("x");
        CellResult killed =
                new StoreReader(Optional.of(folder), folder.resolve("console.txt")).outOfMemory("it ran out");

        CellResult judged = SecondOpinion.beside(killed, Optional.of(folder));

        assertTrue(judged.explanation().contains("A second opinion"), judged::explanation);
        assertEquals(
                HarnessFailure.Blame.MACHINE,
                judged.harnessFailure().orElseThrow().blame());
    }

    @Test
    void itSaysWhatIsWrong() throws IOException {
        history("x");

        assertTrue(
                beside("echo", "").explanation().contains("(" + JUDGE + "): invalid. 1 response was not the echo"),
                beside("echo", "").explanation());
    }

    @Test
    void duplicateIdsAreReported() throws IOException {
        Files.writeString(folder.resolve("history.edn"), """
            {:type :invoke, :f :generate, :value nil, :process 0, :time 1, :index 0}
            {:type :ok, :f :generate, :value 72057594037927936, :process 0, :time 2, :index 1}
            {:type :invoke, :f :generate, :value nil, :process 0, :time 3, :index 2}
            {:type :ok, :f :generate, :value 72057594037927936, :process 0, :time 4, :index 3}
            """);

        assertTrue(
                beside("unique-ids", "").explanation().contains("(" + JUDGE + "): invalid. "),
                beside("unique-ids", "").explanation());
    }

    @Test
    void itUsesTheAvailabilityOfTheTest() throws IOException {
        history("a");

        assertTrue(beside("echo", "total")
                .explanation()
                .contains("(" + JUDGE + "): invalid. The fraction of requests that succeeded is 0.5,"));
    }

    private boolean isWanted(String results) throws IOException {
        Files.writeString(folder.resolve("results.edn"), results);
        CellResult unknown = CellResult.of(new HarnessFailure(CellStatus.UNKNOWN, "The checker failed."));
        return SecondOpinion.isWanted(unknown, Optional.of(folder));
    }

    @Test
    void itIsWantedAfterAnExceptionButNotForAnUnknownVerdict() throws IOException {
        String thrown = "{:valid? :unknown, :error {:via [{:type java.lang.IndexOutOfBoundsException}]}}";
        assertTrue(isWanted("{:workload %s, :valid? :unknown}".formatted(thrown)));
        assertTrue(isWanted(thrown), "a checker's exception in Jepsen's own form");
        assertFalse(isWanted("{:workload {:valid? :unknown, :stable-count 0}, :valid? :unknown}"));
        assertFalse(isWanted("{:workload %s, :bench {:seed 1}, :valid? :unknown}".formatted(thrown)), "that was ours");
    }

    @Test
    void withoutAHistoryThereIsNone() {
        assertEquals(OUT_OF_MEMORY, beside("echo", ""));
        assertFalse(Files.exists(folder.resolve("second-opinion.edn")));
    }

    @Test
    void anUnreadableHistoryIsReported() throws IOException {
        Files.writeString(folder.resolve("history.edn"), "{:type :invoke, :f");

        assertTrue(
                beside("echo", "").explanation().contains("none, since the history can't be read: history.edn"),
                beside("echo", "").explanation());
    }

    @Test
    void aLogWithoutTheWorkloadIsReported() throws IOException {
        history("a");

        assertTrue(SecondOpinion.beside(OUT_OF_MEMORY, Optional.of(folder))
                .explanation()
                .endsWith("none, since jepsen.log does not say what the workload was."));
    }
}
