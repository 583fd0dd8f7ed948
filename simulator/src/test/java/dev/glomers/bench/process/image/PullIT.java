package dev.glomers.bench.process.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.os.DryRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks for images in a JVM whose only docker is a script. Its engine has the image local, and can pull all but private. */
final class PullIT {
    private static final String DOCKER = """
            #!/bin/sh
            cd "${0%/*}"
            for name; do :; done
            case $1 in
              image) [ -e "$name" ] && printf 'sha256:%064d\\n' 7 ;;
              pull)
                echo "$name" >>pulls
                [ "$name" != private ] || { echo "access denied" >&2; exit 1; }
                echo "a1: Pull complete"
                : >"$name" ;;
              save) /bin/cp image.tar "${2#--output=}" ;;
            esac
            """;

    /** Takes the image's name, the service's policy, and whether this is a dry run. */
    static final class Lookup {
        private Lookup() {}

        public static void main(String[] arguments) {
            Images.reportTo(System.out::println);
            System.out.println(
                    Boolean.parseBoolean(arguments[2]) ? DryRun.during(() -> find(arguments)) : find(arguments));
        }

        private static String find(String[] arguments) {
            try {
                Image image = Images.inEngine(arguments[0], PullPolicy.valueOf(arguments[1]));
                return "command " + Images.configOf(image).command();
            } catch (IOException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remote  | MISSING | ''    | false | 1 | Pulling remote.*a1: Pull complete.*command .serve.
            local   | MISSING | ''    | false | 0 | command .serve.
            local   | ALWAYS  | ''    | false | 1 | command .serve.
            remote  | NEVER   | ''    | false | 0 | policy forbids
            remote  | ALWAYS  | never | false | 0 | GLOMERS_PULL forbids
            remote  | MISSING | off   | false | 0 | GLOMERS_PULL=off
            remote  | MISSING | ''    | true  | 0 | A run will pull remote
            private | MISSING | ''    | false | 1 | cannot pull private: access denied
            """)
    void anImageIsPulledOnlyIfThePolicyAsksForIt(
            String name, String policy, String variable, String isDry, int pulls, String said, @TempDir Path engine)
            throws IOException {
        assertTrue(Files.writeString(engine.resolve("docker"), DOCKER).toFile().setExecutable(true));
        Files.createFile(engine.resolve("local"));
        Files.createFile(engine.resolve("pulls"));
        new ArchiveBuilder()
                .file("serve", "")
                .writeImage(engine.resolve("image.tar"), ArchiveBuilder.ARCHITECTURE, "{\"Cmd\": [\"serve\"]}");
        ProcessBuilder java = new ProcessBuilder(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Lookup.class.getName(),
                name,
                policy,
                isDry));
        java.environment()
                .putAll(Map.of(
                        "PATH", engine.toString(),
                        "XDG_CACHE_HOME", engine.resolve("cache").toString(),
                        "GLOMERS_PULL", variable));

        String output = new String(
                java.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);

        assertTrue(output.matches("(?s).*" + said + ".*"), output);
        assertEquals(pulls, Files.readAllLines(engine.resolve("pulls")).size(), output);
    }
}
