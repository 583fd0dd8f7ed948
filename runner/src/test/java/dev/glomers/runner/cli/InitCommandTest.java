package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.experiment.MetricNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InitCommandTest {
    private final StringWriter output = new StringWriter();

    private int glomers(String... arguments) {
        return Main.run(List.of(arguments), new PrintWriter(output, true), new PrintWriter(output, true));
    }

    @ParameterizedTest
    @CsvSource({"--node", "--service"})
    void theReaderAcceptsWhatItWritesAndASecondCallKeepsTheFile(String kind, @TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("first.yaml");
        String command = "sh -c 'echo \"a: [b]\" # c' true";
        assertEquals(0, glomers("init", file.toString(), kind, command, "--openapi=none"), output::toString);
        String text = Files.readString(file);
        assertTrue(text.contains("[sh, -c, \"echo \\\"a: [b]\\\" # c\", \"true\"]"), text);

        assertEquals(2, glomers("init", file.toString(), kind, "sh", "--openapi=none"));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void aChallengeBecomesAnExperimentWhoseCommentsMakeAMatrix(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("first.yaml");
        Path node = Files.writeString(directory.resolve("my node"), "#!/bin/sh\ncat\n");
        assertTrue(node.toFile().setExecutable(true));
        assertEquals(0, glomers("init", "3E", file.toString(), "--node", "'" + node + "'"), output::toString);
        String text = Files.readString(file);
        assertTrue(text.contains("challenge: 3e\n") && text.contains("node: \"./my node\"\n"), text);
        assertEquals(2, glomers("init", "3e", file.toString()));
        assertTrue(output.toString().contains("exists already; run it"), output::toString);

        Files.writeString(file, text.replaceAll("(?m)^# (matrix|repeats):", "$1:"));
        assertEquals(
                0, glomers("run", file.toString(), "--dry-run", "--results", directory + "/results"), output::toString);
        assertTrue(output.toString().contains("12 tests"), output::toString);
    }

    @ParameterizedTest
    @CsvSource({"all, 0", "3, 0", "3c-fault-tolerant, 0", "3z, 2"})
    void initTakesWhatTheKeyChallengeTakes(String challenge, int exitCode, @TempDir Path directory) {
        assertEquals(
                exitCode,
                glomers("init", challenge, directory + "/first.yaml", "--node", "/bin/cat"),
                output::toString);
        assertEquals(exitCode == 0, Files.exists(directory.resolve("first.yaml")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --only 3b --node-count 3,5          | matrix: {node-count: [3, 5]}
            --node /bin/cat --node /bin/sh      | glomers init 3e
            --node 3=/bin/cat --node 3=/bin/sh  | glomers init 3e
            --only 3C                           | did you mean 3c?
            """)
    void aRefusedFlagOfASolverShowsTheWay(String flags, String advice, @TempDir Path directory) {
        List<String> command = new ArrayList<>(List.of("run", "gossip-glomers", "--results", directory.toString()));
        command.addAll(List.of(flags.split(" ")));

        assertEquals(2, glomers(command.toArray(String[]::new)), output::toString);
        assertTrue(output.toString().replaceAll("\\s+", " ").contains(advice), output::toString);
    }

    @Test
    void theHeadingOfAColumnLeadsToItsMetric() {
        assertEquals("did you mean msgs-per-op?", MetricNames.hint("msgs/op"));
    }

    @Test
    void aTestOfServicesWithoutAQuestionAsksForOne(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("first.yaml");
        assertEquals(0, glomers("init", file.toString(), "--service", "true", "--openapi=none"), output::toString);
        Files.writeString(file, Files.readString(file).replaceFirst("question:.*", ""));

        assertEquals(2, glomers("test", file.toString(), "--results", directory + "/results"));
        assertTrue(output.toString().contains("begin the file with question:"), output::toString);
    }

    @Test
    void clientsOfAComposeFileUseTheServiceThatIsBuilt(@TempDir Path directory) throws IOException {
        Path compose = Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  db: {build: ., ports: ["5432:5432"]}
                  adminer: {image: adminer, ports: ["8080:8080"]}
                  shop: {build: ., ports: ["80:3000"]}
                """);
        String text = init(directory, compose.toString());
        assertTrue(
                text.contains("compose: compose.yaml\n")
                        && text.contains("shop: {serves-clients: true}")
                        && text.contains("port: 3000\n"),
                text);
    }

    @Test
    void aSlipInTheEditedExperimentIsReportedWithItsPlace(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("first.yaml");
        assertEquals(0, glomers("init", file.toString(), "--service", "true", "--openapi=none"), output::toString);
        Files.writeString(file, Files.readString(file).replace("workload:\n", "workload:\n  headers: {Key: ${KEY}}\n"));

        assertEquals(2, glomers("init", file.toString(), "--service", "true"));
        assertTrue(output.toString().contains("first.yaml:6:"), output::toString);
    }

    @Test
    void aRunWarnsOfThePlaceholderAndOfThePortOfTheHost(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "services: {shop: {image: shop, ports: ['8080:3000']}}");
        String text = init(directory, directory.toString())
                .replace("{serves-clients", "{image: none, command: [sleep, '1'], serves-clients");
        Path file = Files.writeString(directory.resolve("first.yaml"), text);

        glomers("run", file.toString(), "--dry-run");
        assertTrue(output.toString().contains("placeholder"), output::toString);
        assertFalse(output.toString().contains("write port"), output::toString);

        Files.writeString(file, text.replace("port: 3000", "port: 8080"));
        glomers("run", file.toString(), "--dry-run");
        assertTrue(output.toString().contains("write port: 3000"), output::toString);
    }

    @Test
    void ownRequestsWithThePlaceholdersExpectationsCauseAWarning(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("first.yaml");
        assertEquals(0, glomers("init", file.toString(), "--service", "true", "--openapi=none"), output::toString);
        glomers("run", file.toString(), "--dry-run");
        assertFalse(output.toString().contains("remove the line"), output::toString);

        Files.writeString(file, Files.readString(file).replace("placeholder", "orders"));
        glomers("run", file.toString(), "--dry-run");
        assertTrue(output.toString().contains("remove the line with expectations"), output::toString);
    }

    @Test
    void aComposeFileInPlaceOfAnExperimentLeadsToInit(@TempDir Path directory) throws IOException {
        Path compose = Files.writeString(directory.resolve("docker-compose.yml"), "services: {app: {build: .}}");

        assertEquals(2, glomers("hunt", compose.toString()));
        assertTrue(output.toString().strip().endsWith("glomers init " + compose), output::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "COPY . ., node_modules, true",
        "copy --chown=node ./ /app, '', true",
        "COPY . ., /results/, false",
        "COPY . ., *, false",
        "COPY ./src src, '', false",
        "COPY --from=build . ., '', false"
    })
    void anImageThatWouldContainTheResultsGetsAdvice(
            String copy, String ignored, boolean isAdvised, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), "FROM node\n" + copy + "\n");
        Files.writeString(directory.resolve(".dockerignore"), ignored);

        assertEquals(isAdvised, BuildContext.advice(directory).isPresent());
    }

    private String init(Path directory, String project) throws IOException {
        Path file = directory.resolve("first.yaml");
        assertEquals(0, glomers("init", project, file.toString(), "--openapi=none"), output::toString);
        return Files.readString(file);
    }

    @Test
    void whatCannotBeSimulatedIsLeftOutAndNamed(@TempDir Path directory) throws IOException {
        Path compose = Files.writeString(directory.resolve("stack.yaml"), """
                services:
                  proxy: {image: traefik, ports: ["80:80"], volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}
                  shop.test:
                    image: shop
                    cap_add: [NET_ADMIN]
                    depends_on: [proxy]
                    labels: [traefik.http.services.shop.loadbalancer.server.port=8000]
                """);
        String text = init(directory, compose.toString());

        for (String line : List.of("proxy: none", "ignore: [shop.test.cap_add]", "shop.test: {serves", "port: 8000")) {
            assertTrue(text.contains("  " + line), text);
        }
        assertTrue(
                output.toString().matches("(?s).*leaves out proxy.*docker.sock.*shop.test.cap_add.*"),
                output::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "A=1, '[compose.yaml, compose.override.yml]'",
        "COMPOSE_FILE=compose.yaml:b.yaml, '[compose.yaml, b.yaml]'"
    })
    void aDirectoryStandsForTheFilesThatComposeTakesThere(String dotEnv, String files, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve(".env"), dotEnv);
        for (String name : List.of("compose.yaml", "compose.override.yml", "b.yaml")) {
            Files.writeString(directory.resolve(name), "services: {app: {image: app}}");
        }

        assertTrue(init(directory, directory.toString()).contains("compose: " + files));
        assertTrue(output.toString().contains("is a guess"), output::toString);
    }

    @Test
    void aMissingComposeFileIsNotTakenForTheNameOfTheExperiment(@TempDir Path directory) {
        Path missing = directory.resolve("compose.yaml");

        assertEquals(2, glomers("init", missing.toString()));
        assertTrue(output.toString().contains("no file") && Files.notExists(missing), output::toString);
    }
}
