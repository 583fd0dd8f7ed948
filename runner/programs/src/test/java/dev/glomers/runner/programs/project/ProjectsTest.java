package dev.glomers.runner.programs.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.JavaSamples;
import dev.glomers.runner.programs.jvm.MainClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("changes user.home")
final class ProjectsTest {
    private static final BuildSettings OWN_BUILD = new BuildSettings("make", Map.of(), false);

    private final Path folder;
    private final JavaSamples samples;

    ProjectsTest(@TempDir Path folder) {
        this.folder = folder;
        this.samples = new JavaSamples(folder);
    }

    private List<Path> rootsAt(String name) {
        return Projects.at(folder.resolve(name)).stream().map(Project::root).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app", "app/target", "app/target/app-1.jar", ".glomers/app-Node"})
    void aModuleAndItsOutputsBelongToTheWholeProject(String name) throws IOException {
        samples.mavenProject();
        assertEquals(List.of(folder), rootsAt(name));
        assertEquals(List.of(), rootsAt("app/downloaded.jar"));
    }

    @Test
    void aProjectBelowTheDirectoryIsBuiltOnlyIfItLooksLikeANode() throws IOException {
        for (String name : List.of("echo", "website", "vendor/echo")) {
            samples.write(name + "/Cargo.toml", "");
            samples.write(name + "/src/main.rs", name.endsWith("echo") ? "in_reply_to" : "");
        }
        assertEquals(List.of(folder.resolve("echo")), rootsAt(""));
        assertEquals(List.of(folder.resolve("website")), rootsAt("website"));
    }

    @ParameterizedTest
    @CsvSource({
        "src/main/java/build/Log.java, true",
        "src/main/resources/table.bin, true",
        "pom.xml, true",
        ".mvn/maven.config, true",
        "target/classes/OfAnotherBranch.class, true",
        "config/settings.json, true",
        ".env, true",
        "src/main/java/results/Table.java, true",
        "results/run.json, false",
        ".git/index, false"
    })
    void aProjectIsBuiltAgainOnlyIfAnInputOrAnOutputHasChanged(String file, boolean isBuiltAgain) throws Exception {
        samples.write("pom.xml", "");
        assertTrue(runsTool());
        samples.write(file, "changed");
        assertEquals(isBuiltAgain, runsTool());
        assertFalse(runsTool());
    }

    @Test
    void aProjectWithSourcesOutsideOfItIsAlwaysBuilt() throws Exception {
        samples.write("pom.xml", "<module>../library</module>");
        assertTrue(runsTool());
        assertTrue(runsTool());
    }

    @Test
    void aClassWhoseSourceIsGoneIsNoProgram() throws Exception {
        samples.write("pom.xml", "");
        samples.compile("target/classes", "Deleted", JavaSamples.mainClass("Deleted", ""));

        assertEquals(
                List.of(new Product("Renamed", false)), project().build(maven("", command -> compileMain("Renamed"))));
    }

    @Test
    void theUsersOwnBuildLeavesNoClassWhoseSourceIsGone() throws Exception {
        samples.write("pom.xml", "");
        samples.compile("target/classes", "Node", "package moved; " + JavaSamples.mainClass("Node", ""));
        compileMain("Node");
        samples.jar("target/node.jar", compileMain("Deleted"), "Main-Class: Deleted");
        Files.delete(folder.resolve("sources/Deleted.java"));
        Project.Shell maven = maven("", command -> {});

        assertEquals(
                List.of(new Product("Node", false)),
                project().with(OWN_BUILD).orElseThrow().build(maven));
        assertEquals(
                Optional.empty(),
                MainClass.named(
                        "Deleted",
                        Jar.allIn(OWN_BUILD.directoryIn(folder).resolve("lib")).get(0)));
        Project ofJar = Projects.at(folder.resolve("target/node.jar"))
                .get(0)
                .with(OWN_BUILD)
                .orElseThrow();
        assertThrows(UnusableNodeException.class, () -> ofJar.build(maven));
    }

    @Test
    void aJarThatTheBuildDoesNotRenewIsRefused() throws Exception {
        samples.write("pom.xml", "");
        Path jar = samples.jar("target/old.jar", compileMain("Node"));
        assertTrue(jar.toFile().setLastModified(0));
        Project.Shell maven = maven(
                "",
                command -> samples.compile("target/classes", "Node", JavaSamples.mainClass("Node", "System.exit(1);")));

        assertThrows(UnusableNodeException.class, () -> Projects.at(jar).get(0).build(maven));
    }

    @Test
    void theDeclaredMainClassComesFirstAlsoIfItInheritsItsMethod() throws Exception {
        samples.write("pom.xml", "");
        List<Product> products = project()
                .build(maven("<plugins><plugin><mainClass>Node</mainClass></plugin></plugins>", command -> {
                    compileMain("Base");
                    samples.compile("target/classes", "Node", "public class Node extends Base {}");
                }));

        assertEquals(List.of(new Product("Base", true), new Product("Node", false)), products);
    }

    @Test
    void aGradleModuleRunsOnlyItsOwnMainClassAndWithItsToolchain() throws Exception {
        samples.write("build.gradle", "");
        samples.compile("build/classes", "Node", JavaSamples.mainClass("Node", ""));
        samples.compile("all", "Node", JavaSamples.mainClass("Node", ""));
        samples.jar("build/libs/all.jar", samples.compile("all", "Library", JavaSamples.mainClass("Library", "")));
        assertTrue(samples.write("my jdk/java", "#!/bin/sh\nexit 25\n").toFile().setExecutable(true));

        List<Product> products =
                project().build(gradle("\"jar\": [\"build/libs/all.jar\"], \"java\": [\"my jdk/java\"]"));

        assertEquals(List.of(new Product("Node", false)), products);
        assertEquals(25, exitCodeOfNode());
    }

    @Test
    void aContainerNeverStartsTheJdkOfTheMac() throws Exception {
        samples.write("build.gradle", "");
        samples.compile("build/classes", "Node", JavaSamples.mainClass("Node", "System.exit(7);"));
        assertTrue(
                samples.write(".sdkman/java", "#!/bin/sh\nexit 25\n").toFile().setExecutable(true));
        Project.Shell gradle = gradle("\"jar\": [], \"java\": [\".sdkman/java\"]");
        Project forContainer =
                project().with(new BuildSettings("", Map.of(), true)).orElseThrow();

        forContainer.build(gradle);
        project().build(gradle);

        assertEquals(
                7,
                new ProcessBuilder(forContainer.file("Node").toString()).start().waitFor());
        assertEquals(25, exitCodeOfNode());
    }

    @ParameterizedTest
    @CsvSource({"4.1.0, ''", "4.0.0, app"})
    void onlyMaven4FindsSubprojectsWithoutAList(String model, String root) throws IOException {
        samples.write(
                "pom.xml", "<project><modelVersion>" + model + "</modelVersion><packaging>pom</packaging></project>");
        samples.write("app/pom.xml", "");

        assertEquals(List.of(folder.resolve(root)), rootsAt("app"));
    }

    @Test
    void aProgramOfCargoForMacOsIsRefusedForAContainer() throws IOException {
        samples.write("Cargo.toml", "");
        Project forContainer =
                project().with(new BuildSettings("", Map.of(), true)).orElseThrow();
        samples.write(forContainer.file("mac").toString(), "another format");
        samples.write(forContainer.file("linux").toString(), "\177ELF");

        assertTrue(forContainer.whyForeign(new Product("mac", false)).isPresent());
        assertEquals(Optional.empty(), forContainer.whyForeign(new Product("linux", false)));
    }

    @Test
    void aGradleModuleWithoutAPlainJarRunsItsClassesWithItsOptions() throws Exception {
        samples.write("build.gradle", "");
        samples.compile(
                "build/classes", "Node", JavaSamples.mainClass("Node", "System.exit(Integer.getInteger(\"code\"));"));

        project().build(gradle("\"jar\": [], \"javaOptions\": [\"-Dcode=7\"]"));

        assertEquals(7, exitCodeOfNode());
    }

    @ParameterizedTest
    @CsvSource({
        "<compilerArgs><arg>--enable-preview</arg></compilerArgs>, true",
        "<enablePreview>true</enablePreview>, true",
        "<enablePreview>false</enablePreview>, false"
    })
    void aPomWithPreviewsIsBuiltWithExactlyItsJdk(String setting, boolean isExact) throws Exception {
        samples.write("pom.xml", "");
        String compiler =
                "<plugins><plugin><artifactId>maven-compiler-plugin</artifactId><configuration><release>14</release>"
                        + setting + "</configuration></plugin></plugins>";
        List<String> commands = new ArrayList<>();

        buildWithJdk(14, maven(compiler, commands::add));

        assertEquals(isExact, commands.get(0).contains(".jdks/14"), commands::toString);
    }

    @ParameterizedTest
    @CsvSource({"6.9.4, true", "9.1.0, false"})
    void anOldWrapperOfGradleGetsAnOlderJdk(String version, boolean isOlder) throws Exception {
        for (String file : List.of("build.gradle", "gradlew", "gradle/wrapper/gradle-wrapper.jar")) {
            samples.write(file, "");
        }
        samples.write("gradle/wrapper/gradle-wrapper.properties", "distributionUrl=gradle-" + version + "-bin.zip");
        List<String> commands = new ArrayList<>();

        buildWithJdk(16, commands::add);

        assertEquals(isOlder, commands.get(0).startsWith("JAVA_HOME="), commands::toString);
    }

    private void buildWithJdk(int release, Project.Shell shell) throws Exception {
        samples.write(".jdks/" + release + "/release", "JAVA_VERSION=\"" + release + "\"");
        samples.write(".jdks/" + release + "/bin/javac", "");
        String home = System.setProperty("user.home", folder.toString());
        try {
            project().build(shell);
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @ParameterizedTest
    @CsvSource({"org.example.kafka, kafka.Main", "org.example.kafka.b, kafka.b.Main", "kafka.part_b, kafka.part_b.Main"
    })
    void aProgramKeepsThePackagesThatTellItsChallenge(String itsPackage, String name) throws Exception {
        samples.write("pom.xml", "");
        String source = "package " + itsPackage + "; " + JavaSamples.mainClass("Main", "");

        assertEquals(
                List.of(new Product(name, false)),
                project().build(maven("", command -> samples.compile("target/classes", "Main", source))));
    }

    private int exitCodeOfNode() throws IOException, InterruptedException {
        return new ProcessBuilder(project().file("Node").toString()).start().waitFor();
    }

    private Project project() {
        return Projects.at(folder).get(0);
    }

    private Path compileMain(String name) throws IOException {
        return samples.compile("target/classes", name, JavaSamples.mainClass(name, ""));
    }

    private Project.Shell gradle(String fields) {
        return command -> samples.write(".glomers/.model/main", """
                {"sourceSet": "main", "directory": ["."], "output": ["build"], "classes": ["build/classes"], %s}
                """.formatted(fields));
    }

    private Project.Shell maven(String model, Project.Shell compiler) {
        return command -> {
            if (command.contains("effective-pom")) {
                samples.write(".glomers/effective-pom.xml", JavaSamples.effectivePom(model));
            } else {
                compiler.run(command);
            }
        };
    }

    private boolean runsTool() throws Exception {
        List<String> commands = new ArrayList<>();
        project().build(maven("", commands::add));
        return !commands.isEmpty();
    }
}
