package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.GlomersInDirectory;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the experiments of this repository, except for the matrix, which {@code runner/bin/verify-matrix} runs after the
 * tests. The reports are in {@code runner/target/experiments}.
 */
class ExperimentsIT {
    private static final Path EXPERIMENTS = Path.of("..", "experiments");
    private static final Path RESULTS = Path.of("target", "experiments");

    /**
     * Unlike the other tests, these run the same code for minutes, so they get a JVM with the optimizing compiler.
     * That compiles only hot code, with little inlining, as in node/bin/launch.
     */
    private static final List<String> OPTIMIZING = List.of(
            "-ea",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseSerialGC",
            "-Xmn512m",
            "-XX:+UseTransparentHugePages",
            "-XX:Tier4InvocationThreshold=30000",
            "-XX:Tier4CompileThreshold=60000",
            "-XX:Tier4BackEdgeThreshold=300000",
            "-XX:MaxInlineLevel=3",
            "-XX:FreqInlineSize=70",
            "-XX:InlineSmallCode=600",
            "-XX:LoopUnrollLimit=0");

    private static GlomersInDirectory glomers;

    @BeforeAll
    static void start(@TempDir Path scratch) throws IOException {
        FileUtils.deleteDirectory(RESULTS.toFile());
        glomers = new GlomersInDirectory(Path.of("").toAbsolutePath(), scratch, OPTIMIZING);
    }

    @AfterAll
    static void stop() throws IOException {
        glomers.close();
    }

    private static final List<String> CHALLENGES_AND_MATRIX = List.of("gossip-glomers.yaml", "matrix.yaml");

    static List<String> otherExperiments() throws IOException {
        try (Stream<Path> files = Files.list(EXPERIMENTS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .filter(name -> !CHALLENGES_AND_MATRIX.contains(name))
                    .sorted()
                    .toList();
        }
    }

    @Test
    @Tag("short")
    void theChallengesMeetTheirExpectations() throws Exception {
        assertPasses("gossip-glomers.yaml");
    }

    @ParameterizedTest
    @MethodSource("otherExperiments")
    @Tag("long")
    @Tag("release")
    void everyOtherExperimentMeetsItsExpectations(String experiment) throws Exception {
        assertPasses(experiment);
    }

    private static void assertPasses(String experiment) throws Exception {
        String file = EXPERIMENTS.resolve(experiment).toString();
        Printed run = glomers.run(List.of("run", file, "--results", RESULTS.toString()));
        System.out.println(run.out());
        assertEquals(0, run.exitCode(), run::toString);
    }

    /** With three seeds each. */
    @ParameterizedTest
    @ValueSource(strings = {"redis*", "postgresql*", "etcd*"})
    @Tag("long")
    @Tag("release")
    void serversLoseOnlyWhatTheirDocumentationSays(String cases) {
        needs(Need.NAMESPACES, Need.REDIS, Need.POSTGRESQL, Need.program("etcd"));
        Printed run = Printed.by(
                "run",
                "../experiments/hunts/servers/lost-writes/lost-writes.yaml",
                "--only",
                cases,
                "--results",
                RESULTS.toString());
        assertEquals(0, run.exitCode(), run::toString);
    }
}
