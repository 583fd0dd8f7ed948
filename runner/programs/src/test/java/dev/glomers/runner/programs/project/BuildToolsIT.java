package dev.glomers.runner.programs.project;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks the real tools for the programs of unusual projects. */
final class BuildToolsIT {
    private static final String GO_MAIN = "package main\n\nfunc main() { println(\"echo_ok\") }\n";

    private final Path folder;
    private final JavaSamples samples;

    BuildToolsIT(@TempDir Path temporary) {
        folder = temporary.resolve("my node");
        samples = new JavaSamples(folder);
    }

    private List<String> programsAt(String name) throws Exception {
        Project project = Projects.at(folder.resolve(name)).get(0);
        return project.build(command -> run(command, project.root())).stream()
                .map(Product::name)
                .sorted()
                .toList();
    }

    /** Breaks a source file, builds the project, and expects to lose only the part that has this file. */
    private void assertOnlyBadIsLeftOut(String source, String part, String remaining) throws Exception {
        samples.write(source, Files.readString(folder.resolve(source)) + " syntax error");
        List<Path> leftOut = new ArrayList<>();
        List<Product> products = Projects.at(folder).get(0).build(new Project.Shell() {
            @Override
            public void run(String command) throws IOException, InterruptedException {
                BuildToolsIT.run(command, folder);
            }

            @Override
            public void leaveOut(Path unbuilt, BuildFailedException failure) {
                leftOut.add(unbuilt);
            }
        });
        assertEquals(List.of(folder.resolve(part)), leftOut);
        assertEquals(List.of(remaining), products.stream().map(Product::name).toList());
        assertFalse(Files.exists(folder.resolve(".glomers/build.json")), "the next run must build again");
    }

    @Test
    void aBrokenPackageOfGoCostsOnlyItsOwnProgram() throws Exception {
        needs(Need.GO);
        samples.write("go.mod", "module mine\n\ngo 1.18\n");
        samples.write("bad/main.go", GO_MAIN);
        samples.write("good/main.go", GO_MAIN);
        Path stale = samples.write(".glomers/bad", "");
        assertOnlyBadIsLeftOut("bad/main.go", ".glomers/bad", "good");
        assertFalse(Files.exists(stale));
    }

    @Test
    @Tag("long")
    void aBrokenBinaryOfCargoCostsOnlyItsOwnProgram() throws Exception {
        needs(Need.program("cargo"));
        samples.write("Cargo.toml", "[package]\nname = 'mine'\nversion = '0.1.0'\n");
        samples.write("src/bin/bad.rs", "fn main() {}");
        samples.write("src/bin/good.rs", "fn main() {}");
        assertOnlyBadIsLeftOut("src/bin/bad.rs", ".glomers/bad", "good");
    }

    @Test
    @Tag("long")
    void aBrokenModuleOfGradleCostsOnlyItsOwnProgram() throws Exception {
        needs(Need.program("gradle"));
        samples.write("settings.gradle", "include 'bad', 'good'\n");
        samples.write("gradle.properties", "org.gradle.configuration-cache=true\n");
        for (String module : List.of("bad", "good")) {
            samples.write(module + "/build.gradle", "plugins { id 'java' }\n");
            samples.write(module + "/src/main/java/Node.java", JavaSamples.mainClass("Node", ""));
        }
        assertOnlyBadIsLeftOut("bad/src/main/java/Node.java", "bad", "good-Node");
    }

    @Test
    void aBrokenModuleOfMavenCostsOnlyItsOwnProgram() throws Exception {
        needs(Need.program("mvn"));
        samples.mavenProject();
        samples.write("core/src/main/java/Good.java", JavaSamples.mainClass("Good", ""));
        assertOnlyBadIsLeftOut("app/src/main/java/Node.java", "app", "core-Good");
    }

