package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The image by itself, as somebody uses it who has nothing but Docker. */
@NeedsDocker
final class DockerImageIT {
    private static final String NODE = "/opt/glomers/node/bin/node";
    private static final List<String> LOCKS = List.of(
            "--read-only",
            "--tmpfs",
            "/tmp",
            "--network",
            "none",
            "--cap-drop",
            "ALL",
            "--security-opt",
            "no-new-privileges");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    /** What a test has given to others comes back, so that whoever tests can remove it. */
    @AfterEach
    void takeBack() throws IOException, InterruptedException {
        String us = owner(folder);
        own("-R", us, folder);
    }

    @Test
    void labelAndHarnessFileNameTheVersionOfThePom() throws Exception {
        String expected = "bench " + System.getProperty("glomers.version");

        String label = Command.docker(
                        "inspect", "--format", "{{index .Config.Labels \"glomers.harness\"}}", BenchImage.name())
                .run()
                .expect(0)
                .output();
        String file = inImage("cat /opt/maelstrom/HARNESS").expect(0).output();

        assertEquals(expected, label.strip());
        assertEquals(expected, file.strip());
    }

    @Test
    @Tag("release")
    void aLabelThatNamesAnotherVersionThanTheJarIsRefusedWhenTheImageIsBuilt() throws Exception {
        Command.Ended build = build(contextWithJars(), "--target", "bench", "--build-arg", "VERSION=9.9.9");

        assertNotEquals(0, build.exitCode(), build.output());
        assertTrue(
                build.output().contains("The build argument VERSION is 9.9.9, but the jars are bench "),
                build.output());
    }

    @Test
    void theImageHasWhatRunsAndNothingThatBuiltIt() throws Exception {
        String found = inImage("ls -d /src /root/.m2 /usr/share/maven /jars; command -v javac mvn; ls /experiments/")
                .output();

        assertFalse(found.lines().anyMatch(line -> line.startsWith("/")), found);
        assertTrue(found.contains("broadcast.yaml"), found);
    }

    @Test
    void aFolderWithANameThatIsNotAsciiIsFound() throws Exception {
        Path student = Files.createDirectories(folder.resolve("class/students/Müller"));
        Path node = Files.writeString(student.resolve("run"), "#!/bin/sh\nexec " + NODE + " echo\n");
        assertTrue(node.toFile().setExecutable(true, false));
        Files.writeString(folder.resolve("class/class.yaml"), """
                question: Who passes the echo challenge?
                workload: echo
                nodes: {from: students/*/, command: ./run}
                options: {node-count: 1, time-limit: 2}
                """);

        String mount = folder.resolve("class") + ":/class:ro";
        Command.Ended run = Command.docker(
                        "run", "--rm", "--volume", mount, BenchImage.name(), "run", "/class/class.yaml")
                .run()
                .expect(0);

        assertTrue(run.output().contains("1 of 1 test meets its expectations."), run.output());
        assertTrue(
                run.output().contains("Warning: /results is not mounted, so the results will be lost"), run.output());
    }

    @Test
    void aSolverWhoMountsOnlyTheSolutionGetsTheReportThere() throws Exception {
        Path solution = Files.createDirectory(folder.resolve("solution"));
        Path node = Files.writeString(solution.resolve("echo.sh"), "#!/bin/sh\nexec " + NODE + " echo\n");
        assertTrue(node.toFile().setExecutable(true, false));
        own(solution, "1234:1234");

        Command.docker(
                        "run",
                        "--rm",
                        "-v",
                        solution + ":/work",
                        BenchImage.name(),
                        "run",
                        "gossip-glomers",
                        "--node=./echo.sh",
                        "--only=1",
                        "--race-budget=0")
                .run()
                .expect(0);

        assertEquals(
                "1234:1234",
                owner(Archive.open(solution.resolve("results")).runs().get(0).resolve("report.html")));
    }

    @Test
    void theReadmesLineRunsOnMaelstromAndEndsWithPathsOfTheHost() throws Exception {
        String line = Files.readAllLines(Command.project().resolve("README.md")).stream()
                .filter(each -> each.startsWith("docker run "))
                .findFirst()
                .orElseThrow()
                .replace(" glomers ", " " + MaelstromImage.name() + " ");
        Files.createDirectory(folder.resolve("results"));

        // shell: does what a reader of the README does
        String output = Command.of("sh", "-c", line).in(folder).run().expect(0).output();

        List<Path> reports = Pattern.compile("(?m)^Report: (.*)$")
                .matcher(output)
                .results()
                .map(printed -> folder.resolve(printed.group(1)))
                .toList();
        assertEquals(1, reports.size(), output);
        assertTrue(reports.stream().allMatch(Files::isRegularFile), output);
        assertEquals(
                "maelstrom 0.2.4",
                Archive.manifest(reports.get(0).resolveSibling("")).harness());
    }

