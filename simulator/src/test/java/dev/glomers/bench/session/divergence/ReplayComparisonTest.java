package dev.glomers.bench.session.divergence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.store.SyscallRecords;
import dev.glomers.bench.support.store.SyscallRecords.Life;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayComparisonTest {
    @TempDir
    Path first;

    @TempDir
    Path parentOfSecond;

    private Path second() {
        return parentOfSecond.resolve("second");
    }

    /** Adds the record of a node's next life. Each call is written as {@code TIME CALL RESULT}. */
    private static void record(Path store, String node, String... calls) throws IOException {
        StringBuilder text = new StringBuilder("# virtual-time syscalls 1\n");
        for (String call : calls) {
            text.append(call.replaceFirst(" ", "\t7\tserver\tmain\t").replace(' ', '\t'))
                    .append('\n');
        }
        Files.writeString(new SyscallRecords(store).createNext(node), text);
    }

    private SyscallDivergence divergence() throws IOException {
        return ReplayComparison.merge(first, second()).syscalls().orElseThrow();
    }

    private static List<String> callsOf(List<CallDifference> differences) {
        return differences.stream().map(each -> each.earlier().call()).toList();
    }

    @Test
    void theEarliestDifferenceOfAllNodesComesFirstAndLaterOnesAreLeftOut() throws IOException {
        record(first, "n0", "1 open() 3", "30 read(socket) a", "40 write(a) 1");
        record(second(), "n0", "1 open() 3", "30 read(socket) b", "40 write(b) 1");
        record(first, "n1", "10 read(file) a", "11 read(file) a", "12 stat() 1", "20 send(a) 1");
        record(second(), "n1", "10 read(file) b", "11 read(file) b", "12 stat() 2", "20 send(b) 1");

        SyscallDivergence divergence = divergence();

        assertEquals(new Life("n1", 1), divergence.first().life());
        assertEquals(2, divergence.first().line());
        assertEquals(List.of("read(file)", "stat()"), callsOf(divergence.results()));
        assertEquals(
                "send(a)",
                divergence.behavior().orElseThrow().first().orElseThrow().call());
    }

    @Test
    void theSameCallAtAnotherTimeIsAnotherBehavior() throws IOException {
        record(first, "n0", "5 write(a) 1");
        record(second(), "n0", "4 write(a) 1");

        assertEquals(4, divergence().behavior().orElseThrow().timeNanos());
    }

    @Test
    void aResultThatIsIgnoredIsNoOtherBehavior() throws IOException {
        record(first, "n0", "1 sysinfo() 1", "2 write(a) 1");
        record(second(), "n0", "1 sysinfo() 2", "2 write(a) 1");

        assertEquals(Optional.empty(), divergence().behavior());
    }

    @Test
    void aLifeThatOnlyOneRunHadIsAnotherBehavior() throws IOException {
        record(first, "app-1", "1 open() 3");
        record(second(), "app-1", "1 open() 3");
        record(second(), "app-1", "9 open() 3");

        CallDifference behavior = divergence().behavior().orElseThrow();

        assertEquals(new Life("app-1", 2), behavior.life());
        assertEquals(Optional.empty(), behavior.first());
    }

    @Test
    void anotherVerdictOnTheSameHistoryDoesNotReproduce() throws IOException {
        Files.writeString(first.resolve("results.edn"), "{:valid? false}");
        Files.writeString(Files.createDirectory(second()).resolve("results.edn"), "{:valid? true}");

        assertFalse(ReplayComparison.merge(first, second()).isReproduced());
        assertTrue(Files.exists(first.resolve("second-run/results.edn")));
    }

    @Test
    void longTextsAreShownWhereTheyDiffer() throws IOException {
        String common = "x".repeat(300);
        record(first, "n0", "1 read() " + common + "FIRST" + common);
        record(second(), "n0", "1 read() " + common + "OTHER" + common);

        String text = new ComparisonText(ReplayComparison.merge(first, second()))
                .details()
                .get(0);

        assertTrue(text.contains("FIRST") && text.contains("OTHER") && !text.contains(common), text);
    }
}
