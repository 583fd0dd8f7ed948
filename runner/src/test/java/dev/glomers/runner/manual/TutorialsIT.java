package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.manual.Walkthrough.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorials on challenges, experiments and Java, and compares their outputs and pictures with the real
 * ones. With {@code -Dgolden=write}, the tests write the outputs and pictures into the manual instead.
 */
@Timeout(900)
final class TutorialsIT {
    private static final String FIRST_NODE = "challenges.md#write-your-first-node";

    @TempDir
    private Path directory = Path.of("");

    private Shell shell() throws IOException {
        needs(Need.VIRTUAL_TIME);
        return new Shell(directory);
    }

    private static void follow(Tutorial tutorial, Shell shell) throws Exception {
        Walkthrough.follow(tutorial, shell.directory(), shell, Mode.requested());
    }

    private static void assumeInstalled(String program) {
        needs(Need.program(program));
    }

    @Test
    @Tag("long")
    void aNodeInPythonGetsToChallenge3c() throws Exception {
        assumeInstalled("python3");
        follow(Tutorial.read(FIRST_NODE, "python"), shell());
    }

    @Test
    @Tag("long")
    @Tag("release")
    void aNodeInGoGetsToChallenge3cWithTheSameOutputs() throws Exception {
        assumeInstalled("go");
        assumeTrue(Mode.requested() == Mode.COMPARE, "the page shows the outputs of the node in Python");
        Tutorial python = Tutorial.read(FIRST_NODE, "python");
        List<Tutorial.Step> steps = new ArrayList<>();
        for (Tutorial.Step step : python.steps()) {
            if (step instanceof Tutorial.Edit) {
                String section = step instanceof Tutorial.Save ? "write-the-node" : "fix-the-node";
                steps.addAll(
                        Tutorial.read("examples/gossip.md#" + section, "go").steps());
            } else {
                steps.add(step);
            }
        }
        Shell shell = shell();
        Tutorial go = new Tutorial(python.page(), python.text(), steps);
        Walkthrough.follow(go, shell.directory(), shell, Mode.COMPARE_ACROSS_LANGUAGES);
    }

    @Test
    @Tag("long")
    void twoRunsOfAMatrixAreComparedAndQueried() throws Exception {
        Shell shell = shell();
        follow(Tutorial.read("experiments.md#run-a-matrix-of-tests", ""), shell);
        follow(Tutorial.read("experiments.md#compare-runs-and-find-regressions", ""), shell);
        follow(Tutorial.read("results.md#sql-tables", ""), shell);
    }

    @Test
    void aSetInJavaLosesElementsUntilItSyncsBeforeItAcknowledges() throws Exception {
        Walkthrough.follow(
                Tutorial.read("java.md#test-a-protocol-with-junit", "java"),
                directory,
                new MavenStandIn(directory),
                Mode.requested());

        String junit = Files.readString(Path.of("../pom.xml")).replaceAll("(?s).*<junit.version>(.*?)<.*", "$1");
        assertTrue(
                Files.readString(directory.resolve("pom.xml")).contains("<version>" + junit + "</version>"),
                "The tutorial must use JUnit " + junit);
    }
}