    @Test
    void nodesStartFromTheClassDataArchiveOfTheImagesOwnJvm() throws Exception {
        // -Xshare:on, where the launcher says auto: this JVM would rather end than start without the archive.
        String loaded = inImage("java -Xshare:on -XX:SharedArchiveFile=/opt/glomers/node/target/node.jsa"
                        + " -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:class+load"
                        + " -jar /opt/glomers/node/target/node.jar echo < /dev/null")
                .expect(0)
                .output();

        assertTrue(
                loaded.lines().anyMatch(line -> line.contains("dev.glomers.") && line.contains("(top)")),
                "no class of ours came from the archive");
    }

    @Test
    void theBareToolRunsForAnyUserBehindAllLocks() throws Exception {
        List<String> line = new ArrayList<>(List.of("run", "--rm", "--user", "4321:4321", "--volume", "/work"));
        line.addAll(LOCKS);
        line.addAll(List.of(BenchImage.name(), "maelstrom", "test", "-w", "echo", "--bin", NODE));
        line.addAll(List.of("--node-count", "1", "--time-limit", "2", "--", "echo"));

        Command.Ended run = Command.docker(line.toArray(String[]::new)).run().expect(0);

        assertTrue(run.output().contains("Everything looks good"), run.output());
    }

    @Test
    void anExperimentLeavesItsRunInTheMountedFolder() throws Exception {
        Path results = Files.createDirectory(folder.resolve("results"));

        runExperiment(results, "--user", owner(results)).expect(0);

        Run run = Archive.read(Archive.open(results).runs().get(0));
        assertEquals(CellStatus.VALID, run.cells().get(0).status());
        assertEquals("embedded", run.cells().get(0).engine());
        assertEquals(
                "bench " + System.getProperty("glomers.version"),
                run.cells().get(0).harness());
        assertTrue(Files.isRegularFile(run.directory().resolve("report.html")));
    }

    @Test
    void aFolderThatDockerMakesGoesToTheOrdinaryUser() throws Exception {
        Path results = folder.resolve("results");

        Command.Ended run = runExperiment(results).expect(0);

        assertEquals("1000:1000", owner(results));
        assertEquals("1000:1000", owner(results.resolve("index.html")));
        assertTrue(
                run.output().contains("/results was an empty directory that root owned. It belongs to user 1000 now"),
                run.output());
        runExperiment(results).expect(0);
    }

    @Test
    void theFilesBelongToWhomTheFolderBelongsTo() throws Exception {
        Path results = Files.createDirectory(folder.resolve("results"));
        Files.writeString(results.resolve("README.md"), "It was here before.");
        own(results, "4321:4322");

        runExperiment(results).expect(0);

        assertEquals("4321:4322", owner(results.resolve("index.html")));
    }

    @Test
    void aFolderWithSomethingOfRootsInItStaysRoots() throws Exception {
        Path results = Files.createDirectory(folder.resolve("results"));
        Files.writeString(results.resolve("README.md"), "It was here before.");
        own(results, "0:0");

        runExperiment(results).expect(0);

        assertEquals("0:0", owner(results));
        assertEquals("0:0", owner(results.resolve("index.html")));
    }

    @Test
    void whoeverItRunsAsItHasNoneOfRootsPowers() throws Exception {
        Path results = Files.createDirectory(folder.resolve("results"));
        Path spy = Files.writeString(folder.resolve("spy.sh"), "#!/bin/sh\ncat /proc/self/status >&2\n");
        assertTrue(spy.toFile().setExecutable(true, false));
        Files.writeString(results.resolve("README.md"), "It was here before.");
        for (String user : List.of("0:0", "4321:4321")) {
            own(results, user);
            String seen = Command.docker(
                            "run",
                            "--rm",
                            "--volume",
                            results + ":/work/store",
                            "--volume",
                            spy + ":/opt/maelstrom/maelstrom:ro",
                            BenchImage.name(),
                            "maelstrom")
                    .run()
                    .expect(0)
                    .output()
                    .replaceAll("\\s+", " ");
            assertTrue(seen.contains("Uid: " + user.split(":", 2)[0] + " "), seen);
            assertTrue(
                    seen.contains("CapPrm: 0000000000000000 CapEff: 0000000000000000 CapBnd: 0000000000000000"), seen);
            assertTrue(seen.contains("NoNewPrivs: 1"), seen);
        }
    }

