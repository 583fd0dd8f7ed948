package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.process.volume.StepsImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test includes the first boot of its services. */
class FirstBootIT {
    @TempDir
    Path directory;

    @Test
    void aServiceThatDoesNotWaitForItsMigrationMissesItsFiles() throws IOException, InterruptedException {
        StepsImage.write(directory);
        Files.writeString(directory.resolve("system.yaml"), """
                workload: {client: client}
                services:
                  app: {image: steps.tar, volumes: ["v:/v:shared"], command: ["read:/v/step", pause]}
                  migrate: {image: steps.tar, volumes: ["v:/v:shared"], command: ["sleep:2000", "write:/v/step:1"], ready: {exits: true}}
                  client: {image: steps.tar, command: ["sleep:1"]}
                """);

        String log = logOfApp();

        assertTrue(log.strip().endsWith("read:/v/step: ENOENT"), log);
    }

    private String logOfApp() {
        String command = "test -w system.yaml --system system.yaml --seed 1";
        return BenchRun.of(directory, List.of(command.split(" ", -1))).text("node-logs/app.log");
    }
}
