package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.manual.Walkthrough.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the Gossip Glomers and Java tutorials as they are written, and compares their outputs and pictures with the real ones. With {@code
 * -Dgolden=write}, the tests write the outputs and pictures into the manual instead.
 */
@Timeout(900)
final class TutorialsIT {
    @TempDir
    private Path directory = Path.of("");

    private Shell shell() throws IOException {
        needs(Need.VIRTUAL_TIME);
        return new Shell(directory);
    }

    private void follow(String page, String language) throws Exception {
        Shell shell = shell();
        Walkthrough.follow(Tutorial.read(page, language), shell.directory(), shell, Mode.requested());
    }

    private static void assumeInstalled(String program) {
        needs(Need.program(program));
    }

    @Test
    @Tag("long")
    void aNodeInPythonGetsToChallenge3c() throws Exception {
        assumeInstalled("python3");
        follow("challenges.md", "python");
    }

    @Test
    @Tag("long")
    @Tag("release")
    void aNodeInGoGetsToChallenge3cWithTheSameOutputs() throws Exception {
        assumeInstalled("go");
        assumeTrue(Mode.requested() == Mode.COMPARE, "the page shows the outputs of the node in Python");
        follow("challenges.md", "go");
    }

    @Test
    void aSetInJavaLosesElementsUntilItSyncsBeforeItAcknowledges() throws Exception {
        Walkthrough.follow(
                Tutorial.read("java.md", "java"), directory, new MavenStandIn(directory), Mode.requested());

        String junit = Files.readString(Path.of("../pom.xml")).replaceAll("(?s).*<junit.version>(.*?)<.*", "$1");
        assertTrue(
                Files.readString(directory.resolve("pom.xml")).contains("<version>" + junit + "</version>"),
                "The tutorial must use JUnit " + junit);
    }
}
