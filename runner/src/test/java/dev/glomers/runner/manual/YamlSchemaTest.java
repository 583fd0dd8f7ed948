package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Generates the JSON Schemas of experiments and workloads, and tries them on good and bad files. */
final class YamlSchemaTest {
    private static final List<String> DIRECTORIES_WITH_YAML = List.of(
            "../experiments",
            "../simulator/src/main/resources",
            "../applications/src/main/resources",
            "../bench/src/test/resources",
            "src/test/resources");

    @Test
    void theCommittedSchemasFollowFromTheCode() throws IOException {
        YamlSchemas schemas = new YamlSchemas();
        compareOrWrite(ShippedSchema.EXPERIMENT.file(), schemas.experiment());
        compareOrWrite(ShippedSchema.WORKLOAD.file(), schemas.workload());
    }

    private static void compareOrWrite(Path file, JsonNode schema) throws IOException {
        Separators separators = Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER);
        DefaultPrettyPrinter printer =
                new DefaultPrettyPrinter(separators).withObjectIndenter(new DefaultIndenter("  ", "\n"));
        String text = new JsonMapper().writer().with(printer).writeValueAsString(schema) + "\n";
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(file, text);
        } else {
            assertTrue(
                    text.equals(Files.readString(file)),
                    file + " differs from the code. Run this test with -Dgolden=write, and review the change.");
        }
    }

    @Test
    void everyExperimentAndWorkloadOfTheRepositoryIsValid() throws IOException {
        int experiments = 0;
        int workloads = 0;
        for (String directory : DIRECTORIES_WITH_YAML) {
            for (Path file : yamlFilesIn(Path.of(directory))) {
                JsonNode document = YamlJson.parse(Files.readString(file));
                if (document.has("question")) {
                    assertEquals(List.of(), ShippedSchema.EXPERIMENT.errorsIn(document), file::toString);
                    experiments++;
                } else if (document.has("workload")) {
                    assertEquals(List.of(), ShippedSchema.WORKLOAD.errorsIn(document), file::toString);
                    workloads++;
                }
            }
        }
        assertTrue(experiments >= 20 && workloads >= 10, experiments + " experiments, " + workloads + " workloads");
    }

    @Test
    void onlyAChallengeMakesTheQuestionOptional() {
        for (String yaml : List.of("{challenge: 3e}", "{cases: [{challenge: [1, 3a]}]}")) {
            assertEquals(List.of(), ShippedSchema.EXPERIMENT.errorsIn(YamlJson.parse(yaml)));
        }
        assertFalse(ShippedSchema.EXPERIMENT
                .errorsIn(YamlJson.parse("{workload: echo}"))
                .isEmpty());
    }

    private static List<Path> yamlFilesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node-count: 5",
                "workload: brodcast",
                "node: my-node",
                "node: {command: ./my-node, args: {--fan-out: 3}}",
                "options: {nodes: 5}",
                "options: {time-limit: 20 seconds}",
                "options: {node-count: 0}",
                "options: {strict: yes}",
                "options: {nemesis: partiton}",
                "options: {nemesis: 'partition,crash'}",
                "options: {nemesis: [partition, kill]}",
                "matrix: {node-count: 5}",
                "matrix: {node-cuont: [5, 25]}",
                "matrix: {latency-dist: [constant, normal]}",
                "seeds: 100",
                "timeout: 60",
                "expectations: valid",
                "expectations: {verdict: ok}",
                "expectations: {msgs-per-opp: '< 30'}",
                "expectations: {stable-latency.max: '< 600'}",
                "cases: [{workload: echo}]",
                "memory: {harness: 4 GB}"
            })
    void theSchemaAndTheReaderRejectAMistakeInAnExperiment(String mistake, @TempDir Path directory) throws Exception {
        ObjectNode experiment = (ObjectNode) YamlJson.parse("{question: Why, workload: broadcast, node: broadcast}");
        experiment.setAll((ObjectNode) YamlJson.parse(mistake));

        assertFalse(ShippedSchema.EXPERIMENT.errorsIn(experiment).isEmpty());
        assertFalse(new ExampleProject(directory)
                .readExperiment(experiment.toString())
                .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{requests: {add: {send: {type: add}}}}",
                "{requests: {add: {send: {element: 1}}}, check: idempotent}",
                "{requests: {add: {send: {type: add}, at-end: true}}, check: idempotent}",
                "{requests: {add: {send: {type: add}}}, port: 80, check: idempotent}",
                "{requests: {add: {send: {type: add}}, get: {http: GET /}}, check: idempotent}",
                "{requests: {add: {http: /items}}, check: idempotent}",
                "{requests: {add: {http: POST /, body: 1}}, check: idempotent}",
                "{requests: {add: {http: POST /, definite-errors: [409]}}, check: idempotent}",
                "{requests: {add: {http: POST /, reply: [int, int]}}, check: idempotent}",
                "{requests: {add: {http: POST /, timeout: 5}}, check: idempotent}",
                "{requests: {add: {http: POST /}}, check: idempotant}",
                "{requests: {read: {http: GET /}}, check: linearizable}",
                "{requests: {read: {http: GET /}}, check: {linearizable: registr}}",
                "{requests: {read: {http: GET /}}, check: {linearizable: {read: read}}}",
                "{requests: {read: {http: GET /}}, check: {set: {insert: read}}}",
                "{requests: {add: {http: POST /}}, check: idempotent, mocks: {bank: {pay: {http: POST /, sometimes: [slow]}}}}"
            })
    void theSchemaAndTheReaderRejectAMistakeInAWorkload(String workload, @TempDir Path directory) {
        String yaml = "workload: " + workload;

        assertFalse(ShippedSchema.WORKLOAD.errorsIn(YamlJson.parse(yaml)).isEmpty());
        assertFalse(new ExampleProject(directory).readWorkload(yaml).isEmpty());
    }

    @Test
    void theWorkloadsWithMistakesDifferFromValidOnesOnlyByTheirMistakes(@TempDir Path directory) {
        for (String request : List.of("{send: {type: add}}", "{http: POST /}")) {
            String yaml = "workload: {requests: {add: " + request + "}, check: idempotent}";

            assertEquals(List.of(), ShippedSchema.WORKLOAD.errorsIn(YamlJson.parse(yaml)));
            assertEquals(List.of(), new ExampleProject(directory).readWorkload(yaml));
        }
    }
}
