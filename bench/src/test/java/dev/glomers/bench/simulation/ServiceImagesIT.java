package dev.glomers.bench.simulation;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.image.ArchiveBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services that are described in Java run in an image, which has only this machine's shell. */
class ServiceImagesIT {
    private static final SimulatedService ECHO = SimulatedService.named("echo")
            .cwd(Path.of("src/test/resources/nodes"))
            .command("./echo.sh")
            .after("job")
            .servesClients();
    private static final String PRINT_SETTING = "read -r setting </conf/setting; echo \"$setting $0\"";

    @TempDir
    Path directory;

    private Path image;

    @BeforeEach
    void writeImage() throws IOException {
        needs(Need.IMAGES);
        image = new ArchiveBuilder()
                .programs("/bin/sh")
                .writeImage(
                        directory.resolve("shell.tar"),
                        ArchiveBuilder.ARCHITECTURE,
                        "{\"Entrypoint\": [\"/missing\"]}");
        Files.writeString(Files.createDirectory(directory.resolve("conf")).resolve("setting"), "mounted\n");
    }

    private static void assertJobHasLogged(String line, Simulation simulation) {
        Outcome outcome = simulation.drive(running -> {
            assertTrue(running.log("job").contains(line), running.log("job")::toString);
            running.client("echo").call("echo", "hello");
        });
        assertEquals(List.of("job", "echo"), outcome.plan().nodes(), outcome::toString);
        outcome.assertValid();
    }

    @Test
    void aServiceHasItsImageEntrypointAndVolumes() {
        SimulatedService job = SimulatedService.named("job")
                .image(image.toString())
                .entrypoint("/bin/sh", "-c", PRINT_SETTING)
                .command("argument")
                .volumes(directory.resolve("conf") + ":/conf:ro")
                .readyOnExit();

        assertJobHasLogged("mounted argument", Simulation.of("echo", ECHO, job));
    }

    @Test
    void aServiceOfAComposeFileRunsWithItsChanges() throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  job: {image: "${IMAGE}", command: argument, volumes: ["./conf:/conf"], restart: always}
                """);
        SimulatedService job = SimulatedService.named("job")
                .entrypoint("/bin/sh", "-c", PRINT_SETTING)
                .restartNever()
                .readyOnExit();
        ComposeProject project =
                ComposeProject.of(file).variable("IMAGE", image).with(job).with(ECHO);

        assertJobHasLogged("mounted argument", Simulation.of("echo", project));
    }
}
