package dev.glomers.runner.combinations;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The combinations on the simulator. {@code DockerCombinationsIT} has those on Maelstrom. */
@Execution(ExecutionMode.CONCURRENT)
final class CombinationsIT {
    /** Each trial keeps one core busy. With more at a time, signals would come too late. */
    private static final Semaphore CORES = new Semaphore(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    /** The first combination of each way, without the slow search for races. */
    static List<Combination> quick() {
        List<Combination> all = Pairs.on(Engine.SIMULATOR);
        return Stream.of(Way.values())
                .flatMap(way -> all.stream()
                        .filter(each -> each.way() == way && !each.searchesForRaces())
                        .limit(1))
                .toList();
    }

    static List<Combination> others() {
        List<Combination> quick = quick();
        return Pairs.on(Engine.SIMULATOR).stream()
                .filter(each -> !quick.contains(each))
                .toList();
    }

    @Tag("short")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("quick")
    void eachWayToRunGivesTheNodeTheVerdictThatItDeserves(Combination combination) throws Exception {
        check(combination);
    }

    @Tag("long")
    @Tag("release")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("others")
    void eachPairOfFeaturesGivesTheNodeTheVerdictThatItDeserves(Combination combination) throws Exception {
        check(combination);
    }

    private void check(Combination combination) throws Exception {
        CORES.acquire();
        try {
            Trial.check(combination, "", directory);
        } finally {
            CORES.release();
        }
    }
}
