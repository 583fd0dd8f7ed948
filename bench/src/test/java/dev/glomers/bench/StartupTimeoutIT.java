package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time that nodes have to answer init or to become ready can be set. */
class StartupTimeoutIT {
    private static final Path SHELL = Path.of("/bin/sh");
    private static final String LATE_ECHO =
            "sleep 15; exec " + Path.of("src/test/resources/nodes/echo.sh").toAbsolutePath();

    @BeforeAll
    static void requireVirtualTime() {
        needs(Need.VIRTUAL_TIME);
    }

    @Test
    void aNodeMayAnswerInitLaterThanOnMaelstrom() {
        Simulation late = Simulation.of("echo", SHELL, "-c", LATE_ECHO).nodes(1).timeLimit(Duration.ofSeconds(1));

        assertInstanceOf(Outcome.Crashed.class, late.run());
        late.startupTimeout(Duration.ofSeconds(40)).run().assertValid();
    }

    @Test
    void theStoredPlanKeepsTheLimits(@TempDir Path directory) {
        BenchRun run = BenchRun.of(directory, "test -w echo --program echo --time-limit 1 --startup-timeout 90");

        TestPlan plan = SavedTests.load(run.file(""), directory).plan();
        Role role = plan.roles().get(0);
        assertEquals(Duration.ofSeconds(90), plan.startupTimeout(role));
        assertEquals(Duration.ofSeconds(90), plan.computeLimit(role));
    }

    @Test
    void theOptionOverridesTheTimeOfAReadinessCheck() {
        Launch silent = Launch.process(SHELL, List.of("-c", "sleep 1000"));
        Role database = Role.backing("db", 1, silent, new Readiness.OpenPort(5432, Duration.ofSeconds(30)));
        Role nodes = Role.serving("app", 1, silent, new Readiness.MaelstromInit());

        Outcome outcome = Simulation.of("echo", database, nodes)
                .startupTimeout(Duration.ofSeconds(2))
                .run();

        String why = assertInstanceOf(Outcome.Crashed.class, outcome).why();
        assertTrue(why.contains("within 2 s"), why);
    }
}
