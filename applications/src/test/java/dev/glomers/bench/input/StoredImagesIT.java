package dev.glomers.bench.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.image.ArchiveBuilder;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.RunScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the plan of a service with a built image, in a JVM whose docker is a script. */
final class StoredImagesIT {
    /** The id of an image is the number in its source. The engine has only the image that it has built last. */
    private static final String DOCKER = """
            #!/bin/sh
            for id; do :; done
            case $* in
              build*) printf sha256:%064d "$(cat app/main.py)" | tee built >"${2#--iidfile=}" ;;
              *.Id*) echo "$id" ;;
              save*) [ "$id" = "$(cat built)" ] && cp image.tar "${2#--output=}" ;;
            esac
            """;

    /** Prints the image and the notes of each replay. */
    static final class Replays {
        private static final Path HERE = Path.of("").toAbsolutePath();

        private Replays() {}

        public static void main(String[] arguments) throws IOException {
            List<String> flags = List.of("-w", "e.yaml", "--system", "e.yaml", "--clock", "virtual");
            StoredPlan.write(TestFlags.parse(flags).read(HERE, new TestDraft()), HERE);
            replay();
            Files.writeString(Path.of("app/main.py"), "22");
            Files.writeString(Path.of("app/Dockerfile"), "FROM other");
            replay();
            Files.delete(Path.of("built"));
            TemporaryDirectory.delete(Path.of("cache"));
            replay();
        }

        private static void replay() {
            PreparedTest test = RunScope.call(() -> SavedTests.read(Path.of("plan.json"), HERE, new TestDraft()));
            Launch.AsProcess app = (Launch.AsProcess) test.plan().roleOf("app").launch();
            System.out.println(app.container().orElseThrow().image().digest());
            test.notes().forEach(System.out::println);
        }
    }

    @Test
    void aReplayNamesTheChangesThatItsImageLacksAndBuildsAMissingImage(@TempDir Path project) throws IOException {
        assertTrue(Files.writeString(project.resolve("docker"), DOCKER).toFile().setExecutable(true));
        new ArchiveBuilder()
                .file("serve", "")
                .writeImage(project.resolve("image.tar"), ArchiveBuilder.ARCHITECTURE, """
                {"Cmd": ["/serve"], "Volumes": {"/data": {}}}""");
        Files.writeString(Files.createDirectory(project.resolve("app")).resolve("main.py"), "1");
        Files.writeString(project.resolve("app/Dockerfile"), "FROM scratch");
        Files.writeString(
                project.resolve("compose.yaml"),
                "services: {app: {build: app, volumes_from: [data]}, data: {image: image.tar}}");
        Files.writeString(project.resolve("e.yaml"), """
                compose: compose.yaml
                services: {app: {serves-clients: true}}
                workload: {requests: {generate: {http: GET /, result: $reply}}, check: unique-ids}
                """);
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Replays.class.getName());
        java.environment().put("PATH", project + ":" + System.getenv("PATH"));
        java.environment().put("XDG_CACHE_HOME", project.resolve("cache").toString());

        Process replays =
                java.directory(project.toFile()).redirectErrorStream(true).start();

        String output = new String(replays.getInputStream().readAllBytes(), UTF_8);
        assertLinesMatch(
                List.of(
                        "sha256:0*1",
                        "sha256:0*1",
                        "The test keeps its stored image, .*: app/Dockerfile, app/main.py. Run .*",
                        "sha256:0*22",
                        "The stored test ran app with the image sha256:0*1 .*, so this test uses sha256:0*22.",
                        "These programs and files differ .*: app/Dockerfile, app/main.py."),
                output.lines().toList(),
                output);
    }
}
