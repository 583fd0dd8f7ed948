package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of the changes that a power failure has undone are named for a lost value. */
class DiskEvidenceTest {
    @TempDir
    Path directory;

    @Test
    void allLostChangesOfTheRequestAreNamedBecauseEachCanBeTheCommit() throws IOException {
        assertEquals(
                List.of(
                        "the write to data and the deletion of journal were not synced when the power failed at 0.00 s"),
                clauses(20, loss("write", "earlier", 5), loss("write", "data", 15), loss("deletion", "journal", 16)));
    }

    @Test
    void theDeletionOfAFileThatNeverReachedTheDiskIsNotNamed() throws IOException {
        assertEquals(
                List.of("the rename to backup and the rename to set were not synced when the power failed at 0.00 s"),
                clauses(20, loss("rename", "backup", 15), loss("rename", "set", 15), loss("deletion", "backup", 16)));
    }

    @Test
    void manyLaterDeletionsDoNotHideAWrite() throws IOException {
        String[] losses = IntStream.range(0, 10)
                .mapToObj(i -> i == 0 ? loss("write", "data", 15) : loss("deletion", "old" + i, 16))
                .toArray(String[]::new);

        String clause = clauses(20, losses).get(0);

        assertTrue(clause.startsWith("the write to data, ") && clause.contains(" and others were "), clause);
    }

    @Test
    void aPowerFailureThatTheValueHasSurvivedIsNotNamed() throws IOException {
        assertEquals(List.of(), clauses(35, loss("write", "data", 15)));
    }

    @Test
    void aFewAimedKillsAreToldWithoutAValue() throws IOException {
        String kill = "{:time 30, :type :info, :process :nemesis, :f :kill, :disk ["
                + "{:node \"n1\", :event :last-call, :call :rename, :file \"a\"}"
                + " {:node \"n1\", :event :next-call, :call :delete, :file \"b\"}]}\n";
        Path few = Files.writeString(directory.resolve("few.edn"), kill);
        Path many = Files.writeString(directory.resolve("many.edn"), kill.repeat(4));

        assertEquals(
                Optional.of(
                        "In this test, n1 was killed at 0.00 s, after the rename to a and before the deletion of b."),
                DiskEvidence.aimedKills(HistoryFile.read(few)));
        assertEquals(Optional.empty(), DiskEvidence.aimedKills(HistoryFile.read(many)));
    }

    private static String loss(String kind, String file, long nanos) {
        return "{:node \"n0\", :event :lost-" + kind + ", :file \"" + file + "\", :first " + nanos + ", :last " + nanos
                + "}";
    }

    /** The request lasts from 10 to 20 ns, the power fails at 30 ns, and a read misses the value at 40 ns. */
    private List<String> clauses(long seenNanos, String... losses) throws IOException {
        String fault = "{:index 0, :time 30, :type :info, :process :nemesis, :f :start-power-failure, :disk ["
                + String.join(" ", losses) + "]}\n";
        Path history = Files.writeString(directory.resolve("history.edn"), fault);
        return new DiskEvidence(HistoryFile.read(history), "n0", 10, 20, seenNanos, 40)
                .duringRequest().stream().map(DiskEvidence.Fact::clause).toList();
    }
}
