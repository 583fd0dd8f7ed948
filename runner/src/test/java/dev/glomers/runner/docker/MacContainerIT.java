package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On macOS, the simulator runs in a container, which is another machine than the one on which the user types. */
@NeedsDocker
final class MacContainerIT {
    @TempDir
    private Path home = Path.of("");

    /** Stands for /var/folders, which Colima does not share. */
    @TempDir
    private Path temporary = Path.of("");

    private String run(String node, String... flags) throws IOException, InterruptedException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Path docker = Files.writeString(bin.resolve("docker"), """
                #!/bin/sh
                case $* in *'source=%s'*) echo 'bind source path does not exist' >&2; exit 125 ;; esac
                PATH=${PATH#*:} exec docker "$@"
                """.formatted(temporary));
        assertTrue(docker.toFile().setExecutable(true));
        Files.writeString(home.resolve("echo.yaml"), """
                question: Does it echo?
                workload: echo
                options: {node-count: 1, time-limit: 1}
                node: %s
                """.formatted(node));
        List<String> words =
                new ArrayList<>(List.of("run", "echo.yaml", "--engine", "simulator", "--image", MaelstromImage.name()));
        words.addAll(List.of(flags));
        String output = Command.glomers(words.toArray(String[]::new))
                .in(home)
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("TMPDIR", temporary.toString())
                .with(
                        "JDK_JAVA_OPTIONS",
                        "\"-Dos.name=Mac OS X\" -Duser.home=" + home + " -Djava.io.tmpdir=" + temporary)
                .run()
                .output();
        return output.replaceAll("\\s+", " ");
    }

    @Test
    void aNodeGetsVirtualTimeAndAdviceThatWorksOnTheMac() throws Exception {
        FileUtils.copyDirectory(
                Command.project().resolve("bench/src/test/resources/nodes").toFile(), home.toFile());
        assertTrue(home.resolve("echo.sh").toFile().setExecutable(true));

        String said = run("./echo.sh");

        assertTrue(said.contains(", in virtual time.") && said.contains("echo: valid"), said);
        assertTrue(said.contains("use --engine maelstrom."), said);
        assertFalse(said.contains("without effect"), said);
    }

    @Test
    void onlyTheContainerProbesTheProgramsOfADirectory() throws Exception {
        Path solution = Files.createDirectory(home.resolve("solution"));
        Path script = Files.writeString(solution.resolve("echo.sh"), """
                #!/bin/sh
                while read -r line; do
                  echo "$line" | sed 's/"src"/"was"/; s/"dest"/"src"/; s/"was"/"dest"/; s/"msg_id"/"in_reply_to"/
                    s/"type":"init"/"type":"init_ok"/; s/"type":"echo"/"type":"echo_ok"/'
                done
                """);
        assertTrue(script.toFile().setExecutable(true));

        String said = run("echo", "--node", "./solution");

        assertTrue(said.contains(", in virtual time.") && said.contains("echo: valid"), said);
        assertEquals(2, said.split(" tested ", -1).length, said);
        assertFalse(said.contains("Virtual time is not possible"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.jar", "java -cp classes Echo"})
    void aClassThatIsNewerThanTheContainersJavaIsRefusedWithBothVersions(String node) throws Exception {
        JavaSamples samples = new JavaSamples(home);
        Path classes = samples.compile("classes", "Echo", JavaSamples.echo());
        byte[] bytes = Files.readAllBytes(classes.resolve("Echo.class"));
        bytes[7] = 44 + 80; // the major version of Java 80
        Files.write(classes.resolve("Echo.class"), bytes);
        samples.jar("node.jar", classes);

        String said = run(node);

        assertTrue(
                said.matches(".*compiled for Java 80, but the container .* has Java \\d\\d;.* --clock real.*"), said);
        assertFalse(said.contains("LinkageError"), said);
    }
}
