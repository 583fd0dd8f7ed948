package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestartStoryTest {
    private static final History HISTORY = HistoryFile.read(new StringReader("""
            {:index 0, :time 0, :type :invoke, :process 0, :f :add, :value 1}
            {:index 1, :time 1000000000, :type :info, :process :nemesis, :f :start-rolling-restart, :value :all}
            {:index 2, :time 14000000000, :type :info, :process :nemesis, :f :start-rolling-restart,
             :value {"n0" :exited, "n1" :killed},
             :restarts [{:node "n0", :signal 1000000000, :end 2000000000, :status 0, :back 3000000000, :ready? true}
                        {:node "n1", :signal 3000000000, :end 13000000000, :status nil, :back 14000000000, :ready? true}]}
            {:index 3, :time 15000000000, :type :ok, :process 0, :f :add, :value 1}
            """), "history");

    @Test
    void aFailureSaysWhichNodesExitedAndWhichWereKilled() {
        Finding finding = new Finding("Lost.", "", List.of(HISTORY.ops().get(3)));

        assertEquals(
                Optional.of(
                        "Rolling restarts in that time: n0 exited with status 0 at 2.00 s; n1 was killed at 13.00 s."),
                RestartStory.of(HISTORY, finding));
    }

    @Test
    void eachNodeIsDownOnlyDuringItsOwnRestart() {
        Scene scene = new Scene("", "", List.of("n0", "n1"), 1, List.of(), HISTORY);

        assertEquals(
                List.of(
                        new Outage("n0", "stopped", false, 2_000_000_000L, 3_000_000_000L),
                        new Outage("n1", "killed", false, 13_000_000_000L, 14_000_000_000L)),
                Outage.of(scene));
    }
}
