package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.process.tracer.TracerProgram;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every experiment of this repository. The reports are in {@code runner/target/full-matrix}. */
class FullMatrixIT {
    private static final Path EXPERIMENTS = Path.of("..", "experiments");
    private static final Path RESULTS = Path.of("target", "full-matrix");

    /**
     * Unlike the other tests, the matrix runs the same code for minutes, so it gets a JVM with the optimizing compiler.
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

    /** Those that run the same programs as the others, for figures: with more ops, or with more nodes. */
    private static final List<String> FOR_FIGURES = List.of("records.yaml", "scale.yaml");

    static List<String> otherExperiments() throws IOException {
        try (Stream<Path> files = Files.list(EXPERIMENTS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .filter(name -> !CHALLENGES_AND_MATRIX.contains(name) && !FOR_FIGURES.contains(name))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @FieldSource("CHALLENGES_AND_MATRIX")
    void theChallengesAndTheMatrixMeetTheirExpectations(String experiment) throws Exception {
        assertPasses(experiment);
    }

    @ParameterizedTest
    @FieldSource("FOR_FIGURES")
    @Tag("long")
    @Tag("release")
    void everyExperimentForFiguresMeetsItsExpectations(String experiment) throws Exception {
        assertPasses(experiment);
    }

    @ParameterizedTest
    @MethodSource("otherExperiments")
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
    @CsvSource({"redis*, redis-server", "postgresql*, postgresql", "etcd*, etcd-server"})
    @Tag("long")
    @Tag("release")
    void serversLoseOnlyWhatTheirDocumentationSays(String cases, String debianPackage) {
        assumeTrue(
                Files.exists(Path.of("/usr/share/doc", debianPackage)),
                "the Debian package " + debianPackage + " is not installed");
        assumeTrue(TracerProgram.ourProblem().isEmpty(), "nodes can't run in virtual time");
        Printed run = Printed.by(
                "run",
                "../experiments/servers/lost-writes/lost-writes.yaml",
                "--only",
                cases,
                "--results",
                RESULTS.toString());
        assertEquals(0, run.exitCode(), run::toString);
    }
}
