package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.runner.cli.help.KeyEntries;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Puts the example of each key into a whole file, which the real reader and the JSON Schema must accept. */
final class KeyExamplesIT {
    private static final String KNOWN_FAILURE = "known-failure";

    private static final String EXPERIMENT = """
            question: Does it work?
            workload: broadcast
            node: {command: ./my-node}
            matrix: {node-count: [5, 25], nemesis: [none, kill]}
            cases: [{name: 5a}]
            """;

    private static final String MESSAGES = """
            workload:
              setup: {send: {type: start}}
              requests:
                add: {value: $unique, send: {type: add, element: $value}, reply: {version: int}}
                read: {read-only: true, send: {type: read}, reply: {value: [int]}}
              check: set
            """;

    private static final String CALLS = """
            services: {shopper: {command: [sh]}}
            workload:
              requests: {add: {value: $unique, call: [add, $value]}, read: {read-only: true, call: read}}
              check: set
            """;

    private static final String DATABASES = """
        workload:
          databases: {db: {}}
          requests:
            add: {value: $unique, sql: db, query: SELECT $value}
            put: {value: $unique, redis: cache, command: [PING]}
            read: {read-only: true, http: GET /items, reply: [int]}
          check: {set: {add: [add, put]}}
        """;

    private static final String HTTP = """
            workload:
              ready: {http: GET /}
              setup: {http: POST /start}
              login: {http: POST /login, reply: {token: text}, capture: {nonce: {regex: a}}}
              requests:
                add: {value: $unique, http: POST /items, reply: any, refused: {status: 422}}
                read: {read-only: true, http: GET /items, reply: [int]}
              check: set
            """;

    /**
     * Where the keys of a table stand.
     *
     * @param additions YAML that replaces top-level keys of {@link #EXPERIMENT}
     * @param pointer the JSON pointer of the map that gets the example
     */
    private record Site(String additions, String pointer) {}

    private static final String SERVICES =
            "services: {db: {command: [sh], ready: {}}, app: {command: [sh], serves-clients: true}}";

    private static final Map<String, Site> SITES = Map.ofEntries(
            Map.entry("experiment", new Site("{}", "")),
            Map.entry("case", new Site("{}", "/cases/0")),
            Map.entry("node", new Site("{}", "/node")),
            Map.entry("service", new Site(SERVICES, "/services/app")),
            Map.entry("service-ready", new Site(SERVICES, "/services/db/ready")),
            Map.entry("compose", new Site("compose: {files: compose.yaml}", "/compose")),
            Map.entry("service-build", new Site("services: {app: {build: {}}}", "/services/app/build")),
            Map.entry("example-node", new Site("node: {program: broadcast}", "/node")),
            Map.entry("submissions", new Site("nodes: {from: students/*/}", "/nodes")),
            Map.entry("expectation", new Site("expectations: {verdict: invalid}", "/expectations")),
            Map.entry("report", new Site("report: {}", "/report")),
            Map.entry("record", new Site("records: [{metric: ops, value: 1, by: me}]", "/records/0")),
            Map.entry("tune", new Site("tune: {args.batch: [1, 2]}", "/tune")),
            Map.entry("range", new Site("tune: {args.delay: {from: 1 ms, to: 1 min}}", "/tune/args.delay")),
            Map.entry("init", new Site("init: {}", "/init")),
            Map.entry("coverage", new Site("coverage: {}", "/coverage")),
            Map.entry("memory", new Site("memory: {}", "/memory")),
            Map.entry("workload", new Site(MESSAGES, "/workload")),
            Map.entry(
                    "client-workload",
                    new Site(
                            "{services: {test: {command: [sh]}}, workload: {client: test, operations: [add, read], check: set}}",
                            "/workload")),
            Map.entry("call-workload", new Site(CALLS, "/workload")),
            Map.entry("call-request", new Site(CALLS, "/workload/requests/add")),
            Map.entry("request", new Site(MESSAGES, "/workload/requests/add")),
            Map.entry("setup", new Site(MESSAGES, "/workload/setup")),
            Map.entry("http-workload", new Site(HTTP, "/workload")),
            Map.entry("http-request", new Site(HTTP, "/workload/requests/add")),
            Map.entry("sql-request", new Site(DATABASES, "/workload/requests/add")),
            Map.entry("redis-request", new Site(DATABASES, "/workload/requests/put")),
            Map.entry("database", new Site(DATABASES, "/workload/databases/db")),
            Map.entry("pattern", new Site(HTTP, "/workload/requests/add/refused")),
            Map.entry("ready", new Site(HTTP, "/workload/ready")),
            Map.entry("login", new Site(HTTP, "/workload/login")),
            Map.entry("capture", new Site(HTTP, "/workload/login/capture/nonce")),
            Map.entry(
                    "pages",
                    new Site(HTTP.replace("reply: [int]", "reply: [int], pages: {}"), "/workload/requests/read/pages")),
            Map.entry("http-setup", new Site(HTTP, "/workload/setup")),
            Map.entry(
                    "mock",
                    new Site(
                            HTTP + "  mocks: {bank: {pay: {http: POST /pay}, refund: {http: POST /refund}}}",
                            "/workload/mocks/bank/refund")));

