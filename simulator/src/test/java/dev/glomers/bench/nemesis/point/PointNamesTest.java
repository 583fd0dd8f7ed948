package dev.glomers.bench.nemesis.point;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.nemesis.coverage.NodePhase;
import dev.glomers.bench.nemesis.coverage.PointCoverage;
import dev.glomers.bench.nemesis.coverage.PointLedger;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.bench.sim.FileCall;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointNamesTest {
    @ParameterizedTest
    @CsvSource({
        "000012.log, *.log",
        "member/snap/0000000000000002-00000000000a.snap, snap/*.snap",
        "indexes/3f2b8c1e-abcd-4e11-9c7a-0123456789ab/data.mdb, */data.mdb",
        "tmpxkq_zbwe, tmp*",
        "/home/ann/app/set.json, .../set.json",
        "a;b#c, a_b_c"
    })
    void theShapeOfAFileHasNoIds(String path, String shape) {
        assertEquals(shape, Shapes.ofFile(path));
    }

    private static String shape(String statement) {
        return MessagePoints.statement(statement).exactShape();
    }

    @Test
    void statementsDifferByTheirWordsButNotByTheirValues() {
        assertEquals(
                shape("UPDATE jobs SET owner = 'ann' WHERE id IN (1)"),
                shape("UPDATE jobs SET owner = 'bob' WHERE id IN (2, 3)"));
        assertNotEquals(shape("UPDATE jobs SET owner = $1"), shape("UPDATE jobs SET due = $1"));
        assertEquals(shape("SET job:1 a"), shape("SET job:2 b"));
        assertNotEquals(shape("SET job:1 a"), shape("SET lock:1 a"));
        assertEquals("PUT /items/*", shape("PUT /items/7?token=secret"));
    }

    @Test
    void equalCallsAreCountedWithinAnUpdateAndAnUnsyncedLogIsMinor() {
        List<String> names = new ArrayList<>();
        FilePoints files = new FilePoints(
                "n0",
                "db",
                new VirtualEventLoop(),
                visit -> names.add(visit.point() + (visit.isMinor() ? " (minor)" : "")));

        files.holds(FileCall.WRITE, "1.log", true);
        files.holds(FileCall.SYNC, "MANIFEST", true);
        files.holds(FileCall.WRITE, "2.log", true);
        files.sends();
        files.holds(FileCall.WRITE, "2.log", true);
        files.holds(FileCall.WRITE, "/app/__pycache__/db.pyc", true);
        files.holds(FileCall.WRITE, "LOG", true);

        assertEquals(
                List.of(
                        "db writes *.log",
                        "db syncs MANIFEST",
                        "db writes *.log #2",
                        "db writes *.log",
                        "db writes LOG (minor)"),
                names);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "5 kill n0 {:at \"writes a #2\"}",
                "5 start-power-failure n0 [:one {:seed 3}] {:at \"is syncing a\", :wait-ms 2000}",
                "5 start-partition n0 | n1 :one {:at \"sends append\"}"
            })
    void aScenarioKeepsThePointOfAFault(String line) {
        FaultScript script = FaultScript.parse(line);

        assertTrue(script.events().get(0).point().isPresent());
        assertEquals(line, script.text());
    }

    @Test
    void aRenameAfterADeletionIsAnotherPointThanOneWithout() {
        PointCoverage coverage = new PointCoverage(InjectionCounts.NONE);
        FilePoints files = new FilePoints(
                "n0",
                "db",
                new VirtualEventLoop(),
                visit -> coverage.see(visit, "db", NodePhase.WORK, List.of(Fault.KILL), 0)
                        .isEmpty());

        files.holds(FileCall.RENAME, "a", true);
        files.sends();
        files.holds(FileCall.DELETE, "a", true);
        files.holds(FileCall.RENAME, "a", true);

        assertEquals(
                List.of("db deletes a", "db renames to a", "db renames to a after it deletes a"),
                coverage.ledger().entries().stream()
                        .map(PointLedger.Entry::point)
                        .toList());
    }

    @Test
    void aPointMustBeAText() {
        assertTrue(FaultScript.problem("5 kill n0 {:at 3}").orElseThrow().contains(":at"));
    }
}
