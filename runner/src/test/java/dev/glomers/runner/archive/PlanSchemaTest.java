package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedPlan;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.json.JsonLayout;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The published schema is that of the records, and fits the plans in stores and the example in the manual. */
final class PlanSchemaTest {
    private static final Path PUBLISHED = Path.of(
            "../simulator/src/main/resources/dev/glomers/bench/input/plan-" + SavedPlan.SCHEMA + ".schema.json");

    private static String generated() {
        ObjectNode schema = Json.object()
                .put("$schema", "https://json-schema.org/draft/2020-12/schema")
                .put("$id", "urn:glomers:plan:" + SavedPlan.SCHEMA)
                .put("title", "plan.json, schema " + SavedPlan.SCHEMA)
                .setAll(RecordSchema.of(SavedPlan.class));
        ((ObjectNode) schema.at("/properties/schema")).put("const", SavedPlan.SCHEMA);
        return JsonLayout.format(schema) + "\n";
    }

    private static List<String> errors(String plan) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(generated(), InputFormat.JSON)
                .validate(plan, InputFormat.JSON)
                .stream()
                .map(String::valueOf)
                .toList();
    }

    @Test
    void thePublishedSchemaIsThatOfTheRecords() throws IOException {
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(PUBLISHED, generated());
        }
        assertEquals(generated(), Files.readString(PUBLISHED), "Run this test with -Dgolden=write.");
    }

    @Test
    void thePlanOfASystemConformsAndIsReadBackUnchanged(@TempDir(factory = PlainTempDir.class) Path directory)
            throws IOException {
        Files.writeString(directory.resolve("system.yaml"), """
                services:
                  worker: {command: [/bin/cat], ready: {log: up}, user: nobody, restart: always}
                  migration: {command: [/bin/cat], ready: {exits: true}, files: {a.sql: select 1}}
                  cache: {command: [/bin/cat], ready: {command: "true"}, after: [worker]}
                  store: {command: [/bin/cat], aliases: [db], init: echo hello, serves-clients: true}
                """);
        NamedWorkload workload = WorkloadLoader.find("g-set", directory);
        List<Role> roles = new ArrayList<>(new SystemFile(directory.resolve("system.yaml")).roles(List.of(), workload));
        Container container = new Container(
                new Image("postgres:17", "sha256:" + "0".repeat(64), Optional.empty()),
                List.of(Volume.Own.anonymous("/data")));
        Launch image = Launch.inImage(container, List.of("postgres"))
                .withDirectory(Path.of("/srv"))
                .withNamedIn(directory);
        roles.add(Role.backing("postgres", 1, image, new Readiness.Immediate()));
        roles.add(Role.backing(
                "script",
                1,
                new Launch.AsProcess(Path.of("./run"), List.of(), Optional.of(directory), new TreeMap<>(), directory),
                new Readiness.Immediate()));
        Path file = directory.resolve("system.yaml");
        ServiceSettings settings = SystemDescription.settingsIn(
                file, (Yaml.Mapping) HiddenValues.parse(Files.readString(file)).orElseThrow());
        Origin origin = new Origin(file, "a=1", true, List.of("--store.count", "1"), "", settings);
        TestPlan plan = TestPlan.builder(workload)
                .roles(roles)
                .origin(Optional.of(origin))
                .build();

        StoredPlan.write(PreparedTest.of(plan), directory);

        assertEquals(List.of(), errors(Files.readString(directory.resolve(SavedStores.PLAN))));
        TestPlan read = SavedTests.read(directory, directory, new TestDraft()).plan();
        assertEquals(plan.roles(), read.roles());
        assertEquals(plan.origin(), read.origin());
    }

    @Test
    void theDocumentsExampleCanBeLoadedAndIsStoredInTheSameFormat(@TempDir(factory = PlainTempDir.class) Path directory)
            throws IOException {
        String example = Files.readString(Path.of("../docs/examples/plan.json"));
        assertEquals(List.of(), errors(example));
        Files.writeString(directory.resolve("example.json"), example);
        Files.writeString(directory.resolve("shop.yaml"), """
                workload:
                  mocks:
                    payments:
                      charge: {http: POST /charges, value: $body.order}
                  requests:
                    buy: {value: $unique, http: POST /orders, send: {id: $value}}
                  check: {once: {request: buy, effects: charge}}
                """);
        PreparedTest test = SavedTests.load(Path.of("example.json"), directory);
        StoredPlan.write(test.withScenario(Scenario.read("buy.txt", "1 client 0 buy 1")), directory);
        String stored = Files.readString(directory.resolve(SavedStores.PLAN));
        assertEquals(List.of(), errors(stored));
        assertFalse(errors(stored.replace("\"executable\"", "\"bin\"")).isEmpty());
    }

    @Test
    void thePlanOfABuiltInProgramConforms(@TempDir(factory = PlainTempDir.class) Path directory) throws IOException {
        StoredPlan.write(
                new TestDraft()
                        .workload("echo")
                        .node(new NodeChoice.Program("echo"))
                        .toTest(directory),
                directory);
        assertEquals(List.of(), errors(Files.readString(directory.resolve(SavedStores.PLAN))));
    }
}