    @TestFactory
    List<DynamicTest> theReaderAndTheSchemaAcceptEachExample(@TempDir Path directory) {
        List<DynamicTest> tests = new ArrayList<>();
        for (KeyTable table : KeyEntries.tables()) {
            for (Key key : table.keys()) {
                // A shared key has one example, which fits the table that describes the key.
                if (key.table().equals(table.name())) {
                    tests.add(dynamicTest(table.name() + ": " + key.name(), () -> checkExample(key, directory)));
                }
            }
        }
        return tests;
    }

    private static void checkExample(Key key, Path directory) throws IOException, InterruptedException {
        ObjectNode example = (ObjectNode) YamlJson.parse(key.example());
        assertTrue(key.isPlaceholder() || example.has(key.name()), key.example() + " does not show " + key.name());
        ExampleProject project = new ExampleProject(Files.createTempDirectory(directory, key.name()));
        if (key.table().equals(KNOWN_FAILURE)) {
            assertEquals(List.of(), project.readKnownFailures(knownFailureWith(example)), key.example());
            return;
        }
        JsonNode experiment = experimentWith(key.table(), example);
        // The reader would ask Docker for these images. ImagesIT covers it with an archive.
        boolean needsImage = key.table().equals("service-build")
                || (key.table().equals("service")
                        && List.of("image", "pull", "build", "entrypoint", "volumes")
                                .contains(key.name()));
        if (!needsImage) {
            assertEquals(List.of(), project.readExperiment(Json.text(experiment)), key.example());
        }
        assertEquals(List.of(), ShippedSchema.EXPERIMENT.errorsIn(experiment), key.example());
    }

    @Test
    void theReaderAndTheSchemaNoticeAKeyThatItsTableLacks(@TempDir Path directory) throws Exception {
        ObjectNode unknown = Json.object().put("no-such-key", 1);
        ExampleProject project = new ExampleProject(directory);
        for (KeyTable table : KeyEntries.tables()) {
            if (table.name().equals(KNOWN_FAILURE)) {
                assertFalse(project.readKnownFailures(knownFailureWith(unknown)).isEmpty());
                continue;
            }
            JsonNode experiment = experimentWith(table.name(), unknown);
            String yaml = Json.text(experiment);
            List<String> problems = project.readExperiment(yaml);
            if (table.name().equals("login")) {
                assertEquals(List.of(), problems);
                problems = project.warningsOf(yaml);
            }
            assertTrue(problems.toString().contains("no-such-key"), table.name() + ": " + problems);
            assertFalse(ShippedSchema.EXPERIMENT.errorsIn(experiment).isEmpty(), table.name());
        }
    }

    private static JsonNode experimentWith(String table, ObjectNode entries) {
        Site site = Objects.requireNonNull(SITES.get(table), "SITES does not say where [" + table + "] stands");
        ObjectNode experiment = (ObjectNode) YamlJson.parse(EXPERIMENT);
        experiment.setAll((ObjectNode) YamlJson.parse(site.additions()));
        ObjectNode map = (ObjectNode) experiment.at(site.pointer());
        map.setAll(entries);
        if (experiment.has("nodes") || experiment.has("services") || experiment.has("compose")) {
            experiment.remove("node");
        }
        if (experiment.has("services") || experiment.has("compose")) {
            ((ObjectNode) experiment.get("matrix")).remove("node-count");
        }
        if (experiment.has("compose")) {
            experiment.set("services", YamlJson.parse("{app: {serves-clients: true}}"));
        }
        // Only a read has pages, and a cursor and its parameter need each other.
        if (entries.has("pages")) {
            map.put("read-only", true);
        }
        if (table.equals("pages") && (entries.has("cursor") || entries.has("parameter"))) {
            map.putIfAbsent("cursor", Json.parse("\"$reply.next\""));
            map.putIfAbsent("parameter", Json.parse("\"after\""));
        }
        if (entries.has("program")) {
            map.remove("command");
        }
        return experiment;
    }

    private static String knownFailureWith(ObjectNode entries) {
        ObjectNode entry = (ObjectNode) YamlJson.parse("{kind: lost, why: It is a bug., since: today}");
        if (entries.has("signature") || entries.has("seed") || entries.has("scenario")) {
            entry.remove("kind");
        }
        return Json.text(Json.array().add(entry.setAll(entries)));
    }
}