    @Test
    void eachUserGetsTheSameHistoriesFromASeed() throws Exception {
        Path experiment = Files.writeString(folder.resolve("two.yaml"), """
                question: Does a test repeat, whoever runs it?
                options: {node-count: 2, time-limit: 5, rate: 20}
                cases:
                  - {name: echo, workload: echo, node: echo}
                  - {name: broadcast, workload: broadcast, node: broadcast}
                """);
        Map<String, Integer> seen = new TreeMap<>();
        // As in the table of docs/experiments.md: null is a folder that does not exist.
        for (String owner : Arrays.asList("4321:4322", null, "0:0", "1000:1000")) {
            Path results = folder.resolve("results of " + String.valueOf(owner).replace(":", "-"));
            if (owner != null) {
                Files.writeString(Files.createDirectory(results).resolve("README.md"), "It was here before.");
                own(results, owner);
            }
            List<String> user = "1000:1000".equals(owner) ? List.of("--user", owner) : List.of();
            Command.Ended run = run(
                            MaelstromImage.name(), experiment, results, user, "--engine", "maelstrom", "--seed", "7")
                    .expect(0);
            assertTrue(run.output().contains("on Maelstrom 0.2.4, in virtual time"), run.output());
            for (CellRecord cell :
                    Archive.read(Archive.open(results).runs().get(0)).cells()) {
                seen.merge(cell.name() + history(results, cell), 1, Integer::sum);
            }
        }

        assertEquals(List.of(4, 4), List.copyOf(seen.values()), seen::toString);
    }

    private static String history(Path results, CellRecord cell) throws IOException {
        Path store = Archive.cellFolder(
                        Archive.read(Archive.open(results).runs().get(0)).directory(), cell.id())
                .resolve("store");
        try (InputStream file = StoreFile.open(StoreFile.history(store).orElseThrow())) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aFolderThatMayNotBeWrittenIsToldWithTheMend() throws Exception {
        Path results = Files.createDirectory(folder.resolve("results"));

        Command.Ended run = runExperiment(results, "--user", "54321:54321").expect(3);

        assertTrue(run.output().contains("/results can't be written by user 54321"), run.output());
        assertTrue(run.output().contains("or run as its owner: --user " + owner(results)), run.output());
    }

    @Test
    @Tag("release")
    void aReleaseThatIsNotTheOneExpectedIsRefused() throws Exception {
        Path context = contextWithJars();
        Files.createDirectory(context.resolve(".maelstrom"));
        Files.writeString(context.resolve(".maelstrom/maelstrom.tar.bz2"), "not what was released");

        Command.Ended build = build(context, "--target", "release");

        assertNotEquals(0, build.exitCode(), build.output());
        assertTrue(
                build.output().contains(".maelstrom/maelstrom.tar.bz2 is not the release that was expected"),
                build.output());
        assertTrue(build.output().contains("SHA-256 expected 301ec71d"), build.output());
    }

    /** What the build reads, with the jars of this project, so that it need not compile them. */
    private Path contextWithJars() throws IOException, InterruptedException {
        Path context = Files.createDirectory(folder.resolve("context"));
        MaelstromImage.copyBuildContext(context);
        Files.delete(context.resolve(".dockerignore"));
        for (String jar : List.of("node/target/node.jar", "bench/target/bench.jar", "runner/target/glomers.jar")) {
            Files.createDirectory(context.resolve(jar).getParent());
            Files.copy(Command.project().resolve(jar), context.resolve(jar));
        }
        return context;
    }

    private static Command.Ended build(Path context, String... options) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("build", "--force-rm", "--build-arg", "JARS=given"));
        line.addAll(List.of(options));
        line.add(context.toString());
        return Command.docker(line.toArray(String[]::new)).run();
    }

    private static Command.Ended inImage(String script) throws IOException, InterruptedException {
        return Command.docker("run", "--rm", "--entrypoint", "sh", BenchImage.name(), "-c", script)
                .run();
    }

    private Command.Ended runExperiment(Path results, String... docker) throws IOException, InterruptedException {
        Path experiment = Files.writeString(folder.resolve("one-echo.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 2}
                """);
        return run(BenchImage.name(), experiment, results, List.of(docker));
    }

    private static Command.Ended run(String image, Path experiment, Path results, List<String> docker, String... more)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("run", "--rm"));
        line.addAll(docker);
        line.addAll(List.of("--volume", results + ":/results", "--volume", experiment + ":/mine.yaml:ro"));
        line.addAll(List.of(image, "run", "/mine.yaml"));
        line.addAll(List.of(more));
        return Command.docker(line.toArray(String[]::new)).run();
    }

    /** Whom it belongs to, as {@code --user} takes it. */
    private static String owner(Path file) throws IOException {
        return Files.getAttribute(file, "unix:uid") + ":" + Files.getAttribute(file, "unix:gid");
    }

    /** Gives a folder to somebody, by a container, since only root can. */
    private static void own(Path folder, String owner) throws IOException, InterruptedException {
        own("--", owner, folder);
    }

    private static void own(String option, String owner, Path folder) throws IOException, InterruptedException {
        Command.docker(
                        "run",
                        "--rm",
                        "--volume",
                        folder + ":/given",
                        "--entrypoint",
                        "chown",
                        BenchImage.name(),
                        option,
                        owner,
                        "/given")
                .run()
                .expect(0);
    }
}
