package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.machine.LocalMachine;
import dev.glomers.runner.engine.FakeDaemon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code glomers} beside Docker daemons that are not like ours, started as a user would without the launcher. */
final class DaemonsIT {
    private static final long NANOS_PER_CPU = 1_000_000_000L;

    @TempDir
    private Path folder = Path.of("");

    private Path experiment = Path.of("");

    /** What a command printed, on either stream, and its exit code. */
    private record Ended(int exitCode, String output) {}

    @BeforeEach
    void writeExperiment() throws IOException {
        Path node = Files.writeString(folder.resolve("node.sh"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        experiment = Files.writeString(folder.resolve("x.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1}
                """);
    }

    private Ended glomers(Map<String, String> environment, String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of(RunnerProcess.LAUNCHER));
        line.addAll(Printed.verbose(List.of(arguments)));
        line.addAll(List.of("--results", folder.resolve("results").toString()));
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("(DOCKER|MAELSTROM)_.*"));
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), output);
    }

    /** What the daemon was told about the container of a cell. */
    private JsonNode hostConfigOfACell(FakeDaemon daemon, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of("run", experiment.toString(), "--engine", "docker"));
        line.addAll(List.of(more));
        Ended ended = glomers(Map.of("DOCKER_HOST", daemon.host()), line.toArray(String[]::new));
        assertEquals(1, daemon.created().size(), ended.output());
        assertFalse(ended.output().contains("CPU"), ended.output());
        return daemon.created().get(0).path("HostConfig");
    }

    @Test
    void aCellAsksForNoMoreProcessorsThanTheDaemonHas() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.onLoopback().start()) {
            JsonNode host = hostConfigOfACell(daemon);

            assertEquals(NANOS_PER_CPU, host.path("NanoCpus").asLong());
            assertEquals(4096, host.path("PidsLimit").asLong());
            assertEquals(host.path("Memory").asLong(), host.path("MemorySwap").asLong());
            assertTrue(host.path("Memory").asLong() < 4L << 30, host::toString);
        }
    }

    @Test
    @Tag("long")
    void whatTheDaemonCanNotLimitIsNotAskedForAndTheUserIsWarned() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.on(folder.resolve("docker.sock"))
                .with("CpuCfsQuota", false)
                .with("MemoryLimit", false)
                .with("SwapLimit", false)
                .with("PidsLimit", false)
                .start()) {
            Ended ended =
                    glomers(Map.of("DOCKER_HOST", daemon.host()), "run", experiment.toString(), "--engine", "docker");

            assertEquals(1, daemon.created().size(), ended.output());
            JsonNode host = daemon.created().get(0).path("HostConfig");
            for (String limit : List.of("NanoCpus", "Memory", "MemorySwap", "PidsLimit")) {
                assertEquals(0, host.path(limit).asLong(0), limit);
            }
            assertTrue(
                    ended.output().contains("limits: the daemon can't limit CPUs, memory, swap, processes"),
                    ended.output());
        }
    }

    @Test
    @Tag("long")
    void aNodeCanBeReadUnderSelinuxWithoutRelabellingTheFolderOfTheUser() throws Exception {
        String[] node = {"--node", folder.resolve("node.sh").toString()};
        try (FakeDaemon plain = FakeDaemon.onLoopback().start();
                FakeDaemon fedora = FakeDaemon.onLoopback()
                        .with("SecurityOptions", List.of("name=seccomp,profile=default", "name=selinux"))
                        .start()) {
            JsonNode host = hostConfigOfACell(fedora, node);

            assertEquals(
                    "[\"no-new-privileges\",\"label=disable\"]",
                    host.path("SecurityOpt").toString());
            assertTrue(host.path("Binds").isMissingNode() || host.path("Binds").isNull(), host::toString);
            JsonNode mount = host.path("Mounts").path(0);
            assertEquals(folder.toString(), mount.path("Source").asString());
            assertTrue(mount.path("ReadOnly").asBoolean(), host::toString);
            assertEquals(
                    "[\"no-new-privileges\"]",
                    hostConfigOfACell(plain, node).path("SecurityOpt").toString());
        }
    }

    @Test
    @Tag("long")
    void aNodeInALanguageThatTheImageLacksIsToldBeforeAnyTest() throws Exception {
        Path node = Files.writeString(folder.resolve("node.py"), "#!/usr/bin/env python3\n");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        String why = "node.py needs python3, which is not in the image glomers;"
                + " add it with ./glomers image build --languages";
        try (FakeDaemon daemon = FakeDaemon.onLoopback().lacking("python3").start()) {
            Map<String, String> environment = Map.of("DOCKER_HOST", daemon.host());

            Ended none =
                    glomers(environment, "run", experiment.toString(), "--engine", "docker", "--node", node.toString());

            assertEquals(3, none.exitCode(), none.output());
            assertTrue(none.output().startsWith(why), none.output());
            assertEquals(1, daemon.created().size(), "only looks for python3");

            Files.writeString(experiment, """
                    question: Does it echo?
                    workload: echo
                    options: {node-count: 1, time-limit: 1}
                    cases: [{name: ours, node: echo}, {name: python, node: ./node.py}]
                    """);
            Ended one = glomers(environment, "run", experiment.toString(), "--engine", "docker");

            assertTrue(one.output().contains("Warning: " + why), one.output());
            assertEquals(1 + 1 + 2, daemon.created().size(), "looks again, and runs both");
        }
    }

    @Test
    void aScriptRunsWithTheImagesInterpreterOrIsRefusedBeforeAnyTest() throws Exception {
        Path shim =
                Files.writeString(Files.createDirectory(folder.resolve("shims")).resolve("python3"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(shim, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path app = Files.createDirectory(folder.resolve("app"));
        Files.writeString(app.resolve("x.py"), "");
        String path = shim.getParent() + ":" + System.getenv("PATH");
        String[] line = {"run", "x.yaml", "--engine", "docker", "--node", "python3 app/x.py"};
        try (FakeDaemon with = FakeDaemon.onLoopback().start();
                FakeDaemon without = FakeDaemon.onLoopback().lacking("python3").start()) {
            Ended refused = glomers(Map.of("DOCKER_HOST", without.host(), "PATH", path), line);
            Ended ran = glomers(Map.of("DOCKER_HOST", with.host(), "PATH", path), line);

            assertEquals(3, refused.exitCode(), refused.output());
            assertTrue(refused.output().startsWith("x.py needs python3, which is not in the image"), refused.output());
            assertTrue(refused.output().contains("image build --languages"), refused.output());
            assertEquals(1, without.created().size(), "only looks for python3");
            JsonNode cell = with.created().get(with.created().size() - 1);
            assertTrue(cell.path("Cmd").toString().endsWith("\"--\",\"python3\",\"/node/x.py\"]"), ran.output());
            assertEquals(
                    List.of(app.toRealPath().toString()),
                    cell.path("HostConfig").path("Mounts").findValuesAsString("Source"));
        }
    }

    @Test
    void theEngineMaelstromIsDockerUnlessADirectoryIsNamedAndNeverTheSimulator() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.onLoopback().start()) {
            Map<String, String> environment = Map.of("DOCKER_HOST", daemon.host(), "MAELSTROM_HOME", "/nowhere");

            Ended image = glomers(environment, "run", "x.yaml", "--engine", "maelstrom");
            Ended directory = glomers(environment, "run", "x.yaml", "--engine", "maelstrom", "--maelstrom", ".");

            assertTrue(image.output().contains("found the simulator in Maelstrom's place"), image.output());
            assertTrue(directory.output().startsWith("Maelstrom can't run without Docker"), directory.output());
            assertEquals(List.of(), daemon.created());
        }
    }

    @Test
    @Tag("long")
    void theSameCommandDoesTheSameWhateverIsInstalled() throws Exception {
        String node = folder.resolve("node.sh").toString();
        try (FakeDaemon daemon = FakeDaemon.onLoopback().start()) {
            Map<String, String> full = Map.of("DOCKER_HOST", daemon.host(), "MAELSTROM_HOME", folder.toString());
            for (String line : List.of("run", "run --dry-run --engine auto --node " + node, "hunt --seeds 1")) {
                String[] words = (line + " " + experiment).split(" ");

                String output = glomers(full, words).output();

                assertTrue(output.contains(" on the simulator "), output);
                assertTrue(output.contains("For the real Maelstrom, use --engine local."), output);
            }
            assertEquals(List.of(), daemon.created());
        }
    }

    @Test
    @Tag("long")
    void theDaemonOfTheCurrentContextIsUsed() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.on(folder.resolve("docker.sock")).start()) {
            // SHA-256 of "colima".
            String id = "f24fd3749c1368328e2b149bec149cb6795619f244c5b584e844961215dadd16";
            Path context = Files.createDirectories(folder.resolve(".docker/contexts/meta/" + id));
            Files.writeString(
                    context.resolve("meta.json"),
                    "{\"Name\": \"colima\", \"Endpoints\": {\"docker\": {\"Host\": \"" + daemon.host() + "\"}}}");
            Files.writeString(folder.resolve(".docker/config.json"), "{\"currentContext\": \"colima\"}");

            Ended ended = glomers(Map.of(), "run", experiment.toString(), "--engine", "docker");

            assertTrue(ended.output().contains("1 test on docker (simulator 1.0.0)"), ended.output());
            assertEquals(1, daemon.created().size(), ended.output());
        }
    }

    @Test
    @Tag("long")
    void theUsersSettingsForTestcontainersDoNotMatter() throws Exception {
        String settings = "tc.host=tcp://localhost:1\npull.policy=absent.Policy\nryuk.container.image=absent\n";
        Path file = Files.writeString(folder.resolve(".testcontainers.properties"), settings);
        try (FakeDaemon daemon = FakeDaemon.onLoopback().start()) {
            Map<String, String> environment = Map.of(
                    "DOCKER_HOST",
                    daemon.host(),
                    "JAVA_TOOL_OPTIONS",
                    "-Duser.home=" + folder,
                    "TESTCONTAINERS_IMAGE_SUBSTITUTOR",
                    "absent.Substitutor");

            Ended ended = glomers(environment, "run", experiment.toString(), "--engine", "docker");

            assertEquals(1, daemon.created().size(), ended.output());
            assertEquals(settings, Files.readString(file));
        }
    }

    @Test
    @Tag("long")
    void withABrokenConfigurationOfDockersTheEngineSaysWhy() throws Exception {
        Path configuration = Files.createDirectories(folder.resolve(".docker")).resolve("config.json");
        Files.writeString(configuration, "{\"auths\": {,}");
        String why = configuration + " is not valid JSON (line 1); correct or delete it";

        Ended docker = glomers(Map.of(), "run", experiment.toString(), "--engine", "docker");
        Ended doctor = glomers(Map.of(), "doctor");

        assertEquals(3, docker.exitCode(), docker.output());
        assertEquals(
                "Maelstrom can't run in Docker: " + why,
                docker.output().lines().findFirst().orElse(""));
        assertEquals(0, doctor.exitCode(), doctor.output());
        assertTrue(doctor.output().contains("✗ maelstrom  in Docker: " + why), doctor.output());
    }

    @Test
    void withoutDockerTheEngineNamesTheLocalMaelstromAndDoesNotUseIt() throws Exception {
        Path home = Files.createDirectory(folder.resolve("home"));
        Files.writeString(home.resolve("HARNESS"), "bench 1");
        assertTrue(Files.createFile(home.resolve("maelstrom")).toFile().setExecutable(true));
        Map<String, String> environment =
                Map.of("DOCKER_HOST", "unix://" + folder.resolve("none.sock"), "MAELSTROM_HOME", home.toString());

        Ended run = glomers(environment, "run", "x.yaml", "--engine", "maelstrom");

        assertEquals(3, run.exitCode(), run.output());
        assertTrue(run.output().contains("--engine local uses the Maelstrom in MAELSTROM_HOME"), run.output());
    }

    @Test
    void withTlsButWithoutCertificatesTheEngineSaysWhy() throws Exception {
        Map<String, String> environment = Map.of("DOCKER_TLS_VERIFY", "1");

        Ended run = glomers(environment, "run", experiment.toString(), "--engine", "docker");

        assertEquals(3, run.exitCode(), run.output());
        assertTrue(
                run.output().startsWith("Maelstrom can't run in Docker: DOCKER_TLS_VERIFY is set, but "), run.output());
    }

    @Test
    @Tag("long")
    void doctorTellsTheDaemonsMachineFromThisOne() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.onLoopback()
                .with("NCPU", 77)
                .with("MemTotal", 77L << 30)
                .start()) {
            Map<String, String> environment = Map.of("DOCKER_HOST", daemon.host());

            String text = glomers(environment, "doctor").output();
            JsonNode json = new JsonMapper()
                    .readTree(glomers(environment, "doctor", "--json").output());

            assertTrue(
                    text.contains("✓ address    DOCKER_HOST=" + daemon.host() + ", version 27.0.0 on a stand-in"),
                    text);
            assertTrue(text.contains("✓ memory     77 GiB; a test may use "), text);
            assertTrue(text.contains("✓ cores      77\n"), text);
            assertEquals(List.of("address", "memory", "cores", "limits"), names(json.path("daemon")));
            assertEquals(LocalMachine.cores(), json.path("cores").asInt());
            for (JsonNode check : json.path("checks")) {
                String name = check.path("name").asString();
                assertFalse(check.path("text").asString().contains("77 GiB"), text);
                assertTrue(
                        check.path("good").asBoolean()
                                || !List.of("load", "clock").contains(name),
                        text);
            }
        }
    }

    @Test
    @Tag("long")
    void aPlanCountsTheCoresOfTheDaemon() throws Exception {
        Files.writeString(experiment, "seeds: [1, 2]\n", StandardOpenOption.APPEND);
        try (FakeDaemon daemon = FakeDaemon.onLoopback()
                .with("NCPU", 77)
                .with("MemTotal", 77L << 30)
                .start()) {
            Ended plan = glomers(
                    Map.of("DOCKER_HOST", daemon.host()),
                    "run",
                    "--dry-run",
                    experiment.toString(),
                    "--engine",
                    "docker");

            assertTrue(plan.output().contains("because each needs 2 of the 77 cores."), plan.output());
        }
    }

    private static List<String> names(JsonNode checks) {
        List<String> names = new ArrayList<>();
        checks.forEach(check -> names.add(check.path("name").asString()));
        return names;
    }
}
