package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.process.image.ArchiveBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The services of one Compose file log what they find in their containers. Docker gives the lines that are expected. */
class LikeDockerIT {
    @TempDir
    static Path directory;

    private static BenchRun run;

    @BeforeAll
    static void runServices() throws IOException {
        needs(Need.IMAGES);
        new ArchiveBuilder()
                .programs("/bin/sh", "/usr/bin/perl", "/usr/bin/getent")
                .file("etc/nsswitch.conf", "hosts: dns\n")
                .file("etc/resolv.conf", "nameserver 192.0.2.1\n")
                .writeImage(directory.resolve("perl.tar"), ArchiveBuilder.ARCHITECTURE, "{}");
        Files.copy(Path.of("src/test/resources/systems/like-docker.yaml"), directory.resolve("compose.yaml"));
        Files.writeString(directory.resolve("system.yaml"), """
                compose: compose.yaml
                services:
                  echo: {command: [%s], serves-clients: true}
                """.formatted(
                        Path.of("src/test/resources/nodes/echo.sh").toAbsolutePath()));
        run = BenchRun.of(
                directory,
                List.of(
                        "test",
                        "-w",
                        "echo",
                        "--system",
                        "system.yaml",
                        "--time-limit",
                        "12",
                        "--rate",
                        "1",
                        "--seed",
                        "1"));
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    /** The lines that the service has written, without those of the supervisor. */
    private static List<String> linesOf(String service) throws IOException {
        return run.text("node-logs/" + service + ".log")
                .lines()
                .filter(line -> !line.startsWith("The "))
                .toList();
    }

    @Test
    void theCommandIsProcessOneAndAdoptsOrphans() throws IOException {
        assertEquals(
                List.of("pid 1, parent 0", "survived", "orphan of 1", "reaped 0", "reaped 7"), linesOf("process-one"));
    }

    @Test
    void withAnInitProcessTheCommandHasAnotherId() throws IOException {
        assertEquals(List.of("not 1"), linesOf("with-init"));
    }

    @Test
    void aRestartEmptiesEachTmpfsButNotTheVolumesInIt() throws IOException {
        assertEquals(List.of("pid 1: /run/kept", "pid 1: /run/kept /run/kept/file"), linesOf("restarting"));
    }

    @Test
    void aSignalToTheProcessGroupDoesNotEndTheNode() throws IOException {
        assertEquals(List.of("handled", "went on"), linesOf("group"));
    }

    @Test
    void aDnsServerKnowsTheReplicasAndAliasesOfServices() throws IOException {
        assertEquals(List.of("replicas: 2", "ALIAS: 2", "with-init: 1", "unknown.invalid: 0"), linesOf("resolver"));
    }

    @Test
    void aServerSeesItsChownAndCannotGetRootsGroupBack() throws IOException {
        assertEquals(List.of("owner 70:71", "owner 70:72", "new owner 0:0", "group 70"), linesOf("owners"));
    }

    @Test
    void aLineThatIsAddedToTheHostsFileCounts() throws IOException {
        assertEquals(List.of("127.0.0.9"), linesOf("hosts"));
    }

    @Test
    void aHealthCheckThatHangsIsTriedAgain() throws IOException {
        assertTrue(run.text("node-logs/hanging-check.log").contains(Readiness.LogText.COMMAND_SUCCEEDED));
    }

    /** Here Docker differs, since it leaves addresses random. The flag is ADDR_NO_RANDOMIZE. */
    @Test
    void addressesStayFixedAfterRootHasDroppedCapabilities() throws IOException {
        assertEquals(List.of("00040000"), linesOf("capabilities"));
    }

    @Test
    void onlyAServiceThatKeepsFailingCausesAWarning() {
        assertTrue(run.console().contains("Node failing exited with an error"), run::toString);
        assertFalse(run.console().contains("Node restarting"), run::toString);
    }
}
