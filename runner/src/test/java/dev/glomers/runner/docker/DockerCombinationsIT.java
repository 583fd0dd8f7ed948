package dev.glomers.runner.docker;

import dev.glomers.runner.combinations.Combination;
import dev.glomers.runner.combinations.Engine;
import dev.glomers.runner.combinations.Pairs;
import dev.glomers.runner.combinations.SecretTrial;
import dev.glomers.runner.combinations.Trial;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The generated combinations on Maelstrom: on its stand-in, or in the image that the property {@code glomers.image} names. */
@NeedsDocker
final class DockerCombinationsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    /** The plain combinations come first. */
    static List<Combination> first() {
        return Pairs.on(Engine.MAELSTROM).stream().limit(1).toList();
    }

    static List<Combination> others() {
        return Pairs.on(Engine.MAELSTROM).stream().skip(1).toList();
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("first")
    void aNodeGetsTheSameVerdictOnMaelstromAsOnTheSimulator(Combination combination) throws Exception {
        Trial.check(combination, MaelstromImage.underTest(), directory);
    }

    @Tag("release")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("others")
    void eachFeatureWorksOnMaelstromAsOnTheSimulator(Combination combination) throws Exception {
        Trial.check(combination, MaelstromImage.underTest(), directory);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"NODE_OF_EXPERIMENT, virtual", "NODE_OF_COMMAND_LINE, real"})
    void noPublishedFileHasASecret(SecretTrial.Subject subject, String clock) throws Exception {
        SecretTrial.check(
                subject,
                List.of("--engine", "maelstrom", "--image", MaelstromImage.underTest(), "--clock", clock),
                directory);
    }
}
