package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.image.ArchiveBuilder;
import dev.glomers.bench.process.volume.StepsImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services run in an image that consists of a few programs of this machine. */
class ImagesIT {
    private static final String ENTRYPOINT = """
            #!/bin/sh
            set -e
            if [ "$(id -u)" = 0 ]; then
              chown app /data
              exec setpriv --reuid app --regid 70 --clear-groups "$0" "$@"
            fi
            read -r setting </conf/setting
            echo changed >/conf/setting
            echo life >>/lives
            echo "$(id -u) $PWD $setting $NOTE $* $(sed -n '$=' /lives)" >&2
            exec sed -u -E 's/"src":/"to":/; s/"dest":/"src":/; s/"to":/"dest":/; s/"type":"([a-z]+)"/"type":"\\1_ok"/; s/"msg_id"/"in_reply_to"/'
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void writeImage() throws IOException {
        needs(Need.IMAGES);
        Set<String> files = new TreeSet<>();
        for (String program : List.of("/bin/sh", "/bin/sed", "/bin/chown", "/usr/bin/id", "/usr/bin/setpriv")) {
            needs(Need.program(program));
            files.add(program);
            String libraries = new String(
                    new ProcessBuilder("ldd", program).start().getInputStream().readAllBytes(), UTF_8);
            Pattern.compile("/\\S+").matcher(libraries).results().forEach(library -> files.add(library.group()));
        }
        ArchiveBuilder layer =
                new ArchiveBuilder().file("entrypoint", ENTRYPOINT).file("etc/passwd", "app:x:70:70::/:/bin/sh\n");
        layer.file("bin/root-id", Files.readAllBytes(Path.of("/usr/bin/id")), "4755")
                .fifo("pipe")
                .fifo("data/pipe")
                .compressedWithZstd();
        for (String file : files) {
            layer.file(file.substring(1), Files.readAllBytes(Path.of(file)));
        }
        layer.writeImage(directory.resolve("app.tar"), ArchiveBuilder.ARCHITECTURE, """
                {"Entrypoint": ["/entrypoint"], "Cmd": ["default"], "Env": ["NOTE=$NODE"], "WorkingDir": "/data", "Volumes": {"/data": {}}}""");
        layer.writeImage(directory.resolve("sick.tar"), ArchiveBuilder.ARCHITECTURE, """
                {"Healthcheck": {"Test": ["CMD", "/missing"]}, "StopSignal": "SIGQUIT", "Volumes": {"/data": {}}}""");
        Files.writeString(Files.createDirectory(directory.resolve("conf")).resolve("setting"), "original\n");
    }

    private BenchRun test(String services) throws IOException {
        Files.writeString(directory.resolve("system.yaml"), "services:\n" + services);
        return BenchRun.of(
                directory,
                List.of(
                        "test",
                        "-w",
                        "echo",
                        "--system",
                        "system.yaml",
                        "--time-limit",
                        "15",
                        "--seed",
                        "1",
                        "--nemesis",
                        "kill",
                        "--nemesis-interval",
                        "1"));
    }

    @Test
    void anEntrypointSwitchesUsersAndKeepsItsChangesToItself() throws IOException {
        BenchRun run = test("""
                  setup: {image: app.tar, entrypoint: [id, -u], user: app, ready: {exits: true}}
                  app: {image: app.tar, command: [$NODE, $$NODE, a$$b], volumes: ["./conf:/conf"], serves-clients: true}
                """);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        String log = run.text("node-logs/app.log");
        assertTrue(log.contains("70 /data original $NODE app $NODE a$b 1\n"), log);
        assertTrue(log.contains("70 /data changed $NODE app $NODE a$b 2\n"), log);
        assertEquals(
                1, run.text("node-logs/setup.log").lines().filter("70"::equals).count());
        assertEquals("original\n", Files.readString(directory.resolve("conf/setting")));
        assertTrue(run.text("plan.json").contains("sha256:"));
    }

    @Test
    void aFileMayHaveAnAbsolutePathInTheImage() throws IOException {
        BenchRun run = test("  app: {image: app.tar, files: {/conf/setting: \"of-$NODE\\n\"}}\n");

        assertTrue(run.text("node-logs/app.log").contains("70 /data of-app "), run::toString);
    }

    @Test
    void anImageKeepsItsFifosAndItsSetUserIdPrograms() throws IOException {
        BenchRun run = test("""
                  job:
                    image: app.tar
                    user: app
                    entrypoint: [sh, -ec, 'test -p /pipe; test -p /data/pipe; test -u /bin/root-id; echo $(id -u) $(root-id -u) $(root-id -ru)']
                    ready: {exits: true}
                  app: {image: app.tar, volumes: ["./conf:/conf"], serves-clients: true}
                """);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.text("node-logs/job.log").contains("70 0 70\n"), run.text("node-logs/job.log"));
    }

    @Test
    @Tag("short")
    void aComposeProjectRunsAsItIs() throws IOException {
        Files.writeString(directory.resolve("jobs.yaml"), """
                services:
                  write:
                    image: sick.tar
                    environment: {MODE: included}
                    command: sh -c 'read -r text </etc/text; echo "$$MODE $$text" >/data/note'
                    configs: [{source: text, target: /etc/text}]
                configs: {text: {content: "inline\\n"}}
                """);
        Files.writeString(directory.resolve("compose.yaml"), """
                include: [jobs.yaml]
                services:
                  read.job:
                    image: sick.tar
                    healthcheck: {disable: true}
                    volumes_from: ["write:ro"]
                    depends_on: {write: {condition: service_completed_successfully}}
                    command: [sed, "", /data/note]
                  shop.api: {image: app.tar, volumes: ["./conf:/conf"], depends_on: [read.job]}
                """);
        Files.writeString(directory.resolve("override.yaml"), "services: {write: {environment: {MODE: overridden}}}");

        BenchRun run = test("  shop.api: {serves-clients: true}\ncompose: [compose.yaml, override.yaml]\n");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(
                run.text("node-logs/read.job.log").contains("overridden inline\n"), run.text("node-logs/read.job.log"));
        assertTrue(run.text("plan.json").contains("SIGQUIT"));
    }

    @Test
    void aProgramThatProtectsItsMemoryLikeSudoCanUseTheNetwork() throws IOException, InterruptedException {
        StepsImage.write(directory);
        BenchRun run = test("""
                  job: {image: steps.tar, command: [undumpable, call], ready: {exits: true}}
                  app: {image: app.tar, volumes: ["./conf:/conf"], serves-clients: true}
                """);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    @Test
    void aReadOnlyVolumeCannotBeWritten() throws IOException {
        BenchRun run = test("  app: {image: app.tar, volumes: [\"./conf:/conf:ro\"]}\n");

        assertTrue(run.toString().contains("Read-only file system"), run::toString);
        assertEquals("original\n", Files.readString(directory.resolve("conf/setting")));
    }
}
