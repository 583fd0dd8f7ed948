package dev.glomers.bench.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SwarmIT {
    private static final Path HERE = Path.of("");
    private static final List<String> TEST =
            List.of("test", "-w", "lin-kv", "--program", "lin-kv", "--node-count", "5", "--concurrency", "4n");
    private static final List<String> FAULTS = List.of("partition", "slow", "kill");

    private static List<String> play(String hunt, long number, List<String> flags) {
        List<String> argv = new ArrayList<>(TEST);
        argv.addAll(flags);
        TestPlan usual = SavedTests.fromCommandLine(argv, HERE).plan();
        return PlanFlags.conditions(
                Objects.requireNonNull(Hunt.byName().get(hunt)).play(usual, number));
    }

    private static List<String> play(String hunt, long number) {
        return play(hunt, number, List.of("--nemesis", String.join(",", FAULTS), "--time-limit", "30"));
    }

    private static String value(List<String> flags, String name) {
        return flags.get(flags.indexOf(name) + 1);
    }

    @Test
    void aPlayHasOnlyFaultsNodesAndClientsOfTheTest() {
        Set<String> met = new HashSet<>();
        for (long number = 1; number <= 100; number++) {
            List<String> flags = play("swarm", number);
            assertEquals("5 20", value(flags, "--node-count") + " " + value(flags, "--concurrency"));
            assertTrue(Integer.parseInt(value(flags, "--time-limit")) <= 30);
            List<String> faults = List.of(value(flags, "--nemesis").split(",", -1));
            assertTrue(FAULTS.containsAll(faults), flags::toString);
            met.add(String.join(",", faults));
        }
        assertEquals(7, met.size(), () -> "every subset that has one: " + met);
        assertTrue(play("swarm", 2, List.of()).stream().noneMatch(Fault.labels()::contains));
    }

    @Test
    void theFlagsOfAPlayMakeTheSamePlay() {
        for (long number = 1; number <= 100; number++) {
            List<String> flags = play("swarm", number);
            assertEquals(flags, play("seeds", number, flags));
        }
    }

    @Test
    void onePlayInFourIsTheUnchangedTest() {
        for (long number = 1; number <= 100; number++) {
            assertEquals(number % 4 == 1, play("swarm", number).equals(play("seeds", number)));
        }
    }

    @Test
    void sixOfEightAimedTestsHaveEpisodesAndOneIsUnchanged() {
        for (long number = 1; number <= 40; number++) {
            List<String> flags = play("aimed", number);
            assertEquals(number % 8 > 1, flags.contains("episodes"), flags::toString);
            assertEquals(number % 8 == 1, flags.equals(play("seeds", number)));
            assertEquals(flags, play("seeds", number, flags));
            assertEquals(play("swarm", number, List.of()), play("aimed", number, List.of()), "without faults");
        }
    }

    @Test
    void anAimedTestLeavesTimeForFaultsAfterTheWarmUp() {
        List<String> slow = List.of("--nemesis", "kill", "--nemesis-interval", "4", "--nemesis-warmup", "20");
        for (long number = 1; number <= 40; number++) {
            List<String> flags = play("aimed", number, slow);
            double left = (flags.contains("--time-limit") ? Integer.parseInt(value(flags, "--time-limit")) : 60) - 20;
            assertTrue(left + 0.5 >= 8 * Double.parseDouble(value(flags, "--nemesis-interval")), flags::toString);
        }
    }
}
