package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jars, commands of {@code java} and projects as nodes, named from a directory with a space in its name. */
final class NodeFormsIT {
    private static final String SUITE =
            "question: Does it echo?\nworkload: echo\noptions: {time-limit: 1, node-count: 1}\n";

    private final Path folder;
    private final Path output;
    private final JavaSamples samples;

    NodeFormsIT(@TempDir Path temporary) throws IOException {
        folder = temporary.resolve("my node");
        output = temporary.resolve("output");
        samples = new JavaSamples(folder);
        samples.write("suite.yaml", SUITE + "node: echo\n");
    }

    private RunnerProcess start(String line) throws IOException {
        return RunnerProcess.startIn(
                folder, output, ShellWords.split(line).orElseThrow().toArray(String[]::new));
    }

    private String glomers(ExitCode expected, String line) throws IOException, InterruptedException {
        return start(line).expect(expected.code());
    }

    private String passes(String line) throws IOException, InterruptedException {
        return glomers(ExitCode.MET, line);
    }

    private static void assertHas(String expected, String said) {
        assertTrue(said.contains(expected), said);
    }

    private static String wrongEcho() throws IOException {
        return JavaSamples.echo().replace("in.nextLine()", "in.nextLine().replace(\"Please\", \"Never\")");
    }

    private void buildJar() throws IOException {
        samples.jar(
                "target/node.jar", samples.compile("target/classes", "Echo", JavaSamples.echo()), "Main-Class: Echo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"target/node.jar", "java -cp target/classes:target/lib Echo", "JAVA -jar target/node.jar"})
    void aJavaNodeRunsByTheFlagAndByTheKey(String form) throws Exception {
        buildJar();
        String node = form.replace("JAVA", ShellWords.quoted(Path.of(System.getProperty("java.home"), "bin", "java")));
        passes("run suite.yaml --node " + ShellWords.quoted(node));
        samples.write("own.yaml", SUITE + "node: \"" + node + "\"\n");
        passes("run own.yaml");
    }

    @Test
    void theFlagBuildWorksAlone() throws Exception {
        buildJar();
        assertHas(
                "Building node: cp target/node.jar new.jar",
                passes("run suite.yaml --node 'java -jar new.jar' --build 'cp target/node.jar new.jar'"));
        passes("run suite.yaml --dry-run --node never.jar --build 'touch never.jar'");
        assertFalse(Files.exists(folder.resolve("never.jar")));
    }

    @Test
    void aJarWithoutAMainClassRunsWithTheLibrariesBesideIt() throws Exception {
        samples.jar("lib/echo.jar", samples.compile("library", "Echo", JavaSamples.library()));
        samples.jar("node.jar", samples.compile("classes", "Node", JavaSamples.mainClass("Node", "Echo.serve(args);")));
        passes("test suite.yaml --node node.jar");
    }

    @Test
    void aJarGetsThePackagesThatItsManifestOpens() throws Exception {
        samples.compile("classes", "Echo", JavaSamples.library());
        String body = "String.class.getDeclaredFields()[0].setAccessible(true); Echo.serve(args);";
        Path classes = samples.compile("classes", "Node", JavaSamples.mainClass("Node", body));
        samples.jar("node.jar", classes, "Main-Class: Node", "Add-Opens: java.base/java.util java.base/java.lang");
        passes("test suite.yaml --node node.jar");
    }

    @Test
    void aMavenProjectIsBuiltOnceAndRunsWithItsDependencies() throws Exception {
        needs(Need.program("mvn"));
        samples.mavenProject();
        assertHas("Building node: mvn ", passes("run suite.yaml --node ."));
        for (String node : List.of("app/target", "app/target/app-1.jar")) {
            String said = passes("test echo --time-limit 1 --node-count 1 --node " + node);
            assertFalse(said.contains("Building"), said);
        }
        // After the user's own build, Maven must not compile this.
        samples.write("app/src/main/java/Node.java", "not Java");
        passes("test suite.yaml --node app --build true");
        assertHas("Node.java:[1,", glomers(ExitCode.BAD_INPUT, "test suite.yaml --node app"));
    }

    @Tag("long")
    @Tag("release")
    @Test
    void storedAndKeptFailuresRunWithTheCorrectedSources() throws Exception {
        samples.projectWithFakeWrapper();
        samples.write("src/Echo.java", wrongEcho());
        glomers(ExitCode.MISSED, "hunt suite.yaml --node . --seeds 1 --hunt seeds --no-shrink -j 1");
        glomers(ExitCode.MISSED, "test suite.yaml --node .");
        passes("keep results/tests/store/latest --variations 0");
        samples.write("src/Echo.java", JavaSamples.echo());
        assertHas("Building node: ./mvnw", passes("test results/tests/store/latest"));
        assertEquals(2, Files.readAllLines(folder.resolve("target/builds.log")).size());
        // A fresh clone has no programs.
        TemporaryDirectory.delete(folder.resolve(".glomers"));
        assertHas("Building node: ./mvnw", passes("run regressions"));
    }

    @Test
    @Tag("short")
    void theKeyNodeBuildsAProjectAndShowsTheErrorOfItsCompiler() throws Exception {
        // On the real clock of a busy machine, a JVM can miss its timeouts.
        needs(Need.VIRTUAL_TIME);
        samples.projectWithFakeWrapper();
        samples.write("src/Kafka.java", JavaSamples.mainClass("Kafka", ""));
        samples.write("own.yaml", SUITE + "node: .\n");
        passes("run own.yaml --dry-run");
        passes("run suite.yaml --dry-run --node .");
        assertFalse(Files.exists(folder.resolve(".glomers")));
        assertHas("echo: valid", passes("run own.yaml"));
        samples.write("src/Echo.java", "class Echo {\n    int x = y;\n}\n");
        assertHas("\n    int x = y;\n            ^\n", glomers(ExitCode.MISSED, "run own.yaml"));
    }

    @Test
    void theDeclaredMainClassIsTestedAlthoughAnotherOneWouldPass() throws Exception {
        needs(Need.VIRTUAL_TIME);
        samples.projectWithFakeWrapper();
        samples.write(
                "pom.xml", JavaSamples.effectivePom("<plugins><plugin><mainClass>Node</mainClass></plugin></plugins>"));
        samples.write("src/Node.java", wrongEcho().replace("Echo", "Node"));
        assertHas("echo  .glomers/Node", glomers(ExitCode.MISSED, "run suite.yaml --node ."));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(120)
    void aBuildEndsWhenGlomersDoes(boolean isKilled) throws Exception {
        Process glomers = start("run suite.yaml --node . --build 'sleep 1; mkfifo pipe; sleep 200 >pipe & wait'")
                .process();
        while (!Files.exists(folder.resolve("pipe"))) {
            assertTrue(glomers.isAlive(), Files.readString(output));
            Thread.sleep(50);
        }
        try (InputStream ofBuild = Files.newInputStream(folder.resolve("pipe"))) {
            assertTrue(
                    isKilled
                            ? glomers.toHandle().destroyForcibly()
                            : glomers.toHandle().destroy());
            glomers.waitFor();
            assertEquals(-1, ofBuild.read());
        }
    }

    @Test
    void withoutItsToolAProjectRunsAsItWasBuiltWithAWarning() throws Exception {
        samples.projectWithFakeWrapper();
        passes("run suite.yaml --node .");
        Files.delete(folder.resolve("mvnw"));
        samples.write("own.yaml", SUITE + "node: {command: ./.glomers/Echo, build: auto, env: {PATH: /nowhere}}\n");

        assertHas("no mvn in the PATH", passes("run own.yaml"));
    }

    @Test
    void aModuleThatFailsToBuildFailsTheRunAlthoughNoTestNeedsIt() throws Exception {
        new JavaSamples(folder.resolve("echo")).projectWithFakeWrapper();
        new JavaSamples(folder.resolve("kafka")).projectWithFakeWrapper();
        Files.writeString(folder.resolve("kafka/mvnw"), "#!/bin/sh\necho missing semicolon; exit 1\n");
        samples.write("own.yaml", SUITE + "node: {command: ., build: auto}\n");

        String said = glomers(ExitCode.MISSED, "run own.yaml");

        assertHas("missing semicolon", said);
        assertHas("The program kafka is broken", said);
    }

    @Tag("long")
    @Tag("release")
    @Test
    void submissionsAreBuiltOnlyWhenTheTeacherAsks() throws Exception {
        new JavaSamples(folder.resolve("students/ann")).projectWithFakeWrapper();
        for (String nodes : List.of("{from: students/*/}", "{from: students/*/, command: .}")) {
            samples.write("class.yaml", SUITE + "nodes: " + nodes + "\n");
            start("run class.yaml").process().waitFor();
            assertHas("build: auto", Files.readString(output).replaceAll("\\s+", " "));
        }
        assertFalse(Files.exists(folder.resolve("students/ann/target/builds.log")));
        samples.write("class.yaml", SUITE + "nodes: {from: students/*/, build: auto}\n");
        assertHas("ann: valid", passes("run class.yaml"));
        samples.write("class.yaml", SUITE + "nodes: {ann: students/ann}\n");
        assertHas("ann: valid", passes("run class.yaml"));
    }

    @Tag("long")
    @Tag("release")
    @Test
    void revisionsAreBuiltOutsideOfTheWorkingTree() throws Exception {
        needs(Need.GIT);
        samples.projectWithFakeWrapper();
        git("init -q");
        git("add .");
        git("commit -qm Good");
        samples.write("src/Echo.java", wrongEcho());
        git("commit -qam Culprit");

        passes("run suite.yaml --node . --revision HEAD~1");
        assertHas("Culprit", passes("bisect suite.yaml --node . --good HEAD~1 --seeds 1 -j 1"));
        assertFalse(Files.exists(folder.resolve("target")));
        samples.compile("target/classes", "Echo", wrongEcho());
        passes("run suite.yaml --node 'java -cp lib:target/classes Echo' --build ./mvnw --revision HEAD~1");
    }

    private void git(String arguments) throws IOException, InterruptedException {
        String line = "git -c user.name=Ann -c user.email=ann@example.org -c commit.gpgsign=false " + arguments;
        assertEquals(
                0,
                new ProcessBuilder(line.split(" ", -1))
                        .directory(folder.toFile())
                        .start()
                        .waitFor());
    }

    @Test
    @Timeout(300)
    void aWatchedProjectIsBuiltAfterEachChange() throws Exception {
        samples.projectWithFakeWrapper();
        samples.write("src/Echo.java", "not Java");
        RunnerProcess watch = start("watch . --experiment suite.yaml");
        try {
            await(watch, "src/Echo.java:1: error");
            samples.write("src/Echo.java", JavaSamples.echo());
            await(watch, "1 passed");
        } finally {
            watch.process().destroy();
            watch.process().waitFor();
        }
    }

    private void await(RunnerProcess watch, String text) throws IOException, InterruptedException {
        while (!Files.readString(output).contains(text)) {
            assertTrue(watch.process().isAlive(), Files.readString(output));
            Thread.sleep(50);
        }
    }

    @Test
    void aGoModuleIsBuilt() throws Exception {
        needs(Need.GO);
        samples.write("go.mod", "module mine\n\ngo 1.18\n");
        samples.write("cmd/tool/main.go", "package main\n\nfunc main() {}\n");
        samples.write("cmd/first/main.go", """
                package main

                import ("encoding/json"; "os")

                func main() {
                    var request struct { Src, Dest string; Body map[string]any }
                    for in := json.NewDecoder(os.Stdin); in.Decode(&request) == nil; {
                        body := request.Body
                        body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
                        delete(body, "node_id")
                        delete(body, "node_ids")
                        json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
                    }
                }
                """);
        assertHas("no node         .glomers/cmd-tool", passes("run suite.yaml --node ."));
    }

    @Test
    @Tag("long")
    void aGradleProjectRunsWithItsOtherModules() throws Exception {
        needs(Need.program("gradle"));
        samples.write("settings.gradle", "include 'core', 'app'\n");
        samples.write("gradle.properties", "org.gradle.configuration-cache=true\n");
        samples.write("core/build.gradle", "plugins { id 'java-library' }\n");
        samples.write("app/build.gradle", "plugins { id 'java' }\ndependencies { implementation project(':core') }\n");
        samples.write("core/src/main/java/Echo.java", JavaSamples.library());
        samples.write("app/src/main/java/Node.java", JavaSamples.mainClass("Node", "Echo.serve(args);"));
        passes("run suite.yaml --node .");
        String said = passes("test suite.yaml --node app/build/libs/app.jar");
        assertFalse(said.contains("Building"), said);
    }

    @Test
    @Tag("long")
    void aMemberOfACargoWorkspaceIsBuilt() throws Exception {
        needs(Need.program("cargo"));
        samples.write("Cargo.toml", "[workspace]\nmembers = ['echo']\n");
        samples.write("echo/Cargo.toml", "[package]\nname = 'echo'\nversion = '0.1.0'\n");
        samples.write("echo/src/main.rs", """
                fn main() {
                    for line in std::io::stdin().lines() {
                        let line = line.unwrap();
                        let field = |name: &str| line.split(&format!("{:?}:", name)).nth(1).map(|rest| rest.split([',', '}']).next().unwrap());
                        let body = field("echo").map_or(r#""init_ok""#.to_string(), |text| format!(r#""echo_ok","echo":{}"#, text));
                        println!(r#"{{"src":{},"dest":{},"body":{{"in_reply_to":{},"type":{}}}}}"#,
                            field("dest").unwrap(), field("src").unwrap(), field("msg_id").unwrap(), body);
                    }
                }
                """);
        passes("run suite.yaml --node echo");
    }
}
