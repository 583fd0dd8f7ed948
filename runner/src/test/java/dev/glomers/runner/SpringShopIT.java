package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.runner.manual.Tutorial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the Spring Boot example with Maven against the library of this build, and lets its tests find two bugs. */
@Timeout(1800)
final class SpringShopIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path EXAMPLE = PROJECT.resolve("experiments/hunts/systems/spring-shop");
    private static final String GUIDE = "java.md#test-a-spring-boot-service-from-junit";
    private static final String HEADING = "## Test a Spring Boot service from JUnit";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theExampleHasTheDependencyOfTheGuide() throws IOException {
        String pom = Files.readString(EXAMPLE.resolve("pom.xml"));

        assertTrue(pom.contains(block("xml").indent(4)), "The example's pom.xml must have the guide's dependency.");
    }

    @Test
    @Tag("long")
    @Tag("release")
    void theTestsOfTheGuideAndTheExampleFindTheirBugs() throws IOException, InterruptedException {
        needs(Need.NAMESPACES, Need.POSTGRESQL);
        PrivateMaven maven = new PrivateMaven(folder);
        installLibrary(maven.repository());
        installTracer(maven.bin());
        Path shop = copyOfExample();
        assumeTrue(maven.run(shop, "mvn validate").exitCode() == 0, "Maven cannot get Spring Boot");

        PrivateMaven.Ended tests = maven.run(
                shop,
                "mvn test -Dtest='LedgerTest,ShopTest#noUpdateIsLost' -Dshop.bugs=lost-update -Dglomers.seed=1"
                        + " -DargLine='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'");

        String output = tests.output();
        assertTrue(output.contains("Tests run: 2, Failures: 2, Errors: 0"), output);
        assertTrue(output.contains("The run is invalid. counter-too-low: "), output);
        // The times and values depend on the machine's versions of Java and PostgreSQL.
        List<String> shown = withoutNumbers(block("text"))
                .lines()
                .filter(line -> line.matches("(The run is|Reproduced|Test:).*"))
                .toList();
        assertEquals(3, shown.size(), shown::toString);
        assertTrue(withoutNumbers(output).lines().toList().containsAll(shown), output);
    }

    /** The content of the guide's first block of this kind. */
    private static String block(String kind) throws IOException {
        Matcher block = Pattern.compile("(?s)" + HEADING + ".*?```" + kind + "\n(.*?)```")
                .matcher(Tutorial.read(GUIDE, "java").text());
        assertTrue(block.find(), kind);
        return block.group(1);
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d+(\\.\\d+)?", "N");
    }

    /** The copy also has the test of the guide. */
    private Path copyOfExample() throws IOException {
        Path shop = Files.createDirectory(folder.resolve("shop"));
        PathUtils.copyDirectory(EXAMPLE.resolve("src"), shop.resolve("src"));
        for (String file : List.of("pom.xml", "schema.sql")) {
            Files.copy(EXAMPLE.resolve(file), shop.resolve(file));
        }
        for (Tutorial.Step step : Tutorial.read(GUIDE, "java").steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(shop);
            }
        }
        return shop;
    }

    /** Stands in for {@code mvn install}, which {@link InstalledLibraryIT} tests, and which would compile everything again. */
    private static void installLibrary(Path repository) throws IOException {
        installPom(PROJECT, "glomers", repository);
        for (String module : List.of("checkers", "node", "simulator", "applications", "bench")) {
            String jar = installPom(PROJECT.resolve(module), module, repository) + ".jar";
            String classes = PROJECT.resolve(module + "/target/classes").toString();
            ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
            assertEquals(0, tool.run(System.out, System.err, "-c0f", jar, "-C", classes, "."));
        }
    }

    /** Returns the path of the artifact's files, without their endings. */
    private static String installPom(Path module, String artifact, Path repository) throws IOException {
        String version = VersionTest.version();
        Path directory = Files.createDirectories(repository.resolve("dev/glomers/" + artifact + "/" + version));
        String files = directory.resolve(artifact + "-" + version).toString();
        Files.writeString(
                Path.of(files + ".pom"),
                Files.readString(module.resolve("pom.xml")).replace("${revision}", version));
        return files;
    }

    /** The library looks for the tracer beside the command {@code glomers}, which it never starts. */
    private static void installTracer(Path bin) throws IOException {
        Files.copy(PROJECT.resolve("glomers"), Files.createDirectory(bin).resolve("glomers"));
        Path lib = Files.createDirectory(bin.resolveSibling("lib"));
        Files.copy(TracerProgram.ours().file(), lib.resolve("virtual-time"));
    }
}