    private static String run(String command, Path directory) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new BuildFailedException(command, "\n" + output, List.of());
        }
        return output;
    }

    @Test
    void eachNodeOfGoGetsAnExecutableButNoToolBehindABuildTag() throws Exception {
        needs(Need.GO);
        samples.write("go.mod", "module example.org/mine\n\ngo 1.18\n");
        for (String name : List.of("3/a/main.go", "5/a/main.go", "echo.go", "my kafka.go")) {
            samples.write(name, GO_MAIN);
        }
        samples.write("shared.go", "package main\n");
        samples.write("tagged/ids.go", "//go:build ids\n\n" + GO_MAIN);
        samples.write("magefile.go", "//go:build mage\n\npackage main\n\nimport _ \"missing\"\n");
        samples.write("tools/tools.go", "//go:build tools\n\npackage main\n");

        assertEquals(List.of("3-a", "5-a", "echo", "my kafka", "tagged-ids"), programsAt(""));
        assertEquals(List.of("5-a"), programsAt("5"));
    }

    @Test
    void goBuildsForTheContainerWhateverItsDefaultSystemIs() throws Exception {
        needs(Need.GO, Need.VIRTUAL_TIME);
        samples.write("go.mod", "module mine\n\ngo 1.18\n");
        samples.write("main_linux.go", GO_MAIN);
        Project project = Projects.at(folder)
                .get(0)
                .with(new BuildSettings("", Map.of(), true))
                .orElseThrow();

        project.build(command -> run("export GOOS=darwin; " + command, folder));

        assertEquals("echo_ok\n", run("./mine", project.output()));
    }

    /** Go knows the directive since version 1.25, so the test gives that version's answer to any Go. */
    @Test
    void theDirectoriesThatGoIgnoresAreNotBuilt() throws Exception {
        needs(Need.GO);
        samples.write("go.mod", "module mine\n\ngo 1.18\n// ignore\n");
        samples.write("answer.json", "{\"Ignore\": [{\"Path\": \"./drafts\"}, {\"Path\": \"old\"}]}");
        for (String directory : List.of("drafts", "drafts/deep", "cmd/old", "cmd/drafts", "older")) {
            samples.write(directory + "/main.go", GO_MAIN);
        }

        List<Product> products = Projects.at(folder)
                .get(0)
                .build(command -> run(command.replace("go mod edit -json", "cat answer.json"), folder));

        assertEquals(
                List.of("cmd-drafts", "older"),
                products.stream().map(Product::name).toList());
    }

    @Test
    void aProgramOfGoIsNotNamedAfterItsMajorVersion() throws Exception {
        needs(Need.GO);
        samples.write("go.mod", "module example.org/kafka/v2\n\ngo 1.18\n");
        samples.write("main.go", GO_MAIN);

        assertEquals(List.of("kafka"), programsAt(""));
    }

    @Test
    @Tag("long")
    void cargoBuildsExamplesExcludedCratesAndProgramsWithTheSameName() throws Exception {
        needs(Need.program("cargo"));
        samples.write("Cargo.toml", "[workspace]\nmembers = ['a', 'b']\nexclude = ['excluded']\n");
        for (String source :
                List.of("a/examples/echo.rs", "b/examples/echo.rs", "excluded/src/main.rs", "unlisted/src/main.rs")) {
            String crate = source.substring(0, source.indexOf('/'));
            samples.write(crate + "/Cargo.toml", "[package]\nname = '" + crate + "'\nversion = '0.1.0'\n");
            samples.write(source, "fn main() { print!(\"" + crate + "\") } // in_reply_to\n");
        }

        assertEquals(List.of("excluded-excluded"), programsAt("excluded"));
        assertEquals(List.of("a-examples-echo", "b-examples-echo", "excluded-excluded"), programsAt(""));
        assertEquals("ab", run(".glomers/a-examples-echo; .glomers/b-examples-echo", folder));
        assertEquals(List.of("excluded-excluded"), programsAt(".glomers/excluded-excluded"));
    }

    @Test
    void mavenMayBuildElsewhereAndShadeMayMoveItsBaseDirectory() throws Exception {
        needs(Need.program("mvn"));
        samples.write("pom.xml", """
                <project>
                  <modelVersion>4.0.0</modelVersion><groupId>sample</groupId><artifactId>node</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                  </properties>
                  <dependencies>
                    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
                  </dependencies>
                  <build><directory>out</directory><plugins><plugin>
                    <artifactId>maven-shade-plugin</artifactId><version>3.6.2</version>
                    <configuration><dependencyReducedPomLocation>out/reduced.xml</dependencyReducedPomLocation></configuration>
                    <executions><execution><goals><goal>shade</goal></goals></execution></executions>
                  </plugin></plugins></build>
                </project>
                """);
        samples.write(
                "src/main/java/Node.java",
                JavaSamples.mainClass("Node", "org.jspecify.annotations.Nullable.class.getName();"));

        assertEquals(List.of("Node"), programsAt(""));
        run(".glomers/Node", folder);
        List<String> again = new ArrayList<>();
        Projects.at(folder).get(0).build(again::add);
        assertEquals(List.of(), again);
    }
}
