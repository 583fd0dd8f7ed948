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
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The full matrix: every experiment of this repository. Its reports are in {@code runner/target/full-matrix}. */
class FullMatrixIT {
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

    /** Those that run the same programs as the others, for figures: with more ops, or with more nodes. */
    private static final Set<String> FOR_FIGURES = Set.of("records.yaml", "scale.yaml");

    private static List<Path> experiments(boolean areForFigures) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", "experiments"))) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> FOR_FIGURES.contains(file.getFileName().toString()) == areForFigures)
                    .sorted()
                    .toList();
        }
    }

    static List<Path> forVerdicts() throws IOException {
        return experiments(false);
    }

    static List<Path> forFigures() throws IOException {
        return experiments(true);
    }

    @ParameterizedTest
    @MethodSource("forFigures")
    @Tag("long")
    @Tag("release")
    void everyExperimentForFiguresMeetsItsExpectations(Path experiment) throws Exception {
        everyExperimentMeetsItsExpectations(experiment);
    }

    @ParameterizedTest
    @MethodSource("forVerdicts")
    void everyExperimentMeetsItsExpectations(Path experiment) throws Exception {
        Printed run = glomers.run(List.of("run", experiment.toString(), "--results", RESULTS.toString()));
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
