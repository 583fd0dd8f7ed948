package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinks and replays a test with two roles, which flags can't express. */
final class RolesReplayIT {
    @Test
    void aShrunkFailureKeepsItsRolesAndIsReplayedFromItsFile(@TempDir Path directory) throws IOException {
        // These nodes fail because they do not know the workload's requests.
        Launch echo = BuiltInPrograms.launch("echo", List.of());
        TestPlan plan = TestPlan.builder(WorkloadFactory.find("unique-ids").orElseThrow())
                .role(Role.backing("db", 2, echo, new Readiness.MaelstromInit()))
                .role(Role.serving("app", 3, echo, new Readiness.MaelstromInit()))
                .options(Map.of(TestOption.TIME_LIMIT, "3", TestOption.AVAILABILITY, "total"))
                .build();
        ShrinkOptions options = ShrinkOptions.within(
                        SearchBudget.of(Duration.ofMinutes(5)).withMaxTrials(200))
                .savingTo(directory.resolve("shrunk.txt"));
        ShrinkResult.Shrunk shrunk = assertInstanceOf(
                ShrinkResult.Shrunk.class, Shrinker.shrink(plan, Optional.empty(), options, ShrinkListener.NONE));

        PreparedTest loaded = SavedTests.load(Path.of("shrunk.txt"), directory);
        assertEquals(
                List.of("db", "app"),
                loaded.plan().nodes().stream()
                        .map(node -> loaded.plan().roleOf(node).name())
                        .toList());
        assertTrue(shrunk.kind().isShownBy(FailureKind.of(Session.run(loaded.plan(), loaded.scenario()))));

        BenchRun replayed = BenchRun.of(directory, "test --scenario shrunk.txt");
        assertEquals(Bench.INVALID, replayed.exitCode(), replayed::toString);
        assertEquals(
                List.of("n1"),
                SavedTests.load(Path.of("store/latest"), directory)
                        .plan()
                        .clients()
                        .nodes());

        // A later check of the store also draws the clients beside the application, not the database.
        Scene scene = StoredSpacetime.scene(directory.resolve("store/latest"), new History(List.of()))
                .orElseThrow();
        assertEquals(Optional.of("n1"), scene.node(0));
    }
}
