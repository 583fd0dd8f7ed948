package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.program.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers and the package where the tools, and the shell, are not GNU's: with BusyBox's, as on Alpine. */
final class LaunchersIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> NOT_ON_MACOS = Set.of("setsid", "flock", "nproc", "timeout");

    private static final String ECHO = """
            question: Does it answer?
            workload: echo
            node: echo
            options: {node-count: 1, rate: 10, time-limit: 1}
            """;

    @TempDir
    private Path tools = Path.of("");

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void takeTheToolsOfBusyBox() throws IOException, InterruptedException {
        needs(Need.program("busybox"));
        Path busybox = SearchPath.ours().find("busybox").orElseThrow();
        for (String applet : said(busybox.toString(), "--list").lines().toList()) {
            if (!NOT_ON_MACOS.contains(applet) && !applet.equals("bash")) {
                Files.createSymbolicLink(tools.resolve(applet), busybox);
            }
        }
        // For the scripts that measure.
        Files.createSymbolicLink(
                tools.resolve("bash"), SearchPath.ours().find("bash").orElseThrow());
    }

    /** JUnit would print a warning for each of the links. */
    @AfterEach
    void removeTheTools() throws IOException {
        try (Stream<Path> files = Files.list(tools)) {
            for (Path tool : files.toList()) {
                Files.delete(tool);
            }
        }
    }

    /** What a command prints that ends well. */
    private String said(String... command) throws IOException, InterruptedException {
        return said(Map.of(), command);
    }

    /** The same with these variables: there are no others but PATH and JAVA_HOME, and the locale knows ASCII alone. */
    private String said(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", tools.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    @Test
    @Tag("short")
    void ourProgramsStart() throws IOException, InterruptedException {
        String glomers = said(PROJECT.resolve("glomers").toString(), "--version");
        assertTrue(glomers.matches("glomers [\\d.]+( \\(.*\\))?\n"), glomers);
        String bench = said(PROJECT.resolve("bench/bin/bench").toString(), "--version");
        assertTrue(bench.matches("bench [\\d.]+( \\(.*\\))?\n"), bench);
        String test = said(
                PROJECT.resolve("bench/bin/bench").toString(),
                "test",
                "-w",
                "echo",
                "--node-count",
                "1",
                "--time-limit",
                "1",
                "--bin",
                PROJECT.resolve("node/bin/node").toString(),
                "--",
                "echo");
        assertTrue(test.contains("Everything looks good!"), test);
    }

    @Test
    void aLinkToAProgramOfACloneStartsIt() throws IOException, InterruptedException {
        Path link = Files.createSymbolicLink(tools.resolve("my glomers"), PROJECT.resolve("glomers"));
        assertTrue(said(link.toString(), "--version").startsWith("glomers "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    @Tag("long")
    void aUsersGarbageCollectorWins(String variable) throws IOException, InterruptedException {
        Map<String, String> options = Map.of(variable, "-XX:+UseG1GC -Xms256m");
        Files.writeString(folder.resolve("echo.yaml"), ECHO);
        said(options, PROJECT.resolve("glomers").toString(), "run", "echo.yaml", "--engine", "simulator");
        said(options, PROJECT.resolve("bench/bin/bench").toString(), "--help");
        said(options, PROJECT.resolve("node/bin/node").toString(), "--help");
    }

    @ParameterizedTest
    @CsvSource({
        "hunt --seeds=9 --node 3=./mine, true",
        "run my-experiment.yaml, true",
        "run gossip-glomers --only 3a, true",
        "check history.edn, true",
        "test gossip-glomers, false",
        "shrink failure, false",
        "replay failure, false",
        "list, false"
    })
    void theCommandAloneChoosesTheCompiler(String arguments, boolean isOptimized)
            throws IOException, InterruptedException {
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        assertTrue(Files.writeString(java, "#!/bin/sh\necho \"$@\"\n").toFile().setExecutable(true));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"17.0.2\"\n");
        String[] line = Stream.concat(Stream.of(PROJECT.resolve("glomers").toString()), Stream.of(arguments.split(" ")))
                .toArray(String[]::new);

        String options = said(Map.of("JAVA_HOME", folder.resolve("jdk").toString()), line);

        assertEquals(isOptimized, options.contains("-XX:Tier4InvocationThreshold="), options);
        assertEquals(isOptimized, !options.contains("-XX:TieredStopAtLevel=1"), options);
    }

    @Test
    @Tag("long")
    void aStudentsNameNeedsNoLocale() throws IOException, InterruptedException {
        Path student = Files.createDirectories(folder.resolve("students/Müller"));
        Path node = Files.writeString(
                student.resolve("run"),
                // Fails unless the node, too, has a locale that knows more than ASCII.
                "#!/bin/sh\ncase $LC_ALL in *UTF-8) exec '" + PROJECT.resolve("node/bin/node") + "' echo ;; esac\n");
        assertTrue(node.toFile().setExecutable(true));
        Files.writeString(
                folder.resolve("class.yaml"), ECHO.replace("node: echo", "nodes: {from: students/*/, command: ./run}"));
        String run = said(PROJECT.resolve("glomers").toString(), "run", "class.yaml", "--engine", "simulator");
        assertTrue(run.contains("✓ valid"), run);
    }

    @Test
    void withoutAJavaTheCommandThatInstallsOneIsNamed() throws IOException, InterruptedException {
        Path old = folder.resolve("jvm/java-11");
        Files.createDirectories(old.resolve("bin"));
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"11.0.2\"\n");
        Files.createSymbolicLink(old.resolve("bin/java"), tools.resolve("true"));
        Files.createSymbolicLink(tools.resolve("apt-get"), tools.resolve("true"));
        Path script = Files.writeString(
                folder.resolve("find-java"),
                Files.readString(PROJECT.resolve("node/bin/find-java"))
                        .replaceAll("/usr/lib/jvm|/opt/homebrew|/usr/local|/Library/Java", folder + "/jvm"));
        String said = said(Map.of("JAVA_HOME", old.toString()), "sh", "-c", "(. " + script + "); echo exit code $?");
        assertTrue(said.contains("found no Java 17 or newer; JAVA_HOME is " + old), said);
        assertTrue(
                said.matches("(?s).*install it: (sudo )?apt-get update && .* install -y \\S*jdk-headless\n.*"), said);
        assertTrue(said.endsWith("exit code 3\n"), said);
    }

    @Test
    @Tag("long")
    void thePackageRunsAnywhereAndItsProgramsAreNodes() throws IOException, InterruptedException {
        String version = System.getProperty("glomers.version");
        Path directory = Files.createDirectories(folder.resolve("some where/josé"));
        said(
                "tar",
                "-xzf",
                PROJECT.resolve("runner/target/glomers-" + version + ".tar.gz").toString(),
                "-C",
                directory.toString());
        Path home = directory.resolve("glomers-" + version);
        Path glomers = Files.createSymbolicLink(tools.resolve("my glomers"), home.resolve("bin/glomers"));
        assertEquals("glomers " + version + "\n", said(glomers.toString(), "--version"));
        // The bench in Maelstrom's place, so that nodes are processes.
        Path maelstrom = Files.createDirectory(folder.resolve("maelstrom"));
        Files.createSymbolicLink(maelstrom.resolve("bench"), home.resolve("bin/bench"));
        Path script = Files.writeString(maelstrom.resolve("maelstrom"), "#!/bin/sh\nexec \"${0%/*}/bench\" \"$@\"\n");
        assertTrue(script.toFile().setExecutable(true));
        Files.writeString(maelstrom.resolve("HARNESS"), "bench " + version);
        Files.writeString(folder.resolve("echo.yaml"), ECHO);
        String run = said(glomers.toString(), "run", "echo.yaml", "--maelstrom", maelstrom.toString());
        assertTrue(run.contains("1 test on local"), run);
        assertTrue(run.contains("✓ valid"), run);
        while (archives(home) < 2) {
            Thread.sleep(100); // They are made in the background.
        }
    }

    /** Makes a clone without sources, in which this script is Maven. Its first argument is not --version. */
    private Path cloneWithMaven(String script) throws IOException {
        Path clone = folder.resolve("clone");
        for (String file : List.of(
                "glomers",
                "node/bin/launch",
                "node/bin/find-java",
                "runner/bin/build",
                "pom.xml",
                "runner/pom.xml",
                "runner/core/pom.xml",
                "mvnw",
                ".mvn/wrapper/setup",
                ".mvn/wrapper/maven-wrapper.properties",
                ".mvn/wrapper/has-maven")) {
            Files.createDirectories(clone.resolve(file).getParent());
            Files.copy(PROJECT.resolve(file), clone.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (String other : List.of(
                "runner/src/main",
                "runner/core/src/main",
                "runner/src/package",
                "docs",
                "experiments",
                "node/examples",
                "tracer",
                "LICENSE",
                "NOTICE")) {
            Files.createDirectories(clone.resolve(other));
        }
        Path maven = Files.writeString(tools.resolve("mvn"), """
                #!/bin/sh
                [ "$1" != --version ] || { echo Apache Maven 3.9.9; exit; }
                echo build >> builds
                """ + script);
        assertTrue(maven.toFile().setExecutable(true));
        return clone;
    }

    @Test
    void theWrapperRunsAnInstalledMavenAndDownloadsNothing() throws IOException, InterruptedException {
        cloneWithMaven("printf '[%s]' \"$@\"");

        assertEquals("[verify][-Dname=two words]", said("sh", "-c", "cd clone && ./mvnw verify '-Dname=two words'"));
    }

    @Test
    void aWrapperThatCannotDownloadMavenSaysHowToGetIt() throws IOException, InterruptedException {
        cloneWithMaven("");
        Files.delete(tools.resolve("mvn"));
        Map<String, String> variables = Map.of("HOME", folder.toString(), "MVNW_REPOURL", "file:///nowhere");

        for (String command : List.of("./mvnw verify", "./glomers list")) {
            String said = said(variables, "sh", "-c", "cd clone && ! " + command);

            assertTrue(said.contains("/nowhere/org/apache/maven/"), said);
            assertTrue(said.contains("apt-get install maven") && said.contains("MVNW_REPOURL="), said);
            assertFalse(said.contains("\tat "), said);
        }
    }

    @Test
    void theTracerIsBuiltAgainOnceAfterItsSourcesHaveChanged() throws IOException, InterruptedException {
        needs(Need.program("make"));
        Files.createSymbolicLink(
                tools.resolve("make"), SearchPath.ours().find("make").orElseThrow());
        Path clone = cloneWithMaven("");
        Files.writeString(clone.resolve("tracer/Makefile"), "build/virtual-time: src/main.c\n\tcp src/main.c $@\n");
        said("sh", "-c", """
                cd clone && mkdir runner/target tracer/src tracer/build && touch runner/target/glomers.jar
                touch -t 202001010000 tracer/build/virtual-time tracer/Makefile && printf new >tracer/src/main.c
                """);
        String build = clone.resolve("runner/bin/build").toString();

        assertEquals("Building the tracer.", said(build).strip());
        assertEquals("new", Files.readString(clone.resolve("tracer/build/virtual-time")));
        assertEquals("", said(build));
    }

    @Test
    void oneBuildIsForAllCommandsAndShowsItsSteps() throws IOException, InterruptedException {
        Path clone = cloneWithMaven("""
                echo '[INFO] Building Glomers checkers 1.1.0      [2/5]'
                echo '[INFO] --- maven-compiler-plugin:3:compile (compile-only) @ checkers ---'
                for second in $(seq 60); do ! grep -q 'compiling module 1 of 4' shown || break; sleep 1; done
                mkdir -p runner/target
                cp '%1$s/glomers.jar' runner/target/
                ln -s '%1$s/glomers-%2$s' runner/target/
                """.formatted(PROJECT.resolve("runner/target"), VersionTest.version()));

        String first = said("sh", "-c", "cd clone && ./glomers --version 2>shown && cat shown");
        String second = said("sh", "-c", "cd clone && ./glomers install --prefix ../installed");

        assertTrue(first.startsWith("glomers " + VersionTest.version()), first);
        assertTrue(first.contains("\nBuilding Glomers, once:\n"), first);
        assertTrue(first.contains("\n  compiling module 1 of 4 ("), first);
        assertTrue(second.startsWith("Installed Glomers "), second);
        assertEquals(List.of("build"), Files.readAllLines(clone.resolve("builds")));
    }

    @Test
    @Tag("long")
    void aBuildThatCanNotDownloadSaysWhyAndWhatToDo() throws IOException, InterruptedException {
        Path clone = cloneWithMaven("""
                echo '[ERROR] Could not transfer artifact a:b:1 from/to central (https://c): Unknown host c -> [Help 1]'
                echo '[ERROR] Re-run Maven using the -X switch to enable full debug logging.'
                exit 1
                """);

        String said = said("sh", "-c", clone + "/glomers list; echo exit code $?");

        assertTrue(
                said.contains("glomers: a download failed: central (https://c): Unknown host c\n    connect "), said);
        assertTrue(said.contains("your proxy or mirror in ~/.m2/settings.xml"), said);
        assertTrue(said.endsWith("exit code 3\n"), said);
        assertFalse(said.contains("Re-run"), said);
    }

    private static long archives(Path home) throws IOException {
        try (Stream<Path> made = Files.list(home.resolve("lib"))) {
            return made.filter(file -> file.toString().endsWith(".jsa")).count();
        }
    }

    @Test
    void eachScriptExplainsItself() throws IOException, InterruptedException {
        for (String folder : List.of("bench/bin", "measurements", "node/bin", "runner/bin")) {
            try (Stream<Path> scripts = Files.list(PROJECT.resolve(folder))) {
                for (Path script : scripts.filter(file ->
                                !file.endsWith("make-archive") && Files.isRegularFile(file) && Files.isExecutable(file))
                        .toList()) {
                    String help = said(script.toString(), "--help");
                    assertTrue(help.contains(String.valueOf(script.getFileName())), () -> script + ": " + help);
                }
            }
        }
    }
}
